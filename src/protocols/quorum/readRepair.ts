import { callSegment, changeSegment, type HandlerContext, nodeSegment, say } from '../../engine/kernel/role.ts'
import type { GetState, Name, QuorumMessage, QuorumTimer, Repair } from './messages.ts'
import { valueText } from './messages.ts'
import { type Copy, duplicate, isNewer, isSameCopy, newest } from './versions.ts'
import { counted, progress, replicaNames, theClient } from './words.ts'

type ClientContext = HandlerContext<QuorumMessage, QuorumTimer>

const words = ({ key }: Pick<GetState, 'key'>) => callSegment(`get(${key})`)

/**
 * Sends the newest value in the background to the replicas that responded with an older one (Dynamo 2007, section 5).
 * Runs after the get returns and after each late response, so the value may be newer than the get's result. Fallback
 * nodes are skipped, because they are not replicas of the key.
 */
export function repairStale(op: GetState, ctx: ClientContext): void {
  const best = newest(op.answers.map(({ copy }) => copy))
  if (best === null) return
  const last = op.repair
  const isNews = last === null || !isSameCopy(last.copy, best)
  const sent = isNews ? [] : last.to
  const stale = op.answers
    .filter(({ from, copy }) => op.replicas.includes(from) && !sent.includes(from) && isNewer(best, copy))
    .map(({ from }) => from)
  if (isNews) {
    const isRevised = last !== null && last.to.length > 0
    op.repair = { copy: best, to: stale, acks: [], refused: [], need: 0, ...(isRevised ? { isRevised } : {}) }
  } else last.to.push(...stale)
  if (stale.length === 0) return
  sendRepair(op, best, stale, ctx)
  ctx.explain?.({
    line: 'get.repair',
    value: stale.join(', '),
    sends: say`sends ${callSegment(valueText(best))} to ${replicaNames(stale)} as a read repair`,
  })
}

/**
 * Writes the newest value to W replicas before the get returns. With `isWriteBack`, the value goes to all N replicas
 * and only acks count (Attiya, Bar-Noy and Dolev 1995). Otherwise, replicas that responded with the value already count
 * and are not sent it.
 */
export function repairFirst(op: GetState, copy: Copy, need: number, everywhere: boolean, ctx: ClientContext): Repair {
  const have = op.answers.filter((reply) => !isNewer(copy, reply.copy)).map(({ from }) => from)
  const to = everywhere ? [...op.replicas] : op.replicas.filter((name) => !have.includes(name))
  const acks = everywhere ? [] : have.slice()
  op.repair = { copy: duplicate(copy), to, acks, refused: [], need }
  sendRepair(op, copy, to, ctx)
  const waits =
    acks.length < need ? ` and waits until ${counted(need, 'replica')} ${need === 1 ? 'has' : 'have'} the value` : ''
  ctx.explain?.({
    line: 'get.repair',
    value: valueText(copy),
    sends: everywhere
      ? say`writes ${callSegment(valueText(copy))} back to ${replicaNames(to)}${waits}`
      : say`sends ${callSegment(valueText(copy))} to ${replicaNames(to)}${waits}`,
  })
  return op.repair
}

function sendRepair({ id, key }: Pick<GetState, 'id' | 'key'>, copy: Copy, to: readonly Name[], ctx: ClientContext) {
  for (const name of to) ctx.send(name, { kind: 'repair', operation: id, key, copy: duplicate(copy) })
}

/** Describes the value on the replicas that acked a repair, as far as the client knows. */
export const heldText = ({ copy, isSuperseded }: Repair) =>
  `the value ${valueText(copy)}${isSuperseded ? ' or a newer one' : ''}`

/** If the repair was sent twice, the ack may belong to the first value, so the text names no value. */
function repairedText({ copy, isRevised }: Repair, hasNewer: boolean): string {
  if (hasNewer) return 'a newer version'
  return isRevised ? 'stored a repaired value' : `stored the value ${valueText(copy)}`
}

/** The state of a get after an ack or a refusal of its repair. */
export type RepairOutcome = 'waits' | 'done' | 'failed'

/** Records that a replica has the repaired value or a newer one. */
export function repairAcked(op: GetState, from: Name, hasNewer: boolean, ctx: ClientContext): RepairOutcome {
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
        ? say`${theClient(ctx.self)} ignores this acknowledgment, because it already knows that replica ${nodeSegment(from)} has ${heldText(repair)}`
        : say`${theClient(ctx.self)} learns that replica ${nodeSegment(from)} has ${repairedText(repair, hasNewer)}. The read ${words(op)} has already returned`,
    })
    return 'waits'
  }
  const isDone = repair.acks.length >= repair.need
  const have = progress(repair.acks.length, repair.need, 'replica')
  ctx.explain?.({ line: 'get.acks', value: have, outcome: isDone })
  if (isDone) return 'done'
  ctx.explain?.({
    says: say`${theClient(ctx.self)} learns that replica ${nodeSegment(from)} has ${heldText(repair)}. Only ${changeSegment(have)} ${repair.acks.length === 1 ? 'has' : 'have'} confirmed it, so ${words(op)} keeps waiting`,
  })
  return 'waits'
}

/** Records that a replica could not store the repair. After more than N − W refusals, the get fails. */
export function repairRefused(op: GetState, from: Name, ctx: ClientContext): RepairOutcome {
  const { repair } = op
  if (repair === null || op.status !== 'pending' || repair.acks.includes(from)) {
    ctx.explain?.({
      says: say`${theClient(ctx.self)} learns that replica ${nodeSegment(from)} refused the repair. The result of ${words(op)} does not depend on that repair`,
    })
    return 'waits'
  }
  if (!repair.refused.includes(from)) repair.refused.push(from)
  const isOver = repair.refused.length > op.replicas.length - repair.need
  if (isOver) return 'failed'
  ctx.explain?.({
    line: 'get.acks',
    value: progress(repair.acks.length, repair.need, 'replica'),
    says: say`${theClient(ctx.self)} learns that replica ${nodeSegment(from)} refused the value ${valueText(repair.copy)}. It keeps waiting for the other replicas`,
  })
  return 'waits'
}
