import { useMemo } from 'react'
import type { Frame } from '../../../engine/record/frame.ts'
import { type ChordState, formatKeysForLabel } from '../../../protocols/chord/messages.ts'
import type { DhtId } from '../../../protocols/dht/identifiers.ts'
import { type DisplayedStepDetails, findFieldChangeInDisplayedStep } from '../../../scene/frameFocus.ts'
import { useView } from '../../../store/view.ts'
import { NodeChip } from '../../../ui/narration/NodeChip.tsx'
import { ValueDiff } from '../../../ui/panes/ValueDiff.tsx'
import { StoredKeyList } from '../../dht/StoredKeyList.tsx'
import { formatIdList } from '../layout/formatIdList.ts'
import { MAX_RING_SIZE_FOR_NARROW_CARDS } from '../layout/stageLayout.ts'
import { assignNodeCardSlots, CARD_SLOTS_IN_COLUMN, cardSlotsAroundRing } from '../model/cardSlots.ts'
import { chipStyleForRingNodeStatus, formatOwnedKeyRange, formatPointer } from '../model/nodeText.ts'
import { getRingNodeStatus, isShallowEqualList } from '../model/ringSnapshot.ts'
import { type ChordNodeInStep, getSuccessorListChange } from '../model/successorLists.ts'
import styles from './ChordNodeCards.module.css'

/** A card lists at most this many keys. With more, it shows the node's key range. */
const MAX_LISTED_KEYS = 2

/** The number of characters that fit on a card for the whole successor list, including the first successor. */
const MAX_LIST_LENGTH = 10

interface ChordNodeCardsProps {
  frame: Frame<ChordState>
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
    () => assignNodeCardSlots(frame, selected, hasTwoColumns ? cardSlotsAroundRing(size) : CARD_SLOTS_IN_COLUMN, focus),
    [frame, selected, hasTwoColumns, size, focus],
  )
  return (
    <div
      className={`${styles.cards} ${isFull ? styles.full : ''} ${size > MAX_RING_SIZE_FOR_NARROW_CARDS ? styles.long : ''}`}
    >
      {slots.map((id, slot) => {
        const state = id === undefined ? undefined : frame.state(id)
        if (id === undefined || state === undefined) return <EmptySlot key={`place ${slot}`} />
        const status = getRingNodeStatus(frame, id)
        const chosen = id === selected
        const keyCount = showsKeys && isFull && status === 'member' ? Object.keys(state.keys).length : 0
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
              {keyCount > 0 && keyCount <= MAX_LISTED_KEYS ? (
                <small className={styles.keys}>
                  {keyCount === 1 ? 'key' : 'keys'}
                  <StoredKeyList id={id} keys={state.keys} formatTooltip={formatKeysForLabel} focus={focus} />
                </small>
              ) : (
                <small className={status === 'member' ? styles.owned : undefined}>
                  {status === 'member' && (
                    <span className={styles.owns}>{state.predecessor === null ? 'key range ' : 'owns '}</span>
                  )}
                  {status === 'member' ? formatOwnedKeyRange(id, state, size) : status}
                </small>
              )}
            </span>
            <PointerRow kind="successor" id={id} state={state} focus={focus} />
            <PointerRow kind="predecessor" id={id} state={state} focus={focus} />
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

function PointerRow({ kind, id, state, focus }: ChordNodeInStep & { kind: 'successor' | 'predecessor' }) {
  const change = findFieldChangeInDisplayedStep(focus, id, kind)
  return (
    <span className={styles.pointer} data-field={kind}>
      <svg width="34" height="12" viewBox="0 0 34 12" aria-hidden="true">
        <path
          className={kind === 'successor' ? styles.solid : styles.dashed}
          d={kind === 'successor' ? 'M0 6H28' : 'M34 6H5'}
          markerEnd={`url(#head-${kind})`}
        />
      </svg>
      <span>{kind === 'successor' ? 'succ' : 'pred'}</span>
      {change === undefined ? (
        <b>{state[kind] ?? 'nil'}</b>
      ) : (
        <ValueDiff before={formatPointer(change.before)} after={formatPointer(change.after)} />
      )}
      {kind === 'successor' && <FurtherSuccessors id={id} state={state} focus={focus} />}
    </span>
  )
}

/** The successor list after its first entry. It is highlighted if the event changes it. */
function FurtherSuccessors({ id, state, focus }: ChordNodeInStep) {
  const { before, after } = getSuccessorListChange(id, state, focus)
  const [old, rest] = [before.slice(1), after.slice(1)]
  if (rest.length === 0) return null
  // When the successor changes, the row shows both its old and its new value. Only two more digits fit after them, so
  // hide longer identifiers.
  if (findFieldChangeInDisplayedStep(focus, id, 'successor') !== undefined && String(rest[0]).length > 2) return null
  const changed = !isShallowEqualList(rest, old)
  const maxLength = MAX_LIST_LENGTH - String(after[0]).length
  return <small className={`${styles.rest} ${changed ? styles.changed : ''}`}>{formatIdList(rest, maxLength)}</small>
}
