import { isNodeUp } from '../../../engine/kernel/world.ts'
import type { OperationRecord } from '../../../engine/record/recording.ts'
import type { MessageRecord } from '../../../engine/record/step.ts'
import type { Sentence } from '../../../engine/record/stepNote.ts'
import { capitalize, formatCount } from '../../../engine/text/plural.ts'
import { raftServersOf } from '../../../protocols/raft/cluster.ts'
import { logIncludingSnapshot } from '../../../protocols/raft/log.ts'
import type {
  RaftClientRequest,
  RaftMessage,
  RaftMessageOfKind,
  RaftRequestOutcome,
  RaftServerState,
} from '../../../protocols/raft/state.ts'
import { formatInsteadOf, formatOtherResult } from '../../causes/findCauses.ts'
import { nodeInSentence, say } from '../../sentence.ts'
import type { Cause, RunEvent, ValueExplanation } from '../../story/labStory.ts'
import { formatOutcomeTime, textReading, timeReading } from '../../story/outcome.ts'
import { eventAt, numberRepeatedNames } from '../../story/storyParts.ts'
import { type FinishedRaftRun, findLogIndicesOfRequest, findRaftEvents, type RaftValue } from './history.ts'

const MAX_QUOTED_LENGTH = 12

const shorten = (text: string): string =>
  text.length > MAX_QUOTED_LENGTH ? `${Array.from(text).slice(0, MAX_QUOTED_LENGTH).join('')}…` : text

export function nameRaftRequest({ operation }: OperationRecord): string {
  const asked = operation.description as RaftClientRequest
  if (asked.do === 'change') return `change to ${formatCount(asked.members.length, 'member')}`
  return asked.do === 'put' ? `write ${shorten(asked.key)}=${shorten(asked.value)}` : `read of ${shorten(asked.key)}`
}

export const formatRaftReadResult = ({ operation }: OperationRecord): string =>
  shorten((operation.result as RaftRequestOutcome).value ?? 'NIL')

const isAnswered = ({ operation }: OperationRecord): boolean =>
  (operation.result as RaftRequestOutcome | undefined)?.status === 'ok'

/** Returns the result and the duration of each request. */
export function measureRaftRequests(run: FinishedRaftRun): {
  unanswered: RaftValue[]
  answered: RaftValue[]
  durations: RaftValue[]
} {
  const requests = run.recording.operationRecords
  const values: ReturnType<typeof measureRaftRequests> = { unanswered: [], answered: [], durations: [] }
  const names = numberRepeatedNames(requests.map(nameRaftRequest))
  for (const [i, record] of requests.entries()) {
    const { node, description, invoked_us, returned_us = 0, result } = record.operation
    const name = names[i] as string
    const request = run.recording.step(record.invokedStep)?.action ?? 0
    const id = run.idOfAction(request)
    const common = {
      id: `request:${id}`,
      label: capitalize(name),
      about: 'request',
      request,
      settledStep: record.returnedStep,
      isDetail: requests.length > 1,
    } as const
    if (!isAnswered(record)) {
      // Raft has not failed if the client is down, or if the scenario has frozen the timers before the reply.
      const isBad = result !== undefined || (isNodeUp(run.end, node) && !run.end.state(node)?.isHeld)
      const explain = (): ValueExplanation => ({
        kind: 'requestUnanswered',
        outcome: `Client ${node} gets no reply to its ${name}`,
        mechanisms: listLossesOfRequest(run, record),
        detail: explainMissingReply(run, record),
      })
      values.unanswered.push({
        ...common,
        reading: textReading('No reply'),
        isBad,
        isDetail: false,
        evidence: [node],
        explain,
      })
      continue
    }
    const isRead = (description as RaftClientRequest).do === 'get'
    const reading = textReading(isRead ? `Returns ${formatRaftReadResult(record)}` : 'Succeeds')
    values.answered.push({ ...common, reading, explain: (causes) => explainReply(run, record, name, causes) })
    const explain = (causes: readonly Cause<FinishedRaftRun>[]): ValueExplanation => ({
      kind: 'requestAnswered',
      outcome: `The ${name} takes ${formatOutcomeTime(returned_us - invoked_us)}${formatInsteadOf(causes)}`,
    })
    values.durations.push({
      id: `duration:${id}`,
      label: `Time for ${name}`,
      settledStep: record.returnedStep,
      reading: timeReading(returned_us - invoked_us),
      request,
      isDetail: true,
      // With frozen timers, a time shows only the pace of the scenario's script.
      ...(!run.scenario.config.held && { explain }),
    })
  }
  return values
}

/** Follows a request through its messages and the logs. `indexIn` returns 0 for a log that lacks its entry. */
function traceRequest(run: FinishedRaftRun, { operation, invokedStep }: OperationRecord) {
  const { recording } = run
  const client = String(operation.node)
  const isOfKind = ({ message }: MessageRecord, kind: RaftMessage['kind']) => (message as RaftMessage).kind === kind
  const attempts = recording.messages.filter(({ from, sentStep, copyOf }) => {
    const state = from === client && sentStep >= invokedStep && recording.stateAt(client, sentStep)
    return state && state.role === 'client' && state.requests[0]?.operation === operation.id && copyOf === undefined
  })
  const seqOf = (record: MessageRecord | undefined) => (record?.message as { seq: number } | undefined)?.seq ?? -1
  const seq = seqOf(attempts[0])
  const reply = recording.messages.find((one) => one.to === client && isOfKind(one, 'reply') && seqOf(one) === seq)
  const indexIn = (server: RaftServerState) => findLogIndicesOfRequest(server, { client, seq })[0] ?? 0
  const commit = findRaftEvents(run, 'commit').find(
    ({ after }) => indexIn(after) > 0 && indexIn(after) <= after.commitIndex,
  )
  return { attempts, reply, commit, indexIn }
}

function explainReply(
  run: FinishedRaftRun,
  request: OperationRecord,
  name: string,
  causes: readonly Cause<FinishedRaftRun>[],
): ValueExplanation {
  const { config, without } = run.scenario
  const asked = request.operation.description as RaftClientRequest
  const replier = say`leader ${nodeInSentence(run.recording.step(request.returnedStep)?.from ?? '')}`
  const explain = (predicate: string, detail: Sentence | undefined): ValueExplanation => ({
    kind: 'requestAnswered',
    outcome: `The ${name} ${predicate}`,
    detail,
  })
  if (asked.do === 'put') return explain('is committed', explainCommit(run, request))
  if (asked.do === 'change') {
    const isNeeded = raftServersOf(run.end).some(([, server]) =>
      logIncludingSnapshot(server).some(({ command }) => command.do === 'configure'),
    )
    return explain('succeeds', isNeeded ? undefined : ['the cluster already has these members'])
  }
  // A change that has saved the read explains the reply, but not the value.
  if (causes.some((cause) => cause.without?.isBad)) return explain('succeeds', undefined)
  const method = !config.readIndex
    ? 'ordered it after all committed writes in the log'
    : without?.includes('serve.confirm')
      ? 'answered from its own state without asking a majority'
      : 'answered only after a majority had confirmed its leadership'
  return explain(
    `returns ${formatRaftReadResult(request)}${formatOtherResult(causes)}`,
    explainIgnoredRetry(run, request) ?? say`${replier} ${method}`,
  )
}

/** Finds the retry of an old write that would have replaced the value that a read returns. */
function explainIgnoredRetry(run: FinishedRaftRun, read: OperationRecord): Sentence | undefined {
  const { key } = read.operation.description as { key: string }
  const { value } = read.operation.result as RaftRequestOutcome
  for (const { fact, step } of run.facts('requestAccepted') ?? []) {
    const { asked } = step.input as RaftMessageOfKind<'request'>
    if (!fact.isDuplicate || step.index > read.invokedStep || asked.do !== 'put' || asked.key !== key) continue
    if (asked.value !== value && new Map((step.after as RaftServerState).machine.values).get(key) === value)
      return say`the leader recognized the retry of ${shorten(key)}=${shorten(asked.value)} as a duplicate and did not apply it again`
  }
  return undefined
}

/** Names the leader that committed a write. A leader commits an entry of an earlier term only indirectly (Figure 8). */
function explainCommit(run: FinishedRaftRun, request: OperationRecord): Sentence | undefined {
  const { commit, indexIn } = traceRequest(run, request)
  if (commit === undefined) return undefined
  const { node, after } = commit
  const log = logIncludingSnapshot(after)
  return log[indexIn(after) - 1]?.term !== after.currentTerm && log[after.commitIndex - 1]?.term === after.currentTerm
    ? say`leader ${nodeInSentence(node)} inherited it and stored a later entry of its own term on a majority`
    : say`leader ${nodeInSentence(node)} stored it on a majority of the servers`
}

/** Returns the events in which a request has lost its reply or its entry. */
function listLossesOfRequest(run: FinishedRaftRun, request: OperationRecord): RunEvent[] {
  const { reply, commit, indexIn } = traceRequest(run, request)
  if (reply && reply.sentStep > request.returnedStep)
    return eventAt(
      reply.sentStep,
      say`leader ${nodeInSentence(reply.from)} completed it only after the client had given up`,
      true,
    )
  if (reply)
    return eventAt(
      reply.endStep,
      say`leader ${nodeInSentence(reply.from)} completed the request, but the client never received the reply`,
    )
  const overwrite = findRaftEvents(run, 'truncation').findLast(
    ({ before, after }) => indexIn(before) > 0 && indexIn(after) === 0,
  )
  return commit || !overwrite?.from
    ? []
    : eventAt(overwrite.index, say`leader ${nodeInSentence(overwrite.from)} overwrote the uncommitted entry`)
}

/** Says how far a request has come. */
function explainMissingReply(run: FinishedRaftRun, request: OperationRecord): Sentence | undefined {
  const { recording, end } = run
  const { attempts, commit, indexIn } = traceRequest(run, request)
  if (attempts.length === 0) return say`the client never sent it`
  const asked = request.operation.description as RaftClientRequest
  if (commit && asked.do !== 'change') return say`leader ${nodeInSentence(commit.node)} committed it, but sent no reply`
  const servers = raftServersOf(end)
  const holders = servers.filter(([, server]) => indexIn(server) > 0).length
  const tooOld = run
    .facts('replicasCounted')
    ?.findLast(({ fact, step }) => fact.isOnMajority && fact.index === indexIn(step.after as RaftServerState))
    ?.step.node
  if (tooOld && asked.do !== 'change')
    return say`the entry is from an older term, so leader ${nodeInSentence(tooOld)} could not commit it by counting replicas`
  if (holders > 0 && asked.do !== 'change')
    return say`the entry is on ${holders} of ${servers.length} servers, and no leader has acks from a majority`
  const accepted = attempts.findLast(({ lost, endStep }) => !lost && recording.step(endStep)?.before?.role === 'leader')
  if (!accepted)
    return [
      attempts.length === 1
        ? 'the request reached no leader'
        : `none of its ${attempts.length} attempts reached a leader`,
    ]
  if (asked.do === 'put') return undefined
  return say`leader ${nodeInSentence(accepted.to)} received the request, but did not ${asked.do === 'get' ? 'get the confirmation of a majority' : 'commit the new configuration'}`
}
