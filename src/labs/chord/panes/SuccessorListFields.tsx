import type { DhtId } from '../../../protocols/dht/identifiers.ts'
import { NodeChip } from '../../../ui/narration/NodeChip.tsx'
import { useNotation } from '../../../ui/narration/useNotation.ts'
import pane from '../../../ui/panes/NodeInspector.module.css'
import { InspectorField } from '../../../ui/panes/NodeInspector.tsx'
import { ValueDiff } from '../../../ui/panes/ValueDiff.tsx'
import { OmittedItemCountLabel } from '../../dht/StoredKeyList.tsx'
import { countItemsThatFitWidth, formatIdList } from '../layout/formatIdList.ts'
import { findPartsOfNewSuccessorList } from '../model/successorListSource.ts'
import { type ChordNodeAtDisplayedStep, getOldAndNewSuccessorList } from '../model/successorLists.ts'

/** The width available for the successor list.
 */
const LIST_WIDTH_px = 272
/** A changed list is shown as "old → new", and each side gets this many characters. */
const MAX_DIFF_LENGTH = 12
/** The width of the text that follows a shortened list, such as "and 3 more". */
const OVERFLOW_WIDTH_px = 80

/** Shows a node's successor list (nearest first) with its changes, and the parts from which stabilize() built it. */
export function SuccessorListFields(node: ChordNodeAtDisplayedStep) {
  const { before, after, changed } = getOldAndNewSuccessorList(node)
  const { formatNode } = useNotation()
  const formatList = (ids: readonly DhtId[]) => formatIdList(ids.map(formatNode), MAX_DIFF_LENGTH)
  const pieces = findPartsOfNewSuccessorList(node.focus, node.id, after)
  const shown = countItemsThatFitWidth(after.map(formatNode).map(chipWidth), LIST_WIDTH_px, OVERFLOW_WIDTH_px)
  return (
    <>
      <InspectorField
        title="Successor list"
        name="successors"
        wraps
        hint={`Successor list: ${after.map(formatNode).join(', ') || 'empty'}`}
      >
        {changed ? (
          <ValueDiff before={formatList(before)} after={formatList(after)} />
        ) : (
          <>
            {after.slice(0, shown).map((one, i) => (
              // A very small or hand-made ring can have the same node twice in a list, so the React key is the index.
              <NodeChip key={i} address={one} />
            ))}
            {after.length === 0 && <span className={pane.none}>empty</span>}
            <OmittedItemCountLabel count={after.length - shown} />
          </>
        )}
      </InspectorField>
      <InspectorField title="Built from" name="concatenation">
        {pieces === undefined ? (
          <span className={pane.none}>–</span>
        ) : (
          <>
            <b>{pieces.own.map(formatNode).join(', ')}</b> + <b>{formatList(pieces.list)}</b>{' '}
            <small className={pane.none}>(node {formatNode(pieces.from)}’s list)</small>
          </>
        )}
      </InspectorField>
    </>
  )
}

/** Returns the width of a node's chip and the gap after it, in pixels. */
function chipWidth(label: string): number {
  return 8 + Math.max(23, 9 + 8.2 * label.length)
}
