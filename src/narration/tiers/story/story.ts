import type { UserOperation } from '../../../engine/kernel/world.ts'
import { isNodeCrashed } from '../../../engine/kernel/world.ts'
import type { OperationRecord } from '../../../engine/record/recording.ts'
import type { Step } from '../../../engine/record/step.ts'
import { type Sentence, sentenceToText } from '../../../engine/record/stepNote.ts'
import { ascendingBy, findById, findByKind, maxOverItems } from '../../../engine/text/collections.ts'
import { SLOW_REPLY_THRESHOLD_ms } from '../../../protocols/tiers/latencies.ts'
import type { WebTiersMessage } from '../../../protocols/tiers/messages.ts'
import { BACKGROUND_JOBS_NODE } from '../../../protocols/tiers/names.ts'
import { getWebTiersRequest, getWebTiersResponse, wasStaleRead } from '../../../protocols/tiers/properties.ts'
import { webTiersProtocol } from '../../../protocols/tiers/protocol.ts'
import { getRequestLatency_ms, getWebTiersCacheStats } from '../../../protocols/tiers/result.ts'
import { changedValueInSentence, say } from '../../sentence.ts'
import { narrateStep } from '../../stepSentence.ts'
import type { Conclusion, LabStory, StoryStep } from '../../story/labStory.ts'
import { withLateChange } from '../../story/lateChange.ts'
import { createStartStep } from '../../story/storyParts.ts'
import {
  explainStoredFailedUpdate,
  explainUnusedHedging,
  explainWebRequest,
  explainWebTiersMessageLoss,
  type FinishedWebTiersRun,
  nameWebTiersNode,
  WEB_REQUEST_ENDINGS,
} from './requests.ts'

/** Explaining a request reads all messages, so only the latest requests are candidates. */
const MAX_EXPLAINED_REQUESTS = 20

/** A second sentence would make a longer conclusion too long for the headline. */
const MAX_LENGTH_BEFORE_DETAIL = 180

const MILESTONE_LABELS: Readonly<Record<string, string>> = {
  askShard: 'One shard',
  fanOut: 'Fan-out',
  cacheMiss: 'Cache miss',
  awaitLastReply: 'Last reply',
  hedge: 'Hedge',
  retry: 'Retry',
  askIndex: 'Second tier',
  propagate: 'Replicate',
}

function endsAsBefore({ original }: FinishedWebTiersRun, operation: UserOperation): boolean {
  const before = findById(original?.end.operations, operation.id)
  return (
    before !== undefined &&
    getRequestLatency_ms(before) === getRequestLatency_ms(operation) &&
    wasStaleRead(before) === wasStaleRead(operation)
  )
}

/**
 * Returns the request that the user has just sent, or else the most remarkable request. A request that ends differently
 * than in the original run comes first.
 */
function findMainRequest(run: FinishedWebTiersRun): OperationRecord | undefined {
  const sent = run.recording.operationRecords.find(({ invokedStep }) => invokedStep === run.changes.at(-1)?.step.index)
  if (sent) return sent
  const candidates = run.recording.operationRecords.slice(-MAX_EXPLAINED_REQUESTS).map((record) => {
    const rank = WEB_REQUEST_ENDINGS.indexOf(explainWebRequest(run, record).kind)
    return { record, rank: endsAsBefore(run, record.operation) ? rank - WEB_REQUEST_ENDINGS.length : rank }
  })
  return candidates.sort(ascendingBy('rank')).at(-1)?.record
}

/** Returns a sentence about an effect that no request shows: a failed rebuild, or a change that did no harm. */
function explainSideEffect(run: FinishedWebTiersRun): Sentence {
  const { recording, changes, end } = run
  const lostJob = recording.messages.find(({ lost, message }) => lost && !('op' in (message as WebTiersMessage)))
  if (lostJob) return say` The index was not rebuilt, because ${explainWebTiersMessageLoss(lostJob)}.`
  const jobs = end.state(BACKGROUND_JOBS_NODE)
  if (jobs?.role === 'jobs' && jobs.input !== null && isNodeCrashed(end, BACKGROUND_JOBS_NODE))
    return say` The crash stopped the index rebuild, but no user waits for that job.`
  if (changes.at(-1)?.step.kind === 'crash' && changes.at(-1)?.step.node === BACKGROUND_JOBS_NODE)
    return say` The crashed node runs only background jobs, so no request waits for it.`
  const { kind, node, index } = changes.at(-2)?.step ?? {}
  if (kind === 'recover' && node && changes.at(-1)?.action.do === 'request')
    return recording.messages.some(({ to, sentStep }) => to === node && sentStep > Number(index))
      ? say` This time, ${nameWebTiersNode(node)} was running when it was asked.`
      : say` This request did not need ${nameWebTiersNode(node)}, so the recovery made no difference.`
  const cleared = changes.findLast(({ action }) => action.do === 'clear')?.step
  const refill =
    cleared &&
    recording.messages.find(
      ({ to, lost, endStep, message }) =>
        to === cleared.node && !lost && endStep > cleared.index && /put|row/.test((message as WebTiersMessage).kind),
    )
  if (refill) {
    const isCured = run.original?.end.operations.some(wasStaleRead) && !end.operations.some(wasStaleRead)
    return say` The cache of ${nameWebTiersNode(refill.to)} was filled again after you cleared it${isCured ? ', so no read gets its old version' : ''}.`
  }
  if (!end.operations.every((operation) => endsAsBefore(run, operation))) return []
  const { action, step } = changes.findLast(({ step }) => step.kind !== 'recover' && step.kind !== 'heal') ?? {}
  if (step === undefined || action?.do === 'rebuild') return []
  if (step.kind === 'duplicate') return say` The duplicate delayed no reply, because only the first answer counts.`
  if (step.kind === 'crash' && !recording.messages.some(({ to, lost }) => lost && to === step.node))
    return say` The crash delayed no reply, because no later message went to ${nameWebTiersNode(step.node as string)}.`
  const unneeded =
    step.kind === 'partition'
      ? 'a blocked message'
      : step.kind === 'drop' || step.kind === 'delay'
        ? 'that message'
        : nameWebTiersNode(step.node as string)
  return say` Your change delayed no reply, because every request could be answered as soon without ${unneeded}.`
}

/** The figure shows only the latest request, so it goes back to the end of an earlier one. */
function findMoment(
  { recording }: FinishedWebTiersRun,
  { invokedStep, returnedStep, operation }: OperationRecord,
): Conclusion['moment'] {
  const next = recording.operationRecords.find((later) => later.invokedStep > invokedStep)
  // A request that overlaps the next one is never shown with its reply.
  if (next === undefined || (operation.result !== undefined && returnedStep > next.invokedStep)) return undefined
  return {
    step: Math.min(returnedStep, next.invokedStep - 1),
    subject: `the ${getWebTiersRequest(operation).do} of user ${operation.node}`,
  }
}

/** If the figure cannot go back to the explained request, the conclusion also mentions the request that it shows. */
function describeLaterRequest({ recording }: FinishedWebTiersRun, explained: OperationRecord): Sentence {
  const last = recording.operationRecords.at(-1) ?? explained
  const latency_ms = getRequestLatency_ms(last.operation)
  if (last === explained || latency_ms == null) return []
  return say` The last request, from ${nameWebTiersNode(last.operation.node)}, takes ${Math.round(latency_ms)} ms.`
}

export const webTiersStory: LabStory<FinishedWebTiersRun> = {
  keySteps(run) {
    const { recording } = run
    const request = findMainRequest(run)
    if (request === undefined)
      return [createStartStep(say`Caches in the first tier answer requests, so that few requests reach the database.`)]
    const { invokedStep, returnedStep } = request
    const describe = (step: number, label: string): StoryStep => ({
      step,
      label,
      headline: narrateStep(recording.step(step) as Step, webTiersProtocol),
    })
    const during = recording.milestones.filter(({ step }) => step > invokedStep && step < returnedStep)
    const steps = Object.entries(MILESTONE_LABELS).flatMap(([kind, label]) => {
      const found = findByKind(during, kind)
      return found ? describe(found.step, label) : []
    })
    const reply = { step: returnedStep, label: 'Reply', headline: explainWebRequest(run, request).says }
    return [
      describe(invokedStep, 'Request'),
      ...steps,
      ...(returnedStep < recording.length && request !== recording.operationRecords.at(-1) ? [reply] : []),
    ]
  },

  conclude(run) {
    const request = findMainRequest(run)
    if (request === undefined)
      return {
        kind: 'noRequests',
        says: say`${changedValueInSentence('No user is affected')}, because no user has requested a page yet.`,
      }
    const { kind, says } = explainWebRequest(run, request)
    const sideEffect = explainSideEffect(run)
    const canAddDetail = sideEffect.length === 0 && sentenceToText(says).length <= MAX_LENGTH_BEFORE_DETAIL
    const moment = findMoment(run, request)
    const showsMoment = moment !== undefined && run.changes.every(({ step }) => step.index <= moment.step)
    const detail =
      explainStoredFailedUpdate(run, request) ??
      explainUnusedHedging(run, request) ??
      (showsMoment ? [] : describeLaterRequest(run, request))
    const isShown = showsMoment || request === run.recording.operationRecords.at(-1)
    const loss = run.recording.messages.find(
      ({ lost, message }) => isShown && lost && Object(message).op === request.operation.id,
    )
    const conclusion = { kind, says: [...says, ...(canAddDetail ? detail : sideEffect)], moment, lostMessage: loss?.id }
    return withLateChange(
      run,
      conclusion,
      ({ index }) =>
        !explainStoredFailedUpdate(run, request) &&
        run.recording.operationRecords.every(({ returnedStep }) => returnedStep < index) &&
        'every request had already ended',
      nameWebTiersNode,
    )
  },

  measure({ end }) {
    const { operations } = end
    const failed = operations.filter(
      (operation) => getWebTiersResponse(operation)?.missing !== 0 || wasStaleRead(operation),
    )
    const formatSlowest = (verb: 'request' | 'update') => {
      const own = operations.filter((operation) => getWebTiersRequest(operation).do === verb)
      const slowest = maxOverItems(own, (operation) => getRequestLatency_ms(operation) ?? 0, 0)
      return slowest > 0 ? `${Math.round(slowest)} ms` : 'None'
    }
    const stale = operations.filter(wasStaleRead).length
    const hasUpdates = operations.some((operation) => getWebTiersRequest(operation).do === 'update')
    const { hits, misses, databaseReads } = getWebTiersCacheStats(end)
    return [
      {
        label: 'Correct replies',
        value: `${operations.length - failed.length} of ${operations.length}`,
        isBad: failed.length > 0,
        evidence: failed.map(({ node }) => node),
      },
      ...(hasUpdates
        ? [
            { label: 'Stale reads', value: `${stale}`, isBad: stale > 0 },
            { label: 'Slowest update', value: formatSlowest('update') },
          ]
        : []),
      { label: 'Slowest read', value: formatSlowest('request') },
      { label: 'Database reads', value: `${databaseReads}`, evidence: databaseReads > 0 ? ['db'] : [] },
      { label: 'Cache reads', value: `${hits + misses}` },
    ]
  },

  suggest({ end, scenario: { config } }) {
    const down = end.addresses.find((node) => isNodeCrashed(end, node))
    const request = { do: 'request', user: 'u2', key: 1, ...(end.operations.at(-1)?.description as object) }
    if (down !== undefined)
      return {
        question: `How long does the same request take after ${down} has recovered?`,
        label: `Recover ${down} and retry`,
        actions: [{ do: 'recover', node: down }, request],
      }
    const hasSlowRead = end.operations.some(
      (operation) =>
        getWebTiersRequest(operation).do === 'request' &&
        Number(getRequestLatency_ms(operation)) >= SLOW_REPLY_THRESHOLD_ms,
    )
    if (config.hedge_ms === 0 && hasSlowRead)
      return {
        question: 'Does a hedged request to a second replica shorten the wait?',
        label: 'Hedge after 40 ms',
        config: { hedge_ms: 40, replicas: Math.max(2, config.replicas) },
      }
    return {
      question: 'Does another request get a fast and correct reply?',
      label: 'Send a request',
      actions: [request],
    }
  },
}
