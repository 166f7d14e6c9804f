import { copyData } from '../../engine/checker/storage/plainData.ts'
import type { World } from '../../engine/kernel/world.ts'
import { isNodeUp } from '../../engine/kernel/world.ts'
import { areSeparatedByPartition } from '../../engine/network/partition.ts'
import { minOverItems } from '../../engine/text/collections.ts'
import type { QuorumContext } from './facts.ts'
import type { HandoffHint, QuorumNodeName, QuorumNodeState, QuorumReplicaState } from './messages.ts'
import type { QuorumSettings } from './settings.ts'
import type { KeyWithReplicaValue } from './versions.ts'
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
export const MAX_HANDOFF_ATTEMPTS = 12

const hasAttemptsLeft = ({ tries }: HandoffHint) => tries < MAX_HANDOFF_ATTEMPTS

/**
 * Stores a write for the unreachable replica `home` as a hint, separately from this node's own data (Dynamo 2007,
 * section 4.6).
 */
export function storeHandoffHint(
  n: QuorumReplicaState,
  home: QuorumNodeName,
  { key, copy }: KeyWithReplicaValue,
  quorum: QuorumSettings,
  ctx: QuorumContext,
): void {
  const known = n.hints.find((hint) => hint.home === home && hint.key === key)
  const isNew = known === undefined || hasNewerVersion(copy, known.copy)
  ctx.note?.({ kind: 'hintReceived', home, key, copy, isNew, isSloppy: quorum.sloppy })
  if (known === undefined) n.hints.push({ home, key, copy: cloneReplicaValue(copy), tries: 0 })
  else {
    known.copy = mergeNewestVersions([known.copy, copy]) as ReplicaValue
    known.tries = 0
  }
  cancelHintDeliveryTimer(n, ctx)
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
  const tries = minOverItems(pending, (hint) => hint.tries)
  n.handoffTimer = ctx.setTimer({ do: 'handoff' }, handoff_us * 2 ** tries, 'background')
}

/**
 * Sends each hint to its intended replica. The node keeps the hint and tries again later, unless that replica
 * acknowledges it.
 */
export function attemptHintedHandoff(n: QuorumReplicaState, quorum: QuorumSettings, ctx: QuorumContext): void {
  const pending = n.hints.filter(hasAttemptsLeft)
  for (const hint of pending) {
    hint.tries++
    ctx.send(hint.home, { kind: 'handoff', key: hint.key, copy: cloneReplicaValue(hint.copy) })
  }
  scheduleHandoff(n, quorum, ctx)
  const [first] = pending
  if (first === undefined) return
  const lastAttemptsTo = pending.filter((hint) => !hasAttemptsLeft(hint)).map(({ home }) => home)
  ctx.note?.({ kind: 'handoffAttempted', first: copyData(first), count: pending.length, lastAttemptsTo })
}

export function cancelHintDeliveryTimer(n: QuorumReplicaState, ctx: QuorumContext): void {
  if (n.handoffTimer !== null) ctx.cancelTimer(n.handoffTimer)
  n.handoffTimer = null
}

/** Deletes a hint after the intended replica has acknowledged it. */
export function deleteDeliveredHint(
  n: QuorumReplicaState,
  home: QuorumNodeName,
  { key, copy }: KeyWithReplicaValue,
  ctx: QuorumContext,
): void {
  const index = n.hints.findIndex((hint) => hint.home === home && hint.key === key && haveSameVersions(hint.copy, copy))
  ctx.note?.({ kind: 'handoffAckReceived', from: home, copy, isHintDeleted: index >= 0 })
  if (index < 0) return
  n.hints.splice(index, 1)
  if (!n.hints.some(hasAttemptsLeft)) cancelHintDeliveryTimer(n, ctx)
}

/** Whether some live node has a hint that it can still deliver to the intended replica. */
export function hasHintToDeliver(world: World<QuorumNodeState>): boolean {
  return world.addresses.some((address) => {
    const state = world.state(address)
    if (state?.role !== 'replica' || state.handoffTimer === null || !isNodeUp(world, address)) return false
    return state.hints.some(
      (hint) =>
        hasAttemptsLeft(hint) &&
        isNodeUp(world, hint.home) &&
        !areSeparatedByPartition(world.networkPartition, address, hint.home),
    )
  })
}
