import type { Address } from '../../engine/kernel/role.ts'
import { messagesSentBy } from '../../engine/logical-time/eventHistory.ts'
import type { Recording } from '../../engine/record/recording.ts'
import type { Step } from '../../engine/record/step.ts'
import type { Sentence } from '../../engine/record/stepNote.ts'
import type { FieldLabels, PseudocodeProcedure } from '../../engine/run/protocol.ts'
import { messageInSentence, nodeInSentence, say } from '../../narration/sentence.ts'
import { findPseudocodeLine, type NarratableProtocol } from '../../narration/stepSentence.ts'

/** One possible answer to a Predict question. */
export interface QuizChoice {
  /** The text of the choice, unique within its question. */
  readonly label: string
  /** Whether the choice describes what really happens in the step. */
  readonly isRight: boolean
  /** Small text beside the choice, such as the current value "now 58". It must not reveal the answer. */
  readonly detail?: string
  /** A CSS selector for the shapes in the figure that represent this choice. */
  readonly figureSelector?: string
  /** The id of the pseudocode line, if the choice is a line. */
  readonly line?: string
  /** The explanation that is shown if the user picks this choice and it is wrong. */
  readonly whyNot?: string
}

/** A proposed question about the next step. It is used only if exactly one choice is correct. */
interface QuizQuestionDraft {
  readonly kind: string
  readonly prompt: Sentence
  /** Information that the user needs for the answer and that the figure does not show. */
  readonly given?: string
  /** The order of the choices must not depend on which choice is correct. */
  readonly choices: readonly QuizChoice[]
  /** The explanation of the correct answer, if the step's narration and conditions do not already give it. */
  readonly reason?: string
}

/** A Predict question with exactly one correct choice. */
export interface QuizQuestion extends QuizQuestionDraft {
  readonly step: number
  readonly right: QuizChoice
}

/** The run data from which Predict questions are generated. */
export interface QuizContext<Config = unknown> {
  readonly recording: Recording
  readonly names: NarratableProtocol & { readonly display?: { readonly fieldLabels?: FieldLabels } }
  readonly listing: readonly PseudocodeProcedure[]
  readonly config: Config
}

/** A step in which a node runs a handler, unlike a step such as a network partition. */
export type StepExecutedByNode = Step & { readonly node: Address }

/** Generates one kind of question about a step. Returns undefined if that kind does not apply to the step. */
export type QuizQuestionGenerator<Config = unknown> = (
  step: StepExecutedByNode,
  context: QuizContext<Config>,
) => QuizQuestionDraft | undefined

export function createQuizChoiceForNode(address: Address, isRight: boolean): QuizChoice {
  const label = String(address)
  return { label, isRight, figureSelector: `[data-node=${JSON.stringify(label)}]` }
}

/**
 * Returns the pseudocode procedure in which a step begins. A question shows this procedure, because showing the one in
 * which the step ends could reveal the answer.
 */
export function findProcedureWhereStepBegins(step: Step, { listing }: QuizContext): PseudocodeProcedure | undefined {
  return findPseudocodeLine(listing, step.notes.find(({ line }) => line !== undefined)?.line ?? '')?.procedure
}

/** Describes the event that triggers a step, without revealing the step's result. */
export function describeStepTrigger(step: StepExecutedByNode, context: QuizContext): Sentence {
  if (step.kind === 'message' && step.from !== null && step.from !== step.node)
    return say`${nodeInSentence(step.node)} receives ${messageInSentence(context.names.label(step.input))} from ${nodeInSentence(step.from)}.`
  const procedure = findProcedureWhereStepBegins(step, context)
  return procedure
    ? say`${nodeInSentence(step.node)} runs ${messageInSentence(procedure.signature)}.`
    : say`${nodeInSentence(step.node)} takes the next step.`
}

export function messagesSentByStep(step: Step, { recording }: QuizContext) {
  return messagesSentBy(recording, step)
}

/**
 * Returns at most `max` choices, including the correct choice, in their original order. The selection is deterministic,
 * so every window shows the same choices.
 */
export function limitQuizChoices(choices: readonly QuizChoice[], max: number, step: number): readonly QuizChoice[] {
  if (choices.length <= max) return choices
  // Keep `max` consecutive choices around the correct one, because its neighbors in the list are the most plausible
  // wrong answers. A hash of the step number decides where the correct choice is among them.
  const position = (Math.imul(step, 0x9e3779b1) >>> 16) % max
  const first = choices.findIndex(({ isRight }) => isRight) - position
  return choices.filter((_, i) => (i - first + choices.length) % choices.length < max)
}

/** Lets a lab add its own questions to Predict mode, in which the user guesses the next step. */
export interface LabQuizQuestionLoader<Config = unknown> {
  /** Loads the lab's own questions, which take precedence over the generic questions. */
  readonly loadQuestions?: () => Promise<{ default: readonly QuizQuestionGenerator<Config>[] }>
}
