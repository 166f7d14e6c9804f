import { nodeByModuloHashing } from '../../../../../protocols/chord/keyAssignment.ts'
import { type DhtId, findKeyOwner } from '../../../../../protocols/dht/identifiers.ts'
import { ValueDiff } from '../../../../../ui/panes/ValueDiff.tsx'
import { DataTable } from '../../../../../ui/stage/TableView.tsx'
import styles from './KeyPlacementTables.module.css'
import { formatHashRingRange, type KeyPlacement } from './keyPlacement.ts'

/** The table view of both figures: the old and new node of each key, and the key range of each node in the ring. */
export function KeyPlacementTables({ directories }: { directories: KeyPlacement }) {
  const { keys, before, after } = directories
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: what scrolls must be reached by the keyboard
    <div className={styles.tables} role="region" aria-label="Tables" tabIndex={0}>
      <DataTable
        caption="The node that stores each key, before → after the change"
        titles={['Key', 'Modulo hashing', 'Consistent hashing']}
      >
        {keys.map((key) => (
          <tr key={key} data-row={key}>
            <th scope="row">{key}</th>
            <OwnerCell
              before={nodeByModuloHashing(key, before.length)}
              after={nodeByModuloHashing(key, after.length)}
            />
            <OwnerCell before={findKeyOwner(key, before) as DhtId} after={findKeyOwner(key, after) as DhtId} />
          </tr>
        ))}
      </DataTable>
      <DataTable caption="Nodes in the ring" titles={['Node', 'Key range', 'Stored keys']}>
        {after.map((id) => (
          <tr key={id} data-range={id}>
            <th scope="row">{id}</th>
            <td>{formatHashRingRange(id, after)}</td>
            <td>{keys.filter((key) => findKeyOwner(key, after) === id).join(', ') || 'none'}</td>
          </tr>
        ))}
      </DataTable>
    </div>
  )
}

function OwnerCell({ before, after }: { before: number; after: number }) {
  return <td>{before === after ? after : <ValueDiff before={before} after={after} />}</td>
}
