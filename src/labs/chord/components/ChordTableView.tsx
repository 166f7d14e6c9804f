import type { World } from '../../../engine/kernel/world.ts'
import type { Frame } from '../../../engine/record/frame.ts'
import type { ChordConfig } from '../../../protocols/chord/config.ts'
import type { ChordState } from '../../../protocols/chord/messages.ts'
import type { DhtId } from '../../../protocols/dht/identifiers.ts'
import { type FrameFocus, findFocusedChange } from '../../../scene/frameFocus.ts'
import { useSession } from '../../../store/session/session.ts'
import { ValueDiff } from '../../../ui/panes/ValueDiff.tsx'
import { DataTable, TableView } from '../../../ui/stage/TableView.tsx'
import { selectRingTableRows } from '../../dht/selectRingTableRows.ts'
import { buildFingerRows, formatFingerStart } from '../model/fingerRows.ts'
import { formatOwnedKeyRange, formatPointer } from '../model/nodeText.ts'
import { getRingNodeStatuses } from '../model/ringSnapshot.ts'
import { getSuccessorListChange } from '../model/successorLists.ts'
import styles from './ChordTableView.module.css'
import { useInspectedChordNode } from './useInspectedNode.ts'

/**
 * The table view of the ring. It shows the same data as the figure, for screen readers and for reading exact values.
 */
export function ChordTableView({
  frame,
  focus,
  ids,
  size,
}: {
  frame: Frame<unknown>
  focus: FrameFocus
  ids: readonly DhtId[]
  size: number
}) {
  const config = useSession((session) => session.opened?.scenario.config) as ChordConfig | undefined
  const selected = useInspectedChordNode()
  const shown = selectRingTableRows(ids, focus.nodes as readonly DhtId[], selected)
  const world = frame as World<ChordState>
  const statuses = getRingNodeStatuses(frame, shown)
  const hasLists = (config?.successors ?? 1) > 1
  return (
    <TableView className={styles.beside}>
      <DataTable
        data-ring-table
        caption={formatCaption(shown.length, ids.length)}
        titles={[
          'Node',
          'Status',
          'Successor',
          ...(hasLists ? ['Further successors'] : []),
          'Predecessor',
          'Key range',
          'Stored keys',
        ]}
      >
        {shown.map((id) => {
          const state = world.state(id) as ChordState
          return (
            <tr key={id} data-row={id}>
              <th scope="row">{id}</th>
              <td>{statuses.get(id)}</td>
              <td data-field="successor">{renderPointer(state, focus, id, 'successor')}</td>
              {hasLists && <td data-field="list">{renderFurtherSuccessors(id, state, focus)}</td>}
              <td data-field="predecessor">{renderPointer(state, focus, id, 'predecessor')}</td>
              <td data-field="owns">{formatOwnedKeyRange(id, state, size)}</td>
              <td data-field="keys">{Object.keys(state.keys).join(', ')}</td>
            </tr>
          )
        })}
      </DataTable>
      {selected !== undefined && config?.routing === 'finger' && (
        <FingerTableRows id={selected} world={world} focus={focus} bits={config.bits} />
      )}
    </TableView>
  )
}

function formatCaption(shown: number, all: number): string {
  return shown === all
    ? 'Nodes in the ring'
    : `${shown} of ${all.toLocaleString('en')} nodes: the nodes in this step, the selected node, and their neighbors`
}

/** The finger table of a node, finger 0 first. */
function FingerTableRows({
  id,
  world,
  focus,
  bits,
}: {
  id: DhtId
  world: World<ChordState>
  focus: FrameFocus
  bits: number
}) {
  const state = world.state(id)
  if (state === undefined) return null
  return (
    <DataTable caption={`Finger table of node ${id}`} titles={['Finger', 'Start', 'Interval', 'Node']}>
      {buildFingerRows(id, state, focus, bits).map((row) => (
        <tr key={row.i} data-twin-finger={row.i}>
          <th scope="row">{row.i}</th>
          <td>
            {formatFingerStart(id, row.i, bits)} = {row.start}
          </td>
          <td>
            [{row.start}, {row.end})
          </td>
          <td>
            {row.before === row.after ? (
              (row.after ?? 'not set')
            ) : (
              <ValueDiff before={row.before ?? 'none'} after={row.after ?? 'none'} />
            )}
          </td>
        </tr>
      ))}
    </DataTable>
  )
}

/** Renders the successor list without its first entry. */
function renderFurtherSuccessors(id: DhtId, state: ChordState, focus: FrameFocus) {
  const { before, after } = getSuccessorListChange(id, state, focus)
  const [old, now] = [before.slice(1).join(', '), after.slice(1).join(', ')]
  return old === now ? now : <ValueDiff before={old || 'nil'} after={now || 'nil'} />
}

function renderPointer(state: ChordState, focus: FrameFocus, id: DhtId, field: 'successor' | 'predecessor') {
  const change = findFocusedChange(focus, id, field)
  if (change === undefined) return state[field] ?? 'nil'
  return <ValueDiff before={formatPointer(change.before)} after={formatPointer(change.after)} />
}
