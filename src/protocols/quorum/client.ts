import {
  callSegment,
  changeSegment,
  type HandlerContext,
  nodeSegment,
  type Role,
  say,
} from '../../engine/kernel/role.ts'
import { answered, get, getAcked, getNeedsStandIns, getRefused, getTimedOut } from './getCoordinator.ts'
import { hintKept, leaveHints } from './leftHints.ts'
import {
  type ClientState,
  label,
  type Name,
  type QuorumCommand,
  type QuorumMessage,
  type QuorumTimer,
} from './messages.ts'
import { milestones } from './milestones.ts'
import { findOperation } from './operations.ts'
import { acked, put, putNeedsStandIns, putTimedOut, refused } from './putCoordinator.ts'
import type { Quorum } from './quorum.ts'
import { invoke, leaderClientOf } from './scheme/leaderClient.ts'
import { clientName, counted, theClient } from './words.ts'

type ClientContext = HandlerContext<QuorumMessage, QuorumTimer>

/**
 * Returns the client role. The client library coordinates its own operations (Dynamo 2007, section 6.4), so it talks to
 * the replicas directly, as in CS162 slides 4 and 5.
 */
export function clientOf(quorum: Quorum): Role<ClientState, QuorumMessage, QuorumTimer, QuorumCommand> {
  const withLeader = quorum.scheme === 'leader' ? leaderClientOf(quorum) : undefined
  return {
    onCommand(client, command, ctx) {
      const asks = command.do === 'put' || command.do === 'get'
      if (withLeader !== undefined && asks) invoke(client, command, quorum, ctx)
      else if (command.do === 'put') put(client, command, quorum, ctx)
      else if (command.do === 'get') get(client, command, quorum, ctx)
      else if (command.do === 'skew') setClock(client, command.skew_us, ctx)
    },

    onMessage(client, message, from, ctx) {
      if (withLeader !== undefined) return withLeader.onMessage(client, message, from, ctx)
      if (message.kind !== 'ack' && message.kind !== 'refused' && message.kind !== 'answer') return
      const op = findOperation(client, message.operation)
      if (op === undefined) {
        ctx.explain?.({
          says: say`${theClient(ctx.self)} ignores the message ${callSegment(label(message))} from ${nodeSegment(from)}, because it no longer tracks that operation`,
        })
      } else if (op.do === 'put') {
        if (message.kind === 'ack' && message.hintFor !== undefined) hintKept(op, from as Name, message.hintFor, ctx)
        else if (message.kind === 'ack') acked(client, op, from as Name, message.hasNewer === true, ctx)
        else if (message.kind === 'refused') refused(client, op, from as Name, quorum, ctx)
      } else if (message.kind === 'answer') answered(client, op, from as Name, message.copy, quorum, ctx)
      else if (message.kind === 'ack') getAcked(client, op, from as Name, message.hasNewer === true, ctx)
      else getRefused(client, op, from as Name, ctx)
    },

    onTimer(client, timer, ctx) {
      if (withLeader !== undefined) return withLeader.onTimer(client, timer, ctx)
      const op = timer.operation === undefined ? undefined : findOperation(client, timer.operation)
      if (timer.do === 'hint') {
        if (op?.do === 'put') leaveHints(op, ctx)
        return
      }
      if (op?.status !== 'pending') return
      if (timer.do === 'standIn') {
        if (op.do === 'put') putNeedsStandIns(op, quorum, ctx)
        else getNeedsStandIns(op, quorum, ctx)
      } else if (op.do === 'put') putTimedOut(client, op, quorum, ctx)
      else getTimedOut(client, op, quorum, ctx)
    },

    onRecover(client, ctx) {
      const pending = client.operations.filter(({ status }) => status === 'pending').length
      client.operations = []
      client.returned = []
      if (pending === 0) return
      ctx.explain?.({
        says: say`${theClient(ctx.self)} recovers, but it ${changeSegment(`has lost track of ${counted(pending, 'pending operation')}`)}`,
      })
    },
  }
}

function setClock(client: ClientState, skew_us: number, ctx: ClientContext): void {
  client.skew_us = skew_us
  const skew_ms = Math.abs(skew_us) / 1000
  const wrong = skew_us === 0 ? 'correct again' : `${skew_ms} ms ${skew_us > 0 ? 'ahead' : 'behind'}`
  ctx.announce?.({
    says: say`The clock of ${clientName(ctx.self)} is now ${changeSegment(wrong)}. The timestamps of its writes come from this clock`,
    milestone: milestones.clockSkew(ctx.self, skew_us === 0 ? 'none' : skew_us > 0 ? 'ahead' : 'behind'),
  })
}
