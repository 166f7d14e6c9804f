import { comparedDhtTitle } from '../../../../experiments/overlays/dhtAdapters.ts'
import { DataTable } from '../../../../ui/stage/TableView.tsx'
import { DHT_DESCRIPTIONS } from './model/dhtDescriptions.ts'
import { type DhtMeanMetrics, SAMPLE_LOOKUP_COUNT } from './model/dhtNetworks.ts'
import type { DhtLookupComparison } from './model/lookupComparison.ts'
import { getDhtLookupMetrics } from './model/lookupMetrics.ts'
import { describeDhtLookupStep, formatDhtStepLabel } from './model/narration.ts'

interface DhtComparisonTablesProps {
  comparison: DhtLookupComparison
  step: number
  means: readonly DhtMeanMetrics[] | undefined
}

/** The table view of the five diagrams, up to the given step. */
export function DhtComparisonTables({ comparison: { runs }, step, means }: DhtComparisonTablesProps) {
  const titles = runs.map(({ name }) => comparedDhtTitle(name))
  const counts = runs.map((lookup, i) => getDhtLookupMetrics(lookup, means?.[i]))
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
          ...runs.map((lookup) => {
            const { measure, distance } = DHT_DESCRIPTIONS[lookup.name]
            if (at === lookup.end) return describeDhtLookupStep(lookup, at)
            return at < lookup.end && `${formatDhtStepLabel(lookup, at)} (${measure} ${distance(lookup, at)})`
          }),
        ])}
      />
    </>
  )
}
