import type { OperationRecord } from '../../../engine/record/recording.ts'
import type { Step } from '../../../engine/record/step.ts'
import type { Sentence } from '../../../engine/record/stepNote.ts'
import type { WebTiersMessage } from '../../../protocols/tiers/messages.ts'
import { getWebTiersResponse, wasStaleRead } from '../../../protocols/tiers/properties.ts'
import { webTiersProtocol } from '../../../protocols/tiers/protocol.ts'
import { getRequestLatency_ms, getWebTiersCacheStats } from '../../../protocols/tiers/result.ts'
import { changedValueInSentence, nodeInSentence, say } from '../../sentence.ts'
import { narrateStep } from '../../stepSentence.ts'
import type { LabStory, StoryStep } from '../../story/labStory.ts'
import {
  explainWebRequest,
  explainWebTiersMessageLoss,
  type FinishedWebTiersRun,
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

/** Returns the most remarkable request. A request that ends differently than in the original run comes first. */
function findMainRequest(run: FinishedWebTiersRun): OperationRecord | undefined {
  const before = run.original?.end.operations ?? []
  const candidates = run.recording.operationRecords.slice(-MAX_EXPLAINED_REQUESTS).map((record) => {
    const { operation } = record
    const old = before.find(({ id }) => id === operation.id)
    const rank = WEB_REQUEST_ENDINGS.indexOf(explainWebRequest(run, record).kind)
    const isSame =
      old !== undefined &&
      getRequestLatency_ms(old) === getRequestLatency_ms(operation) &&
      wasStaleRead(old) === wasStaleRead(operation)
    return { record, rank: isSame && !wasStaleRead(operation) ? rank - WEB_REQUEST_ENDINGS.length : rank }
  })
  return candidates.sort((a, b) => a.rank - b.rank).at(-1)?.record
}

/** Returns a sentence about an effect that no request shows: a failed rebuild, or a change that did no harm. */
function explainSideEffect({ recording, changes, end }: FinishedWebTiersRun): Sentence {
  const lostJob = recording.messages.find(({ lost, message }) => lost && !('op' in (message as WebTiersMessage)))
  if (lostJob) return say` The index was not rebuilt, because ${explainWebTiersMessageLoss(lostJob)}.`
  const { action, step } = changes.at(-1) ?? {}
  if (action === undefined || step === undefined) return []
  const node = nodeInSentence(step.node ?? '')
  const later = recording.messages.filter(({ endStep }) => endStep > step.index)
  const state = end.state(step.node ?? '')
  if (action.do === 'duplicate') return say` The duplicate did no harm, because only the first reply counts.`
  if (action.do === 'partition' && !later.some(({ lost }) => lost === 'partition'))
    return say` The partition did no harm, because no message had to cross it.`
  if (action.do === 'crash' && state?.role === 'jobs' && state.input !== null)
    return say` The crash of ${node} stopped the index rebuild, but no user waits for that job.`
  if (['crash', 'stall', 'clear'].includes(action.do) && !later.some(({ to }) => to === step.node))
    return say` Your change had no effect, because no later message went to ${node}.`
  return []
}

export const webTiersStory: LabStory<FinishedWebTiersRun> = {
  keySteps(run) {
    const { recording } = run
    const request = findMainRequest(run)
    if (request === undefined)
      return [
        {
          step: 0,
          label: 'Start',
          headline: say`Caches in the first tier answer requests, so that few requests reach the database.`,
        },
      ]
    const { invokedStep, returnedStep } = request
    const describe = (step: number, label: string): StoryStep => ({
      step,
      label,
      headline: narrateStep(recording.step(step) as Step, webTiersProtocol),
    })
    const during = recording.milestones.filter(({ step }) => step > invokedStep && step < returnedStep)
    const steps = Object.entries(MILESTONE_LABELS).flatMap(([kind, label]) => {
      const found = during.find((milestone) => milestone.kind === kind)
      return found ? describe(found.step, label) : []
    })
    const reply = { step: returnedStep, label: 'Reply', headline: explainWebRequest(run, request).says }
    return [describe(invokedStep, 'Request'), ...steps, ...(returnedStep < recording.length ? [reply] : [])]
  },

  conclude(run) {
    const request = findMainRequest(run)
    if (request === undefined)
      return {
        kind: 'noRequests',
        says: say`${changedValueInSentence('No user is affected')}, because no user has requested a page yet.`,
      }
    const { kind, says } = explainWebRequest(run, request)
    return { kind, says: [...says, ...explainSideEffect(run)] }
  },

  measure({ end }) {
    const { operations } = end
    const failed = operations.filter(
      (operation) => getWebTiersResponse(operation)?.missing !== 0 || wasStaleRead(operation),
    )
    const slowest = operations.reduce((most, operation) => Math.max(most, getRequestLatency_ms(operation) ?? 0), 0)
    const { hits, misses, databaseReads } = getWebTiersCacheStats(end)
    return [
      {
        label: 'Correct replies',
        value: `${operations.length - failed.length} of ${operations.length}`,
        isBad: failed.length > 0,
        evidence: failed.map(({ node }) => node),
      },
      { label: 'Slowest reply', value: slowest > 0 ? `${Math.round(slowest)} ms` : 'None' },
      { label: 'Database reads', value: `${databaseReads}`, evidence: databaseReads > 0 ? ['db'] : [] },
      { label: 'Cache reads', value: `${hits + misses}` },
    ]
  },

  suggest({ end, scenario: { config } }) {
    const down = end.addresses.find((node) => end.status(node) === 'crashed')
    const request = { do: 'request', user: 'u2', key: 1, ...(end.operations.at(-1)?.description as object) }
    if (down !== undefined)
      return {
        question: `How long does the same request take after ${down} has recovered?`,
        label: `Recover ${down} and retry`,
        actions: [{ do: 'recover', node: down }, request],
      }
    if (config.hedge_ms === 0 && config.fanOut > 1)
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
