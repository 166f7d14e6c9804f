import type { Address } from '../../engine/kernel/role.ts'
import { hasOverlappingGroups, type NetworkPartition } from '../../engine/network/partition.ts'
import { sentenceToText } from '../../engine/record/stepNote.ts'
import { isAction, isMessageAction } from '../../engine/run/commonActions.ts'
import type { ScenarioAction } from '../../engine/scenario/scenario.ts'
import { distinctItems } from '../../engine/text/collections.ts'
import { formatCount, LIST_WITHOUT_SERIAL_COMMA } from '../../engine/text/plural.ts'
import { nodeNounPhrase } from '../../narration/stepSentence.ts'
import {
  findEditedScenarioParameters,
  findFirstOutdatedStep,
  hasEditedCode,
} from '../../narration/story/editDescription.ts'
import { findActionsAddedByUser, isBlankScenarioName } from '../../narration/story/finishedRun.ts'
import { getCachedBuiltInScenario } from '../../store/loading/builtInScenarios.ts'
import { findChangedScenarioOfStop } from '../../store/player/lectureKeySteps.ts'
import { builtInScenarioNameOf, type RunWithoutCursor, scenarioOfCurrentBranch } from '../../store/session/openRun.ts'
import { describeUserAction, labelOfMessage } from '../../ui/timeline/actionText.ts'
import { ACTION_VERBS_IN_PAST_TENSE, describeRequest } from './actionPhrases.ts'

const MAX_NAMED_CHANGES = 3
const MAX_NAMED_NODES = 3

/** Says how the user has changed a lesson, such as "you crashed node 58". Returns undefined for an unchanged run. */
export function describeChangesOfRun(opened: RunWithoutCursor): string | undefined {
  const { protocol, branch } = opened
  const scenario = scenarioOfCurrentBranch(opened)
  const builtIn = getCachedBuiltInScenario(builtInScenarioNameOf(opened))
  const ofLecture = branch === 0 ? findChangedScenarioOfStop(opened) : undefined
  const lesson = ofLecture ?? (builtIn?.lab === scenario.lab && builtIn.beats !== undefined ? builtIn : undefined)
  if (scenario.goal !== undefined || (branch === 0 && (lesson === undefined || opened.source.builtIn))) return undefined
  if (opened.tree.branch(branch).origin?.way) return 'the events happen in the order that the model checker found'
  // A run that the user has built from a blank scenario has no original run to return to.
  if (!ofLecture && isBlankScenarioName(builtInScenarioNameOf(opened))) return undefined
  const original = lesson ?? opened.scenario
  const settings = findEditedScenarioParameters(protocol, scenario, original).map(({ now }) => now)
  // The quorum sliders write their own actions and key steps, so those actions are not the user's.
  const scripted = findFirstOutdatedStep(opened.scenario, original) === Infinity ? opened.scenario : original
  const all = [
    ...(hasEditedCode(protocol, scenario, original) ? ['changed the code'] : []),
    ...(settings.length > 0
      ? [`ran it with ${LIST_WITHOUT_SERIAL_COMMA.format(settings)}`.replace(/with with/i, 'with')]
      : []),
    ...[...findActionsAddedByUser(scenario, scripted).values()].map((action) => describeAction(action, opened)),
  ]
  const changes = distinctItems(all)
  const rest = changes.length - MAX_NAMED_CHANGES
  const named = rest > 1 ? [...changes.slice(0, MAX_NAMED_CHANGES), `made ${rest} more changes`] : changes
  // A branch omits the faults that the lesson has tied to later steps, which can explain a better result. If the rest of the
  // script is omitted too, the original run also lacks them.
  const canceled =
    lesson && settings.length === 0 && !scenario.actions.some(({ omitted }) => omitted)
      ? [...findActionsAddedByUser(scripted, scenario).values()].filter(isMessageAction)
      : []
  const instead =
    canceled.length > 0 ? `, so the lesson skips ${formatCount(canceled.length, 'later message fault')}` : ''
  return `you ${named.length === 0 ? 'changed the scenario' : LIST_WITHOUT_SERIAL_COMMA.format(named)}${instead}`
}

function describeAction(action: ScenarioAction, { protocol, recording }: RunWithoutCursor): string {
  const request = describeRequest(action)
  const verb = ACTION_VERBS_IN_PAST_TENSE[action.do]
  if (request || !verb) return request ?? `chose “${describeUserAction(action, protocol, recording)}”`
  if ('framework' in action && typeof action.framework === 'string') return `${verb} ${action.framework}`
  if (action.node === 'all') return `${verb} all nodes`
  if (action.node !== undefined) return `${verb} ${sentenceToText(nodeNounPhrase(action.node))}`
  if (isAction(action, 'partition')) return describePartition(action.groups, recording.addressesAt(0)) ?? verb
  if (!isMessageAction(action)) return verb
  const label = labelOfMessage(action.message, protocol, recording).trim()
  const duration = action.do === 'delay' ? ` by ${action.ms} ms` : ''
  const sender = recording.message(action.message)?.from
  // A label that is only a value, such as a page's number, does not identify the message.
  if (/^\d/.test(label) && sender !== undefined)
    return `${verb} a message from ${sentenceToText(nodeNounPhrase(sender))}${duration}`
  return `${verb} the message ${/^\w+\(/.test(label) ? label : `“${label}”`}${duration}`
}

/** Names the smaller side of a partition into two sides. */
function describePartition(groups: NetworkPartition, nodes: readonly Address[]): string | undefined {
  const [side = []] = groups.toSorted((a, b) => a.length - b.length)
  const isSimple = groups.length === 2 && !hasOverlappingGroups(groups) && groups.flat().length >= nodes.length
  return isSimple && side.length <= MAX_NAMED_NODES
    ? `partitioned ${side.length > 1 ? 'nodes' : 'node'} ${LIST_WITHOUT_SERIAL_COMMA.format(side.map(String))} from the rest`
    : undefined
}
