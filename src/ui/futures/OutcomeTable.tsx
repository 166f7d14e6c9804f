import type { Future } from '../../engine/explore/futures.ts'
import { nameOf, type Outcome } from '../../scene/futures.ts'
import { TwinTable } from '../TwinTable.tsx'

/** What the groups of frames show, for who cannot see them. */
export function OutcomeTable({
  outcomes,
  wordsOf,
}: {
  outcomes: readonly Outcome[]
  wordsOf: (future: Future) => string
}) {
  return (
    <div className="visually-hidden">
      <TwinTable
        caption="Outcomes of all delivery orders"
        titles={['Outcome', 'Number of orders', 'Violated invariants', 'Example order']}
      >
        {outcomes.map((outcome) => {
          const [first] = outcome.futures
          const name = nameOf(outcome, outcomes)
          return (
            <tr key={name}>
              <th scope="row">{name}</th>
              <td>{outcome.futures.length}</td>
              <td>{outcome.broken.join(', ') || 'none'}</td>
              <td>{first && wordsOf(first)}</td>
            </tr>
          )
        })}
      </TwinTable>
    </div>
  )
}
