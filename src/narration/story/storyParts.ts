import type { MessageId } from '../../engine/kernel/instruction.ts'
import type { Sentence } from '../../engine/record/stepNote.ts'
import { sentenceToText } from '../../engine/record/stepNote.ts'
import { changedValueInSentence, wrongValueInSentence } from '../sentence.ts'
import type { FinishedRun, StoryStep } from './labStory.ts'

/** One result of a run. It becomes the sentence "`outcome`, because `cause`." */
export interface RunFinding {
  readonly kind: string
  readonly outcome: string
  readonly cause: Sentence
  readonly isBad?: boolean
  /** A lost message that shows the outcome, although the cause does not name it. */
  readonly lostMessage?: MessageId | undefined
}

export const createBadFinding = (kind: string, outcome: string, cause: Sentence): RunFinding => ({
  kind,
  outcome,
  cause,
  isBad: true,
})

export const createFinding = (kind: string, outcome: string, cause: Sentence): RunFinding => ({ kind, outcome, cause })

export const outcomeInSentence = (outcome: string, isBad?: boolean) =>
  isBad ? wrongValueInSentence(outcome) : changedValueInSentence(outcome)

/** Returns the step of the user's first change, or 0 if there is no change. */
export const stepOfFirstChange = ({ changes }: Pick<FinishedRun, 'changes'>): number => changes[0]?.step.index ?? 0

/** Returns the key step that introduces a run. */
export const createStartStep = (headline: Sentence): StoryStep => ({ step: 0, label: 'Start', headline })

const MAX_CONCLUSION_LENGTH = 260

export const isShortEnoughForConclusion = (says: Sentence): boolean =>
  sentenceToText(says).length <= MAX_CONCLUSION_LENGTH
