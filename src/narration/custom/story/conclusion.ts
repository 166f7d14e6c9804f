import { areEqualAsJson } from '../../../engine/record/difference.ts'
import { type Step, stateChangesOf } from '../../../engine/record/step.ts'
import { type Sentence, sentenceToText } from '../../../engine/record/stepNote.ts'
import { catchUserCodeError, UserCodeError } from '../../../engine/scenario/userCodeError.ts'
import { formatProtocolValue } from '../../../protocols/custom/formatValue.ts'
import { shortenWithEllipsis } from '../../../protocols/custom/messages.ts'
import { CUSTOM_PROTOCOL_LIMITS } from '../../../protocols/custom/runtime/limits.ts'
import { loadProtocolModule, runProtocolConclusion } from '../../../protocols/custom/runtime/protocolSandbox.ts'
import type { ProtocolJsonValue } from '../../../protocols/custom/runtime/types.ts'
import { changedValueInSentence, wrongValueInSentence } from '../../sentence.ts'
import { serializeRunParameters } from '../../story/editDescription.ts'
import { parseKeyStepHeadline, stripHeadlineMarkup } from '../../story/keyStepClaims.ts'
import type { Conclusion } from '../../story/labStory.ts'
import { explainWhichLimitEndedRun } from '../stoppedRun.ts'
import { upgradeReleasedExample } from './releasedExamples.ts'
import {
  type CustomRunHistory,
  type FinishedCustomRun,
  findFirstViolation,
  readCustomRunHistory,
} from './runHistory.ts'

const MAX_CHARACTERS = CUSTOM_PROTOCOL_LIMITS.conclusionCharacters

export const formatShortProtocolValue = (value: unknown): string =>
  shortenWithEllipsis(formatProtocolValue(value as ProtocolJsonValue), 24)

/** Returns the text of the protocol's own `conclusion`. If there is none, describes the run without interpreting it. */
export function concludeCustomRun(run: FinishedCustomRun): Conclusion {
  const history = readCustomRunHistory(run)
  const own = catchUserCodeError(() => {
    const module = loadProtocolModule(upgradeReleasedExample(run.scenario.config.source))
    return runProtocolConclusion(
      module,
      history.nodes.map((node) => run.end.state(node)),
      history,
    )
  })
  if (own instanceof UserCodeError) {
    const text = `The function “conclusion” has an error in line ${own.line}: ${own.reason}`
    return { kind: 'conclusionFailed', says: [shortenWithEllipsis(text, MAX_CHARACTERS)] }
  }
  const [kind, text] = own ? ['own', own] : describeEnding(run, history)
  return { kind, says: parseConclusion(text, history) }
}

function parseConclusion(text: string, { nodes, violated }: CustomRunHistory): Sentence {
  const highlight = violated.length > 0 ? wrongValueInSentence : changedValueInSentence
  const says = parseKeyStepHeadline(text.replace(/(?<![.!?]\*?)$/, '.'), nodes).map((segment) =>
    typeof segment === 'object' && 'change' in segment ? highlight(stripHeadlineMarkup(segment.change)) : segment,
  )
  const plain = sentenceToText(says)
  return plain.length > MAX_CHARACTERS ? [shortenWithEllipsis(plain, MAX_CHARACTERS)] : says
}

function describeEnding(run: FinishedCustomRun, history: CustomRunHistory): [kind: string, text: string] {
  const { recording, end, scenario } = run
  const { faults, events, lost, isIdle } = history
  const firstViolation = findFirstViolation(run)
  const describeStep = (step: Step) => {
    const values = listFieldChanges(step).map(({ field, after }) => `${field} to ${formatShortProtocolValue(after)}`)
    const cause = events.find((event) => event.step === step.index)?.text
    return `[${step.node}] ${values.length > 0 ? `set ${values.join(' and ')}` : 'changed its state'} when ${cause}`
  }
  const [limit] = explainWhichLimitEndedRun(end, scenario)
  if (firstViolation) {
    const { name, step } = firstViolation
    const outcome = `*The invariant ${name} is violated*, because`
    if (step === undefined) return ['violated', `${outcome} it is already false for the states from init.`]
    const earlier = faults.findLast((fault) => fault.step < step.index)
    const detail = limit ? sentenceToText(limit.says).split('. ')[0] : earlier && `Before that, ${earlier.text}`
    return ['violated', `${outcome} ${describeStep(step)}.${detail ? ` ${detail}.` : ''}`]
  }
  if (limit) return ['stopped', sentenceToText(limit.says)]
  const comparison = compareWithOriginal(run, history)
  if (comparison) return comparison
  const outcome = isIdle
    ? '*The protocol has nothing left to do*, because no message or timer is pending'
    : '*The run ends at its time limit*'
  const last = recording.steps.findLast((step) => listFieldChanges(step).length > 0)
  const ending = last ? `In the last change, ${describeStep(last)}` : 'No node has changed its state'
  const loss = lost.at(-1) ?? faults.at(-1)
  return ['ended', `${outcome}. ${loss ? `During the run, ${loss.text}` : ending}.`]
}

const listFieldChanges = (step: Step) => stateChangesOf({ ...step, statusAfter: step.statusBefore })

/** Runs are repeatable. So if the user has only added actions, those actions caused every difference. */
function compareWithOriginal(
  { original, scenario, changes, end }: FinishedCustomRun,
  { nodes, events, lost, crashed }: CustomRunHistory,
): [kind: string, text: string] | undefined {
  if (original === undefined || serializeRunParameters(original.scenario) !== serializeRunParameters(scenario))
    return undefined
  const causes = changes.flatMap(({ step }) => events.find((event) => event.step === step.index) ?? [])
  const [first] = causes
  if (first === undefined || causes.length > 2) return undefined
  const cause = causes.map(({ text }) => text).join(' and ')
  const loss = lost.find(({ step }) => step > first.step && !causes.some((other) => other.step === step))
  const ending = loss && causes.length === 1 ? ` Then ${loss.text}.` : ''
  // A live node comes first, because a crash resets the state of its own node anyway.
  for (const node of new Set([...nodes.filter((node) => !crashed.includes(node)), ...crashed])) {
    const [now = {}, before = {}] = [end.state(node), original.end.state(node)]
    const field = Object.keys(now).find((field) => !areEqualAsJson(now[field], before[field]))
    if (field === undefined) continue
    const [value, old] = [now[field], before[field]].map(formatShortProtocolValue)
    return ['differs', `[${node}] *ends with ${field} = ${value}* instead of ${old}, because ${cause}.${ending}`]
  }
  return ['same', `*Every node ends in the same state as in the original run*, although ${cause}.${ending}`]
}
