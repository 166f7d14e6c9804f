import { maxOverItems } from '../../../../engine/text/collections.ts'
import { getDhtDisplayName } from '../../../../experiments/overlays/dhtAdapters.ts'
import type { MeanDhtLookupCosts } from '../../../../page-models/overlays/compare/dhtNetworks.ts'
import type { DhtLookupRun } from '../../../../page-models/overlays/compare/lookupComparison.ts'
import { Table } from '../../../../ui/table/Table.tsx'
import styles from './DhtComparisonPage.module.css'

/** The mean hops and routing entries of each DHT, as bars. */
export function MeanCostTable({
  runs,
  means,
}: {
  runs: readonly DhtLookupRun[]
  means: readonly MeanDhtLookupCosts[]
}) {
  const drawBar = (costs: MeanDhtLookupCosts, cost: 'hops' | 'entries') => (
    <>
      <i
        style={{ width: `${(75 * costs[cost]) / maxOverItems(means, (other) => other[cost], 1)}%` }}
        data-cost={cost}
      />
      {costs[cost].toFixed(1)}
    </>
  )
  return (
    <Table
      className={styles.means}
      firstColumnWidth="18%"
      titles={['', 'Mean hops of a lookup', 'Mean routing entries of a node']}
      rows={runs.flatMap(({ name }, i) => {
        const costs = means[i]
        return costs ? [[getDhtDisplayName(name), drawBar(costs, 'hops'), drawBar(costs, 'entries')]] : []
      })}
    />
  )
}
