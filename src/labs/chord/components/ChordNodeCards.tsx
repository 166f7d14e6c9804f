import { useMemo } from 'react'
import { formatKeysForMessageLabel } from '../../../protocols/chord/messages.ts'
import type { DhtId } from '../../../protocols/dht/identifiers.ts'
import { type DisplayedStepDetails, findFieldChangeInCurrentStep } from '../../../scene/frameFocus.ts'
import { useView } from '../../../store/view.ts'
import { NodeChip } from '../../../ui/narration/NodeChip.tsx'
import { StoredKeyList } from '../../dht/StoredKeyList.tsx'
import { formatIdList } from '../layout/formatIdList.ts'
import { MAX_ID_SPACE_FOR_NARROW_CARDS } from '../layout/stageLayout.ts'
import { assignNodeCardSlots, rankCardSlotsByDistance, rankCardSlotsTopToBottom } from '../model/cardSlots.ts'
import { chipStyleForRingNodeStatus, formatOwnedKeyRange } from '../model/nodeText.ts'
import type { ChordPointerName } from '../model/pointerChanges.ts'
import { getRingNodeStatus, isShallowEqualList } from '../model/ringSnapshot.ts'
import { type ChordNodeAtDisplayedStep, getOldAndNewSuccessorList } from '../model/successorLists.ts'
import type { ChordFrame } from '../typedRun.ts'
import styles from './ChordNodeCards.module.css'
import { renderSuccessorOrPredecessor } from './renderPointer.tsx'

/** A card lists at most this many keys. With more, it shows the node's key range. */
const MAX_LISTED_KEYS = 2

/** A card has space for this many characters of the successor list, counting the first successor. */
const MAX_LIST_LENGTH = 10

interface ChordNodeCardsProps {
  frame: ChordFrame
  focus: DisplayedStepDetails
  /** The number of identifiers in the ring. */
  size: number
  hasTwoColumns: boolean
  /** Whether the stage is wide enough for full cards, with arrows and the key range. */
  isFull: boolean
  /** Whether cards list their node's keys instead of its key range. */
  showsKeys: boolean
}

/**
 * Shows a card for the clicked node and for each node in the displayed step (`focus`). A card gives the node's
 * successor and predecessor, and highlights a pointer that the step changes.
 */
export function ChordNodeCards({ frame, focus, size, hasTwoColumns, isFull, showsKeys }: ChordNodeCardsProps) {
  const select = useView((view) => view.select)
  const selected = useView((view) => view.selected) as DhtId | undefined
  const slots = useMemo(
    () =>
      assignNodeCardSlots(
        frame,
        selected,
        hasTwoColumns ? rankCardSlotsByDistance(size) : rankCardSlotsTopToBottom,
        focus,
      ),
    [frame, selected, hasTwoColumns, size, focus],
  )
  return (
    <div
      className={`${styles.cards} ${isFull ? styles.full : ''} ${size > MAX_ID_SPACE_FOR_NARROW_CARDS ? styles.long : ''}`}
    >
      {slots.map((id, slot) => {
        const state = id === undefined ? undefined : frame.state(id)
        if (id === undefined || state === undefined) return <EmptySlot key={`place ${slot}`} />
        const status = getRingNodeStatus(frame, id)
        const node = { id, state, focus }
        const chosen = id === selected
        const keyCount = showsKeys && isFull ? Object.keys(state.keys).length : 0
        return (
          <button
            type="button"
            key={id}
            className={`${styles.card} ${styles[status]} ${chosen ? styles.selected : ''}`}
            aria-pressed={chosen}
            aria-label={`Node ${id}: successor ${state.successor ?? 'nil'}, predecessor ${state.predecessor ?? 'nil'}`}
            onClick={() => select(id)}
            data-card={id}
          >
            <span className={styles.head}>
              <NodeChip address={id} tone={chipStyleForRingNodeStatus(status)} selected={chosen} />
              {status !== 'member' ? (
                <small>{status}</small>
              ) : keyCount > 0 && keyCount <= MAX_LISTED_KEYS ? (
                <small className={styles.keys}>
                  {keyCount === 1 ? 'key' : 'keys'}
                  <StoredKeyList id={id} keys={state.keys} formatTooltip={formatKeysForMessageLabel} focus={focus} />
                </small>
              ) : (
                <small className={styles.owned}>
                  <span className={styles.owns}>{state.predecessor === null ? 'key range ' : 'owns '}</span>
                  {formatOwnedKeyRange(id, state, size)}
                </small>
              )}
            </span>
            <PointerRow kind="successor" node={node} />
            <PointerRow kind="predecessor" node={node} />
          </button>
        )
      })}
    </div>
  )
}

/** An invisible placeholder that keeps the cards below it in position. */
function EmptySlot() {
  return (
    <span className={`${styles.card} ${styles.free}`} aria-hidden="true">
      <span className={styles.head} />
      <span className={styles.pointer} />
      <span className={styles.pointer} />
    </span>
  )
}

function PointerRow({ kind, node }: { kind: ChordPointerName; node: ChordNodeAtDisplayedStep }) {
  const isSuccessor = kind === 'successor'
  const isChanged = findFieldChangeInCurrentStep(node.focus, node.id, kind) !== undefined
  const pointer = renderSuccessorOrPredecessor(node, kind)
  return (
    <span className={styles.pointer} data-field={kind}>
      <svg width="34" height="12" viewBox="0 0 34 12" aria-hidden="true">
        <path
          className={isSuccessor ? styles.solid : styles.dashed}
          d={isSuccessor ? 'M0 6H28' : 'M34 6H5'}
          markerEnd={`url(#head-${kind})`}
        />
      </svg>
      <span>{isSuccessor ? 'succ' : 'pred'}</span>
      {isChanged ? pointer : <b>{pointer}</b>}
      {isSuccessor && <FurtherSuccessors node={node} isSuccessorChanged={isChanged} />}
    </span>
  )
}

/** The successor list after its first entry. These entries are highlighted if the step changes them. */
function FurtherSuccessors({
  node,
  isSuccessorChanged,
}: {
  node: ChordNodeAtDisplayedStep
  isSuccessorChanged: boolean
}) {
  const { before, after } = getOldAndNewSuccessorList(node)
  const [old, rest] = [before.slice(1), after.slice(1)]
  if (rest.length === 0) return null
  // When the successor changes, the row shows both the old and the new successor, which leaves space for only two more
  // digits. So hide the rest of the list if its first identifier has more than two digits.
  if (isSuccessorChanged && String(rest[0]).length > 2) return null
  const changed = !isShallowEqualList(rest, old)
  const maxLength = MAX_LIST_LENGTH - String(after[0]).length
  return <small className={`${styles.rest} ${changed ? styles.changed : ''}`}>{formatIdList(rest, maxLength)}</small>
}
