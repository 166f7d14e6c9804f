import type { BlockedWorkExplanation } from '../../../engine/run/protocol.ts'
import type { ScenarioAction } from '../../../engine/scenario/scenario.ts'
import type { DhtId } from '../../../protocols/dht/identifiers.ts'
import { liveDhtNodes } from '../../../protocols/dht/liveNodes.ts'
import { toCheckedDhtLookup } from '../../../protocols/dht/lookupResults.ts'
import type { SuggestedChange } from '../../story/labStory.ts'
import { type DhtStoryRules, type FinishedDhtRun, listMembershipChanges } from './dhtRun.ts'
import { suggestDhtCrashes, suggestDhtRisk } from './guarantees.ts'
import { DHT_REQUEST_NOUNS, findFeaturedDhtRequest, listDhtRequests } from './requests.ts'

type DhtLookupAction = { readonly do: 'lookup'; readonly from: number; readonly key: number }

/** The question for a remedy, by the verb of its first action. */
const QUESTIONS: Readonly<Record<string, string>> = {
  heal: 'Is the routing state correct when the partition heals?',
  recover: 'Does a recovery make all pointers correct again?',
  repair: 'Does repair() bring the routing tables and keys up to date?',
  crash: 'Does it help if the stranded nodes restart and join again?',
  join: 'Does the join succeed on a second attempt?',
  lookup: 'Does the lookup succeed on a second attempt?',
  get: 'Does the read succeed on a second attempt?',
  put: 'Does the write succeed on a second attempt?',
}

/** Suggests the crashes that a lowered setting no longer tolerates, a remedy for the first problem, or any crash. */
export function suggestNextDhtChange(
  run: FinishedDhtRun,
  rules: DhtStoryRules,
  problems: readonly BlockedWorkExplanation[],
): SuggestedChange<never, ScenarioAction | DhtLookupAction> | undefined {
  const risk = suggestDhtRisk(run, rules)
  if (risk) return risk
  const remedy = problems.find((problem) => problem.remedy !== undefined)?.remedy
  if (remedy !== undefined) {
    const { do: verb = '', node } = remedy.actions[0] ?? {}
    return {
      ...remedy,
      question: QUESTIONS[verb] ?? 'Does stabilization correct the remaining pointers?',
      measure: verb in DHT_REQUEST_NOUNS ? 'request' : verb === 'join' ? `join:${node}` : rules.routingStateMeasure,
    }
  }
  const live = liveDhtNodes(run.end)
  if (problems.length > 0 || live.length < 2) return undefined
  const request = findFeaturedDhtRequest(run, listDhtRequests(run))
  // A later join, departure or crash can change the path.
  const onPath =
    request?.operation &&
    listMembershipChanges(run).every(({ index }) => index <= request.endStep) &&
    live.includes(request.from) &&
    toCheckedDhtLookup(request.operation).path.find((id) => id !== request.from && live.includes(id))
  if (request && typeof onPath === 'number')
    return {
      question: `Can a lookup still reach key ${request.key} if node ${onPath}, on its path, crashes?`,
      label: `Crash node ${onPath} and look up`,
      measure: 'request',
      actions: [
        { do: 'crash', node: onPath },
        // With another routing method, the lookup would take another path.
        { do: 'lookup', from: request.from, key: request.key, ...(request.routing && { routing: request.routing }) },
      ],
    }
  // The user has already seen the crash of a recovered node.
  const node =
    live.findLast((id) => !run.changes.some(({ action }) => action.do === 'recover' && action.node === id)) ??
    live.at(-1)
  return suggestDhtCrashes('Which keys become unreadable', 'unavailableKeys', [node as DhtId])
}
