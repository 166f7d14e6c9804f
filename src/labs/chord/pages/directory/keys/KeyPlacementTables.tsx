import {
  formatKeyRangeOwnedByNode,
  type HashingSchemeComparison,
} from '../../../../../page-models/chord/directory/keyPlacement.ts'
import { nodeByModuloHashing } from '../../../../../protocols/chord/keyAssignment.ts'
import { type DhtId, findKeyOwner } from '../../../../../protocols/dht/identifiers.ts'
import { renderValueOrDiff } from '../../../../../ui/panes/ValueDiff.tsx'
import { DataTable } from '../../../../../ui/stage/TableView.tsx'
import styles from './KeyPlacementTables.module.css'

/** The table view of both figures: the old and new node of each key, and the key range of each node in the ring. */
export function KeyPlacementTables({ placement }: { placement: HashingSchemeComparison }) {
  const { keys, before, after } = placement
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: keyboard users must be able to scroll this region
    <div className={styles.tables} role="region" aria-label="Tables" tabIndex={0}>
      <DataTable
        caption="The node that stores each key, before → after the change"
        titles={['Key', 'Modulo hashing', 'Consistent hashing']}
        rows={keys.map((key) => ({
          'data-row': key,
          cells: [
            key,
            renderValueOrDiff(nodeByModuloHashing(key, before.length), nodeByModuloHashing(key, after.length)),
            renderValueOrDiff(findKeyOwner(key, before) as DhtId, findKeyOwner(key, after) as DhtId),
          ],
        }))}
      />
      <DataTable
        caption="Nodes in the ring"
        titles={['Node', 'Key range', 'Stored keys']}
        rows={after.map((id) => ({
          'data-range': id,
          cells: [
            id,
            formatKeyRangeOwnedByNode(id, after),
            keys.filter((key) => findKeyOwner(key, after) === id).join(', ') || 'none',
          ],
        }))}
      />
    </div>
  )
}
