import { create } from 'zustand'
import type { QuestionAnswer } from '../../../engine/lecture/handIn.ts'
import type { LectureDocument, LectureScreen } from '../../../engine/lecture/lecture.ts'
import type { Question } from '../../../engine/lecture/lectureKeyStep.ts'
import { findKeyStepOfScreen, findScreenOutsideKeyStep } from '../lectureScreens.ts'

/** The question that a screen asks or answers. */
export interface LectureQuestion extends Question {
  readonly id: string
  /** The screen that asks the question. */
  readonly screen: LectureScreen
  /** The screen's own question to the class, which has no choices. */
  readonly spokenQuestion: string | undefined
  /** Whether the screen comes after the question and shows its answer. */
  readonly isAnswerScreen: boolean
  /** Whether the screen after the question shows its answer. */
  readonly hasAnswerScreen: boolean
}

export function findQuestionOfScreen(lecture: LectureDocument, screen: LectureScreen): LectureQuestion | undefined {
  const keyStep = findKeyStepOfScreen(lecture, screen)
  switch (keyStep?.kind) {
    case 'question': {
      const { id = '', claim, choices, select_all, entry, question: spokenQuestion } = keyStep
      const next = findScreenOutsideKeyStep(lecture, screen, 1)
      const hasAnswerScreen = next !== undefined && findKeyStepOfScreen(lecture, next)?.kind === 'answer'
      return { id, screen, claim, choices, select_all, entry, spokenQuestion, isAnswerScreen: false, hasAnswerScreen }
    }
    case 'answer': {
      const previous = findScreenOutsideKeyStep(lecture, screen, -1)
      const question = previous && findQuestionOfScreen(lecture, previous)
      return question && { ...question, spokenQuestion: keyStep.question, isAnswerScreen: true }
    }
    case undefined:
    case 'plain':
    case 'task':
    case 'problem':
      return undefined
  }
}

/** The phases of peer instruction, in order. */
export const POLL_PHASES = ['Vote', 'Discuss', 'Vote again', 'Reveal'] as const
export const [VOTE_PHASE, DISCUSS_PHASE, SECOND_VOTE_PHASE, REVEAL_PHASE] = [0, 1, 2, 3]

/** The raised hands for each choice. A count is missing until the lecturer types it. */
export type VoteCounts = Readonly<Record<number, number | undefined>>

export interface QuestionState {
  /** An index into `POLL_PHASES`. Only presenter mode uses it. */
  readonly phase: number
  /** Whether the lecturer has chosen the discussion or the second vote. Otherwise the arrow keys skip both. */
  readonly hasSecondRound?: boolean
  /** Whether the audience's screen has the fields for counting hands. */
  readonly isCounting?: boolean
  readonly votes: readonly [first: VoteCounts, second: VoteCounts]
  /** The index of the student's choice. */
  readonly picked?: number
  /** The typed text or the selected choices that the student is working on. */
  readonly draft?: QuestionAnswer
  /** The draft that the student has submitted. */
  readonly submitted?: QuestionAnswer
}

export const hasStudentAnswered = ({ picked, submitted }: QuestionState): boolean => (picked ?? submitted) !== undefined

const UNANSWERED: QuestionState = { phase: VOTE_PHASE, votes: [{}, {}] }

/** The states of the open lecture's questions, by their headline and choices. */
export const useQuestionStates = create<Readonly<Record<string, QuestionState>>>()(() => ({}))

/** The key is stored with the votes, so it must not say which choice is correct. */
export const formatQuestionKey = ({ claim, choices, entry }: LectureQuestion): string =>
  JSON.stringify([claim, entry?.kind ?? choices.map(({ text }) => text)])

export const getQuestionState = (question: LectureQuestion, states = useQuestionStates.getState()): QuestionState =>
  states[formatQuestionKey(question)] ?? UNANSWERED

/** Whether the answer is on screen. A class sees it in the last phase of the poll, and a student after choosing. */
export function isAnswerRevealed(question: LectureQuestion, isPresenting: boolean): boolean {
  if (question.hasAnswerScreen) return question.isAnswerScreen
  const state = getQuestionState(question)
  return isPresenting ? state.phase === REVEAL_PHASE : hasStudentAnswered(state)
}

export function updateQuestionState(question: LectureQuestion, change: Partial<QuestionState>): void {
  const before = getQuestionState(question)
  const { phase = before.phase } = change
  // The fields for counting take the typed digits, so they open again by themselves only for the second vote.
  const endsCounting = phase < before.phase || phase === REVEAL_PHASE
  const state = { ...before, ...change, ...(endsCounting && { isCounting: false }) }
  useQuestionStates.setState({ [formatQuestionKey(question)]: state })
}

/** Closes the fields for counting hands, because the lecturer has left the question. The counts stay. */
export function stopCountingHands(): void {
  for (const [key, state] of Object.entries(useQuestionStates.getState()))
    if (state.isCounting) useQuestionStates.setState({ [key]: { ...state, isCounting: false } })
}

/** One count that the lecturer has typed. */
export interface VoteCountEntry {
  readonly round: 0 | 1
  readonly choice: number
  readonly count: number | undefined
}

export function recordVoteCount(question: LectureQuestion, { round, choice, count }: VoteCountEntry): void {
  const [first, second] = getQuestionState(question).votes
  const votes =
    round === 0
      ? ([{ ...first, [choice]: count }, second] as const)
      : ([first, { ...second, [choice]: count }] as const)
  updateQuestionState(question, { votes })
}

export function setPollPhase(question: LectureQuestion, phase: number): void {
  updateQuestionState(question, phase === REVEAL_PHASE ? { phase } : { phase, hasSecondRound: phase !== VOTE_PHASE })
}

/** Moves a presented question to its next (1) or previous (-1) phase. Returns false if there is no such phase. */
export function stepThroughPoll(question: LectureQuestion, direction: -1 | 1): boolean {
  const { phase, hasSecondRound } = getQuestionState(question)
  const next = phase + direction * (hasSecondRound ? 1 : REVEAL_PHASE - VOTE_PHASE)
  // If the answer has its own screen, that screen is the last phase.
  const lastPhase = REVEAL_PHASE - Number(question.hasAnswerScreen)
  if (question.isAnswerScreen || next < VOTE_PHASE || next > lastPhase) return false
  // A step back to the first vote keeps the discussion, so the next step does not reveal the answer.
  updateQuestionState(question, { phase: next })
  return true
}
