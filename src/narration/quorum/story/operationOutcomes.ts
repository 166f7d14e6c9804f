// Explains the result of one read or write.

import type { OperationRecord } from '../../../engine/record/recording.ts'
import { type Sentence, sentenceToText } from '../../../engine/record/stepNote.ts'
import { distinctItems, withoutItems } from '../../../engine/text/collections.ts'
import { formatCount } from '../../../engine/text/plural.ts'
import {
  didOperationSucceed,
  isPutRequest,
  type QuorumOperationVerdict,
  quorumRequestOf,
  versionWrittenByPut,
} from '../../../protocols/quorum/invariants/checkOperation.ts'
import {
  type QuorumGetResult,
  type QuorumPutRequest,
  type QuorumPutResult,
  truncateQuorumLabel,
} from '../../../protocols/quorum/messages.ts'
import {
  compareVersions,
  hasVersionOrNewer,
  includesAllVersions,
  isSamePut,
  type WriteVersion,
} from '../../../protocols/quorum/versions.ts'
import { countVotes, formsQuorum, sendersOfReplies, totalReplicaVotes } from '../../../protocols/quorum/votes.ts'
import { joinSentences, say } from '../../sentence.ts'
import { formatOutcomeTime } from '../../story/outcome.ts'
import { describeWriteOf } from '../describeWrite.ts'
import { clientInSentence, nameWritesOfRead, replicasInSentence } from '../phrases.ts'
import { type FinishedQuorumRun, formatShortReplicaValue, type QuorumFinding } from './finding.ts'
import {
  describeReplicaObstacles,
  findLastReplicaRepair,
  findObstacleToMessage,
  findObstacleToVersion,
  hasClientRetried,
  hasReplicaStoredVersion,
  quorumMessageOf,
} from './obstacles.ts'

const createFinding = (kind: string, outcome: string, cause: Sentence): QuorumFinding => ({ kind, outcome, cause })
/** An operation that never returned has no fields. */
const resultOf = ({ operation }: OperationRecord) =>
  (operation.result ?? {}) as Partial<QuorumPutResult & QuorumGetResult>
const formatWrittenValue = ({ operation }: OperationRecord): string =>
  formatShortReplicaValue(operation.description as QuorumPutRequest)

/** @param subject names the operation, such as "the second read". */
export function explainQuorumOperation(
  run: FinishedQuorumRun,
  record: OperationRecord,
  subject: string,
): QuorumFinding {
  const { operation, invokedStep, returnedStep } = record
  const { scheme, unreachable, ackAfter, timeout_ms } = run.scenario.config
  if (operation.result === undefined) {
    const { steps } = run.recording
    const hasCrashed = steps.some(
      ({ node, statusAfter, index }) => node === operation.node && statusAfter === 'crashed' && index > invokedStep,
    )
    const acks = run.recording.messages.filter(
      (sent) => quorumMessageOf(sent).kind === 'ack' && quorumMessageOf(sent).operation === operation.id,
    )
    const stored = isPutRequest(operation) ? distinctItems(acks.map(({ from }) => from)).length : 0
    const effect = stored > 0 ? `is stored on ${formatCount(stored, 'replica')} but ` : ''
    const neverReturns = { kind: 'neverReturns', outcome: `${subject} ${effect}never returns`, isBad: true }
    return hasCrashed
      ? { ...neverReturns, cause: say`${clientInSentence(operation.node)} crashed while waiting`, mechanism: [] }
      : { ...neverReturns, cause: say`the run ends first` }
  }
  const request = quorumRequestOf(operation)
  const { status, acks, answers = [], copy } = resultOf(record)
  const isLeaderBased = scheme === 'leader'
  const repliers = acks ?? sendersOfReplies(answers)
  const hasQuorum = formsQuorum(repliers, request)
  const size = `${acks ? 'W' : 'R'} = ${formatCount(request.need, request.votes ? 'vote' : acks ? 'acknowledgment' : 'response')}`
  const progress = `${countVotes(repliers, request.votes)} of ${size}`

  const messages = run.recording.messages.filter((sent) => {
    const { operation: id, kind } = quorumMessageOf(sent)
    if (sent.sentStep > returnedStep || sent.endStep < invokedStep) return false
    // Failover messages belong to no operation. With F = 0, the leader does not wait for its followers.
    if (isLeaderBased) return (id ?? operation.id) === operation.id && (ackAfter > 0 || !/forward|stored/.test(kind))
    if (id !== operation.id) return false
    // A read that fails with a full read quorum was waiting for its repair.
    return hasQuorum ? !/read|answer/.test(kind) : !repliers.some((name) => name === sent.to || name === sent.from)
  })
  const replies = messages.filter((sent) => quorumMessageOf(sent).kind === 'reply')
  const obstacles = (replies.length > 0 ? replies : messages)
    .filter(({ lost, endStep }) => status !== 'failed' || (!lost && endStep < returnedStep))
    .flatMap((sent) => findObstacleToMessage(run, sent, returnedStep) ?? [])
  const reasons = describeReplicaObstacles(obstacles)

  if (status !== 'ok') {
    const progressNote = isLeaderBased
      ? ''
      : hasQuorum
        ? ` during its ${nameWritesOfRead(run.scenario.config)}`
        : ` with ${progress}`
    const client = clientInSentence(operation.node)
    const isStuckInFailover =
      !acks && replies.length === 0 && messages.some((sent) => quorumMessageOf(sent).kind === 'collect')
    const refusals = messages.filter((sent) => quorumMessageOf(sent).kind === 'refused')
    const refusing = distinctItems(refusals.map(({ from }) => String(from)))
    const asked = messages.flatMap(({ from, to }) => (from === operation.node ? String(to) : []))
    const silent = replicasInSentence(
      withoutItems(distinctItems([...request.replicas, ...asked]), [...repliers, ...refusing]),
    )
    const refusal = refusing.length > 0 ? say`${replicasInSentence(refusing)} refused the write` : []
    const timeout = say`${client} got no ${acks ? 'acknowledgment' : 'response'} from ${silent} in time`
    return {
      kind: acks ? 'writeFails' : 'readFails',
      outcome: `${subject} ${status === 'failed' ? 'fails' : `times out${progressNote}`}`,
      isBad: true,
      cause:
        reasons.length === 0
          ? say`the ${isLeaderBased ? 'leader did' : 'replicas did'} not reply within ${timeout_ms} ms`
          : status === 'failed' && acks && !isLeaderBased
            ? say`it needs ${size}, and ${reasons}`
            : reasons,
      mechanism: isLeaderBased
        ? isStuckInFailover
          ? say`no new leader heard from enough replicas to complete its failover in time`
          : say`${client} got ${status === 'failed' ? 'a refusal from the leader' : 'no reply from a leader in time'}`
        : hasQuorum
          ? say`too few replicas acknowledged the value that ${client} had read`
          : status === 'failed'
            ? say`${client} needs ${size}, but ${refusal}`
            : joinSentences([refusal, timeout].filter(({ length }) => length > 0)),
    }
  }
  const isBelowQuorum = !hasQuorum && unreachable === 'answerLocal'
  const belowQuorum = say`the store favors availability and accepts ${progress}`
  if (!acks) {
    const hasRetried = hasQuorum && hasClientRetried(run, record)
    const read = explainSuccessfulRead(
      run,
      record,
      `${subject} ${hasRetried ? 'retries and ' : ''}returns ${formatShortReplicaValue(copy)}`,
    )
    return isBelowQuorum && !read.isBad ? createFinding('belowQuorum', read.outcome, belowQuorum) : read
  }
  const outcome = `${subject} succeeds`
  if (isBelowQuorum) return createFinding('belowQuorum', outcome, belowQuorum)
  const fallbacks = withoutItems(acks, request.replicas)
  if (fallbacks.length > 0) {
    const cause = say`the sloppy quorum counts the hint on ${replicasInSentence(fallbacks)} toward ${size}`
    return createFinding('sloppyWrite', outcome, cause)
  }
  const version = versionWrittenByPut(operation)
  if (version && !request.replicas.some((node) => hasReplicaStoredVersion(run, node, request.key, version)))
    return createFinding(
      'writeDiscarded',
      `${subject} is acknowledged, but no replica stores it`,
      say`${replicasInSentence(acks)} kept a value with a newer version`,
    )
  const cause = !isLeaderBased
    ? say`it needs ${size} and has ${request.need === 1 ? 'it' : 'them'} from ${replicasInSentence(acks)}`
    : acks.length > 1
      ? say`the leader ${replicasInSentence(acks.slice(0, 1))} needs only F = ${formatCount(acks.length - 1, 'follower')}, and ${replicasInSentence(acks.slice(1))} stored it`
      : say`the leader ${replicasInSentence(acks)} acknowledges it without waiting for a follower`
  return createFinding('writeSucceeds', outcome, cause)
}

function explainSuccessfulRead(run: FinishedQuorumRun, record: OperationRecord, outcome: string): QuorumFinding {
  const { recording, scenario } = run
  const { operation, invokedStep, returnedStep } = record
  const { scheme } = scenario.config
  const { key, replicas, need } = quorumRequestOf(operation)
  const { answers = [], copy } = resultOf(record)
  const { fresh, newest } = (operation.judgement as QuorumOperationVerdict).get ?? {}
  const onKey = recording.operationRecords.filter((other) => quorumRequestOf(other.operation).key === key)
  const puts = onKey.filter((other) => isPutRequest(other.operation) && other.invokedStep < returnedStep)
  const findPut = (version: WriteVersion | null | undefined) =>
    puts.find((put) => version && isSamePut(versionWrittenByPut(put.operation), version))
  const source = findPut(copy?.version)
  const responders = sendersOfReplies(answers)
  const readQuorum = replicasInSentence(responders.toSorted())
  const first = replicasInSentence(responders.slice(0, 1))

  const client = clientInSentence(operation.node)
  const exceedsN = (put: OperationRecord) =>
    quorumRequestOf(put.operation).need + need > totalReplicaVotes(scenario.config)

  /** Says how the replicas of this read relate to those that acknowledged a write which it has missed. */
  const describeMissedWrite = (version: WriteVersion): Sentence => {
    const put = findPut(version)
    const value = put ? `the value ${formatWrittenValue(put)}` : 'the newer value'
    const acks = (put && resultOf(put).acks) ?? []
    if (scheme === 'leader')
      return acks.length === 1 && acks[0] !== responders[0]
        ? say`${replicasInSentence(acks)} acknowledged the write without waiting for a follower, and the leader ${first} did not have it`
        : say`the read was served by the leader ${first}, which did not have ${value}`
    const shared = responders.filter((name) => acks.includes(name)).toSorted()
    const lacking = say`${client} used only ${readQuorum}, which did not have ${value}${shared.length > 0 ? ' at that time' : ''}`
    if (!put || scheme === 'everyone') return lacking
    if (put.returnedStep > invokedStep || !didOperationSucceed(put.operation))
      return say`the write had not succeeded, and ${lacking}`
    if (shared.length > 0)
      return say`the quorums overlap only in ${replicasInSentence(shared)}, which no longer had ${value}`
    if (!formsQuorum(acks, quorumRequestOf(put.operation)) || !formsQuorum(responders, quorumRequestOf(operation)))
      return scenario.config.unreachable === 'answerLocal'
        ? say`the store favors availability and responds without a quorum, using only ${readQuorum}`
        : lacking
    const writeQuorum = say`${withoutItems(acks, replicas).length > 0 ? 'sloppy ' : ''}write quorum${acks.length > 2 && !exceedsN(put) ? '' : say` (${replicasInSentence(acks.toSorted())})`}`
    return say`the read quorum (${readQuorum}) does not overlap the ${writeQuorum}${exceedsN(put) ? '' : ', which W + R ≤ N allows'}`
  }
  const explainMiss = (version: WriteVersion) => {
    const isFirstTaken = answers.some((answer) => answer.copy && isSamePut(answer.copy.version, version))
    if (isFirstTaken) return { cause: say`it takes the first response, from ${first}, without comparing versions` }
    const obstacles = responders.toSorted().map((node) => {
      const response = recording.messages.find(
        (sent) => sent.from === node && quorumMessageOf(sent).operation === operation.id,
      )
      return findObstacleToVersion(run, node, key, version, response?.sentStep ?? returnedStep)
    })
    const reason = describeReplicaObstacles(obstacles)
    // Avoids "only N3, and N3 refused the write".
    const isSameSubject = sentenceToText(reason.slice(0, -1)) === sentenceToText(readQuorum)
    const cause = say`it uses only ${scheme === 'leader' ? 'the leader ' : ''}${readQuorum}, ${isSameSubject ? say`which${reason.slice(-1)}` : say`and ${reason}`}`
    return { cause, mechanism: describeMissedWrite(version) }
  }

  const missed = fresh ? undefined : findPut(newest)
  if (missed && newest) {
    const isConcurrent =
      copy?.version.clock && !hasVersionOrNewer({ ...copy, version: newest, siblings: undefined }, copy.version)
    const miss = isConcurrent ? 'and misses the concurrent write of' : 'instead of'
    const stale = { outcome: `${outcome} ${miss} ${formatWrittenValue(missed)}`, isBad: true }
    if (scheme !== 'quorum' || !hasVersionOrNewer(copy, newest))
      return { ...stale, kind: 'staleRead', ...explainMiss(newest) }
    const skewed = [missed, source].find(
      (put) => put && versionWrittenByPut(put.operation).timestamp_us !== put.operation.invoked_us,
    )
    const cause = say`last write wins trusts the timestamps, and ${skewed ? say`the clock of ${clientInSentence(skewed.operation.node)} is ${newest.timestamp_us < missed.operation.invoked_us ? 'behind' : 'wrong'}` : 'they are equal'}`
    const isTie = newest.timestamp_us === copy?.version.timestamp_us
    const mechanism = say`last write wins keeps the older write, which has ${isTie ? 'the same' : 'the later'} timestamp${skewed ? ' due to clock skew' : ''}`
    return { ...stale, kind: 'lostUpdate', cause, mechanism }
  }
  const earlier = onKey.findLast((other) => other.returnedStep < invokedStep && resultOf(other).copy)
  const seen = earlier && resultOf(earlier).copy
  if (seen && !hasVersionOrNewer(copy, seen.version) && (source?.invokedStep ?? 0) < earlier.invokedStep) {
    const afterNewer = `${outcome} after an earlier read returned ${formatShortReplicaValue(seen)}`
    return { kind: 'newThenOld', outcome: afterNewer, isBad: true, ...explainMiss(seen.version) }
  }
  if (!copy || !source) {
    const version = copy ? undefined : puts.map((put) => versionWrittenByPut(put.operation)).at(-1)
    const noWrite = say`no write of key ${truncateQuorumLabel(key)} had succeeded before it began`
    if (!version) return createFinding('nothingWritten', outcome, noWrite)
    // A leader gives a write its version, which the client of an unfinished write does not know.
    const miss =
      scheme === 'leader' ? { cause: say`the leader ${readQuorum} had no value when asked` } : explainMiss(version)
    const mechanism = say`no write had succeeded when the read began, and ${readQuorum} had no value`
    const isEmpty = answers.every((answer) => !answer.copy)
    return { kind: 'unconfirmedWriteMissed', outcome, ...miss, ...(isEmpty && { mechanism }) }
  }
  if (copy.siblings) {
    const cause = say`${copy.siblings.length > 1 ? 'no writer had read the others’ values' : 'neither writer had read the other’s value'}, so the vector clocks keep them as siblings`
    return createFinding('siblings', outcome, cause)
  }

  const holders = sendersOfReplies(answers.filter((answer) => includesAllVersions(answer.copy, copy))).toSorted()
  const holderNames = replicasInSentence(holders)
  const repair = findLastReplicaRepair(
    run,
    recording.stateChangingSteps(holders[0] ?? '').filter(({ index }) => index < returnedStep),
    key,
  )
  if (!didOperationSucceed(source.operation) || source.returnedStep > returnedStep) {
    const hasFailed = source.returnedStep < returnedStep
    const failedWrite = puts.length > 1 ? 'the failed write of that value' : 'a failed write'
    const cause =
      repair?.cause ??
      say`${hasFailed ? `${failedWrite} is not undone on` : 'the unfinished write has already reached'} ${holderNames}`
    return createFinding('unconfirmedValue', hasFailed ? `${outcome} from a failed write` : outcome, cause)
  }
  const overlap = holders.filter((name) => resultOf(source).acks?.includes(name))
  const isBeforeSource = ({ returnedStep: step }: OperationRecord) => step < source.invokedStep
  // A write that follows a read of the earlier value is an ordinary update, and not a conflict.
  const wasReadByWriter = (put: OperationRecord) =>
    onKey.some(
      (read) =>
        read.operation.node === source.operation.node &&
        isBeforeSource(read) &&
        hasVersionOrNewer(resultOf(read).copy, versionWrittenByPut(put.operation)),
    )
  const other = puts.findLast(({ operation: { node } }) => node !== source.operation.node)
  const isSettled = other && isBeforeSource(other) && (wasReadByWriter(other) || !didOperationSucceed(other.operation))
  const rival = isSettled ? undefined : other
  const rivalVersion = rival && versionWrittenByPut(rival.operation)
  const unfinished = puts.findLast((put) => put.invokedStep > source.invokedStep && put.returnedStep > invokedStep)
  let cause =
    repair?.cause ??
    say`the ${describeWriteOf(formatWrittenValue(source))} also reached ${holderNames}, outside its write quorum`
  if (unfinished && !rival)
    cause = say`the ${describeWriteOf(formatWrittenValue(unfinished))} had not completed when the read began, so the older value is allowed`
  else if (scheme === 'leader') {
    const role = responders[0] === replicas[0] ? 'serves every read' : 'took over after a timeout'
    cause = say`the leader ${first} ${role} and has the latest write`
  } else if (scheme === 'everyone') cause = say`it takes the first response, and ${first} applied that write last`
  else if (rival && rivalVersion && !copy.version.clock && compareVersions(copy.version, rivalVersion) > 0) {
    const isTie = copy.version.timestamp_us === rivalVersion.timestamp_us
    const gap_us = source.operation.invoked_us - rival.operation.invoked_us
    const skew_us = gap_us - (copy.version.timestamp_us - rivalVersion.timestamp_us)
    if (skew_us > 0 && !isTie) {
      const gap = `${copy.version.writer} wrote ${formatOutcomeTime(gap_us)} after ${rivalVersion.writer}`
      cause = say`client ${gap}, which outweighs the clock skew of ${formatOutcomeTime(skew_us)} (last write wins)`
      return createFinding('lastWriteWins', outcome, cause)
    }
    const reason = isTie
      ? `the timestamps are equal, and ${copy.version.writer}’s write wins the tie by client name`
      : isBeforeSource(rival)
        ? `that value has a later timestamp and has replaced the value ${formatWrittenValue(rival)}`
        : `the ${describeWriteOf(formatWrittenValue(rival))} has an earlier timestamp, so the replicas discard it`
    return createFinding('lastWriteWins', outcome, say`${reason} (last write wins)`)
  } else if (overlap.length > 0) {
    const isGuaranteed = exceedsN(source) && !scenario.config.sloppy && scenario.config.unreachable !== 'answerLocal'
    cause = responders.some((name) => resultOf(source).acks?.includes(name) && !overlap.includes(name))
      ? say`both quorums include ${replicasInSentence(overlap)}, which kept the value`
      : say`the read quorum (${readQuorum}) overlaps the write quorum in ${replicasInSentence(overlap)}${isGuaranteed ? ', as W + R > N guarantees' : ''}`
  }
  const isLatest = scheme !== 'everyone' && source === puts.at(-1)
  return createFinding(
    'freshRead',
    isLatest ? outcome.replace('returns ', 'returns the latest value ') : outcome,
    cause,
  )
}
