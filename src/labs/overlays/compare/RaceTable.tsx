import { comparedDhtTitle } from '../../../experiments/overlays/contenders.ts'
import { DataTable } from '../../../ui/TwinTable.tsx'
import { countsOf } from './counts.ts'
import { MANY, type Means } from './field.ts'
import type { Race } from './race.ts'
import { READINGS } from './readings.ts'
import { deedAt, stopAt } from './words.ts'

/** The table view of the five diagrams, up to the given step. */
export function RaceTable({
  race: { runs },
  step,
  means,
}: {
  race: Race
  step: number
  means: readonly Means[] | undefined
}) {
  const titles = runs.map(({ name }) => comparedDhtTitle(name))
  const counts = runs.map((trip, i) => countsOf(trip, means?.[i]))
  return (
    <>
      <DataTable caption={`This lookup and the mean of ${MANY} lookups`} titles={['Metric', ...titles]}>
        {counts[0]?.map(({ id, label }, row) => (
          <tr key={id} data-count={id}>
            <th scope="row">{label}</th>
            {counts.map((column, i) => (
              <td key={runs[i]?.name}>
                {column[row]?.own} (mean {column[row]?.mean})
              </td>
            ))}
          </tr>
        ))}
      </DataTable>
      <DataTable caption="Nodes contacted at each step so far (× marks a crashed node)" titles={['Step', ...titles]}>
        {Array.from({ length: step + 1 }, (_, at) => (
          <tr key={at}>
            <th scope="row">{at}</th>
            {runs.map((trip) => {
              const { measure, distance } = READINGS[trip.name]
              return (
                <td key={trip.name}>
                  {at < trip.end && `${stopAt(trip, at)} (${measure} ${distance(trip, at)})`}
                  {at === trip.end && deedAt(trip, at)}
                </td>
              )
            })}
          </tr>
        ))}
      </DataTable>
    </>
  )
}
