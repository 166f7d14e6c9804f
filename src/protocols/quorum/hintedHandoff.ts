import {
  changedValueInSentence,
  keyInSentence,
  messageInSentence,
  nodeInSentence,
  say,
} from '../../engine/kernel/role.ts'
import type { World } from '../../engine/kernel/world.ts'
import { areSeparatedByPartition } from '../../engine/network/partition.ts'
import { formatCount } from '../../engine/text/plural.ts'
import {
  formatReplicaValue,
  type HandoffHint,
  type QuorumContext,
  type QuorumNodeName,
  type QuorumNodeState,
  type QuorumReplicaState,
} from './messages.ts'
import { quorumMilestones } from './milestones.ts'
import { replicasInSentence } from './narrationText.ts'
import type { QuorumSettings } from './settings.ts'
import {
  cloneReplicaValue,
  hasNewerVersion,
  haveSameVersions,
  mergeNewestVersions,
  type ReplicaValue,
} from './versions.ts'

/**
 * The maximum number of handoff attempts. The delay doubles after each attempt. A replica that is unreachable for
 * longer needs read repair or anti-entropy.
 */
const MAX_TRIES = 12

const hasAttemptsLeft = ({ tries }: HandoffHint) => tries < MAX_TRIES

/**
 * Stores a write for the unreachable replica `home` as a hint, separately from this node's own data (Dynamo 2007,
 * section 4.6).
 */
export function storeHandoffHint(
  n: QuorumReplicaState,
  home: QuorumNodeName,
  k: string,
  copy: ReplicaValue,
  quorum: QuorumSettings,
  ctx: QuorumContext,
): void {
  const known = n.hints.find((hint) => hint.home === home && hint.key === k)
  const isNewValue = known === undefined || hasNewerVersion(copy, known.copy)
  ctx.announce?.({
    line: 'write.hint',
    value: `${formatReplicaValue(copy)} for ${home}`,
    says: isNewValue
      ? quorum.sloppy
        ? say`Fallback node ${nodeInSentence(ctx.self)} ${changedValueInSentence(`stores ${k} = ${formatReplicaValue(copy)} as a hint`)}, to deliver it to replica ${nodeInSentence(home)} later`
        : say`Replica ${nodeInSentence(ctx.self)} ${changedValueInSentence(`stores ${k} = ${formatReplicaValue(copy)} as a hint`)}, to deliver it to replica ${nodeInSentence(home)} later`
      : say`Node ${nodeInSentence(ctx.self)} already has a hint for replica ${nodeInSentence(home)} with this or a newer value of ${keyInSentence(k)}`,
    ...(isNewValue
      ? { milestone: quorum.sloppy ? quorumMilestones.standIn(ctx.self, home) : quorumMilestones.storeHint(ctx.self) }
      : {}),
  })
  if (known === undefined) n.hints.push({ home, key: k, copy: cloneReplicaValue(copy), tries: 0 })
  else {
    known.copy = mergeNewestVersions([known.copy, copy]) as ReplicaValue
    known.tries = 0
  }
  if (n.handoffTimer !== null) ctx.cancelTimer(n.handoffTimer)
  scheduleHandoff(n, quorum, ctx)
}

/** Restarts the handoff after this node recovers, including for hints that had used all their attempts. */
export function restartHintedHandoff(n: QuorumReplicaState, quorum: QuorumSettings, ctx: QuorumContext): void {
  for (const hint of n.hints) hint.tries = 0
  scheduleHandoff(n, quorum, ctx)
}

/** Sets the timer for the next handoff attempt. */
function scheduleHandoff(n: QuorumReplicaState, { handoff_us }: QuorumSettings, ctx: QuorumContext): void {
  const pending = n.hints.filter(hasAttemptsLeft)
  n.handoffTimer = null
  if (handoff_us === undefined || pending.length === 0) return
  const tries = Math.min(...pending.map((hint) => hint.tries))
  n.handoffTimer = ctx.setTimer({ do: 'handoff' }, handoff_us * 2 ** tries, 'background')
}

/** Sends each hint to its intended replica. A replica that is still unreachable does not receive it. */
export function attemptHintedHandoff(n: QuorumReplicaState, quorum: QuorumSettings, ctx: QuorumContext): void {
  const pending = n.hints.filter(hasAttemptsLeft)
  for (const hint of pending) {
    hint.tries++
    ctx.send(hint.home, { kind: 'handoff', key: hint.key, copy: cloneReplicaValue(hint.copy) })
  }
  scheduleHandoff(n, quorum, ctx)
  const [first] = pending
  if (first === undefined) return
  const exhausted = pending.filter((hint) => !hasAttemptsLeft(hint))
  if (exhausted.length > 0) {
    const homes = [...new Set(exhausted.map(({ home }) => home))]
    ctx.explain?.({
      says: say`Node ${nodeInSentence(ctx.self)} makes the ${changedValueInSentence(`last of ${MAX_TRIES} attempts`)} to reach ${replicasInSentence(homes)}`,
    })
  } else ctx.explain?.({ says: say`Node ${nodeInSentence(ctx.self)} tries to deliver its hints (hinted handoff)` })
  ctx.announce?.({
    line: 'handoff.send',
    value: formatCount(pending.length, 'hint'),
    sends:
      pending.length === 1
        ? say`sends the stored value ${messageInSentence(formatReplicaValue(first.copy))} to replica ${nodeInSentence(first.home)}`
        : say`sends ${formatCount(pending.length, 'hint')} to the intended replicas`,
    ...getHandoffAnnouncement(ctx.self as QuorumNodeName, first, exhausted.length),
  })
}

/**
 * Returns how a handoff attempt appears on the timeline. The first and the last attempt get a milestone (marker). The
 * attempts in between are marked as routine, so stepping skips them.
 */
function getHandoffAnnouncement(self: QuorumNodeName, first: HandoffHint, exhaustedCount: number) {
  if (exhaustedCount > 0) return { milestone: quorumMilestones.abandonHints(self, exhaustedCount) }
  return first.tries > 1 ? { routine: true as const } : { milestone: quorumMilestones.startHandoff(self) }
}

/** Deletes a hint after the intended replica has acknowledged it. */
export function deleteDeliveredHint(
  n: QuorumReplicaState,
  home: QuorumNodeName,
  k: string,
  copy: ReplicaValue,
  ctx: QuorumContext,
): void {
  const index = n.hints.findIndex((hint) => hint.home === home && hint.key === k && haveSameVersions(hint.copy, copy))
  if (index < 0) {
    ctx.explain?.({
      line: 'handoff.delete',
      says: say`Node ${nodeInSentence(ctx.self)} ignores the acknowledgment from replica ${nodeInSentence(home)}, because it no longer has a hint with the value ${formatReplicaValue(copy)}`,
    })
    return
  }
  n.hints.splice(index, 1)
  if (n.handoffTimer !== null && !n.hints.some(hasAttemptsLeft)) {
    ctx.cancelTimer(n.handoffTimer)
    n.handoffTimer = null
  }
  ctx.announce?.({
    line: 'handoff.delete',
    value: `${formatReplicaValue(copy)} for ${home}`,
    says: say`Node ${nodeInSentence(ctx.self)} ${changedValueInSentence('deletes the hint')}, because replica ${nodeInSentence(home)} has acknowledged the value ${formatReplicaValue(copy)}. The hinted handoff is complete`,
    milestone: quorumMilestones.handoffDone(home),
  })
}

/** Whether some live node has a hint that it can still deliver to the intended replica. */
export function hasHintToDeliver(world: World<QuorumNodeState>): boolean {
  return world.addresses.some((address) => {
    const state = world.state(address)
    if (state?.role !== 'replica' || state.handoffTimer === null || world.status(address) !== 'up') return false
    return state.hints.some(
      (hint) =>
        hasAttemptsLeft(hint) &&
        world.status(hint.home) === 'up' &&
        !areSeparatedByPartition(world.networkPartition, address, hint.home),
    )
  })
}
