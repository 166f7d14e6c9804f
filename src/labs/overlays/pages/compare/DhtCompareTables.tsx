import { comparedDhtTitle } from '../../../../experiments/overlays/dhtAdapters.ts'
import { DataTable } from '../../../../ui/stage/TableView.tsx'
import { DHT_DESCRIPTIONS } from './model/dhtDescriptions.ts'
import { type DhtMeanMetrics, SAMPLE_LOOKUP_COUNT } from './model/dhtNetworks.ts'
import type { DhtLookupComparison } from './model/lookupComparison.ts'
import { getDhtLookupMetrics } from './model/lookupMetrics.ts'
import { describeDhtLookupStep, formatDhtStepLabel } from './model/narration.ts'

/** The table view of the five diagrams, up to the given step. */
export function DhtCompareTables({
  race: { runs },
  step,
  means,
}: {
  race: DhtLookupComparison
  step: number
  means: readonly DhtMeanMetrics[] | undefined
}) {
  const titles = runs.map(({ name }) => comparedDhtTitle(name))
  const counts = runs.map((trip, i) => getDhtLookupMetrics(trip, means?.[i]))
  return (
    <>
      <DataTable caption={`This lookup and the mean of ${SAMPLE_LOOKUP_COUNT} lookups`} titles={['Metric', ...titles]}>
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
              const { measure, distance } = DHT_DESCRIPTIONS[trip.name]
              return (
                <td key={trip.name}>
                  {at < trip.end && `${formatDhtStepLabel(trip, at)} (${measure} ${distance(trip, at)})`}
                  {at === trip.end && describeDhtLookupStep(trip, at)}
                </td>
              )
            })}
          </tr>
        ))}
      </DataTable>
    </>
  )
}
