import { useMemo } from 'react'
import { hasEditedCode } from '../../narration/story/editDescription.ts'
import { isBlankScenarioName } from '../../narration/story/finishedRun.ts'
import { getCachedBuiltInScenario } from '../../store/loading/builtInScenarios.ts'
import { usePlayer } from '../../store/player/player.ts'
import { useIsStudying, useLectureTask } from '../../store/presentedStop.ts'
import { builtInScenarioNameOf, type RunWithoutCursor } from '../../store/session/openRun.ts'
import { mainSession } from '../../store/session/session.ts'
import { isInLecture, returnToLectureScreen, useLecture } from '../lecture/lectureStore.ts'
import { discardSettingChanges } from '../presenter/settingChanges.ts'
import { navigateToPath } from '../routing/openPath.ts'
import { forgetAskedQuestion, useAskedQuestion } from './askedQuestion.ts'
import { describeChangesOfRun } from './describeChanges.ts'
import { ReturnStrip } from './ReturnStrip.tsx'

/** Shows the user's changes or the question that the screen answers, and leads back to the lesson. */
export function WhatIfStrip({ opened }: { opened?: RunWithoutCursor }) {
  const asked = useAskedQuestion()
  const task = useLectureTask()
  const lectureNoun = useIsStudying() ? 'chapter' : 'lecture'
  const isLecture = useLecture(isInLecture)
  const changes = useMemo(() => opened && describeChangesOfRun(opened), [opened])
  if (task !== undefined || (asked === undefined && changes === undefined)) return null
  const hasLesson = asked?.lessonPath ?? opened?.source.builtIn ?? (opened && findLessonToReturnTo(opened))
  // The user's own run takes the place of the lesson.
  const isFromBlank = !isLecture && !asked?.lessonPath && opened && isBlankScenarioName(builtInScenarioNameOf(opened))
  const goBack = () => {
    forgetAskedQuestion()
    if (discardSettingChanges()) return
    if (isLecture) returnToLectureScreen()
    else if (asked?.lessonPath !== undefined) navigateToPath(asked.lessonPath)
    else if (isFromBlank && asked) mainSession.getState().undo()
    else if (opened !== undefined) returnToOriginalRun(opened)
  }
  return (
    <ReturnStrip
      label={asked ? 'Try this' : 'What if'}
      text={asked?.question ?? changes}
      destination={isFromBlank ? 'your run' : `the ${isLecture ? lectureNoun : hasLesson ? 'lesson' : 'original run'}`}
      onBack={goBack}
    >
      {/* A run gives the answer at its end. A page has no end. */}
      {opened === undefined && asked?.answer && (
        <details>
          <summary>Show the answer</summary>
          {asked.answer}
        </details>
      )}
    </ReturnStrip>
  )
}

/** A branch of the user's own code leads back to the run of that code, because the lesson would replace the code. */
function findLessonToReturnTo({ protocol, scenario, branch }: RunWithoutCursor): string | undefined {
  const lesson = getCachedBuiltInScenario(scenario.basedOn)
  return branch > 0 && lesson && hasEditedCode(protocol, scenario, lesson) ? undefined : scenario.basedOn
}

function returnToOriginalRun(opened: RunWithoutCursor): void {
  const { scenario, tree, branch } = opened
  const lesson = findLessonToReturnTo(opened)
  if (lesson !== undefined) {
    navigateToPath(`/${scenario.lab}/${lesson}`)
    return
  }
  mainSession.getState().switchTo(0)
  usePlayer.getState().seek(tree.branch(branch).changedAtStep - 1)
}
