import { lacksCorrectAnswer } from '../../../../engine/lecture/questionEntry.ts'
import { doAllResultChecksPass } from '../../../../engine/run/resultSnapshot.ts'
import type { LectureStopAnalysis } from '../analyzeLectureStop.ts'
import { type DraftKeyStep, type DraftSection, followsQuestion } from './lectureDraft.ts'

/** Names the first thing that the user should correct before presenting a key step. */
export function describeKeyStepProblem(
  section: DraftSection,
  keyStep: DraftKeyStep,
  analysis: LectureStopAnalysis | undefined,
): string | undefined {
  const { id, kind, at, claim, body } = keyStep
  if (kind === 'answer' && !followsQuestion(section, id)) return 'No question before this answer'
  if (claim === '') return 'No headline'

  if (body?.image?.alt === '') return 'No alt text'
  const result = analysis?.keySteps.get(at)?.result
  if (analysis && result === undefined) return 'Step not found'
  if (result && !doAllResultChecksPass(keyStep, result)) return 'A check fails'
  switch (kind) {
    case 'question':
      if (keyStep.entry) return lacksCorrectAnswer(keyStep.entry) ? 'No correct answer' : undefined
      return keyStep.choices.some(({ text }) => text === '') ? 'A choice is empty' : undefined
    case 'task': {
      if (analysis === undefined || result === undefined) return undefined
      const goals = keyStep.task.goals ?? analysis.challengeGoals ?? []
      if (goals.length === 0) return 'No goal'
      // A goal that must hold at only one step can be met although it fails at the end. That case is not detected here.
      const isSolved = goals.every((goal) => doAllResultChecksPass(goal, analysis.finalResult ?? result))
      return isSolved ? 'Solved from the start' : undefined
    }
    case 'plain':
    case 'answer':
    case 'problem':
      return undefined
  }
}
