import { least } from 'd3-array'
import type { Address } from '../../../engine/kernel/role.ts'
import { isNodeCrashed } from '../../../engine/kernel/world.ts'
import { areSeparatedByPartition } from '../../../engine/network/partition.ts'
import type { OperationRecord } from '../../../engine/record/recording.ts'
import { capitalize, formatCount } from '../../../engine/text/plural.ts'
import type { WebTiersMessage } from '../../../protocols/tiers/messages.ts'
import {
  BACKGROUND_JOBS_NODE,
  DATABASE_NODE,
  getShardReplicas,
  INDEX_NODE,
  integersFromOneTo,
  LOAD_BALANCER_NODE,
  WEB_SERVER_NODES,
} from '../../../protocols/tiers/names.ts'
import { getWebTiersRequest } from '../../../protocols/tiers/properties.ts'
import { getRequestLatency_ms } from '../../../protocols/tiers/result.ts'
import { doesChangeHitMessage } from '../../causes/faultTargets.ts'
import type { Cause, StoryValue, ValueExplanation } from '../../story/labStory.ts'
import { countReading, textReading, timeReading } from '../../story/outcome.ts'
import { eventAt, numberRepeatedNames } from '../../story/storyParts.ts'
import { measureWebTiersLoad } from './load.ts'
import { explainWebRequests, type FinishedWebTiersRun } from './requests.ts'

type Value = StoryValue<FinishedWebTiersRun>

export function measureWebTiersOutcome(run: FinishedWebTiersRun, invariants: readonly Value[]): Value[] {
  const { results, durations } = measureRequests(run)
  const noRequests: Value = {
    id: 'requests',
    label: 'Requests',
    reading: countReading(0),
    explain: () => ({ kind: 'noRequests', outcome: 'No user has requested a page yet' }),
  }
  // A warning about later requests must not read as a failure of this run.
  const preface = results.length > 0 && !results.some(({ isBad }) => isBad) ? 'every request has succeeded, but ' : ''
  return [
    // The figure shows the latest request, so it comes first.
    ...(results.length > 0 ? results.toReversed() : [noRequests]),
    ...measureRebuild(run),
    ...measureAvailability(run, preface),
    measureReplicas(run, preface),
    ...durations,
    ...measureWebTiersLoad(run),
    // Each violation is also the result of a request, which tells it better.
    ...invariants.map(({ explain: _explain, ...row }) => row),
  ]
}

function measureRequests(run: FinishedWebTiersRun): { results: Value[]; durations: Value[] } {
  const values: ReturnType<typeof measureRequests> = { results: [], durations: [] }
  const requests = explainWebRequests(run)
  const names = numberRepeatedNames(
    requests.map(
      ({ record: { operation } }) =>
        `${getWebTiersRequest(operation).do === 'update' ? 'update' : 'read'} by ${operation.node}`,
    ),
  )
  for (const [
    i,
    { id, action, record, kind, summary, outcome, success, mechanism, isBad, messages },
  ] of requests.entries()) {
    const { node } = record.operation
    const name = names[i] as string
    const isLast = record === requests.at(-1)?.record
    values.results.push({
      id,
      label: capitalize(name),
      about: 'request',
      settledStep: record.returnedStep,
      reading: textReading(summary),
      isBad,
      isDetail: requests.length > 2 && !isLast,
      request: action,
      evidence: isBad ? [node] : [],
      explain(causes) {
        const moment = findMoment(run, record)
        const lost = messages.findLast(
          (one) => one.lost && causes.some(({ change }) => doesChangeHitMessage(run, change, one)),
        )
        // A change that has saved the request explains its success, but not its time.
        const isSaved = causes.length > 0 && causes.every(({ without }) => without?.isBad)
        return {
          kind,
          outcome: (isSaved && success) || outcome + (success ? formatOtherLatency(id, causes) : ''),
          mechanisms: eventAt(
            record.operation.result === undefined ? messages.findLast((one) => one.lost)?.endStep : record.returnedStep,
            mechanism,
            true,
          ),
          moment,
          lostMessage: moment || isLast ? lost?.id : undefined,
        }
      },
    })
    const latency_ms = getRequestLatency_ms(record.operation)
    if (latency_ms === null) continue
    const reading = timeReading(latency_ms * 1000)
    values.durations.push({
      id: `duration:${id}`,
      label: `Time for ${name}`,
      reading,
      request: action,
      isDetail: !isLast,
    })
  }
  return values
}

function formatOtherLatency(id: string, [cause, ...others]: readonly Cause<FinishedWebTiersRun>[]): string {
  if (cause === undefined || others.some(({ repeated }) => repeated !== cause.repeated)) return ''
  const other = explainWebRequests(cause.repeated).find((request) => request.id === id && !request.isBad)
  return other ? ` instead of ${Math.round(getRequestLatency_ms(other.record.operation) ?? 0)} ms` : ''
}

/** The figure shows only the latest request, so it goes back to the end of an earlier one. */
function findMoment(
  { recording }: FinishedWebTiersRun,
  { invokedStep, returnedStep, operation }: OperationRecord,
): ValueExplanation['moment'] {
  const next = recording.operationRecords.find((later) => later.invokedStep > invokedStep)
  // A request that overlaps the next one is never shown with its reply.
  if (next === undefined || (operation.result !== undefined && returnedStep > next.invokedStep)) return undefined
  return {
    step: Math.min(returnedStep, next.invokedStep - 1),
    subject: `the ${getWebTiersRequest(operation).do} of user ${operation.node}`,
  }
}

function measureRebuild({ scenario, recording }: FinishedWebTiersRun): Value[] {
  const request = scenario.actions.findLastIndex((action) => action.do === 'rebuild')
  const start = recording.steps.find(({ action }) => action === request)
  if (start === undefined) return []
  const hasArrived = (kind: WebTiersMessage['kind']) =>
    recording.messages.some(
      ({ message, sentStep, endStep, lost }) =>
        (message as WebTiersMessage).kind === kind && sentStep >= start.index && !lost && endStep < Infinity,
    )
  const isDone = hasArrived('publish')
  const explain = (): ValueExplanation => ({
    kind: isDone ? 'indexRebuilt' : 'indexNotRebuilt',
    outcome: `The index is ${isDone ? '' : 'not '}rebuilt`,
  })
  const reading = textReading(isDone ? 'Finished' : 'Not finished')
  return [
    {
      id: 'rebuild',
      label: 'Index rebuild',
      about: 'stuckWork',
      reading,
      isBad: !isDone,
      isDetail: true,
      request,
      evidence: [BACKGROUND_JOBS_NODE],
      explain,
    },
  ]
}

const isMissing = ({ end }: FinishedWebTiersRun, node: Address): boolean =>
  isNodeCrashed(end, node) || areSeparatedByPartition(end.networkPartition, node, LOAD_BALANCER_NODE)

const isLoadBalancerIsolated = ({ end }: FinishedWebTiersRun): boolean =>
  WEB_SERVER_NODES.every((node) => areSeparatedByPartition(end.networkPartition, node, LOAD_BALANCER_NODE))

/** The nodes that no other node replaces, and the work that needs them. */
const WORK_BY_NODE: readonly (readonly [node: string, label: string, work: string])[] = [
  [LOAD_BALANCER_NODE, 'Load balancer', 'new requests'],
  ...WEB_SERVER_NODES.map((node) => [node, `Web server ${node}`, `new requests that go to ${node}`] as const),
  [DATABASE_NODE, 'Database', 'new updates and cache misses'],
  [INDEX_NODE, 'Index', 'new cache misses'],
]

const measureAvailability = (run: FinishedWebTiersRun, preface: string): Value[] =>
  WORK_BY_NODE.map(([node, label, work]) => {
    const isBad = isMissing(run, node) || (node === LOAD_BALANCER_NODE && isLoadBalancerIsolated(run))
    return {
      id: `availability:${node}`,
      label,
      reading: textReading(isBad ? 'Unavailable' : 'Available'),
      isBad,
      isDetail: true,
      evidence: [node],
      explain: () => ({
        kind: isBad ? 'unavailable' : 'available',
        outcome: capitalize(isBad ? `${preface}${work} would fail` : `${work} can be answered`),
      }),
    }
  })

/** Returns the number of reachable replicas of the shard that has the fewest. */
function measureReplicas(run: FinishedWebTiersRun, preface: string): Value {
  const { config } = run.scenario
  const countReachable = (shard: number) =>
    getShardReplicas(shard, config).filter((node) => !isMissing(run, node)).length
  const weakest = least(integersFromOneTo(config.shards), countReachable) ?? 1
  const fewest = countReachable(weakest)
  const left = fewest === 0 ? 'no reachable replica' : `only ${formatCount(fewest, 'reachable replica')}`
  const intact =
    fewest === 1 ? 'a single crash would send a shard’s reads to the database' : `every shard has ${fewest} replicas`
  const outcome = capitalize(fewest < config.replicas ? `${preface}shard ${weakest} has ${left}` : intact)
  return {
    id: 'replicas',
    label: 'Replicas of weakest shard',
    reading: countReading(fewest),
    isDetail: true,
    explain: () => ({ kind: 'replicas', outcome }),
  }
}
