import { type LectureDocument, type LectureStop, lectureToJsonValue } from '../engine/lecture/lecture.ts'
import type { LectureKeyStep, QuestionChoice } from '../engine/lecture/lectureKeyStep.ts'
import { selectStudentParts } from '../engine/lecture/studentLecture.ts'
import { withChallengeDefaults } from '../engine/lecture/task.ts'
import type { Scenario } from '../engine/scenario/scenario.ts'
import { fnv1aHash } from '../engine/text/fnv1aHash.ts'
import { listAllowedTaskMoves, mayTargetAllNodes } from './allowedTaskMoves.ts'

interface StudentCopyOptions {
  loadScenario(scenario: string | Scenario): Promise<Scenario>
}

/** Returns the JSON value of the file that students get: the items of an assignment, without any answers. */
export async function createStudentCopy(assignment: LectureDocument, options: StudentCopyOptions): Promise<unknown> {
  const sections = await Promise.all(
    assignment.sections.map(async (section) => ({
      ...section,
      stops: await Promise.all(section.stops.map((stop) => completeStop(stop, options))),
    })),
  )
  const { changed_at, hints = false } = assignment.assignment ?? {}
  const settings = { ...(changed_at && { changed_at }), hints, student_copy: true } as const
  return lectureToJsonValue(selectStudentParts({ ...assignment, assignment: settings, sections }))
}

/** Adds the fields that the students' page needs, and cannot derive without the answers. */
async function completeStop(stop: LectureStop, { loadScenario }: StudentCopyOptions): Promise<LectureStop> {
  // An unticked stop is left out, so its scenario need not load.
  if (stop.optional) return stop
  if (stop.kind === 'pdf') throw new Error('An assignment cannot show pages of a PDF.')
  if (stop.kind !== 'run') return { ...stop, beats: stop.beats.map((keyStep) => completeKeyStep(keyStep, undefined)) }
  const scenario = await loadScenario(stop.scenario)
  // The name of a built-in scenario would lead the player to its solution, or to key steps that explain a task's run.
  const keepsName =
    typeof stop.scenario === 'string' &&
    !(scenario.goal ?? scenario.hints ?? scenario.solution) &&
    !stop.beats.some(({ kind }) => kind === 'task')
  const beats = stop.beats.map((keyStep) => completeKeyStep(keyStep, scenario))
  return { ...stop, scenario: keepsName ? stop.scenario : scenario, beats }
}

const completeChoice = (choice: QuestionChoice): QuestionChoice =>
  choice.earlier_texts ? { ...choice, earlier_hashes: choice.earlier_texts.map(fnv1aHash) } : choice

function completeKeyStep(keyStep: LectureKeyStep, scenario: Scenario | undefined): LectureKeyStep {
  if (keyStep.kind === 'question') return { ...keyStep, choices: keyStep.choices.map(completeChoice) }
  if (keyStep.kind !== 'task') return keyStep
  const task = withChallengeDefaults(keyStep.task, scenario)
  const moves = {
    ...(scenario && { allowed: listAllowedTaskMoves(keyStep.task, scenario) }),
    ...(mayTargetAllNodes(task) && { may_target_all: true as const }),
  }
  return { ...keyStep, task: { ...task, ...moves } }
}
