import type { Recording } from '../../../engine/record/recording.ts'
import { distinctItems, isNotUndefined, withoutItem } from '../../../engine/text/collections.ts'
import type { ChordCommand, ChordMessage, ChordState } from '../../../protocols/chord/messages.ts'
import { countIdsBelow, type DhtId } from '../../../protocols/dht/identifiers.ts'
import { liveDhtNodes } from '../../../protocols/dht/liveNodes.ts'
import { type DisplayedStepDetails, getDisplayedStepDetails } from '../../../scene/frameFocus.ts'
import type { ChordFrame } from '../typedRun.ts'
import { getStepDetailsWithHeadline, type WrittenKeySteps } from './headlineNodes.ts'
import { findNextJoiningNode } from './ringSnapshot.ts'

const SLOTS = [0, 1, 2] as const

/**
 * A card's slot depends on the slots in earlier steps, so the slots are recomputed step by step. To keep this fast, the
 * computation starts at the latest multiple of this number, such as step 512 for step 600. The fixed starting point
 * gives a step the same slots, no matter how the user reached that step.
 */
export const CARD_SLOT_RESET_INTERVAL_STEPS = 256

/** The node in each card slot, or undefined for an empty slot. */
export type NodeCardSlots = readonly (DhtId | undefined)[]

/**
 * Assigns a card slot to the selected node and to each node in the current step. During a join, the joining node and
 * its two neighbors keep their cards in every step. A node keeps its slot over consecutive steps. If its card
 * disappears and later returns, it gets the same slot again if that slot is free.
 */
export function assignNodeCardSlots(
  frame: ChordFrame,
  chosen: DhtId | undefined,
  focus = getDisplayedStepDetails(frame),
  isInRow = false,
  headlines?: WrittenKeySteps,
): NodeCardSlots {
  const recording = frame.recording as Recording<ChordState>
  const number = Math.floor(recording.timelinePositionOf(frame.cursor))
  let owners: NodeCardSlots = SLOTS.map(() => undefined)
  let ownersAtKeyStep: NodeCardSlots | undefined
  let joinNodes: readonly DhtId[] = []
  let ids: readonly DhtId[] = []
  const lastSlot = new Map<DhtId | undefined, number>()
  for (let stop = number - (number % CARD_SLOT_RESET_INTERVAL_STEPS); stop <= number; stop++) {
    const current = stop === number ? frame : recording.frame(recording.stopAt(stop), frame.revealsFuture)
    joinNodes = updateNodesAroundJoin(joinNodes, current)
    ids = listNodesWithCards(
      current,
      chosen,
      joinNodes,
      stop === number ? focus : getStepDetailsWithHeadline(current, headlines),
    )
    // The nodes of a join choose first, so that their cards are in the same order as they are on the ring.
    // A row is read from the left, so it starts with the predecessor.
    const inOrder = [...(isInRow ? joinNodes.toReversed() : joinNodes).filter((id) => ids.includes(id)), ...ids]
    // The user compares a key step with the previous key step, and not with the steps that flashed by between them.
    const isKeyStep = headlines?.has(current.cursor)
    owners = assignSlots((isKeyStep && ownersAtKeyStep) || owners, inOrder, lastSlot)
    if (isKeyStep) ownersAtKeyStep = owners
    for (const [slot, id] of owners.entries()) lastSlot.set(id, slot)
  }
  return owners.map((id) => (id !== undefined && ids.includes(id) ? id : undefined))
}

/** Returns the joining node between its future neighbors. The list is empty once the run turns to something else. */
function updateNodesAroundJoin(before: readonly DhtId[], frame: ChordFrame): readonly DhtId[] {
  const { last } = frame
  const command = last?.kind === 'command' ? (last.input as ChordCommand) : undefined
  const joiner = command?.do === 'join' ? (last?.node as DhtId) : last ? undefined : findNextJoiningNode(frame)
  if (joiner === undefined) {
    const isOver = last?.kind === 'crash' ? !before.includes(last.node as DhtId) : command && 'key' in command
    return isOver ? [] : before
  }
  const others = withoutItem(liveDhtNodes(frame), joiner)
  const index = countIdsBelow(joiner, others)
  return [others[index] ?? others[0], joiner, others.at(index - 1)].filter(isNotUndefined)
}

function listNodesWithCards(
  frame: ChordFrame,
  chosen: DhtId | undefined,
  joinNodes: readonly DhtId[],
  { nodes, changes, lastStep }: DisplayedStepDetails,
): DhtId[] {
  // A node that only passes the join request on would replace a card for a single step.
  const isPassingOn = lastStep?.kind === 'message' && ['join', 'query'].includes((lastStep.input as ChordMessage).kind)
  const joiner = joinNodes.slice(1, 2)
  const inJoin = [
    ...(isPassingOn ? [] : nodes.slice(0, 1)),
    ...joiner,
    ...changes.map(({ node }) => node),
    ...joinNodes,
  ]
  const shown = (joinNodes.length > 0 ? inJoin : nodes) as readonly DhtId[]
  const hasChosen = chosen !== undefined && frame.status(chosen) !== undefined
  return distinctItems(hasChosen ? [chosen, ...shown] : shown).slice(0, SLOTS.length)
}

/**
 * Assigns a slot to each node in `ids`. A node that has a slot in `before` keeps it.
 *
 * Any other node chooses among the slots that the nodes in `ids` do not hold. It prefers the slot that it had last
 * time, then an empty slot, then the slot of a node that is no longer shown.
 */
function assignSlots(
  before: NodeCardSlots,
  ids: readonly DhtId[],
  lastSlot: ReadonlyMap<DhtId | undefined, number>,
): NodeCardSlots {
  const owners = [...before]
  for (const id of ids) {
    if (owners.includes(id)) continue
    const free = SLOTS.filter((slot) => !ids.includes(owners[slot] as DhtId))
    const slot =
      free.find((item) => item === lastSlot.get(id)) ?? free.find((item) => owners[item] === undefined) ?? free[0]
    if (slot !== undefined) owners[slot] = id
  }
  return owners
}
