import { gradeHandIns } from '../../src/assignments/grade.ts'
import { HAND_IN_SCHEMA_VERSION } from '../../src/engine/lecture/handIn.ts'
import type { LectureDocument, LectureStop } from '../../src/engine/lecture/lecture.ts'
import type { LectureKeyStep, LectureTask } from '../../src/engine/lecture/lectureKeyStep.ts'
import { loadStopScenario } from '../../src/library/loadLecture.ts'
import { withKinds } from '../../src/loading/screenKinds.ts'
import { CHAPTER_IDS, publicLecture } from './lectures.ts'

export const LOADING = { loadScenario: loadStopScenario }

/** Accepts loaded stops, and stops as a file has them. */
export const createAssignment = (...stops: LectureStop[]): LectureDocument => ({
  schema: 'clusterscope-lecture/1',
  id: 'homework',
  title: 'Homework',
  assignment: {},
  sections: [{ id: 'section', title: 'Section', stops: stops.map((stop) => (stop.kind ? stop : withKinds(stop))) }],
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
