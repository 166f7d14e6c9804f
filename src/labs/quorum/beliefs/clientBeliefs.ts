import { greatest } from 'd3-array'
import { millisecondsToMicroseconds } from '../../../engine/kernel/time.ts'
import type { Frame } from '../../../engine/record/frame.ts'
import { sentenceToText } from '../../../engine/record/stepNote.ts'
import { clientInSentence, formatReplicaNames, quorumCallInSentence } from '../../../narration/quorum/phrases.ts'
import { formatShortReplicaValue } from '../../../narration/quorum/story/finding.ts'
import type { QuorumConfig } from '../../../protocols/quorum/config.ts'
import type { QuorumNodeState, QuorumOperationState, QuorumTimer } from '../../../protocols/quorum/messages.ts'
import { firstRepliesFormingQuorum, sendersOfReplies } from '../../../protocols/quorum/votes.ts'
import type { Belief, BeliefSource, BeliefTable, BeliefTimeout } from '../../../scene/beliefs.ts'
import { formatRequiredReplies } from '../text.ts'
import {
  type ClientRequest,
  describeMissingReplies,
  type EndOfWait,
  findBlockedRequest,
  findReplyRound,
  listPendingRequests,
  predictEndOfWait,
} from './awaitedReplies.ts'
import { createNewestVersionBelief } from './newestVersionBelief.ts'

type ClientBelief = Belief<QuorumNodeState>

/** The card shows the oldest unfinished requests, because their timeouts fire first. */
const MAX_REQUESTS = 3

const CORRECTIONS: Readonly<Record<EndOfWait, string>> = {
  quorum: 'a quorum of other replies',
  refusals: 'the refusals of other replicas',
  fallback: 'the switch to a fallback node',
  retry: 'the timeout and a retry',
  timeout: 'the timeout',
}

function findTimeoutOfRequest(frame: Frame, { op }: ClientRequest, config: QuorumConfig): BeliefTimeout | undefined {
  const due_us = frame.timers.find((record) => {
    const timer = record.timer as QuorumTimer
    return timer.operation === op.id && timer.do === undefined
  })?.dueAt_us
  return due_us === undefined ? undefined : { start_us: due_us - millisecondsToMicroseconds(config.timeout_ms), due_us }
}

function createStatusBelief(subject: string, request: ClientRequest, config: QuorumConfig): ClientBelief {
  const { op } = request
  if (op.status !== 'pending')
    return { subject, believed: { ok: 'succeeded', failed: 'failed', unavailable: 'timed out' }[op.status] }
  const { awaited, isWrite } = findReplyRound(op)
  const nodes = `${op.term === undefined ? '' : 'the leader '}${formatReplicaNames(awaited) || 'more replies'}`
  return {
    subject,
    believed: `waits for ${nodes}${op.do === 'get' && isWrite ? ' to store the value' : ''}`,
    findTruth(frame) {
      const reason = describeMissingReplies(frame, request)
      return reason && sentenceToText(reason)
    },
    findCorrection: (frame) => CORRECTIONS[predictEndOfWait(frame, request)],
    findTimeout: (frame) => findTimeoutOfRequest(frame, request, config),
  }
}

/** Lists the replies, as in "v2 from N1 and N2, v1 from N3". */
function formatReplies(op: QuorumOperationState): string {
  const formatGroup = (reply: string, senders: readonly string[]) =>
    senders.length > 0 ? `${reply} from ${formatReplicaNames(senders)}` : []
  if (op.do === 'put') return [formatGroup('ack', op.acks), formatGroup('refusal', op.refused)].flat().join(', ')
  const counted = firstRepliesFormingQuorum(op.answers, op)
  const groups = Map.groupBy(op.answers, (answer) => {
    const value = formatShortReplicaValue(answer.copy)
    return counted.includes(answer) ? value : `${value} (not needed)`
  })
  return [...groups].flatMap(([value, answers]) => formatGroup(value, sendersOfReplies(answers))).join(', ')
}

function createRepliesTable(
  title: string,
  { client, op }: ClientRequest,
  config: QuorumConfig,
): BeliefTable<ClientBelief> {
  // Without ordered writes, a client compares no versions.
  const comparesVersions = op.do === 'get' && config.scheme !== 'everyone'
  return {
    titles: [title, `needs ${formatRequiredReplies(op)}`],
    rows: [
      ...(comparesVersions ? [createNewestVersionBelief(client, op)] : []),
      { subject: 'Replies', believed: formatReplies(op) || 'none' },
    ],
  }
}

/** A client knows only the replies to its own requests. A replica has no card, because it knows only its own values. */
export const quorumBeliefs: BeliefSource<QuorumNodeState, QuorumConfig> = {
  listBeliefs(state, self, config) {
    if (state.role !== 'client') return undefined
    const pending = state.operations.filter(({ status }) => status === 'pending').slice(0, MAX_REQUESTS)
    const shown = pending.length > 0 ? pending : state.operations.filter(({ id }) => id === state.returned.at(-1))
    const requests = shown.map((op): ClientRequest => ({ client: String(self), op }))
    const numbered = (text: string, i: number) => (shown.length > 1 ? `${i + 1}. ${text}` : text)
    const statuses: BeliefTable<ClientBelief> = {
      titles: pending.length > 0 ? ['Request', 'Status', 'Timeout'] : ['Request', 'Status'],
      rows: requests.map((request, i) =>
        createStatusBelief(numbered(request.op.do === 'put' ? 'Write' : 'Read', i), request, config),
      ),
    }
    const replies = requests.map((request, i) =>
      createRepliesTable(numbered(sentenceToText([quorumCallInSentence(request.op)]), i), request, config),
    )
    return { name: sentenceToText(clientInSentence(self)), tables: [statuses, ...replies] }
  },

  findMainNode(frame) {
    const waiting = findBlockedRequest(frame) ?? listPendingRequests(frame).at(-1)
    if (waiting) return waiting.client
    const finishedAt = (id: number) => frame.recording.returnedStep(id)
    const finished = frame.operations.filter(({ result }) => result !== undefined)
    const latest = greatest(finished, ({ id }) => finishedAt(id)) ?? frame.operations.at(-1)
    return latest?.node ?? frame.addresses.find((address) => frame.state(address)?.role === 'client')
  },
}
