import { typedKeys } from '../../../ui/sheet/query.ts'
import { DataTable } from '../../../ui/TwinTable.tsx'
import { PARTS, STACKS } from './parts.ts'
import { counterpartsOf, needsOf, type Place, relationOf } from './relations.ts'
import { listText, needsText, RELATIONS } from './words.ts'

export function StacksTables({ place }: { place: Place }) {
  return typedKeys(STACKS).map((stack) => (
    <DataTable
      key={stack}
      caption={STACKS[stack]}
      titles={['Component', 'Layer', 'Purpose', 'Depends on', 'Equivalent', 'Status', 'Lab']}
    >
      {PARTS.filter((part) => part.stack === stack).map((part) => {
        const relation = relationOf(part, place)
        return (
          <tr key={part.id}>
            <th scope="row">
              {part.name}
              {part.isThirdParty && ' (third party)'}
            </th>
            <td>{part.layer}</td>
            <td>{part.does}</td>
            <td>{needsText(needsOf(part))}</td>
            <td>{listText(counterpartsOf(part))}</td>
            <td>{relation && RELATIONS[relation]}</td>
            <td>{part.labLink && <a href={`#/${part.labLink.path}`}>{part.labLink.words}</a>}</td>
          </tr>
        )
      })}
    </DataTable>
  ))
}
