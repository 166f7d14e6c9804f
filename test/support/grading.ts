import { gradeHandIns } from '../../src/assignments/grade.ts'
import { HAND_IN_SCHEMA_VERSION } from '../../src/assignments/handIn.ts'
import { loadStopScenario } from '../../src/cli/portable/loadLecture.ts'
import type { LectureDocument, LectureStop } from '../../src/engine/lecture/lecture.ts'
import type { LectureKeyStep, LectureTask } from '../../src/engine/lecture/lectureKeyStep.ts'
import { CHAPTER_IDS, publicLecture } from './lectures.ts'

export const LOADING = { loadScenario: loadStopScenario }

export const createAssignment = (...stops: LectureStop[]): LectureDocument => ({
  schema: 'clusterscope-lecture/1',
  id: 'homework',
  title: 'Homework',
  assignment: {},
  sections: [{ id: 'section', title: 'Section', stops }],
})

export const formatHandIn = (student: string, answers: object, fields: object = {}): string =>
  JSON.stringify({ schema: HAND_IN_SCHEMA_VERSION, assignment: 'homework', student, answers, ...fields })

/** Every task of the chapters, each as a stop with only the item `task`. */
export const CHAPTER_TASK_STOPS: LectureStop[] = (await Promise.all(CHAPTER_IDS.map(publicLecture)))
  .flatMap(({ sections }) => sections.flatMap(({ stops }) => stops))
  .flatMap((stop) =>
    stop.beats
      .filter(({ task }) => task)
      .map((keyStep) => ({ ...stop, optional: false, beats: [{ ...keyStep, id: 'task' }] })),
  )

/** Returns an assignment with one task of a chapter. */
export function createTaskAssignment(stopId: string, changes: LectureTask = {}): LectureDocument {
  const stop = CHAPTER_TASK_STOPS.find(({ id }) => id === stopId) as LectureStop
  const [keyStep] = stop.beats as [LectureKeyStep]
  return createAssignment({ ...stop, beats: [{ ...keyStep, task: { ...keyStep.task, ...changes } }] })
}

/** Grades one student's answer to the item `task`. */
export async function gradeTask(assignment: LectureDocument, answer: unknown) {
  const files = [{ name: 'a.json', content: formatHandIn('s1', { task: answer }) }]
  return (await gradeHandIns(assignment, files, LOADING)).students[0].items[0]
}
