import type { Notation } from '../../../engine/record/notation.ts'
import { formatWithSeparators } from '../../../engine/text/plural.ts'
import type { ChordConfig } from '../../../protocols/chord/config.ts'
import type { ChordState } from '../../../protocols/chord/messages.ts'
import type { DhtId } from '../../../protocols/dht/identifiers.ts'
import type { DisplayedStepDetails } from '../../../scene/frameFocus.ts'
import { useNotation } from '../../../ui/narration/useNotation.ts'
import { renderValueOrDiff, ValueDiff } from '../../../ui/panes/ValueDiff.tsx'
import { DataTable, TableView } from '../../../ui/stage/TableView.tsx'
import { selectNodesForRingTable } from '../../dht/selectNodesForRingTable.ts'
import { buildFingerRows, formatFingerStartFormula } from '../model/fingerRows.ts'
import { formatNodeIdOrNil, formatOwnedKeyRange } from '../model/nodeText.ts'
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
  const notation = useNotation()
  const { formatNode, formatKey } = notation
  const formatPointer = (pointer: unknown) => formatNodeIdOrNil(pointer, notation)
  const formatFinger = (id: DhtId | undefined, missing: string) => (id === undefined ? missing : formatNode(id))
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
            formatNode(id),
            getRingNodeStatus(frame, id),
            renderSuccessorOrPredecessor(node, 'successor', formatPointer),
            hasLists && renderFurtherSuccessors(node, notation),
            renderSuccessorOrPredecessor(node, 'predecessor', formatPointer),
            formatOwnedKeyRange(id, state, 2 ** config.bits, notation),
            Object.keys(state.keys).map(formatKey).join(', '),
          ]
          return { 'data-row': id, cells }
        })}
      />
      {selected !== undefined && selectedState && config.routing === 'finger' && (
        <DataTable
          caption={`Finger table of node ${formatNode(selected)}`}
          titles={['Finger', 'Start', 'Interval', 'Node']}
          rows={buildFingerRows(selected, selectedState, focus, config.bits).map(
            ({ i, start, end, before, after }) => ({
              'data-twin-finger': i,
              cells: [
                i + (config.firstFinger ?? 0),
                `${formatFingerStartFormula(selected, i, config.bits)} = ${start}`,
                `[${start}, ${end})`,
                before === after
                  ? formatFinger(after, 'not set')
                  : renderValueOrDiff(formatFinger(before, 'none'), formatFinger(after, 'none')),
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
function renderFurtherSuccessors(node: ChordNodeAtDisplayedStep, { formatNode }: Notation) {
  const { before, after } = getOldAndNewSuccessorList(node)
  const [old, now] = [before.slice(1).map(formatNode).join(', '), after.slice(1).map(formatNode).join(', ')]
  return old === now ? now : <ValueDiff before={old || 'nil'} after={now || 'nil'} />
}
