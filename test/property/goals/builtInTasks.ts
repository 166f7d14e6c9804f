import { type AssignmentItem, listAssignmentItems } from '../../../src/assignments/items.ts'
import { createAssignment } from '../../support/grading.ts'
import { ASSIGNMENT_IDS, LECTURE_AND_CHAPTER_IDS, publicLecture } from '../../support/lectures.ts'
import { publicScenarioNames, publicText } from '../../support/scenarios.ts'

const lectures = await Promise.all([...ASSIGNMENT_IDS, ...LECTURE_AND_CHAPTER_IDS].map(publicLecture))
const lectureStops = lectures.flatMap(({ sections }) => sections.flatMap(({ stops }) => stops))
const challengeStops = publicScenarioNames
  .filter((name) => JSON.parse(publicText(name)).goal)
  .map((id) => ({ id, title: id, scenario: id, beats: [{ id, at: 'start', claim: id, check: [], task: {} }] }))

/** Every task of the built-in lectures, chapters and assignments, and every challenge as a task with its name as ID. */
export const BUILT_IN_TASKS: AssignmentItem[] = listAssignmentItems(
  createAssignment(...[...lectureStops, ...challengeStops].map((stop) => ({ ...stop, optional: false }))),
).filter(({ kind }) => kind === 'task')
