import { isNodeCrashed } from '../../../engine/kernel/world.ts'
import type { OperationRecord } from '../../../engine/record/recording.ts'
import type { Step } from '../../../engine/record/step.ts'
import type { Sentence } from '../../../engine/record/stepNote.ts'
import {
  ascendingBy,
  distinctItems,
  findById,
  findByKind,
  isNotUndefined,
  maxOverItems,
} from '../../../engine/text/collections.ts'
import { formatCount } from '../../../engine/text/plural.ts'
import { SLOW_REPLY_THRESHOLD_ms } from '../../../protocols/tiers/latencies.ts'
import type { WebTiersMessage } from '../../../protocols/tiers/messages.ts'
import {
  BACKGROUND_JOBS_NODE,
  getShardReplicas,
  getShardsStoringPage,
  LOAD_BALANCER_NODE,
} from '../../../protocols/tiers/names.ts'
import { getWebTiersRequest, getWebTiersResponse, wasStaleRead } from '../../../protocols/tiers/properties.ts'
import { webTiersProtocol } from '../../../protocols/tiers/protocol.ts'
import { getRequestLatency_ms, getWebTiersCacheStats } from '../../../protocols/tiers/result.ts'
import { claimOf } from '../../causes/causeSentences.ts'
import { listCauses } from '../../causes/experimentEvidence.ts'
import { doesChangeDisconnect, doesChangeHitMessage, findOutcomeDifference } from '../../causes/requestEvidence.ts'
import { changedValueInSentence, say, wrongValueInSentence } from '../../sentence.ts'
import { narrateStep } from '../../stepSentence.ts'
import type { Conclusion, LabStory, StoryStep } from '../../story/labStory.ts'
import { createStartStep, isShortEnoughForConclusion } from '../../story/storyParts.ts'
import { describeWebRequestOutcome, describeWebTiersOutcome, listMissingWebTiersNodes } from './outcome.ts'
import {
  explainStoredFailedUpdate,
  explainUnusedHedging,
  explainWebRequest,
  explainWebTiersMessageFault,
  type FinishedWebTiersRun,
  nameWebTiersNode,
  WEB_REQUEST_ENDINGS,
} from './requests.ts'

/** Explaining a request reads all messages, so only the latest requests are candidates. */
const MAX_EXPLAINED_REQUESTS = 20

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

type Experiment = FinishedWebTiersRun['experiments'][number]

/** One sentence of a conclusion, with the experiments of the changes that it names. */
interface Remark {
  readonly says: Sentence
  readonly named?: readonly Experiment[]
}

/**
 * Returns the request that the user has just sent, or else the most remarkable request. A request that ends differently
 * than in the original run comes first.
 */
function findMainRequest(run: FinishedWebTiersRun): OperationRecord | undefined {
  const sent = run.recording.operationRecords.find(({ invokedStep }) => invokedStep === run.changes.at(-1)?.step.index)
  if (sent) return sent
  const before = run.original && describeWebTiersOutcome(run.original)
  const candidates = run.recording.operationRecords.slice(-MAX_EXPLAINED_REQUESTS).map((record) => {
    const rank = WEB_REQUEST_ENDINGS.indexOf(explainWebRequest(run, record).kind)
    const { id, says } = describeWebRequestOutcome(run, record)
    return { record, rank: findById(before, id)?.says === says ? rank - WEB_REQUEST_ENDINGS.length : rank }
  })
  return candidates.sort(ascendingBy('rank')).at(-1)?.record
}

/** Describes an effect that no request shows: a failed rebuild, or a node that later requests would need. */
function describeLastingDamage(run: FinishedWebTiersRun, named: readonly Experiment[]): Remark | undefined {
  const { recording, end } = run
  const lostJob = recording.messages.find(({ lost, message }) => lost && !('op' in (message as WebTiersMessage)))
  if (lostJob && !run.facts('indexSwitched')?.length)
    return {
      says: say`The index was not rebuilt, because ${explainWebTiersMessageFault(lostJob)}.`,
      named: listCauses(run).filter(({ change }) => doesChangeHitMessage(run, change, lostJob)),
    }
  for (const cause of listCauses(run).filter((cause) => !named.includes(cause))) {
    const disconnects = (node: string) => doesChangeDisconnect(run, cause.change, node, LOAD_BALANCER_NODE)
    const id = cause.differences[0]?.now?.id
    if (id === 'rebuild' && disconnects(BACKGROUND_JOBS_NODE))
      return {
        says: say`The crash of node jobs stopped the index rebuild, but no user waits for that job.`,
        named: [cause],
      }
    const [node, work] = listMissingWebTiersNodes(run).find(([node]) => node === id && disconnects(node)) ?? []
    if (node !== undefined)
      return {
        says: say`But ${nameWebTiersNode(node)} is ${isNodeCrashed(end, node) ? 'down' : 'unreachable'} now, so ${`${work}`} cannot be answered.`,
        named: [cause],
      }
  }
  return undefined
}

/** Says why the user's latest harmless crash or recovery is harmless, if the run's messages show the reason. */
function explainHarmlessChange(run: FinishedWebTiersRun): Remark | undefined {
  const experiment = run.experiments.findLast(
    ({ change, matters }) => change.isByUser && !matters && /crash|recover/.test(`${change.step?.kind}`),
  )
  const step = experiment?.change.step
  if (experiment === undefined || step === undefined) return undefined
  const name = nameWebTiersNode(step.node ?? '')
  const claim = step.kind === 'crash' ? say`crash of ${name} delayed` : say`recovery of ${name} changed`
  const explain = (reason: Sentence, ...others: Experiment[]): Remark => ({
    says: say`The ${claim} no reply, because ${reason}.`,
    named: [experiment, ...others],
  })
  if (step.node === BACKGROUND_JOBS_NODE) return explain(say`that node runs only background jobs`)
  if (run.recording.operationRecords.every(({ returnedStep }) => returnedStep < step.index))
    return explain(say`every request had already ended`)
  const later = run.recording.messages.filter(({ to, endStep }) => to === step.node && endStep > step.index)
  if (later.length === 0) return explain(say`no later message went to it`)
  const recovery = run.experiments.filter(
    ({ change }) => change.step?.kind === 'recover' && change.step.node === step.node,
  )
  return step.kind === 'crash' && later.every(({ lost }) => lost !== 'receiverDown')
    ? explain(say`it had recovered before it was asked`, ...recovery)
    : undefined
}

/** Says what can now go wrong, if the user has lowered the number of replicas and no read has lost all of them. */
function describeLostGuarantee(run: FinishedWebTiersRun, kind: string | undefined): Remark | undefined {
  const { replicas } = run.scenario.config
  const isHarmed = WEB_REQUEST_ENDINGS.indexOf(kind ?? '') >= WEB_REQUEST_ENDINGS.indexOf('secondTier')
  if (isHarmed || replicas >= (run.originalScenario?.config.replicas ?? replicas)) return undefined
  return {
    says: say`With ${formatCount(replicas, 'replica')} per shard, ${wrongValueInSentence(`${replicas > 1 ? `${replicas} crashes` : 'a single crash'} can now send a shard’s reads to the database`)}.`,
    named: listCauses(run).filter(({ change }) => change.settings?.includes('config.replicas')),
  }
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
function describeLaterRequest({ recording }: FinishedWebTiersRun, explained: OperationRecord): Sentence | undefined {
  const last = recording.operationRecords.at(-1) ?? explained
  const latency_ms = getRequestLatency_ms(last.operation)
  if (last === explained || latency_ms == null) return undefined
  return say`The last request, from ${nameWebTiersNode(last.operation.node)}, takes ${Math.round(latency_ms)} ms.`
}

export const webTiersStory: LabStory<FinishedWebTiersRun> = {
  nameNode: nameWebTiersNode,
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
    const { id } = describeWebRequestOutcome(run, request)
    const causes = listCauses(run).filter((cause) => findOutcomeDifference(cause, id))
    const { kind, says, faults } = explainWebRequest(run, request, (message) =>
      causes.some(({ change }) => doesChangeHitMessage(run, change, message)),
    )
    const named = causes.filter(
      ({ change }) =>
        change.step?.index === request.invokedStep ||
        faults.some(
          (fault) =>
            doesChangeHitMessage(run, change, fault) ||
            (change.action?.do === 'stall' && change.action.node === fault.from && !fault.lost && !fault.earlierPlans),
        ),
    )
    const moment = findMoment(run, request)
    const showsMoment = moment !== undefined && run.changes.every(({ step }) => step.index <= moment.step)
    const isShown = showsMoment || request === run.recording.operationRecords.at(-1)
    const toRemark = (says: Sentence | undefined): Remark | undefined => says && { says }
    const second = [
      toRemark(explainStoredFailedUpdate(run, request)),
      describeLastingDamage(run, named),
      explainHarmlessChange(run),
      toRemark(explainUnusedHedging(run, request)),
      toRemark(showsMoment ? undefined : describeLaterRequest(run, request)),
    ].find((remark) => remark && isShortEnoughForConclusion(say`${says} ${remark.says}`))
    const warning = describeLostGuarantee(run, kind)
    const remarks = [warning, { says, named }, warning ? undefined : second].filter(isNotUndefined)
    return {
      kind,
      says: remarks.flatMap((remark, i) => (i > 0 ? say` ${remark.says}` : remark.says)),
      claims: distinctItems(remarks.flatMap((remark) => remark.named ?? [])).map((experiment) => claimOf(experiment)),
      moment,
      lostMessage: faults.find(({ lost, endStep }) => isShown && lost && endStep < Infinity)?.id,
    }
  },

  outcome: describeWebTiersOutcome,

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

  suggest(run) {
    const { end } = run
    const { config } = run.scenario
    const down = end.addresses.find((node) => isNodeCrashed(end, node))
    const request = { do: 'request', user: 'u2', key: 1, ...(end.operations.at(-1)?.description as object) }
    if (down !== undefined)
      return {
        question: `How long does the same request take after ${down} has recovered?`,
        label: `Recover ${down} and retry`,
        actions: [{ do: 'recover', node: down }, request],
      }
    const main = findMainRequest(run)
    if (describeLostGuarantee(run, main && explainWebRequest(run, main).kind)) {
      const replicas = getShardReplicas(getShardsStoringPage(request.key, config)[0] as number, config)
      return {
        question: 'How long does a read take if a shard has no replica left?',
        label: `Crash ${replicas.join(', ')} and read`,
        actions: [...replicas.map((node) => ({ do: 'crash', node })), { ...request, do: 'request' }],
      }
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
