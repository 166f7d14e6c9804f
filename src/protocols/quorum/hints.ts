import {
  callSegment,
  changeSegment,
  type HandlerContext,
  keySegment,
  nodeSegment,
  say,
} from '../../engine/kernel/role.ts'
import type { World } from '../../engine/kernel/world.ts'
import { partitionSeparates } from '../../engine/network/partition.ts'
import {
  type Hint,
  type Name,
  type QuorumMessage,
  type QuorumState,
  type QuorumTimer,
  type ReplicaState,
  valueText,
} from './messages.ts'
import { milestones } from './milestones.ts'
import type { Quorum } from './quorum.ts'
import { type Copy, duplicate, isNewer, isSameCopy, newest } from './versions.ts'
import { counted, replicaNames } from './words.ts'

type ReplicaContext = HandlerContext<QuorumMessage, QuorumTimer>

/**
 * The maximum number of handoff attempts. The delay doubles after each attempt. A replica that is unreachable for
 * longer needs read repair or anti-entropy.
 */
const MAX_TRIES = 12

const isOpen = ({ tries }: Hint) => tries < MAX_TRIES

/**
 * Stores a write for the unreachable replica `home` as a hint, separately from this node's own data (Dynamo 2007,
 * section 4.6).
 */
export function keepHint(
  n: ReplicaState,
  home: Name,
  k: string,
  copy: Copy,
  quorum: Quorum,
  ctx: ReplicaContext,
): void {
  const known = n.hints.find((hint) => hint.home === home && hint.key === k)
  const isNews = known === undefined || isNewer(copy, known.copy)
  ctx.announce?.({
    line: 'write.hint',
    value: `${valueText(copy)} for ${home}`,
    says: isNews
      ? quorum.sloppy
        ? say`Fallback node ${nodeSegment(ctx.self)} ${changeSegment(`stores ${k} = ${valueText(copy)} as a hint`)}, to deliver it to replica ${nodeSegment(home)} later`
        : say`Replica ${nodeSegment(ctx.self)} ${changeSegment(`stores ${k} = ${valueText(copy)} as a hint`)}, to deliver it to replica ${nodeSegment(home)} later`
      : say`Node ${nodeSegment(ctx.self)} already has a hint for replica ${nodeSegment(home)} with this or a newer value of ${keySegment(k)}`,
    ...(isNews
      ? { milestone: quorum.sloppy ? milestones.standIn(ctx.self, home) : milestones.storeHint(ctx.self) }
      : {}),
  })
  if (known === undefined) n.hints.push({ home, key: k, copy: duplicate(copy), tries: 0 })
  else {
    known.copy = newest([known.copy, copy]) as Copy
    known.tries = 0
  }
  if (n.handoffTimer !== null) ctx.cancelTimer(n.handoffTimer)
  offerLater(n, quorum, ctx)
}

/** Restarts the handoff after this node recovers, including for hints that had used all their attempts. */
export function offerAgain(n: ReplicaState, quorum: Quorum, ctx: ReplicaContext): void {
  for (const hint of n.hints) hint.tries = 0
  offerLater(n, quorum, ctx)
}

/** Sets the timer for the next handoff attempt. */
function offerLater(n: ReplicaState, { handoff_us }: Quorum, ctx: ReplicaContext): void {
  const open = n.hints.filter(isOpen)
  n.handoffTimer = null
  if (handoff_us === undefined || open.length === 0) return
  const tries = Math.min(...open.map((hint) => hint.tries))
  n.handoffTimer = ctx.setTimer({ do: 'handoff' }, handoff_us * 2 ** tries, 'background')
}

/** Sends each hint to its intended replica. A replica that is still unreachable does not receive it. */
export function offerHints(n: ReplicaState, quorum: Quorum, ctx: ReplicaContext): void {
  const open = n.hints.filter(isOpen)
  for (const hint of open) {
    hint.tries++
    ctx.send(hint.home, { kind: 'handoff', key: hint.key, copy: duplicate(hint.copy) })
  }
  offerLater(n, quorum, ctx)
  const [first] = open
  if (first === undefined) return
  const last = open.filter((hint) => !isOpen(hint))
  if (last.length > 0) {
    const homes = [...new Set(last.map(({ home }) => home))]
    ctx.explain?.({
      says: say`Node ${nodeSegment(ctx.self)} makes the ${changeSegment(`last of ${MAX_TRIES} attempts`)} to reach ${replicaNames(homes)}`,
    })
  } else ctx.explain?.({ says: say`Node ${nodeSegment(ctx.self)} tries to deliver its hints (hinted handoff)` })
  ctx.announce?.({
    line: 'handoff.send',
    value: counted(open.length, 'hint'),
    sends:
      open.length === 1
        ? say`sends the stored value ${callSegment(valueText(first.copy))} to replica ${nodeSegment(first.home)}`
        : say`sends ${counted(open.length, 'hint')} to the intended replicas`,
    ...newsOf(ctx.self as Name, first, last.length),
  })
}

/** The first and the last attempt for a hint are milestones. The attempts in between are routine. */
function newsOf(self: Name, first: Hint, ending: number) {
  if (ending > 0) return { milestone: milestones.abandonHints(self, ending) }
  return first.tries > 1 ? { routine: true as const } : { milestone: milestones.startHandoff(self) }
}

/** Deletes a hint after the intended replica has acknowledged it. */
export function dropHint(n: ReplicaState, home: Name, k: string, copy: Copy, ctx: ReplicaContext): void {
  const place = n.hints.findIndex((hint) => hint.home === home && hint.key === k && isSameCopy(hint.copy, copy))
  if (place < 0) {
    ctx.explain?.({
      line: 'handoff.delete',
      says: say`Node ${nodeSegment(ctx.self)} ignores the acknowledgment from replica ${nodeSegment(home)}, because it no longer has a hint with the value ${valueText(copy)}`,
    })
    return
  }
  n.hints.splice(place, 1)
  if (n.handoffTimer !== null && !n.hints.some(isOpen)) {
    ctx.cancelTimer(n.handoffTimer)
    n.handoffTimer = null
  }
  ctx.announce?.({
    line: 'handoff.delete',
    value: `${valueText(copy)} for ${home}`,
    says: say`Node ${nodeSegment(ctx.self)} ${changeSegment('deletes the hint')}, because replica ${nodeSegment(home)} has acknowledged the value ${valueText(copy)}. The hinted handoff is complete`,
    milestone: milestones.handoffDone(home),
  })
}

/** Whether some live node has a hint that it can still deliver to the intended replica. */
export function hasHintToDeliver(world: World<QuorumState>): boolean {
  return world.addresses.some((address) => {
    const state = world.state(address)
    if (state?.role !== 'replica' || state.handoffTimer === null || world.status(address) !== 'up') return false
    return state.hints.some(
      (hint) =>
        isOpen(hint) &&
        world.status(hint.home) === 'up' &&
        !partitionSeparates(world.networkPartition, address, hint.home),
    )
  })
}
