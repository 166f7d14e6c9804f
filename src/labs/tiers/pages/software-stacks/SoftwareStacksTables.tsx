import { typedKeys } from '../../../../ui/page/queryParser.ts'
import { DataTable } from '../../../../ui/stage/TableView.tsx'
import {
  componentDependencies,
  equivalentComponents,
  relationToSelection,
  type StackComponentSelection,
} from './dependencies.ts'
import { BIG_DATA_COMPONENTS, BIG_DATA_STACK_NAMES } from './stackComponents.ts'
import { COMPONENT_RELATION_LABELS, formatComponentDependencies, formatComponentNames } from './text.ts'

export function SoftwareStacksTables({ place }: { place: StackComponentSelection }) {
  return typedKeys(BIG_DATA_STACK_NAMES).map((stack) => (
    <DataTable
      key={stack}
      caption={BIG_DATA_STACK_NAMES[stack]}
      titles={['Component', 'Layer', 'Purpose', 'Depends on', 'Equivalent', 'Status', 'Lab']}
    >
      {BIG_DATA_COMPONENTS.filter((part) => part.stack === stack).map((part) => {
        const relation = relationToSelection(part, place)
        return (
          <tr key={part.id}>
            <th scope="row">
              {part.name}
              {part.isThirdParty && ' (third party)'}
            </th>
            <td>{part.layer}</td>
            <td>{part.does}</td>
            <td>{formatComponentDependencies(componentDependencies(part))}</td>
            <td>{formatComponentNames(equivalentComponents(part))}</td>
            <td>{relation && COMPONENT_RELATION_LABELS[relation]}</td>
            <td>{part.labLink && <a href={`#/${part.labLink.path}`}>{part.labLink.words}</a>}</td>
          </tr>
        )
      })}
    </DataTable>
  ))
}
