import { capitalize } from '../../../engine/text/plural.ts'
import { formatHopCount, toCheckedDhtLookup } from '../../../protocols/dht/lookupResults.ts'
import { formatInsteadOf } from '../../causes/findCauses.ts'
import { countReading, textReading } from '../../story/outcome.ts'
import {
  type DhtStoryRules,
  type DhtValue,
  type FinishedDhtRun,
  findDhtStepsLeadingTo,
  listMembershipChanges,
} from './dhtRun.ts'
import { listDecisiveDhtTimeouts, measureDhtDuration } from './durationValue.ts'
import { describeDhtPath, explainDhtResult } from './explainRequest.ts'
import { mapDhtKeysToStoreSteps } from './keyValues.ts'
import { type DhtRequest, findFeaturedDhtRequest, listDhtRequests } from './requests.ts'

/**
 * Measures the requests, the newest first, and combines their results with the values about the nodes.
 *
 * @param structure the values about pointers and keys. They come first if a node came or went after the last request.
 * @returns those values with the results, and the hops and times, which matter less.
 */
export function measureDhtRequests(
  run: FinishedDhtRun,
  rules: DhtStoryRules,
  structure: readonly DhtValue[],
): { readonly results: DhtValue[]; readonly costs: DhtValue[] } {
  const all = listDhtRequests(run)
  const featured = findFeaturedDhtRequest(run, all)
  const requests = [...(featured ? [featured] : []), ...all.filter((one) => one !== featured).reverse()]
  const storeSteps = mapDhtKeysToStoreSteps(run)
  const results = requests.map((request): DhtValue => {
    const isStored = (storeSteps.get(request.key) ?? Infinity) < (request.start?.index ?? 0)
    return { ...measureResult(run, rules, request, isStored), isDetail: request !== featured }
  })
  // A fault can spare a later request by shifting its time, which must not hide the request that it hits.
  const last = run.changes.at(-1)?.step
  const hit = run.changes.flatMap(({ step }) => run.recording.message(step.messageId ?? -1) ?? []).at(-1)
  const hitRequest = hit && findDhtStepsLeadingTo(run, hit.sentStep)[0]?.action
  const rankOf = ({ request, isBad }: DhtValue) =>
    request === last?.action ? 0 : isBad ? 1 : request === hitRequest ? 2 : 3
  results.sort((a, b) => rankOf(a) - rankOf(b))
  const lastChange = listMembershipChanges(run).at(-1)?.index ?? 0
  const isRequestLast = requests.some(({ start, endStep }) => !start || endStep >= lastChange)
  return {
    results: isRequestLast ? [...results, ...structure] : [...structure, ...results],
    costs: requests.flatMap((request) => measureCosts(run, rules, request, request !== featured)),
  }
}

function measureResult(run: FinishedDhtRun, rules: DhtStoryRules, request: DhtRequest, isStored: boolean): DhtValue {
  const { actionIndex, name, operation, from, endStep } = request
  const common = {
    id: `request:${run.idOfAction(actionIndex)}`,
    label: capitalize(name),
    request: actionIndex,
    about: 'request',
  } as const
  if (operation === undefined)
    return {
      ...common,
      reading: textReading('Never starts'),
      isBad: true,
      explain: () => ({ kind: 'requestSkipped', outcome: `The ${name} by node ${from} never starts` }),
    }
  const result = toCheckedDhtLookup(operation)
  const { owner, value, ok } = result
  const [answer, isBad] =
    request.do === 'get' ? [value ?? 'No value', value === null && isStored] : [`Node ${owner}`, !ok]
  return {
    ...common,
    reading: textReading(
      owner === null ? 'No answer' : isBad && request.do !== 'get' ? `${answer}, not the owner` : answer,
    ),
    settledStep: endStep,
    isBad: owner === null || isBad,
    evidence: [owner ?? from],
    note: owner === null ? { title: `Node ${from} has no result`, text: `It started the ${name}.` } : undefined,
    explain: (causes) => explainDhtResult({ run, rules, request, result, causes }),
  }
}

function measureCosts(run: FinishedDhtRun, rules: DhtStoryRules, request: DhtRequest, isDetail: boolean): DhtValue[] {
  const { actionIndex, name, operation, start, endStep } = request
  const result = operation && toCheckedDhtLookup(operation)
  const hops = result?.hops ?? null
  if (result === undefined || hops === null) return []
  const id = run.idOfAction(actionIndex)
  const names = { id: `time:${id}`, label: `Time for the ${name}`, subject: `The ${name}` }
  const hopCount: DhtValue = {
    id: `hops:${id}`,
    label: `Hops for the ${name}`,
    reading: countReading(hops),
    isDetail,
    request: actionIndex,
    settledStep: endStep,
    explain: (causes) => ({
      kind: 'requestAnswered',
      outcome: `The ${name} takes ${formatHopCount(hops)}${formatInsteadOf(causes)}`,
      ...describeDhtPath({ run, rules, request, result, causes }),
    }),
  }
  const duration = measureDhtDuration(run, names, start, run.recording.step(endStep))
  // A detour after a timeout can have fewer hops, and would then seem to be a gain.
  return listDecisiveDhtTimeouts(run, endStep, []).length > 0 ? [...duration, hopCount] : [hopCount, ...duration]
}
