import { changedValueInSentence, messageInSentence, nodeInSentence, say } from '../../../engine/kernel/role.ts'
import { formatCount } from '../../../engine/text/plural.ts'
import {
  formatReplicaValue,
  type QuorumContext,
  type QuorumGetState,
  type QuorumNodeName,
  type ReadRepairState,
} from '../messages.ts'
import { clientAtSentenceStart, formatQuorumProgress, replicasInSentence } from '../narrationText.ts'
import {
  cloneReplicaValue,
  hasNewerVersion,
  haveSameVersions,
  mergeNewestVersions,
  type ReplicaValue,
} from '../versions.ts'
import { countVotes } from '../votes.ts'

const formatCall = ({ key }: Pick<QuorumGetState, 'key'>) => messageInSentence(`get(${key})`)

/**
 * Sends the newest value in the background to the replicas that responded with an older one (Dynamo 2007, section 5).
 * Runs after the get returns and after each late response, so the value may be newer than the get's result. Fallback
 * nodes are skipped, because they are not replicas of the key.
 */
export function runAsyncReadRepair(op: QuorumGetState, ctx: QuorumContext): void {
  const best = mergeNewestVersions(op.answers.map(({ copy }) => copy))
  if (best === null) return
  const last = op.repair
  const isNewValue = last === null || !haveSameVersions(last.copy, best)
  const sent = isNewValue ? [] : last.to
  const stale = op.answers
    .filter(({ from, copy }) => op.replicas.includes(from) && !sent.includes(from) && hasNewerVersion(best, copy))
    .map(({ from }) => from)
  if (isNewValue) {
    const isRevised = last !== null && last.to.length > 0
    op.repair = { copy: best, to: stale, acks: [], refused: [], need: 0, ...(isRevised ? { isRevised } : {}) }
  } else last.to.push(...stale)
  if (stale.length === 0) return
  sendRepair(op, best, stale, ctx)
  ctx.explain?.({
    line: 'get.repair',
    value: stale.join(', '),
    sends: say`sends ${messageInSentence(formatReplicaValue(best))} to ${replicasInSentence(stale)} as a read repair`,
  })
}

/**
 * Starts a repair that must reach W replicas before the get returns.
 *
 * With `isWriteBack`, the value is sent to all N replicas, and the get waits for W acks (Attiya, Bar-Noy and Dolev
 * 1995). Otherwise, the replicas that already returned this value count toward W, and only the others receive it.
 */
export function startBlockingReadRepair(
  op: QuorumGetState,
  copy: ReplicaValue,
  need: number,
  isWriteBack: boolean,
  ctx: QuorumContext,
): ReadRepairState {
  const have = op.answers.filter((reply) => !hasNewerVersion(copy, reply.copy)).map(({ from }) => from)
  const to = isWriteBack ? [...op.replicas] : op.replicas.filter((name) => !have.includes(name))
  const acks = isWriteBack ? [] : have.slice()
  op.repair = { copy: cloneReplicaValue(copy), to, acks, refused: [], need }
  sendRepair(op, copy, to, ctx)
  const waits =
    countVotes(acks, op.votes) < need
      ? ` and waits until ${formatRepairQuorum(op, need)} ${need === 1 && !op.votes ? 'has' : 'have'} the value`
      : ''
  ctx.explain?.({
    line: 'get.repair',
    value: formatReplicaValue(copy),
    sends: isWriteBack
      ? say`writes ${messageInSentence(formatReplicaValue(copy))} back to ${replicasInSentence(to)}${waits}`
      : say`sends ${messageInSentence(formatReplicaValue(copy))} to ${replicasInSentence(to)}${waits}`,
  })
  return op.repair
}

function sendRepair(
  { id, key }: Pick<QuorumGetState, 'id' | 'key'>,
  copy: ReplicaValue,
  to: readonly QuorumNodeName[],
  ctx: QuorumContext,
) {
  for (const name of to) ctx.send(name, { kind: 'repair', operation: id, key, copy: cloneReplicaValue(copy) })
}

/** Names the replicas that a repair must reach: "2 replicas", or "replicas with 4 votes". */
export const formatRepairQuorum = ({ votes }: QuorumGetState, need: number): string =>
  votes === undefined ? formatCount(need, 'replica') : `replicas with ${formatCount(need, 'vote')}`

/** Describes the value on the replicas that acked a repair, as far as the client knows. */
export const formatReadRepairValue = ({ copy, isSuperseded }: ReadRepairState) =>
  `the value ${formatReplicaValue(copy)}${isSuperseded ? ' or a newer one' : ''}`

/**
 * Describes what a replica has after it acknowledged a repair. If the get sent two different repair values, it is
 * unknown which one the ack refers to, so the text names no value.
 */
function repairedText({ copy, isRevised }: ReadRepairState, hasNewer: boolean): string {
  if (hasNewer) return 'a newer version'
  return isRevised ? 'stored a repaired value' : `stored the value ${formatReplicaValue(copy)}`
}

/** The state of a get after an ack or a refusal of its repair. */
export type ReadRepairOutcome = 'waits' | 'done' | 'failed'

/** Records that a replica has the repaired value or a newer one. */
export function recordReadRepairAck(
  op: QuorumGetState,
  from: QuorumNodeName,
  hasNewer: boolean,
  ctx: QuorumContext,
): ReadRepairOutcome {
  const { repair } = op
  if (repair === null) return 'waits'
  if (hasNewer) repair.isSuperseded = true
  const isKnown = repair.acks.includes(from)
  if (!isKnown) repair.acks.push(from)
  repair.refused = repair.refused.filter((name) => name !== from)
  if (op.status !== 'pending' || isKnown) {
    ctx.explain?.({
      line: repair.need === 0 ? 'get.repair' : 'get.acks',
      value: 'late ack',
      says: isKnown
        ? say`${clientAtSentenceStart(ctx.self)} ignores this acknowledgment, because it already knows that replica ${nodeInSentence(from)} has ${formatReadRepairValue(repair)}`
        : say`${clientAtSentenceStart(ctx.self)} learns that replica ${nodeInSentence(from)} has ${repairedText(repair, hasNewer)}. The read ${formatCall(op)} has already returned`,
    })
    return 'waits'
  }
  const isDone = countVotes(repair.acks, op.votes) >= repair.need
  const have = formatQuorumProgress(repair.acks, { need: repair.need, votes: op.votes }, 'replica')
  ctx.explain?.({ line: 'get.acks', value: have, outcome: isDone })
  if (isDone) return 'done'
  ctx.explain?.({
    says: say`${clientAtSentenceStart(ctx.self)} learns that replica ${nodeInSentence(from)} has ${formatReadRepairValue(repair)}. Only ${op.votes ? 'replicas with ' : ''}${changedValueInSentence(have)} ${repair.acks.length === 1 && !op.votes ? 'has' : 'have'} confirmed it, so ${formatCall(op)} keeps waiting`,
  })
  return 'waits'
}

/** Records that a replica could not store the repair. After more than N − W refusals, the get fails. */
export function recordReadRepairRefusal(
  op: QuorumGetState,
  from: QuorumNodeName,
  ctx: QuorumContext,
): ReadRepairOutcome {
  const { repair } = op
  if (repair === null || op.status !== 'pending' || repair.acks.includes(from)) {
    ctx.explain?.({
      says: say`${clientAtSentenceStart(ctx.self)} learns that replica ${nodeInSentence(from)} refused the repair. The result of ${formatCall(op)} does not depend on that repair`,
    })
    return 'waits'
  }
  if (!repair.refused.includes(from)) repair.refused.push(from)
  const hasFailed = countVotes(repair.refused, op.votes) > countVotes(op.replicas, op.votes) - repair.need
  if (hasFailed) return 'failed'
  ctx.explain?.({
    line: 'get.acks',
    value: formatQuorumProgress(repair.acks, { need: repair.need, votes: op.votes }, 'replica'),
    says: say`${clientAtSentenceStart(ctx.self)} learns that replica ${nodeInSentence(from)} refused the value ${formatReplicaValue(repair.copy)}. It keeps waiting for the other replicas`,
  })
  return 'waits'
}
