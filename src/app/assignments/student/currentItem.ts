import { useMemo } from 'react'
import type { ItemAnswer } from '../../../assignments/handIn.ts'
import { getSeedOfProblem } from '../../../assignments/items.ts'
import { isStudentCopy, type LectureDocument, type LectureScreen } from '../../../engine/lecture/lecture.ts'
import { findKeyStepOfScreen } from '../../lecture/lectureScreens.ts'
import { useLecture } from '../../lecture/lectureStore.ts'
import { listStudentItems, type StudentItem } from './itemAnswers.ts'
import { readStudentId, saveAnswers, saveTypedCode, saveVerdict, useWorkRevision } from './studentWork.ts'

export interface ItemOnScreen extends StudentItem {
  /** The seed of the student's problem, if the item is a problem. */
  readonly seed: number
  save(answer: ItemAnswer, meetsGoals?: boolean): void
  /** Undefined discards the typed code, so that the editor shows the functions of the run. */
  saveTypedCode(code: StudentItem['typedCode']): void
}

/** Returns undefined unless the screen is an item of a students' copy. */
export function findItemOfScreen(lecture: LectureDocument, screen: LectureScreen): ItemOnScreen | undefined {
  const studentId = isStudentCopy(lecture) ? readStudentId(lecture.id) : undefined
  if (studentId === undefined) return undefined
  const keyStep = findKeyStepOfScreen(lecture, screen)
  const item = listStudentItems(lecture, studentId).find((other) => other.keyStep === keyStep)
  return (
    item && {
      ...item,
      seed: getSeedOfProblem(lecture.id, item, studentId),
      save(answer, meetsGoals) {
        saveAnswers(lecture.id, studentId, { [item.id]: answer })
        if (meetsGoals !== undefined) saveVerdict(lecture.id, studentId, item, meetsGoals)
      },
      saveTypedCode: (code) => saveTypedCode(lecture.id, studentId, item.id, code),
    }
  )
}

export function useItemOnScreen(): ItemOnScreen | undefined {
  const { lecture, screen } = useLecture()
  const revision = useWorkRevision()
  // biome-ignore lint/correctness/useExhaustiveDependencies: the stored work changes with the revision
  return useMemo(() => lecture && screen && findItemOfScreen(lecture, screen), [lecture, screen, revision]) // oxlint-disable-line react-hooks/exhaustive-deps
}
