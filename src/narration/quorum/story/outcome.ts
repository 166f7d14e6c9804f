// Lists the values of a quorum run, the most important first.

import { max, min } from 'd3-array'
import { isNodeUp } from '../../../engine/kernel/world.ts'
import { sentenceToText } from '../../../engine/record/stepNote.ts'
import { formatCount } from '../../../engine/text/plural.ts'
import { FAULT_ACTIONS } from '../../causes/faultActions.ts'
import { joinSentences, say } from '../../sentence.ts'
import type { ValueExplanation } from '../../story/labStory.ts'
import { countReading, findOutcomeValue } from '../../story/outcome.ts'
import { inspectLatestKey, measureReplicasOfKeys } from './finalState.ts'
import type { FinishedQuorumRun, QuorumValue } from './finding.ts'
import { measureQuorumRequests, QUORUM_REQUEST_TERMS, type QuorumRequestValue } from './requestValues.ts'
import { listQuorumRisks } from './risks.ts'

const NO_REQUESTS: ValueExplanation = {
  kind: 'noRequests',
  outcome: 'The replicas store nothing yet',
  detail: ['no client has sent a read or a write'],
}

export function measureQuorumOutcome(run: FinishedQuorumRun, invariants: readonly QuorumValue[]): QuorumValue[] {
  const requests = measureQuorumRequests(run, !findOutcomeValue(invariants, 'invariant:Linearizable')?.isBad)
  const last = requests.findLast(({ verb }) => verb !== 'put') ?? requests.at(-1)
  const good = [...new Set([...(last ? [last] : []), ...requests])].filter(
    (one) => !one.isBad && !isRequestOfUser(run, one),
  )
  const hasStaleRead = requests.some(({ isStale }) => isStale)
  const keys = measureReplicasOfKeys(run)
  const bad = requests.filter(({ isBad }) => isBad)
  const risks = listQuorumRisks(run).map((risk) => contrastWithRequests(risk, requests))
  return [
    ...new Set([
      countFailedRequests(run, requests),
      ...bad,
      // The result of the user's write must come before the replicas that it has written.
      ...requests.filter((one) => isRequestOfUser(run, one)),
      countUnsentRequests(run),
      ...[...keys, ...risks].filter(({ isBad }) => isBad),
      // A read that has become fresh must not hide another read that is stale.
      ...good.map((one) => (hasStaleRead && one.verb === 'get' ? { ...one, explain: undefined } : one)),
      ...requests.flatMap(({ duration }) => duration ?? []),
      ...risks,
      ...keys,
      countStaleReads(run, requests),
      countLiveReplicas(run, keys),
      ...invariants.map((invariant) => contrastWithRequests(explainInvariant(invariant, requests), requests)),
    ]),
  ]
}

/** A risk would read as a real failure, so its sentence first says that the run's requests went well. */
function contrastWithRequests(risk: QuorumValue, requests: readonly QuorumRequestValue[]): QuorumValue {
  const { explain } = risk
  if (!explain || !risk.isBad || requests.length === 0 || requests.some(({ isBad }) => isBad)) return risk
  const isAboutStaleness = !risk.id.startsWith('spare') && requests.some(({ verb }) => verb === 'get')
  const start = isAboutStaleness ? 'No read was stale' : 'No request failed'
  return {
    ...risk,
    explain(causes) {
      const { outcome, ...explanation } = explain(causes)
      return {
        ...explanation,
        outcome: `${start}, but ${outcome.replace(/^./, (letter) => letter.toLowerCase())}`,
      }
    },
  }
}

const isRequestOfUser = ({ changes }: FinishedQuorumRun, { request }: QuorumValue): boolean =>
  changes.some(({ step }) => step.action === request)

/** Returns a phrase such as "2 writes and 1 read". */
const countByVerb = (verbs: readonly string[]): string =>
  sentenceToText(
    joinSentences(
      Array.from(Map.groupBy(verbs, String), ([verb, group]) => [
        formatCount(group.length, QUORUM_REQUEST_TERMS[verb]?.noun ?? verb),
      ]),
    ),
  )

/** Explains several requests with the first of them. */
function explainByExample(first: QuorumRequestValue, outcome: string, quorum?: string): ValueExplanation {
  const { mechanisms, ...example } = first.explain([])
  return {
    ...example,
    outcome,
    mechanisms: mechanisms?.map((event) => ({
      ...event,
      says: say`in ${first.subject}${quorum ? ` (${quorum})` : ''}, ${event.says}`,
    })),
  }
}

function countFailedRequests(run: FinishedQuorumRun, requests: readonly QuorumRequestValue[]): QuorumValue {
  const failed = requests.filter(({ hasFailed }) => hasFailed)
  const [first] = failed
  const steps = failed.map(({ settledStep }) => settledStep)
  // After a further fault, a request may fail for another reason.
  const areAlike = () =>
    steps.every(Number.isFinite) &&
    run.recording.steps
      .slice(min(steps), max(steps))
      .every(({ action = -1 }) => !FAULT_ACTIONS.has(run.scenario.actions[action]?.do ?? ''))
  const ofUser = failed.findLast((one) => isRequestOfUser(run, one))
  return {
    id: 'failedRequests',
    label: 'Failed requests',
    about: failed.length > 0 ? 'request' : undefined,
    reading: countReading(failed.length),
    isBad: failed.length > 0,
    request: ofUser?.request,
    ...(requests.length === 0 && { explain: () => NO_REQUESTS }),
    // A single failure, and the user's own request, are told by their own values.
    ...(first &&
      failed.length > 1 &&
      areAlike() &&
      !ofUser && {
        explain: () => explainByExample(first, `${countByVerb(failed.map(({ verb }) => verb))} fail`, first.quorum),
      }),
  }
}

/** A node that is down ignores the requests of the script. */
function countUnsentRequests({ recording, scenario }: FinishedQuorumRun): QuorumValue {
  const started = new Set(recording.steps.map(({ action }) => action))
  const unsent = [...scenario.actions.entries()].filter(
    ([index, { do: verb, omitted }]) => verb in QUORUM_REQUEST_TERMS && !omitted && !started.has(index),
  )
  const verbs = unsent.map(([, action]) => action.do)
  const outcome = `${countByVerb(verbs)} never ${verbs.length === 1 ? 'starts' : 'start'}`
  return {
    id: 'unsentRequests',
    label: 'Requests that never start',
    about: 'stuckWork',
    request: unsent[0]?.[0],
    reading: countReading(verbs.length),
    isBad: verbs.length > 0,
    isDetail: true,
    ...(verbs.length > 0 && { explain: () => ({ kind: 'requestsSkipped', outcome }) }),
  }
}

function countStaleReads({ changes }: FinishedQuorumRun, requests: readonly QuorumRequestValue[]): QuorumValue {
  const reads = requests.filter(({ verb, hasFailed }) => verb === 'get' && !hasFailed)
  const stale = reads.filter(({ isStale }) => isStale)
  const [first] = stale
  const count = `${stale.length} of ${formatCount(reads.length, 'read')}`
  return {
    id: 'staleReads',
    label: 'Stale reads',
    reading: countReading(stale.length),
    isBad: stale.length > 0,
    request: stale.at(-1)?.request,
    // A user's action may have altered another read than the first, so the reads are then told one by one.
    ...(first &&
      changes.length === 0 && {
        explain: () => explainByExample(first, `${count} ${stale.length === 1 ? 'is' : 'are'} stale`),
      }),
  }
}

function countLiveReplicas(run: FinishedQuorumRun, keys: readonly QuorumValue[]): QuorumValue {
  const { key, replicas, outdated, newest } = inspectLatestKey(run)
  const holders = newest ? replicas.filter((name) => !outdated.includes(name) && isNodeUp(run.end, name)) : []
  return {
    id: 'liveReplicas',
    label: 'Live replicas with the newest value',
    reading: countReading(holders.length, replicas.length),
    request: findOutcomeValue(keys, `replicas:${key}`)?.request,
    evidence: holders.length < replicas.length ? holders : [],
  }
}

/** The results of the requests and the risks say more than the other invariants, so those are never the conclusion. */
function explainInvariant(invariant: QuorumValue, requests: readonly QuorumRequestValue[]): QuorumValue {
  const { id, isBad } = invariant
  const isToldByRead = id === 'invariant:Linearizable' && requests.some((one) => one.isBad && !one.hasFailed)
  if (!isBad || isToldByRead || id === 'invariant:SetsOverlap' || id === 'invariant:FreshReads')
    return { ...invariant, explain: undefined }
  if (id === 'invariant:EveryPutOnWReplicas')
    return {
      ...invariant,
      explain: () => ({ kind: 'tooFewReplicas', outcome: 'Fewer than W replicas kept an acknowledged write' }),
    }
  return invariant
}
