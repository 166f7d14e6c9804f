import { formatWithSeparators } from '../../../engine/text/plural.ts'
import type { ChordConfig } from '../../../protocols/chord/config.ts'
import type { ChordState } from '../../../protocols/chord/messages.ts'
import type { DhtId } from '../../../protocols/dht/identifiers.ts'
import type { DisplayedStepDetails } from '../../../scene/frameFocus.ts'
import { renderValueOrDiff, ValueDiff } from '../../../ui/panes/ValueDiff.tsx'
import { DataTable, TableView } from '../../../ui/stage/TableView.tsx'
import { selectNodesForRingTable } from '../../dht/selectNodesForRingTable.ts'
import { buildFingerRows, formatFingerStartFormula } from '../model/fingerRows.ts'
import { formatOwnedKeyRange } from '../model/nodeText.ts'
import { getRingNodeStatus } from '../model/ringSnapshot.ts'
import type { ChordNodeAtDisplayedStep } from '../model/successorLists.ts'
import { getOldAndNewSuccessorList } from '../model/successorLists.ts'
import type { ChordFrame } from '../typedRun.ts'
import styles from './ChordTableView.module.css'
import { renderSuccessorOrPredecessor } from './renderPointer.tsx'

interface ChordTableViewProps {
  frame: ChordFrame
  focus: DisplayedStepDetails
  ids: readonly DhtId[]
  config: ChordConfig
  selected: DhtId | undefined
}

/**
 * The table view of the ring. It shows the same data as the figure, for screen readers and for reading exact values.
 */
export function ChordTableView({ frame, focus, ids, config, selected }: ChordTableViewProps) {
  const shown = selectNodesForRingTable(ids, focus.nodes as readonly DhtId[], selected)
  const selectedState = selected === undefined ? undefined : frame.state(selected)
  const hasLists = config.successors > 1
  return (
    <TableView className={styles.beside}>
      <DataTable
        data-ring-table
        caption={formatCaption(shown.length, ids.length)}
        titles={[
          'Node',
          'Status',
          { title: 'Successor', field: 'successor' },
          hasLists && { title: 'Further successors', field: 'list' },
          { title: 'Predecessor', field: 'predecessor' },
          { title: 'Key range', field: 'owns' },
          { title: 'Stored keys', field: 'keys' },
        ]}
        rows={shown.map((id) => {
          const state = frame.state(id) as ChordState
          const node = { id, state, focus }
          const cells = [
            id,
            getRingNodeStatus(frame, id),
            renderSuccessorOrPredecessor(node, 'successor'),
            hasLists && renderFurtherSuccessors(node),
            renderSuccessorOrPredecessor(node, 'predecessor'),
            formatOwnedKeyRange(id, state, 2 ** config.bits),
            Object.keys(state.keys).join(', '),
          ]
          return { 'data-row': id, cells }
        })}
      />
      {selected !== undefined && selectedState && config.routing === 'finger' && (
        <DataTable
          caption={`Finger table of node ${selected}`}
          titles={['Finger', 'Start', 'Interval', 'Node']}
          rows={buildFingerRows(selected, selectedState, focus, config.bits).map(
            ({ i, start, end, before, after }) => ({
              'data-twin-finger': i,
              cells: [
                i + (config.firstFinger ?? 0),
                `${formatFingerStartFormula(selected, i, config.bits)} = ${start}`,
                `[${start}, ${end})`,
                before === after ? (after ?? 'not set') : renderValueOrDiff(before ?? 'none', after ?? 'none'),
              ],
            }),
          )}
        />
      )}
    </TableView>
  )
}

function formatCaption(shown: number, all: number): string {
  return shown === all
    ? 'Nodes in the ring'
    : `${shown} of ${formatWithSeparators(all)} nodes: the nodes in this step, the selected node, and their neighbors`
}

/** Renders the successor list without its first entry. */
function renderFurtherSuccessors(node: ChordNodeAtDisplayedStep) {
  const { before, after } = getOldAndNewSuccessorList(node)
  const [old, now] = [before.slice(1).join(', '), after.slice(1).join(', ')]
  return old === now ? now : <ValueDiff before={old || 'nil'} after={now || 'nil'} />
}
