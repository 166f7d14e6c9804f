import type { LectureDocument, LectureSection, LectureStop } from '../engine/lecture/lecture.ts'
import type { LectureKeyStep, LectureTask, QuestionChoice, TaskGoal } from '../engine/lecture/lectureKeyStep.ts'
import type { QuestionEntry } from '../engine/lecture/questionEntry.ts'
import { withChallengeDefaults } from '../engine/lecture/task.ts'
import type { Scenario } from '../engine/scenario/scenario.ts'
import { fnv1aHash } from '../engine/text/fnv1aHash.ts'
import { listAllowedTaskMoves, mayTargetAllNodes } from './allowedTaskMoves.ts'

interface StudentCopyOptions {
  loadScenario(scenario: string | Scenario): Promise<Scenario>
}

/** Copies only the named fields, so that a field which the format gets later cannot reach students by accident. */
const pick = <Source extends object>(source: Source, ...fields: readonly (keyof Source)[]): object =>
  Object.fromEntries(fields.filter((field) => source[field] !== undefined).map((field) => [field, source[field]]))

/** Returns the JSON value of the file that students get: the items of an assignment, without any answers. */
export async function createStudentCopy(assignment: LectureDocument, options: StudentCopyOptions): Promise<unknown> {
  const hasHints = assignment.assignment?.hints === true
  const copySection = async (section: LectureSection) => {
    // An answer screen can be a stop of its own.
    const stops = section.stops.filter(
      ({ optional, beats }) => !optional && beats.some(({ kind }) => kind !== 'answer'),
    )
    return {
      ...pick(section, 'id', 'title', 'summary'),
      stops: await Promise.all(stops.map((stop) => copyStop(stop, hasHints, options))),
    }
  }
  const sections = await Promise.all(assignment.sections.map(copySection))
  return {
    ...pick(assignment, 'schema', 'id', 'title', 'summary', 'formulas'),
    assignment: { ...pick(assignment.assignment ?? {}, 'changed_at'), hints: hasHints, student_copy: true },
    sections: sections.filter(({ stops }) => stops.length > 0),
  }
}

async function copyStop(stop: LectureStop, hasHints: boolean, { loadScenario }: StudentCopyOptions) {
  const scenario = stop.scenario === undefined ? undefined : await loadScenario(stop.scenario)
  return {
    ...pick(stop, 'id', 'title', 'question', 'slides'),
    ...copySource(stop, scenario),
    beats: stop.beats.flatMap((keyStep) => copyKeyStep(keyStep, scenario, hasHints) ?? []),
  }
}

function copySource(stop: LectureStop, scenario: Scenario | undefined): object {
  switch (stop.kind) {
    case 'run': {
      // The name of a built-in scenario would lead the player to its solution, or to key steps that explain a task's run.
      const keepsName =
        typeof stop.scenario === 'string' &&
        !(scenario?.goal ?? scenario?.hints ?? scenario?.solution) &&
        !stop.beats.some(({ kind }) => kind === 'task')
      return { scenario: keepsName ? stop.scenario : scenario && copyScenario(scenario) }
    }
    case 'page':
      return pick(stop, 'page')
    case 'text':
      return { text: true }
    case 'practice':
      return pick(stop, 'practice')
    case 'pdf':
      throw new Error('An assignment cannot show pages of a PDF.')
  }
}

const copyScenario = (scenario: Scenario) => ({
  ...pick(scenario, 'schema', 'lab', 'title', 'seed', 'network', 'config', 'actions'),
  ...pick(scenario, 'without', 'instead', 'until_ms', 'choices', 'allowed'),
  ...(scenario.goal && { goal: { says: scenario.goal.says, parts: scenario.goal.parts.map(copyGoal) } }),
})

const copyGoal = (goal: TaskGoal) => pick(goal, 'says', 'check', 'ever')

const copyChoice = ({ text, earlier_texts }: QuestionChoice) => ({
  text,
  ...(earlier_texts && { earlier_hashes: earlier_texts.map(fnv1aHash) }),
})

/** The tolerance stays secret too, because it hints at the size of the answer. */
const copyEntry = (entry: QuestionEntry) =>
  entry.kind === 'number' ? pick(entry, 'kind', 'unit') : pick(entry, 'kind')

/** Returns undefined for a screen that students must not get. */
function copyKeyStep(keyStep: LectureKeyStep, scenario: Scenario | undefined, hasHints: boolean): object | undefined {
  const common = {
    ...pick(keyStep, 'id'),
    ...('points' in keyStep && pick(keyStep, 'points')),
    ...pick(keyStep, 'at', 'label', 'claim', 'body', 'subjects', 'show', 'in_flight', 'logical_time'),
  }
  switch (keyStep.kind) {
    case 'plain':
      return common
    case 'problem':
      return { ...common, ...pick(keyStep, 'own_problem') }
    case 'question':
      return keyStep.entry
        ? { ...common, entry: copyEntry(keyStep.entry) }
        : { ...common, choices: keyStep.choices.map(copyChoice), ...pick(keyStep, 'select_all') }
    case 'task':
      return { ...common, task: copyTask(keyStep.task, scenario, hasHints) }
    case 'answer':
      return undefined
  }
}

function copyTask(written: LectureTask, scenario: Scenario | undefined, hasHints: boolean) {
  const task = withChallengeDefaults(written, scenario)
  return {
    ...pick(task, 'how', 'moves', 'settings', 'functions'),
    ...(task.goals && { goals: task.goals.map(copyGoal) }),
    ...(hasHints && pick(task, 'hints')),
    // The allowed moves can follow from the sample solution, which the copy lacks.
    ...(scenario && { allowed: listAllowedTaskMoves(written, scenario) }),
    ...(mayTargetAllNodes(task) && { may_target_all: true }),
  }
}
