import type { Address } from '../../engine/kernel/role.ts'
import type { Recording } from '../../engine/record/recording.ts'
import type { Step } from '../../engine/record/step.ts'
import type { VisibleStepRange } from './stepAxis.ts'

/** The timeline lanes that are drawn, from top to bottom. */
export interface VisibleLanes {
  readonly addresses: readonly Address[]
  /** The number of hidden lanes. */
  readonly folded: number
  /** True if no hidden lane has any activity in the visible range of steps. */
  readonly foldedAreIdle: boolean
}

/** The maximum number of lanes, and the rules for choosing them. */
export interface LaneVisibilityOptions {
  readonly lanes: number
  /** Whether to hide idle lanes even if they would fit. */
  readonly hideIdle: boolean
  /** The nodes that have something to show on their lanes. Defaults to all nodes involved in the visible steps. */
  readonly nodesWithContent?: ReadonlySet<Address> | undefined
}

/**
 * Returns the node at which a step happens. For a dropped message, returns the receiver, because the lost message is
 * drawn toward the receiver's lane.
 */
export function nodeOfStep(recording: Recording<unknown>, { kind, node, messageId }: Step<unknown>): Address | null {
  return kind === 'drop' && messageId !== null ? (recording.message(messageId)?.to ?? null) : node
}

/** Returns the nodes involved in a step: the node that takes the step, and the sender of the message. */
function nodesOf(recording: Recording<unknown>, index: number): Address[] {
  const step = recording.step(index)
  if (step === undefined) return []
  const found = step.from === null ? [] : [step.from]
  const node = nodeOfStep(recording, step)
  return node === null ? found : [node, ...found]
}

/** Returns the nodes involved in a window's steps, starting with the steps nearest to `cursor`. */
function participants(recording: Recording<unknown>, window: VisibleStepRange, cursor: number): Set<Address> {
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

/** Returns the nodes of the current step and the next step. Their lanes must be visible. */
function nodesAtCursor(recording: Recording<unknown>, cursor: number): Set<Address> {
  return new Set([...nodesOf(recording, cursor), ...nodesOf(recording, recording.stopAfter(cursor))])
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
  recording: Recording<unknown>,
  window: VisibleStepRange,
  cursor: number,
  limit: LaneVisibilityOptions,
): VisibleLanes {
  const hasContent = (address: Address) => limit.nodesWithContent?.has(address) ?? true
  const involved = new Set([...participants(recording, window, cursor)].filter(hasContent))
  const active = lanes.filter((address) => involved.has(address))
  if (lanes.length <= limit.lanes && !limit.hideIdle) return reuseIfEqual(previous, lanes, lanes, active)
  // If no node is active in the visible steps, show the first few lanes, so that the timeline is not empty.
  if (active.length === 0) return reuseIfEqual(previous, lanes.slice(0, limit.lanes), lanes, active)
  if (active.length <= limit.lanes) {
    const filled = limit.hideIdle ? active : addIdleLanes(active, lanes, limit.lanes)
    return reuseIfEqual(previous, filled, lanes, active)
  }
  if (
    previous !== undefined &&
    canKeepLanes(previous, lanes, [...nodesAtCursor(recording, cursor)].filter(hasContent), limit)
  )
    return previous
  const known = new Set(lanes)
  const nearest = new Set([...involved].filter((address) => known.has(address)).slice(0, limit.lanes))
  return reuseIfEqual(
    previous,
    lanes.filter((address) => nearest.has(address)),
    lanes,
    active,
  )
}

/** Returns the active lanes plus as many idle lanes as fit, in their original order. */
function addIdleLanes(active: readonly Address[], lanes: readonly Address[], limit: number): Address[] {
  const kept = new Set(active)
  for (const address of lanes) if (kept.size < limit) kept.add(address)
  return lanes.filter((address) => kept.has(address))
}

function canKeepLanes(
  previous: VisibleLanes,
  lanes: readonly Address[],
  needed: readonly Address[],
  limit: LaneVisibilityOptions,
): boolean {
  if (previous.addresses.length !== limit.lanes || previous.folded + limit.lanes !== lanes.length) return false
  const known = new Set(lanes)
  return (
    previous.addresses.every((address) => known.has(address)) &&
    needed.every((address) => !known.has(address) || previous.addresses.includes(address))
  )
}

function reuseIfEqual(
  previous: VisibleLanes | undefined,
  addresses: readonly Address[],
  lanes: readonly Address[],
  active: readonly Address[],
): VisibleLanes {
  const folded = lanes.length - addresses.length
  const foldedAreIdle = active.every((address) => addresses.includes(address))
  const same =
    previous?.folded === folded &&
    previous.foldedAreIdle === foldedAreIdle &&
    previous.addresses.length === addresses.length &&
    previous.addresses.every((address, i) => address === addresses[i])
  return same ? previous : { addresses, folded, foldedAreIdle }
}
