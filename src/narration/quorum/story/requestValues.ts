// The result and the duration of each read, write and anti-entropy round, as values of the outcome.

import type { UserOperation } from '../../../engine/kernel/world.ts'
import type { OperationRecord } from '../../../engine/record/recording.ts'
import type { MessageRecord } from '../../../engine/record/step.ts'
import { capitalize } from '../../../engine/text/plural.ts'
import {
  didOperationSucceed,
  isPutRequest,
  quorumRequestOf,
} from '../../../protocols/quorum/invariants/checkOperation.ts'
import type { QuorumGetResult, QuorumPutResult } from '../../../protocols/quorum/messages.ts'
import { formsQuorum, sendersOfReplies } from '../../../protocols/quorum/votes.ts'
import { isFault } from '../../causes/faultActions.ts'
import { formatInsteadOf, formatOtherResult } from '../../causes/findCauses.ts'
import { nodeInSentence, say } from '../../sentence.ts'
import type { Cause, ValueExplanation } from '../../story/labStory.ts'
import { formatOutcomeTime, textReading, timeReading } from '../../story/outcome.ts'
import { eventAt, numberRepeatedNames } from '../../story/storyParts.ts'
import { clientInSentence } from '../phrases.ts'
import {
  explainQuorumFinding,
  type FinishedQuorumRun,
  formatShortReplicaValue,
  isStaleQuorumRead,
  type QuorumValue,
} from './finding.ts'
import { explainAntiEntropyRounds, listQuorumFindings, nameQuorumRequests } from './findings.ts'
import { hasClientRetried, quorumMessageOf } from './obstacles.ts'
import { explainQuorumOperation } from './operationOutcomes.ts'

/** The duration of a faster request is not worth a conclusion. */
const MIN_SLOW_REQUEST_US = 50_000

/** The kind of value, and the noun, for each action that starts a request. */
export const QUORUM_REQUEST_TERMS: Readonly<Record<string, { readonly kind: string; readonly noun: string }>> = {
  put: { kind: 'write', noun: 'write' },
  get: { kind: 'read', noun: 'read' },
  antiEntropy: { kind: 'antiEntropy', noun: 'anti-entropy round' },
}

export interface QuorumRequestValue extends QuorumValue {
  readonly verb: string
  readonly subject: string
  readonly settledStep: number
  readonly hasFailed: boolean
  readonly isStale?: boolean
  /** Such as "W = 2". */
  readonly quorum?: string | undefined
  readonly duration?: QuorumValue | undefined
  explain(causes: readonly Cause<FinishedQuorumRun>[]): ValueExplanation
}

function identifyRequest(run: FinishedQuorumRun, verb: string, invokedStep: number) {
  const request = run.recording.step(invokedStep)?.action
  const number = request === undefined ? `step ${invokedStep}` : run.idOfAction(request)
  return {
    id: `${QUORUM_REQUEST_TERMS[verb]?.kind}:${number}`,
    request,
    verb,
    isDetail: true,
    about: 'request',
  } as const
}

/** @param isLinearizable if true, no read has returned an older value than an earlier read, which saves a search. */
export function measureQuorumRequests(run: FinishedQuorumRun, isLinearizable: boolean): QuorumRequestValue[] {
  const badSteps = new Set(isLinearizable ? [] : listQuorumFindings(run).map((one) => one.isBad && one.invokedStep))
  const named = nameQuorumRequests(run)
  const names = numberRepeatedNames(named.map(({ subject }) => subject.replace(/^the /, '')))
  const operations = named.map(({ record, subject }, i): QuorumRequestValue => {
    const { operation, invokedStep, returnedStep } = record
    const identity = identifyRequest(run, quorumRequestOf(operation).do, invokedStep)
    const name = names[i] as string
    const [hasFailed, isStale] = [!didOperationSucceed(operation), isStaleQuorumRead(operation)]
    return {
      ...identity,
      label: capitalize(name),
      subject,
      settledStep: returnedStep,
      reading: textReading(formatResult(operation)),
      hasFailed,
      isStale,
      quorum:
        run.scenario.config.scheme === 'leader'
          ? undefined
          : `${isPutRequest(operation) ? 'W' : 'R'} = ${quorumRequestOf(operation).need}`,
      isBad: hasFailed || isStale || badSteps.has(invokedStep),
      explain: (causes) => {
        const finding = explainQuorumOperation(run, record, subject)
        const { mechanisms, outcome, kind } = explainQuorumFinding(finding, returnedStep)
        const isByChance = !hasFailed && causes.some((cause) => hasOtherLatency(run, cause, record))
        const isBlocked = (sent: MessageRecord) =>
          sent.lost === 'partition' && quorumMessageOf(sent).operation === operation.id
        return {
          kind,
          outcome: `${outcome}${finding.isBad ? '' : contrastWithOtherResult(operation, causes)}`,
          lostMessage: hasFailed || isStale ? run.recording.messages.find(isBlocked)?.id : undefined,
          mechanisms: mechanisms?.map((event) =>
            isByChance ? { ...event, says: say`by chance, ${event.says}` } : event,
          ),
          moment: findMoment(run, { invokedStep, step: returnedStep, subject }),
        }
      },
      duration: hasFailed
        ? undefined
        : {
            id: `duration:${identity.id}`,
            label: `Time of ${name}`,
            settledStep: returnedStep,
            request: identity.request,
            isDetail: true,
            ...measureDuration(run, record, subject),
          },
    }
  })
  const rounds = explainAntiEntropyRounds(run).map(
    (round, i): QuorumRequestValue => ({
      ...identifyRequest(run, round.verb, round.invokedStep),
      label: `Anti-entropy round ${i + 1}`,
      subject: round.subject,
      settledStep: round.step,
      reading: textReading(capitalize(round.result)),
      hasFailed: round.isBad === true,
      isBad: round.isBad,
      explain: () => ({
        ...explainQuorumFinding(
          i > 0 ? { ...round, outcome: `round ${i + 1} of ${round.outcome}` } : round,
          round.step,
        ),
        moment: findMoment(run, round),
      }),
    }),
  )
  return [...operations, ...rounds]
}

/** The same value can be stale in one run and allowed in another. */
function contrastWithOtherResult(operation: UserOperation, causes: readonly Cause<FinishedQuorumRun>[]): string {
  const contrast = formatOtherResult(causes)
  const value = formatShortReplicaValue((operation.result as QuorumGetResult | undefined)?.copy)
  return contrast === ` instead of ${value}` ? ', which is not stale' : contrast
}

/** A fault shifts the random numbers of all later messages, so it can alter a request that it has not hit. */
function hasOtherLatency(
  run: FinishedQuorumRun,
  { change, repeated }: Cause<FinishedQuorumRun>,
  { operation }: OperationRecord,
): boolean {
  const [latency_us, other_us] = [run, repeated].map(({ recording }) => {
    const first = recording.messages.find((sent) => quorumMessageOf(sent).operation === operation.id)
    const dueAt_us = (first?.earlierPlans?.[0] ?? first)?.dueAt_us
    return first && dueAt_us && dueAt_us - first.sentAt_us
  })
  return isFault(change) && latency_us !== undefined && other_us !== undefined && latency_us !== other_us
}

function formatResult(operation: UserOperation): string {
  const result = operation.result as QuorumGetResult | undefined
  if (result === undefined) return 'No result'
  if (result.status !== 'ok') return result.status === 'failed' ? 'Fails' : 'Times out'
  if (isPutRequest(operation)) return 'Succeeds'
  return `Returns ${formatShortReplicaValue(result.copy)}${isStaleQuorumRead(operation) ? ' (stale)' : ''}`
}

function measureDuration(
  run: FinishedQuorumRun,
  record: OperationRecord,
  subject: string,
): Pick<QuorumValue, 'reading' | 'explain'> {
  const { operation } = record
  const time_us = (operation.returned_us ?? 0) - operation.invoked_us
  const reading = timeReading(time_us)
  if (time_us < MIN_SLOW_REQUEST_US) return { reading }
  const { scheme, read } = run.scenario.config
  const { acks, answers = [] } = operation.result as Partial<QuorumPutResult & QuorumGetResult>
  const repliers = acks ?? sendersOfReplies(answers)
  // In the other cases, the last reply is not the event that ends the request.
  const endsWithLastReply = formsQuorum(repliers, quorumRequestOf(operation)) && (acks || /none|async/.test(read))
  const [client, last] = [clientInSentence(operation.node), nodeInSentence(repliers.at(-1) ?? '')]
  const describeWait = () => {
    const hasRetried = hasClientRetried(run, record)
    if (scheme === 'leader')
      return hasRetried && !acks ? say`${client} had to retry until ${last} replied as the new leader` : undefined
    return endsWithLastReply
      ? say`${client} had to ${hasRetried ? 'retry and ' : ''}wait for ${last} to complete the quorum`
      : undefined
  }
  return {
    reading,
    explain: (causes) => ({
      kind: 'slowRequest',
      outcome: `${capitalize(subject)} takes ${formatOutcomeTime(time_us)}${formatInsteadOf(causes)}`,
      mechanisms: eventAt(record.returnedStep, describeWait(), true),
    }),
  }
}

/** A later request replaces a request in the figure. Only a write stays beside the reads of its key. */
function findMoment(
  run: FinishedQuorumRun,
  { invokedStep, step, subject }: { readonly invokedStep: number; readonly step: number; readonly subject: string },
): ValueExplanation['moment'] {
  const findings = listQuorumFindings(run)
  const { verb, key } = findings.find((one) => one.invokedStep === invokedStep) ?? {}
  const isReplaced = findings.some((other) =>
    other.step > step
      ? !(verb === 'put' && other.verb === 'get' && other.key === key)
      : verb === 'put' && other.verb === 'put' && other.invokedStep > invokedStep,
  )
  return isReplaced && step < run.recording.length ? { step, subject } : undefined
}
