import { lastPseudocodeLineId, type Step, visibleStateChanges } from '../../engine/record/step.ts'
import { sentenceToText } from '../../engine/record/stepNote.ts'
import { distinctItems, withoutItem } from '../../engine/text/collections.ts'
import { messageInSentence, say } from '../../narration/sentence.ts'
import { findPseudocodeLine } from '../../narration/stepSentence.ts'
import { formatFieldName } from '../../scene/fieldNames.ts'
import {
  createQuizChoiceForNode,
  describeStepTrigger,
  findProcedureWhereStepBegins,
  messagesSentByStep,
  type QuizContext,
  type QuizQuestionGenerator,
} from './question.ts'

/** The condition that a line of pseudocode tests or waits for. */
interface PseudocodeCondition {
  readonly keyword: 'if' | 'wait'
  readonly text: string
}

const IF = /^(?:else )?if /

/**
 * Parses the condition of a pseudocode line. Only lines that begin with the keywords `if`, `else if` or `wait` have a
 * condition. `test/unit/scene/condition.test.ts` fails if a line loses its keyword.
 */
export function parsePseudocodeCondition(line: string): PseudocodeCondition | undefined {
  const keyword = IF.test(line) ? 'if' : line.startsWith('wait') ? 'wait' : undefined
  const [text = ''] = line.replace(IF, '').split(/:(?: |$)/)
  return keyword && { keyword, text }
}

/** Wrong choices are taken from the events within this many steps before and after the question. */
const NEARBY_STEPS = 12

const stepsNear = ({ index }: Step, { recording }: QuizContext) =>
  recording.steps.slice(Math.max(0, index - NEARBY_STEPS), index + NEARBY_STEPS)

const byName = new Intl.Collator('en', { numeric: true })

export const generateQuestionAboutReceiver: QuizQuestionGenerator = (step, context) => {
  if (step.sendsMore) return undefined
  const receivers = new Set(messagesSentByStep(step, context).map(({ to }) => to))
  // Skip the question if the incoming message's label already reveals the receiver.
  const named = step.kind === 'message' ? context.names.label(step.input).split(/\W+/) : []
  if (named.some((word) => receivers.has(word))) return undefined
  const others = withoutItem(context.recording.addressesAt(step.index - 1), step.node)
    .map((address) => createQuizChoiceForNode(address, receivers.has(address)))
    .sort((a, b) => byName.compare(a.label, b.label))
  return {
    kind: 'receiver',
    prompt: say`${describeStepTrigger(step, context)} Which node does it send a message to?`,
    choices: [...others, { label: 'It sends no message', isRight: receivers.size === 0 }],
  }
}

export const generateQuestionAboutCondition: QuizQuestionGenerator = (step, context) => {
  const id = step.notes.findLast(({ outcome }) => outcome !== undefined)?.line
  const line = findPseudocodeLine(context.listing, id ?? '')?.line
  const condition = line && parsePseudocodeCondition(line.text)
  if (condition === undefined) return undefined
  const evaluatesTo = (outcome: boolean) => step.notes.some((note) => note.line === id && note.outcome === outcome)
  return {
    kind: 'condition',
    prompt: say`${describeStepTrigger(step, context)} ${condition.keyword === 'wait' ? 'Is this wait condition now true' : 'Is this condition true'}: ${messageInSentence(condition.text)}?`,
    choices: [
      { label: 'Yes', isRight: evaluatesTo(true) },
      { label: 'No', isRight: evaluatesTo(false) },
    ],
  }
}

export const generateQuestionAboutLineThatRuns: QuizQuestionGenerator = (step, context) => {
  const lines = findProcedureWhereStepBegins(step, context)?.lines ?? []
  const last = lines.findIndex(({ id }) => id === lastPseudocodeLineId(step))
  const outermost = lines[0]?.indent ?? 0
  const ran = new Set(step.notes.map(({ line }) => line))
  // A step reports only some of the lines that it runs, so an unreported line is not always a wrong answer. To be safe,
  // a wrong choice must be the last line of a nearby step. It must also be nested in a block, or come after this step's
  // last line.
  const ends = new Set(stepsNear(step, context).map(lastPseudocodeLineId))
  const offered = lines.filter(
    ({ id, indent }, i) => i === last || (ends.has(id) && !ran.has(id) && (i > last || indent > outermost)),
  )
  return {
    kind: 'line',
    prompt: say`${describeStepTrigger(step, context)} Which of these lines runs?`,
    choices: offered.map(({ id, text }) => ({ label: text, line: id, isRight: ran.has(id) })),
  }
}

export const generateQuestionAboutComputedValue: QuizQuestionGenerator = (step, context) => {
  const line = findPseudocodeLine(context.listing, lastPseudocodeLineId(step) ?? '')?.line
  if (line === undefined) return undefined
  const valuesOf = ({ notes }: Step) =>
    notes.flatMap((note) => (note.line === line.id && note.outcome === undefined ? (note.value ?? []) : []))
  const found = valuesOf(step)
  // Skip the question if its own text already contains the answer.
  if (found.some((value) => sentenceToText(describeStepTrigger(step, context)).includes(value))) return undefined
  const seen = distinctItems(stepsNear(step, context).flatMap(valuesOf)).sort(byName.compare)
  return {
    kind: 'value',
    prompt: say`${describeStepTrigger(step, context)} What is the result of ${messageInSentence(line.text)}?`,
    choices: seen.map((label) => ({ label, isRight: found.includes(label) })),
  }
}

export const generateQuestionAboutStateChange: QuizQuestionGenerator = (step, context) => {
  const fieldsOf = (one: Step) =>
    visibleStateChanges(one, context.recording).map(({ field }) =>
      formatFieldName(field, context.names.display?.fieldLabels),
    )
  const changed = fieldsOf(step)
  const own = stepsNear(step, context).filter(({ node }) => node === step.node)
  return {
    kind: 'change',
    prompt: say`${describeStepTrigger(step, context)} Which part of its state changes?`,
    choices: [
      ...distinctItems(own.flatMap(fieldsOf))
        .sort()
        .map((label) => ({ label, isRight: changed.includes(label) })),
      { label: 'Nothing changes', isRight: changed.length === 0 },
    ],
  }
}
