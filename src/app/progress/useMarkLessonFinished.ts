import { useEffect } from 'react'
import { useAtCursor } from '../../store/player/atCursor.ts'
import { keyStepsOfRun } from '../../store/player/keySteps.ts'
import { lectureKeyStepsOf } from '../../store/player/lectureKeySteps.ts'
import type { LoadedRun, RunWithoutCursor } from '../../store/session/openRun.ts'
import { markLessonFinished } from './studyProgress.ts'

/** Records a built-in run when the student reaches its last key step or its end, and a challenge when it is solved. */
export function useMarkLessonFinished(opened: RunWithoutCursor | undefined): void {
  const finishedLesson = useAtCursor((now) => (opened && hasWatchedToEnd(now) ? now.source.builtIn : undefined))
  useEffect(() => {
    if (finishedLesson !== undefined) markLessonFinished(finishedLesson)
  }, [finishedLesson])

  const challenge = opened?.scenario.goal && opened.source.builtIn
  const { protocol, scenario, tree, branch } = opened ?? {}
  useEffect(() => {
    if (!challenge || !protocol || !scenario || !tree || !branch) return
    // Only challenges need this code. If it fails to load, the challenge's pane reports the error.
    import('../../features/challenge/evaluateAttempts.ts').then(
      ({ evaluateChallengeAttempt }) => {
        const attempt = evaluateChallengeAttempt({ protocol, scenario, tree }, branch)
        if (attempt?.met && !attempt.isSampleSolution) markLessonFinished(challenge)
      },
      () => {},
    )
  }, [challenge, protocol, scenario, tree, branch])
}

function hasWatchedToEnd(opened: LoadedRun): boolean {
  const { source, scenario, isRecording, cursor, length, branch } = opened
  // A lecture shows only a part of a run, and has its own progress.
  if (!source.builtIn || scenario.goal || isRecording || cursor === 0 || lectureKeyStepsOf(opened)) return false
  const lastKeyStep = branch === 0 ? keyStepsOfRun(opened).at(-1)?.step : undefined
  return cursor >= (lastKeyStep || length)
}
