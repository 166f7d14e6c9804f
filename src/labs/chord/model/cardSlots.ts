import { sort } from 'd3-array'
import type { Recording } from '../../../engine/record/recording.ts'
import type { ChordState } from '../../../protocols/chord/messages.ts'
import type { DhtId } from '../../../protocols/dht/identifiers.ts'
import { getDisplayedStepDetails } from '../../../scene/frameFocus.ts'
import type { ChordFrame } from '../typedRun.ts'

const MAX_CARDS = 3

/** Returns the slots that a node's card may use, best first. */
export type NodeCardSlotRanker = (id: DhtId) => readonly number[]

/** Places the cards in one column, which is filled from the top. */
export const rankCardSlotsTopToBottom: NodeCardSlotRanker = () => [0, 1, 2]

/**
 * The positions of the four card slots around the ring, as fractions of a full clockwise turn from the top: upper left,
 * lower left, upper right, lower right.
 */
const SLOT_TURNS = [0.875, 0.625, 0.125, 0.375] as const

/**
 * Places the cards in four slots around a ring of `size` identifiers. Each card prefers the slot nearest to its node.
 */
export function rankCardSlotsByDistance(size: number): NodeCardSlotRanker {
  return (id) => {
    const distanceTo = (slot: number) => {
      const gap = Math.abs(id / size - (SLOT_TURNS[slot] as number))
      return Math.min(gap, 1 - gap)
    }
    return sort([0, 1, 2, 3], distanceTo)
  }
}

/**
 * A card's slot depends on the slots in earlier steps, so the slots are recomputed step by step. To keep this fast, the
 * computation starts at the latest multiple of this number, such as step 512 for step 600. The fixed starting point
 * gives a step the same slots, no matter how the user reached that step.
 */
export const CARD_SLOT_RESET_INTERVAL_STEPS = 256

/** The node in each card slot, or undefined for an empty slot. */
export type NodeCardSlots = readonly (DhtId | undefined)[]

/**
 * Assigns a card slot to the selected node and to each node in the current step. A node keeps its slot over consecutive
 * steps. If its card disappears and later returns, it gets the same slot again if that slot is free.
 */
export function assignNodeCardSlots(
  frame: ChordFrame,
  chosen: DhtId | undefined,
  preferredSlots: NodeCardSlotRanker,
  focus = getDisplayedStepDetails(frame),
): NodeCardSlots {
  const recording = frame.recording as Recording<ChordState>
  const number = Math.floor(recording.timelinePositionOf(frame.cursor))
  const first = number - (number % CARD_SLOT_RESET_INTERVAL_STEPS)
  let owners: NodeCardSlots = preferredSlots(0).map(() => undefined)
  const lastSlot = new Map<DhtId | undefined, number>()
  for (let stop = first; stop < number; stop++) {
    const earlier = recording.frame(recording.stopAt(stop), frame.revealsFuture)
    owners = assignSlots(owners, nodesOf(earlier, chosen), preferredSlots, lastSlot)
    for (const [slot, id] of owners.entries()) lastSlot.set(id, slot)
  }
  const ids = nodesOf(frame, chosen, focus)
  return assignSlots(owners, ids, preferredSlots, lastSlot).map((id) =>
    id !== undefined && ids.includes(id) ? id : undefined,
  )
}

function nodesOf(frame: ChordFrame, chosen: DhtId | undefined, focus = getDisplayedStepDetails(frame)): DhtId[] {
  const inEvent = focus.nodes as readonly DhtId[]
  const hasChosen = chosen !== undefined && frame.status(chosen) !== undefined
  return [...new Set(hasChosen ? [chosen, ...inEvent] : inEvent)].slice(0, MAX_CARDS)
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
  preferredSlots: NodeCardSlotRanker,
  lastSlot: ReadonlyMap<DhtId | undefined, number>,
): NodeCardSlots {
  const owners = [...before]
  for (const id of ids) {
    if (owners.includes(id)) continue
    const free = preferredSlots(id).filter((slot) => !ids.includes(owners[slot] as DhtId))
    const slot =
      free.find((item) => item === lastSlot.get(id)) ?? free.find((item) => owners[item] === undefined) ?? free[0]
    if (slot !== undefined) owners[slot] = id
  }
  return owners
}
