import { type Context, call, change, node, say } from '../../engine/kernel/role.ts'
import type { GetState, Name, QuorumMessage, QuorumTimer, Repair } from './messages.ts'
import { valueText } from './messages.ts'
import { type Copy, duplicate, isNewer, isSameCopy, newest } from './versions.ts'
import { counted, progress, replicaNames, theClient } from './words.ts'

type ClientContext = Context<QuorumMessage, QuorumTimer>

const words = ({ key }: Pick<GetState, 'key'>) => call(`get(${key})`)

/**
 * After the return, and with each answer that comes late: the newest of all answers goes to those replicas that answered
 * something older, in the background (Dynamo 2007, section 5). It may be newer than what the get returned. A stand-in has
 * no copy of its own to repair.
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
    sends: say`sends ${call(valueText(best))} to ${replicaNames(stale)} as a read repair`,
  })
}

/**
 * Before the return: writes the newest copy to W replicas. `everywhere` sends it to all N and counts acks alone
 * (write-back, Attiya, Bar-Noy and Dolev 1995); else those that answered it count, and get nothing.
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
      ? say`writes ${call(valueText(copy))} back to ${replicaNames(to)}${waits}`
      : say`sends ${call(valueText(copy))} to ${replicaNames(to)}${waits}`,
  })
  return op.repair
}

function sendRepair({ id, key }: Pick<GetState, 'id' | 'key'>, copy: Copy, to: readonly Name[], ctx: ClientContext) {
  for (const name of to) ctx.send(name, { kind: 'repair', operation: id, key, copy: duplicate(copy) })
}

/** What the replicas that acked a repair have, as far as the client knows. */
export const heldText = ({ copy, isSuperseded }: Repair) =>
  `the value ${valueText(copy)}${isSuperseded ? ' or a newer one' : ''}`

/** After a second repair the ack may be that of the first. */
function repairedText({ copy, isRevised }: Repair, hasNewer: boolean): string {
  if (hasNewer) return 'a newer version'
  return isRevised ? 'stored a repaired value' : `stored the value ${valueText(copy)}`
}

/** What an ack or a refusal of a repair means for the get. */
export type RepairOutcome = 'waits' | 'done' | 'failed'

/** A replica has what the get returns, or has something newer. */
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
        ? say`${theClient(ctx.self)} ignores this acknowledgment, because it already knows that replica ${node(from)} has ${heldText(repair)}`
        : say`${theClient(ctx.self)} learns that replica ${node(from)} has ${repairedText(repair, hasNewer)}. The read ${words(op)} has already returned`,
    })
    return 'waits'
  }
  const isDone = repair.acks.length >= repair.need
  const have = progress(repair.acks.length, repair.need, 'replica')
  ctx.explain?.({ line: 'get.acks', value: have, outcome: isDone })
  if (isDone) return 'done'
  ctx.explain?.({
    says: say`${theClient(ctx.self)} learns that replica ${node(from)} has ${heldText(repair)}. Only ${change(have)} ${repair.acks.length === 1 ? 'has' : 'have'} confirmed it, so ${words(op)} keeps waiting`,
  })
  return 'waits'
}

/** A replica could not store the repair. With more than N − W of these, the get cannot return. */
export function repairRefused(op: GetState, from: Name, ctx: ClientContext): RepairOutcome {
  const { repair } = op
  if (repair === null || op.status !== 'pending' || repair.acks.includes(from)) {
    ctx.explain?.({
      says: say`${theClient(ctx.self)} learns that replica ${node(from)} refused the repair. The result of ${words(op)} does not depend on that repair`,
    })
    return 'waits'
  }
  if (!repair.refused.includes(from)) repair.refused.push(from)
  const isOver = repair.refused.length > op.replicas.length - repair.need
  if (isOver) return 'failed'
  ctx.explain?.({
    line: 'get.acks',
    value: progress(repair.acks.length, repair.need, 'replica'),
    says: say`${theClient(ctx.self)} learns that replica ${node(from)} refused the value ${valueText(repair.copy)}. It keeps waiting for the other replicas`,
  })
  return 'waits'
}
