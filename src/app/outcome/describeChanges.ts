import { sentenceToText } from '../../engine/record/stepNote.ts'
import type { ScenarioAction } from '../../engine/scenario/scenario.ts'
import { distinctItems } from '../../engine/text/collections.ts'
import { nodeNounPhrase } from '../../narration/stepSentence.ts'
import {
  findEditedScenarioParameters,
  findFirstOutdatedStep,
  hasEditedCode,
} from '../../narration/story/editDescription.ts'
import { findActionsAddedByUser } from '../../narration/story/finishedRun.ts'
import { getCachedBuiltInScenario } from '../../store/loading/builtInScenarios.ts'
import { builtInScenarioNameOf, type LoadedRun, scenarioOfCurrentBranch } from '../../store/session/openRun.ts'
import { describeUserAction } from '../../ui/timeline/actionText.ts'

const LIST = new Intl.ListFormat('en-GB')
const MAX_NAMED_CHANGES = 3

/** Says how the user has changed a lesson, such as "you crashed node 58". Returns undefined for an unchanged run. */
export function describeChangesOfRun(opened: LoadedRun): string | undefined {
  const { protocol, branch } = opened
  const scenario = scenarioOfCurrentBranch(opened)
  const builtIn = getCachedBuiltInScenario(builtInScenarioNameOf(opened))
  const lesson = builtIn?.lab === scenario.lab && builtIn.beats !== undefined ? builtIn : undefined
  if (scenario.goal !== undefined || (branch === 0 && (lesson === undefined || opened.source.builtIn))) return undefined
  if (opened.tree.branch(branch).origin?.way) return 'the events happen in the order that the model checker found'
  const original = lesson ?? opened.scenario
  const settings = findEditedScenarioParameters(protocol, scenario, original).map(({ now }) => now)
  // The quorum sliders write their own actions and key steps, so those actions are not the user's.
  const scripted = findFirstOutdatedStep(opened.scenario, original) === Infinity ? opened.scenario : original
  const all = [
    ...(hasEditedCode(protocol, scenario, original) ? ['changed the code'] : []),
    ...(settings.length > 0 ? [`ran it with ${LIST.format(settings)}`.replace(/with with/i, 'with')] : []),
    ...[...findActionsAddedByUser(scenario.actions, scripted).values()].map((action) => describeAction(action, opened)),
  ]
  const changes = distinctItems(all)
  const rest = changes.length - MAX_NAMED_CHANGES
  const named = rest > 1 ? [...changes.slice(0, MAX_NAMED_CHANGES), `made ${rest} more changes`] : changes
  return `you ${named.length === 0 ? 'changed the scenario' : LIST.format(named)}`
}

const PAST_TENSE: Readonly<Record<string, string>> = {
  crash: 'crashed',
  fail: 'crashed',
  recover: 'recovered',
  drop: 'dropped',
  delay: 'delayed',
  duplicate: 'duplicated',
  deliver: 'delivered',
  fire: 'fired a timer at',
  partition: 'partitioned the network',
  heal: 'healed the network',
}

function describeAction(action: ScenarioAction, { protocol, recording }: LoadedRun): string {
  const verb = PAST_TENSE[action.do]
  const imperative = describeUserAction(action, protocol, recording)
  if (verb === undefined) return `chose “${imperative}”`
  if (action.node !== undefined) return `${verb} ${sentenceToText(nodeNounPhrase(action.node))}`
  return action.message === undefined ? verb : `${verb} the message${imperative.slice(action.do.length)}`
}
