import { compareNumbers, sampleEvenly } from '../../engine/text/collections.ts'
import {
  limitQuizChoices,
  type QuizContext,
  type QuizQuestion,
  type QuizQuestionGenerator,
  type StepExecutedByNode,
} from './question.ts'
import {
  generateQuestionAboutComputedValue,
  generateQuestionAboutCondition,
  generateQuestionAboutLineThatRuns,
  generateQuestionAboutReceiver,
  generateQuestionAboutStateChange,
} from './questionGenerators.ts'

const MAX_CHOICES = 12
const QUESTIONS_PER_QUIZ = 8
/** The maximum number of questions in a quiz that come from the lab's own generators. */
const MAX_LAB_QUESTIONS = 6
/** Questions are chosen from at most this many steps. Examining a step is slow, because its handler must run again. */
const MAX_SCANNED_STEPS = 300

/**
 * Three different orders in which the question generators are tried. The step number selects the order, so that similar
 * steps get different kinds of questions.
 */
const GENERATOR_ORDERS = [
  [
    generateQuestionAboutLineThatRuns,
    generateQuestionAboutCondition,
    generateQuestionAboutComputedValue,
    generateQuestionAboutReceiver,
    generateQuestionAboutStateChange,
  ],
  [
    generateQuestionAboutCondition,
    generateQuestionAboutComputedValue,
    generateQuestionAboutLineThatRuns,
    generateQuestionAboutStateChange,
    generateQuestionAboutReceiver,
  ],
  [
    generateQuestionAboutReceiver,
    generateQuestionAboutComputedValue,
    generateQuestionAboutLineThatRuns,
    generateQuestionAboutCondition,
    generateQuestionAboutStateChange,
  ],
]

function firstValidQuestion(
  index: number,
  context: QuizContext,
  generators: readonly QuizQuestionGenerator[],
): QuizQuestion | undefined {
  const step = context.recording.step(index)
  if (step === undefined || step.node === null) return undefined
  for (const generate of generators) {
    const draft = generate(step as StepExecutedByNode, context)
    if (draft === undefined) continue
    const { choices } = draft
    const [right, second] = choices.filter(({ isRight }) => isRight)
    const areDistinct = new Set(choices.map(({ label }) => label)).size === choices.length
    if (right && !second && areDistinct && choices.length > 1)
      return { ...draft, step: index, right, choices: limitQuizChoices(choices, MAX_CHOICES, index) }
  }
  return undefined
}

/** Returns the question for a step: the lab's own question if there is one, otherwise a generic question. */
export function generateQuizQuestionForStep(
  index: number,
  context: QuizContext,
  labGenerators: readonly QuizQuestionGenerator[],
): QuizQuestion | undefined {
  const kind = context.recording.step(index)?.kind
  // A student cannot predict the scenario's next scripted action, so such steps get no generic question.
  if (kind !== 'message' && kind !== 'timer') return firstValidQuestion(index, context, labGenerators)
  return firstValidQuestion(index, context, [
    ...labGenerators,
    ...(GENERATOR_ORDERS[index % GENERATOR_ORDERS.length] ?? []),
  ])
}

/** Returns the steps that the quiz asks about, in ascending order. */
export function selectStepsToAskAbout(context: QuizContext, labGenerators: readonly QuizQuestionGenerator[]): number[] {
  const { recording } = context
  const stops: number[] = []
  for (let at = 0; stops.length < MAX_SCANNED_STEPS && recording.stopAfter(at) > at;) {
    at = recording.stopAfter(at)
    stops.push(at)
  }
  const chosen = sampleEvenly(
    stops.filter((stop) => firstValidQuestion(stop, context, labGenerators)),
    MAX_LAB_QUESTIONS,
  )
  const others = sampleEvenly(stops, 3 * QUESTIONS_PER_QUIZ).filter(
    (stop) => !chosen.includes(stop) && generateQuizQuestionForStep(stop, context, labGenerators),
  )
  return [...chosen, ...sampleEvenly(others, QUESTIONS_PER_QUIZ - chosen.length)].sort(compareNumbers)
}
