import { callSegment, type HandlerContext, nodeSegment, say } from '../../engine/kernel/role.ts'
import type { Name, PutState, QuorumMessage, QuorumTimer } from './messages.ts'
import { milestones } from './milestones.ts'
import type { Quorum } from './quorum.ts'
import { silenceText } from './standIns.ts'
import { duplicate } from './versions.ts'
import { progress, theClient } from './words.ts'

type ClientContext = HandlerContext<QuorumMessage, QuorumTimer>

/**
 * Starts the timer for hinted handoff in a strict quorum, as in Cassandra. When it fires, a replica that has acked
 * stores a hint for each replica that has not. A hint does not count as an ack, and may be stored after the put has
 * returned.
 */
export function waitToLeaveHints(op: PutState, { sloppy, standIn_us }: Quorum, ctx: ClientContext): void {
  if (sloppy || standIn_us === undefined) return
  op.hintTimer = ctx.setTimer({ operation: op.id, do: 'hint' }, standIn_us, 'foreground')
}

const silentIn = ({ replicas, acks }: PutState) => replicas.filter((name) => !acks.includes(name))

export function needsNoHint(op: PutState, ctx: ClientContext): void {
  if (op.hintTimer === undefined || silentIn(op).length > 0) return
  ctx.cancelTimer(op.hintTimer)
  delete op.hintTimer
}

export function leaveHints(op: PutState, ctx: ClientContext): void {
  delete op.hintTimer
  const silent = silentIn(op)
  const [keeper] = op.acks
  if (keeper === undefined) {
    ctx.explain?.({
      line: 'put.hint',
      says: say`${silenceText(ctx.self as Name, silent)}, so no replica can store a hint`,
    })
    return
  }
  const { id: operation, key, value, version } = op
  for (const home of silent)
    ctx.send(keeper, { kind: 'write', operation, key, copy: duplicate({ value, version }), home })
  ctx.announce?.({
    line: 'put.hint',
    value: `${keeper} for ${silent.join(', ')}`,
    says: silenceText(ctx.self as Name, silent),
    sends: say`asks replica ${nodeSegment(keeper)} to store the value ${callSegment(value)} as a hint`,
    milestone: milestones.putHint(),
  })
}

export function hintKept(op: PutState, from: Name, home: Name, ctx: ClientContext): void {
  ctx.explain?.({
    line: 'put.hint',
    value: progress(op.acks.length, op.need, 'ack'),
    says: say`${theClient(ctx.self)} learns that replica ${nodeSegment(from)} stores a hint for ${nodeSegment(home)}. The quorum is not sloppy, so a hint does not count toward W`,
  })
}
