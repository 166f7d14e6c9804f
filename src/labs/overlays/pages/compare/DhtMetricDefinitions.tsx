import { comparedDhtTitle } from '../../../../experiments/overlays/dhtAdapters.ts'
import { Button } from '../../../../ui/controls/Button.tsx'
import { Popup } from '../../../../ui/menus/Popup.tsx'
import styles from './DhtCompareSettings.module.css'
import { DHT_DESCRIPTIONS } from './model/dhtDescriptions.ts'
import { SAMPLE_LOOKUP_COUNT } from './model/dhtNetworks.ts'
import type { DhtLookupRun } from './model/lookupComparison.ts'

const DEFINITIONS = {
  Step: 'One hop, or one attempt to reach a crashed node. In Kademlia, one round of parallel queries.',
  Hops: 'The length of the path to the responsible node, including the last hop. In Kademlia, one hop is a query and its reply.',
  Messages: 'All messages of the lookup, including acknowledgments and replies.',
  Entries: 'The number of other nodes in the routing tables of the start node.',
  Correct:
    'The lookup returns the live node that is responsible for the key. In CAN, the zone of a crashed node has no owner.',
  Mean: `The average over ${SAMPLE_LOOKUP_COUNT} lookups, which are the same for all five DHTs. Failed lookups are not included in the mean number of hops.`,
  From: 'The node that starts the lookup. A name such as “node 0” is hashed to an ID. If no live node has that ID, the next live node is used.',
}

/** Defines the numbers in the columns and the routing rule of each DHT. */
export function DhtMetricDefinitions({ trips }: { trips: readonly DhtLookupRun[] }) {
  const rules = trips.map(({ name, workload }) => [comparedDhtTitle(name), DHT_DESCRIPTIONS[name].rule(workload)])
  return (
    <Popup trigger={<Button weight="quiet">Definitions</Button>}>
      <dl className={styles.meanings}>
        {[...Object.entries(DEFINITIONS), ...rules].map(([name, meaning]) => (
          <div key={name}>
            <dt>{name}</dt>
            <dd>{meaning}</dd>
          </div>
        ))}
      </dl>
    </Popup>
  )
}
