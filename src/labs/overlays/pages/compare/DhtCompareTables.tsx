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
      <DataTable
        caption={`This lookup and the mean of ${SAMPLE_LOOKUP_COUNT} lookups`}
        titles={['Metric', ...titles]}
        rows={(counts[0] ?? []).map(({ id, label }, row) => ({
          'data-count': id,
          cells: [label, ...counts.map((column) => `${column[row]?.own} (mean ${column[row]?.mean})`)],
        }))}
      />
      <DataTable
        caption="Nodes contacted at each step so far (× marks a crashed node)"
        titles={['Step', ...titles]}
        rows={Array.from({ length: step + 1 }, (_, at) => [
          at,
          ...runs.map((trip) => {
            const { measure, distance } = DHT_DESCRIPTIONS[trip.name]
            if (at === trip.end) return describeDhtLookupStep(trip, at)
            return at < trip.end && `${formatDhtStepLabel(trip, at)} (${measure} ${distance(trip, at)})`
          }),
        ])}
      />
    </>
  )
}
