import type { ReactNode } from 'react'
import { isNodeCrashed } from '../../../engine/kernel/world.ts'
import { formatCount } from '../../../engine/text/plural.ts'
import { emptyChordState } from '../../../protocols/chord/state.ts'
import type { DisplayedStepDetails } from '../../../scene/frameFocus.ts'
import { findNodeThatRuns } from '../../../scene/frameFocus.ts'
import { useChosenNode, useView } from '../../../store/view.ts'
import { useNotation } from '../../../ui/narration/useNotation.ts'
import { getOldAndNewStoredKeys } from '../../dht/storedKeyChange.ts'
import { formatIdList } from '../layout/formatIdList.ts'
import type { RingAsideLayout } from '../layout/stageLayout.ts'
import type { NodeCardSlots } from '../model/cardSlots.ts'
import { formatNodeIdOrNil } from '../model/nodeText.ts'
import { CHORD_POINTER_NAMES } from '../model/pointerChanges.ts'
import { getRingNodeStatus } from '../model/ringSnapshot.ts'
import { type ChordNodeAtDisplayedStep, getOldAndNewSuccessorList } from '../model/successorLists.ts'
import type { ChordFrame } from '../typedRun.ts'
import styles from './ChordNodeCards.module.css'
import { renderSuccessorOrPredecessor } from './renderPointer.tsx'

/** A card has space for this many characters of a list of keys or successors. */
const MAX_LIST_LENGTH = { keys: 14, compactKeys: 11, successors: 12, compact: 7 } as const
/** With longer identifiers, a card has no space for a pointer's old value or for the node's status. */
const MAX_DIGITS = { full: 3, short: 3, compact: 2 } as const
const POINTER_LABELS = { successor: ['Successor', 'succ'], predecessor: ['Predecessor', 'pred'] } as const

interface ChordNodeCardsProps {
  slots: NodeCardSlots
  frame: ChordFrame
  focus: DisplayedStepDetails
  bits: number
  aside: RingAsideLayout
}

/** Shows the successor, the predecessor and the keys of up to three nodes, and highlights what the step changes. */
export function ChordNodeCards({ slots, frame, focus, bits, aside }: ChordNodeCardsProps) {
  const { cardSize: size, isBelowRing } = aside
  const select = useView((view) => view.select)
  const selected = useChosenNode()
  const notation = useNotation()
  // Only a compact card lacks the space for the letter of a notation.
  const widest = size === 'compact' ? notation.formatNode(2 ** bits - 1) : String(2 ** bits - 1)
  const isLong = widest.length > MAX_DIGITS[size]
  return (
    <div className={`${styles.cards} ${styles[size]} ${isLong ? styles.long : ''}`}>
      {slots.map((id, slot) => {
        // An empty slot keeps the cards after it in position.
        if (id === undefined) return <span key={`slot ${slot}`} />
        const exists = frame.status(id) !== undefined
        const state = frame.state(id) ?? emptyChordState()
        const status = exists ? getRingNodeStatus(frame, id) : 'joining'
        const isRunning = findNodeThatRuns(focus.lastStep) === id && frame.next !== undefined && status !== 'down'
        const node = { id, state, focus }
        return (
          <button
            type="button"
            key={id}
            className={`${styles.card} ${styles[status] ?? ''} ${isRunning || id === selected ? styles.strong : ''}`}
            disabled={!exists}
            aria-pressed={id === selected}
            onClick={() => select(id)}
            data-card={id}
          >
            <span className={styles.head}>
              Node {notation.formatNode(id)}
              <small>{!exists ? 'will join' : status !== 'member' ? status : isRunning && 'runs this step'}</small>
            </span>
            {CHORD_POINTER_NAMES.map((name) => (
              <span key={name} className={styles.row} data-field={name}>
                {POINTER_LABELS[name][size === 'compact' ? 1 : 0]}
                <b className={state[name] === null ? styles.nil : undefined}>
                  {renderSuccessorOrPredecessor(node, name, (pointer) =>
                    markCrashedNodes(formatNodeIdOrNil(pointer, notation), frame),
                  )}
                  {name === 'successor' && <FurtherSuccessors {...node} frame={frame} isCompact={size === 'compact'} />}
                </b>
              </span>
            ))}
            {(size === 'full' || isBelowRing) && <KeyRow {...node} isCompact={size === 'compact'} />}
          </button>
        )
      })}
    </div>
  )
}

/** A compact card has space for four keys only without commas, and with the key's symbol as the label of a long list. */
function KeyRow({ id, state, focus, isCompact }: ChordNodeAtDisplayedStep & { isCompact: boolean }) {
  const { before, after, all } = getOldAndNewStoredKeys(focus, id, state.keys)
  const { formatKey } = useNotation()
  const count = Object.keys(after).length
  const separator = isCompact ? ' ' : ', '
  const { length } = all.map(formatKey).join(separator)
  const isCounted = length > MAX_LIST_LENGTH[isCompact ? 'compactKeys' : 'keys']
  const list = all.map((key, i) => {
    const text = `${formatKey(key)}${i < all.length - 1 ? separator : ''}`
    return key in after ? text : <s key={key}>{text}</s>
  })
  return (
    <span className={styles.row} data-field="keys">
      {!isCompact ? 'Keys' : length > MAX_LIST_LENGTH.compact && !isCounted ? '◆' : 'keys'}
      <b className={before !== after ? styles.changed : count === 0 ? styles.nil : styles.keys}>
        {all.length === 0 ? 'none' : isCounted ? formatCount(count, 'key') : list}
      </b>
    </span>
  )
}

/** The successor list after its first entry. These entries are highlighted if the step changes them. */
function FurtherSuccessors({
  isCompact,
  frame,
  ...node
}: ChordNodeAtDisplayedStep & { isCompact: boolean; frame: ChordFrame }) {
  const { formatNode } = useNotation()
  const { changed, ...lists } = getOldAndNewSuccessorList(node)
  const [before, after] = [lists.before.map(formatNode), lists.after.map(formatNode)]
  // A changed successor also shows its old value and an arrow, and has a highlight of its own.
  const isFirstNew = before[0] !== after[0]
  const first = isFirstNew ? `${before[0] ?? 'nil'} → ${after[0]}` : String(after[0])
  const maxLength = MAX_LIST_LENGTH[isCompact ? 'compact' : 'successors'] - first.length
  // Beside a changed successor or on a compact card, there is no space for the ellipsis of a shortened list.
  const required = after.slice(1, isFirstNew || isCompact ? undefined : 2).join(', ')
  if (after.length < 2 || required.length + 2 > maxLength) return null
  const list = isCompact ? required : formatIdList(after.slice(1), maxLength - 4)
  return <span className={changed && !isFirstNew ? styles.changed : styles.nil}>, {markCrashedNodes(list, frame)}</span>
}

/** Marks the identifiers of crashed nodes, so that a dangling pointer is visible on its card. */
const markCrashedNodes = (text: string, frame: ChordFrame): ReactNode =>
  text.split(/(\w*\d)/).map((part, i) =>
    i % 2 === 1 && isNodeCrashed(frame, Number(part.replace(/\D/, ''))) ? (
      <span key={i} className={styles.crashed} data-crashed>
        {part}
      </span>
    ) : (
      part
    ),
  )
