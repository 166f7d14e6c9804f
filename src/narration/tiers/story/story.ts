import { isNodeCrashed } from '../../../engine/kernel/world.ts'
import type { Step } from '../../../engine/record/step.ts'
import { ascendingBy, findByKind } from '../../../engine/text/collections.ts'
import { SLOW_REPLY_THRESHOLD_ms } from '../../../protocols/tiers/latencies.ts'
import { getShardReplicas, getShardsStoringPage } from '../../../protocols/tiers/names.ts'
import { getWebTiersRequest } from '../../../protocols/tiers/properties.ts'
import { webTiersProtocol } from '../../../protocols/tiers/protocol.ts'
import { getRequestLatency_ms } from '../../../protocols/tiers/result.ts'
import { changedValueInSentence, say, wrongValueInSentence } from '../../sentence.ts'
import { narrateStep } from '../../stepSentence.ts'
import type { LabStory, StoryStep } from '../../story/labStory.ts'
import { createStartStep } from '../../story/storyParts.ts'
import { measureWebTiersOutcome } from './outcome.ts'
import {
  type ExplainedWebRequest,
  explainWebRequests,
  type FinishedWebTiersRun,
  nameWebTiersNode,
  WEB_REQUEST_ENDINGS,
} from './requests.ts'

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

/**
 * Returns the request that the user has just sent, or else the most remarkable request. A request that ends differently
 * than in the original run comes first.
 */
function findMainRequest(run: FinishedWebTiersRun): ExplainedWebRequest | undefined {
  const requests = explainWebRequests(run)
  const sent = requests.find(({ record }) => record.invokedStep === run.changes.at(-1)?.step.index)
  if (sent) return sent
  const before = new Map(run.original && explainWebRequests(run.original).map(({ id, summary }) => [id, summary]))
  const candidates = requests.map((request) => {
    const rank = WEB_REQUEST_ENDINGS.indexOf(request.kind)
    return { request, rank: before.get(request.id) === request.summary ? rank - WEB_REQUEST_ENDINGS.length : rank }
  })
  return candidates.sort(ascendingBy('rank')).at(-1)?.request
}

export const webTiersStory: LabStory<FinishedWebTiersRun> = {
  nameNode: nameWebTiersNode,
  keySteps(run) {
    const { recording } = run
    const request = findMainRequest(run)
    if (request === undefined)
      return [createStartStep(say`Caches in the first tier answer requests, so that few requests reach the database.`)]
    const { record, outcome, mechanism, isBad } = request
    const { invokedStep, returnedStep } = record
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
    const result = (isBad ? wrongValueInSentence : changedValueInSentence)(outcome)
    const reply = {
      step: returnedStep,
      label: 'Reply',
      headline: say`${result}${mechanism ? say`, because ${mechanism}` : ''}.`,
    }
    return [
      describe(invokedStep, 'Request'),
      ...steps,
      ...(returnedStep < recording.length && record !== recording.operationRecords.at(-1) ? [reply] : []),
    ]
  },

  outcome: measureWebTiersOutcome,

  suggest(run) {
    const { end } = run
    const { config } = run.scenario
    const down = end.addresses.find((node) => isNodeCrashed(end, node))
    const request = { do: 'request', user: 'u2', key: 1, ...(end.operations.at(-1)?.description as object) }
    if (down !== undefined)
      return {
        question: `How long does the same request take after ${down} has recovered?`,
        label: `Recover ${down} and retry`,
        measure: 'request',
        actions: [{ do: 'recover', node: down }, request],
      }
    const requests = explainWebRequests(run)
    const hasFewerReplicas = config.replicas < (run.originalScenario?.config.replicas ?? 0)
    if (hasFewerReplicas && requests.every(({ isBad, kind }) => !isBad && kind !== 'secondTier')) {
      const replicas = getShardReplicas(getShardsStoringPage(request.key, config)[0] as number, config)
      return {
        question: 'How long does a read take if a shard has no replica left?',
        label: `Crash ${replicas.join(', ')} and read`,
        measure: 'request',
        actions: [...replicas.map((node) => ({ do: 'crash', node })), { ...request, do: 'request' }],
      }
    }
    const slowRead = requests.findLast(
      ({ record: { operation } }) =>
        getWebTiersRequest(operation).do === 'request' &&
        Number(getRequestLatency_ms(operation)) >= SLOW_REPLY_THRESHOLD_ms,
    )
    if (config.hedge_ms === 0 && slowRead)
      return {
        question: 'Does a hedged request to a second replica shorten the wait?',
        label: 'Hedge after 40 ms',
        measure: slowRead.id,
        config: { hedge_ms: 40, replicas: Math.max(2, config.replicas) },
      }
    return {
      question: 'Does another request get a fast and correct reply?',
      label: 'Send a request',
      measure: 'request',
      actions: [request],
    }
  },
}
