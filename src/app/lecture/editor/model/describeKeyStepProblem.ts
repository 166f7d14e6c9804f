import { doAllResultChecksPass } from '../../../../engine/run/resultSnapshot.ts'
import type { LectureStopAnalysis } from '../analyzeLectureStop.ts'
import { type DraftKeyStep, type DraftSection, followsQuestion } from './lectureDraft.ts'

/** Names the first thing that the user should correct before presenting a key step. */
export function describeKeyStepProblem(
  section: DraftSection,
  keyStep: DraftKeyStep,
  analysis: LectureStopAnalysis | undefined,
): string | undefined {
  const { id, at, claim, answer, body, choices, task } = keyStep
  if (answer && !followsQuestion(section, id)) return 'No question before this answer'
  if (claim === '') return 'No headline'
  if (choices?.some(({ text }) => text === '')) return 'A choice is empty'
  if (body?.image?.alt === '') return 'No alt text'
  if (analysis === undefined) return undefined
  const result = analysis.keySteps.get(at)?.result
  if (result === undefined) return 'Step not found'
  if (!doAllResultChecksPass(keyStep, result)) return 'A check fails'
  const goals = task && (task.goals ?? analysis.challengeGoals ?? [])
  if (goals?.length === 0) return 'No goal'
  // A goal that must hold at only one step can be met although it fails at the end. That case is not detected here.
  return goals?.every((goal) => doAllResultChecksPass(goal, analysis.finalResult ?? result))
    ? 'Solved from the start'
    : undefined
}
