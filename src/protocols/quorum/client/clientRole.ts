import { copyData } from '../../../engine/checker/storage/plainData.ts'
import type { QuorumContext, QuorumRole } from '../facts.ts'
import type { QuorumClientState, QuorumNodeName } from '../messages.ts'
import { handleLeaderTimeout, handleMessageFromLeader, startOperationViaLeader } from '../scheme/leaderClient.ts'
import type { QuorumSettings } from '../settings.ts'
import { handleGetTimeout, handleReadResponse, sendReadToFallbackNodes, startQuorumGet } from './getCoordinator.ts'
import { findClientOperation } from './operations.ts'
import {
  handlePutAck,
  handlePutRefusal,
  handlePutTimeout,
  sendWriteToFallbackNodes,
  startQuorumPut,
} from './putCoordinator.ts'
import { handleReadRepairAck, handleReadRepairRefusal } from './readRepair.ts'
import { sendHintsForUnresponsiveReplicas } from './strictQuorumHints.ts'

/**
 * Returns the client role. The client coordinates its own operations and talks to the replicas directly (Dynamo 2007,
 * section 6.4; Berkeley CS162, slides 4 and 5).
 */
export function createQuorumClientRole(quorum: QuorumSettings): QuorumRole<QuorumClientState> {
  const isLeaderBased = quorum.scheme === 'leader'
  return {
    onCommand(client, command, ctx: QuorumContext) {
      if (command.do === 'put' || command.do === 'get') {
        if (isLeaderBased) startOperationViaLeader(client, command, quorum, ctx)
        else if (command.do === 'put') startQuorumPut(client, command, quorum, ctx)
        else startQuorumGet(client, command, quorum, ctx)
      } else if (command.do === 'skew') {
        client.skew_us = command.skew_us
        ctx.note?.({ kind: 'clockSkewSet', skew_us: command.skew_us })
      }
    },

    onMessage(client, message, from: QuorumNodeName, ctx: QuorumContext) {
      if (isLeaderBased) return handleMessageFromLeader(client, message, from, quorum, ctx)
      if (message.kind !== 'ack' && message.kind !== 'refused' && message.kind !== 'answer') return
      const op = findClientOperation(client, message.operation)
      const hasNewer = message.kind === 'ack' && message.hasNewer === true
      if (op === undefined) ctx.note?.({ kind: 'untrackedReplyIgnored', from, message })
      else if (op.do === 'put') {
        if (message.kind !== 'ack') handlePutRefusal(client, op, from, quorum, ctx)
        else if (message.hintFor === undefined) handlePutAck(client, op, from, hasNewer, ctx)
        else ctx.noteDetail?.({ kind: 'hintAcknowledged', op: copyData(op), from, home: message.hintFor })
      } else if (message.kind === 'answer') handleReadResponse(client, op, { from, copy: message.copy }, quorum, ctx)
      else if (message.kind === 'ack') handleReadRepairAck(client, op, from, hasNewer, ctx)
      else handleReadRepairRefusal(client, op, from, ctx)
    },

    onTimer(client, timer, ctx: QuorumContext) {
      const op = findClientOperation(client, timer.operation)
      if (timer.do === 'hint') {
        if (op?.do === 'put') sendHintsForUnresponsiveReplicas(op, ctx)
        return
      }
      if (op?.status !== 'pending') return
      if (isLeaderBased) handleLeaderTimeout(client, op, quorum, ctx)
      else if (timer.do === 'standIn') {
        if (op.do === 'put') sendWriteToFallbackNodes(op, quorum, ctx)
        else sendReadToFallbackNodes(op, quorum, ctx)
      } else if (op.do === 'put') handlePutTimeout(client, op, quorum, ctx)
      else handleGetTimeout(client, op, quorum, ctx)
    },

    onRecover(client, ctx: QuorumContext) {
      const pending = client.operations.filter(({ status }) => status === 'pending').length
      client.operations = []
      client.returned = []
      if (pending > 0) ctx.note?.({ kind: 'pendingOperationsLost', count: pending })
    },
  }
}
