import { changedValueInSentence, messageInSentence, nodeInSentence, say } from '../../../engine/kernel/role.ts'
import { formatCount } from '../../../engine/text/plural.ts'
import {
  formatQuorumMessage,
  type QuorumClientState,
  type QuorumContext,
  type QuorumNodeName,
  type QuorumRole,
} from '../messages.ts'
import { quorumMilestones } from '../milestones.ts'
import { clientAtSentenceStart, clientInSentence } from '../narrationText.ts'
import { createLeaderBasedClientHandlers, startOperationViaLeader } from '../scheme/leaderClient.ts'
import type { QuorumSettings } from '../settings.ts'
import {
  handleGetTimeout,
  handleReadRepairAck,
  handleReadRepairRefusal,
  handleReadResponse,
  sendReadToFallbackNodes,
  startQuorumGet,
} from './getCoordinator.ts'
import { findClientOperation } from './operations.ts'
import {
  handlePutAck,
  handlePutRefusal,
  handlePutTimeout,
  sendWriteToFallbackNodes,
  startQuorumPut,
} from './putCoordinator.ts'
import { narrateStoredHandoffHint, sendHintsForMissingReplicas } from './strictQuorumHints.ts'

/**
 * Returns the client role. The client coordinates its own operations and talks to the replicas directly (Dynamo 2007,
 * section 6.4; Berkeley CS162, slides 4 and 5).
 */
export function createQuorumClientRole(quorum: QuorumSettings): QuorumRole<QuorumClientState> {
  const leaderHandlers = quorum.scheme === 'leader' ? createLeaderBasedClientHandlers(quorum) : undefined
  return {
    onCommand(client, command, ctx) {
      const isRequest = command.do === 'put' || command.do === 'get'
      if (leaderHandlers !== undefined && isRequest) startOperationViaLeader(client, command, quorum, ctx)
      else if (command.do === 'put') startQuorumPut(client, command, quorum, ctx)
      else if (command.do === 'get') startQuorumGet(client, command, quorum, ctx)
      else if (command.do === 'skew') setClock(client, command.skew_us, ctx)
    },

    onMessage(client, message, from, ctx) {
      if (leaderHandlers !== undefined) return leaderHandlers.onMessage(client, message, from, ctx)
      if (message.kind !== 'ack' && message.kind !== 'refused' && message.kind !== 'answer') return
      const op = findClientOperation(client, message.operation)
      if (op === undefined) {
        ctx.explain?.({
          says: say`${clientAtSentenceStart(ctx.self)} ignores the message ${messageInSentence(formatQuorumMessage(message))} from ${nodeInSentence(from)}, because it no longer tracks that operation`,
        })
      } else if (op.do === 'put') {
        if (message.kind === 'ack' && message.hintFor !== undefined)
          narrateStoredHandoffHint(op, from as QuorumNodeName, message.hintFor, ctx)
        else if (message.kind === 'ack')
          handlePutAck(client, op, from as QuorumNodeName, message.hasNewer === true, ctx)
        else if (message.kind === 'refused') handlePutRefusal(client, op, from as QuorumNodeName, quorum, ctx)
      } else if (message.kind === 'answer')
        handleReadResponse(client, op, from as QuorumNodeName, message.copy, quorum, ctx)
      else if (message.kind === 'ack')
        handleReadRepairAck(client, op, from as QuorumNodeName, message.hasNewer === true, ctx)
      else handleReadRepairRefusal(client, op, from as QuorumNodeName, ctx)
    },

    onTimer(client, timer, ctx) {
      if (leaderHandlers !== undefined) return leaderHandlers.onTimer(client, timer, ctx)
      const op = timer.operation === undefined ? undefined : findClientOperation(client, timer.operation)
      if (timer.do === 'hint') {
        if (op?.do === 'put') sendHintsForMissingReplicas(op, ctx)
        return
      }
      if (op?.status !== 'pending') return
      if (timer.do === 'standIn') {
        if (op.do === 'put') sendWriteToFallbackNodes(op, quorum, ctx)
        else sendReadToFallbackNodes(op, quorum, ctx)
      } else if (op.do === 'put') handlePutTimeout(client, op, quorum, ctx)
      else handleGetTimeout(client, op, quorum, ctx)
    },

    onRecover(client, ctx) {
      const pending = client.operations.filter(({ status }) => status === 'pending').length
      client.operations = []
      client.returned = []
      if (pending === 0) return
      ctx.explain?.({
        says: say`${clientAtSentenceStart(ctx.self)} recovers, but it ${changedValueInSentence(`has lost track of ${formatCount(pending, 'pending operation')}`)}`,
      })
    },
  }
}

function setClock(client: QuorumClientState, skew_us: number, ctx: QuorumContext): void {
  client.skew_us = skew_us
  const skew_ms = Math.abs(skew_us) / 1000
  const skewText = skew_us === 0 ? 'correct again' : `${skew_ms} ms ${skew_us > 0 ? 'ahead' : 'behind'}`
  ctx.announce?.({
    says: say`The clock of ${clientInSentence(ctx.self)} is now ${changedValueInSentence(skewText)}. The timestamps of its writes come from this clock`,
    milestone: quorumMilestones.clockSkew(ctx.self, skew_us === 0 ? 'none' : skew_us > 0 ? 'ahead' : 'behind'),
  })
}
