import type { Address } from '../../engine/kernel/role.ts'
import { areEqualAsJson } from '../../engine/record/difference.ts'
import type { Recording } from '../../engine/record/recording.ts'
import type { Step } from '../../engine/record/step.ts'
import type { VisibleStepRange } from './stepAxis.ts'

/** The timeline lanes that are drawn, from top to bottom. */
export interface VisibleLanes {
  readonly addresses: readonly Address[]
  /** The number of hidden lanes. */
  readonly folded: number
  /** Whether the nodes of all hidden lanes do nothing in the visible range of steps. */
  readonly foldedAreIdle: boolean
}

/** The maximum number of lanes, and the rules for choosing them. */
export interface LaneVisibilityOptions {
  readonly lanes: number
  /** Whether to hide idle lanes even if they would fit. */
  readonly hideIdle: boolean
  /** The nodes that have something to show on their lanes. Defaults to all nodes involved in the visible steps. */
  readonly nodesWithContent?: ReadonlySet<Address>
}

/**
 * Returns the node at which a step happens. For a dropped message, returns the receiver, because the lost message is
 * drawn toward the receiver's lane.
 */
export function nodeWhereStepHappens(recording: Recording, { kind, node, messageId }: Step): Address | null {
  return kind === 'drop' && messageId !== null ? (recording.message(messageId)?.to ?? null) : node
}

/** Returns the nodes involved in a step: the node that takes the step, and the sender of the message. */
function nodesOf(recording: Recording, index: number): Address[] {
  const step = recording.step(index)
  if (step === undefined) return []
  return [nodeWhereStepHappens(recording, step), step.from].filter((node) => node !== null)
}

/** Returns the nodes involved in the visible steps, starting with the steps nearest to `cursor`. */
function participants(recording: Recording, window: VisibleStepRange, cursor: number): Set<Address> {
  const found = new Set<Address>()
  const add = (index: number) => {
    if (index < window.first || index > window.last) return
    for (const address of nodesOf(recording, index)) found.add(address)
  }
  const reach = Math.max(cursor - window.first, window.last - cursor)
  add(cursor)
  for (let offset = 1; offset <= reach; offset++) {
    add(cursor + offset)
    add(cursor - offset)
  }
  return found
}

/**
 * Chooses which lanes to show for the visible range of steps (`window`). If not all lanes fit, it prefers the nodes
 * that are active closest to the cursor.
 *
 * The previous choice is kept while it includes the nodes of the current and the next step. Otherwise the lanes would
 * change at every step.
 *
 * @param lanes all lanes, from top to bottom.
 * @param previous the lanes shown so far. The same object is returned if they are still suitable.
 */
export function chooseVisibleLanes(
  previous: VisibleLanes | undefined,
  lanes: readonly Address[],
  recording: Recording,
  window: VisibleStepRange,
  cursor: number,
  limit: LaneVisibilityOptions,
): VisibleLanes {
  const hasContent = (address: Address) => limit.nodesWithContent?.has(address) ?? true
  const involved = new Set([...participants(recording, window, cursor)].filter(hasContent))
  const active = lanes.filter((address) => involved.has(address))
  const show = (addresses: readonly Address[]): VisibleLanes => {
    const foldedAreIdle = active.every((address) => addresses.includes(address))
    const next = { addresses, folded: lanes.length - addresses.length, foldedAreIdle }
    return previous && areEqualAsJson(previous, next) ? previous : next
  }
  if (lanes.length <= limit.lanes && !limit.hideIdle) return show(lanes)
  // If no node is active in the visible steps, show the first few lanes, so that the timeline is not empty.
  if (active.length === 0) return show(lanes.slice(0, limit.lanes))
  if (active.length <= limit.lanes) return show(limit.hideIdle ? active : addIdleLanes(active, lanes, limit.lanes))

  const known = new Set(lanes)
  const needed = [cursor, recording.stopAfter(cursor)]
    .flatMap((index) => nodesOf(recording, index))
    .filter((address) => hasContent(address) && known.has(address))
  const canKeepPrevious =
    previous?.addresses.length === limit.lanes &&
    previous.folded + limit.lanes === lanes.length &&
    previous.addresses.every((address) => known.has(address)) &&
    needed.every((address) => previous.addresses.includes(address))
  if (canKeepPrevious) return previous

  const nearest = new Set([...involved].filter((address) => known.has(address)).slice(0, limit.lanes))
  return show(lanes.filter((address) => nearest.has(address)))
}

/** Returns the active lanes plus as many idle lanes as fit, in their original order. */
function addIdleLanes(active: readonly Address[], lanes: readonly Address[], limit: number): Address[] {
  const kept = new Set(active)
  for (const address of lanes) if (kept.size < limit) kept.add(address)
  return lanes.filter((address) => kept.has(address))
}
