import type { Scenario } from '../scenario/scenario.ts'
import { isStudentCopy, type LectureDocument, type LectureStop } from './lecture.ts'
import { isKeyStepAfterQuestion, type LectureKeyStep, type LectureTask } from './lectureKeyStep.ts'
import {
  CHOICE_FIELDS,
  ENTRY_FIELDS,
  type FieldAudience,
  GOAL_FIELDS,
  KEY_STEP_FIELDS,
  LECTURE_FIELDS,
  SCENARIO_FIELDS,
  SECTION_FIELDS,
  STOP_FIELDS,
  TASK_FIELDS,
} from './studentFields.ts'

export interface StudentPartsOptions {
  /** For a file that the teacher has asked for with notes. It also has the answers of an assignment. */
  readonly includesNotes?: boolean
  /** For a prepared lecture, whose optional stops are public. */
  readonly includesOptionalStops?: boolean
}

/** Copies the fields that a table allows. */
type FieldCopier = <Source extends object>(source: Source, table: Readonly<Record<string, FieldAudience>>) => Source

/**
 * Copies the parts of a lecture or an assignment that students may have. Every link, app file and export starts from
 * this copy. Its pages still refer to the teacher's PDFs, and have no titles, until `buildStudentLecture` has drawn them.
 */
export function selectStudentParts(
  lecture: LectureDocument,
  { includesNotes = false, includesOptionalStops = false }: StudentPartsOptions = {},
): LectureDocument {
  const includesAnswers = lecture.assignment === undefined || includesNotes
  const isAllowed = { all: true, lecture: includesAnswers, notes: includesNotes, none: false }
  const copy: FieldCopier = (source, table) =>
    Object.fromEntries(
      Object.entries(source).filter(([name, value]) => value !== undefined && isAllowed[table[name] ?? 'none']),
    ) as typeof source
  const copyStop = (stop: LectureStop): LectureStop =>
    ({
      ...copy(stop, STOP_FIELDS),
      // The title may come from covered text. Only the picture of the page can tell.
      ...(stop.pdf && { title: '' }),
      ...(typeof stop.scenario === 'object' && { scenario: copyScenario(stop.scenario, copy) }),
      beats: stop.beats
        .filter(({ kind }) => includesAnswers || kind !== 'answer')
        .map((keyStep) => copyKeyStep(keyStep, copy, lecture.assignment?.hints === true)),
    }) as LectureStop
  const sections = lecture.sections.flatMap((section) => {
    const stops = section.stops
      .filter(({ optional }) => includesOptionalStops || !optional)
      .map(copyStop)
      .filter(({ beats }) => beats.length > 0)
    // The title of a section can give away the stops that it had.
    return stops.length === 0 ? [] : { ...copy(section, SECTION_FIELDS), stops: withoutLoneAnswers(stops) }
  })
  return { ...copy(lecture, LECTURE_FIELDS), sections }
}

const copyScenario = (scenario: Scenario, copy: FieldCopier): Scenario => {
  const copied = copy(scenario, SCENARIO_FIELDS)
  return { ...copied, summary: copied.summary ?? '', expect: copied.expect ?? [] }
}

function copyKeyStep(keyStep: LectureKeyStep, copy: FieldCopier, hasHints: boolean): LectureKeyStep {
  function copyCommonFields<KeyStep extends LectureKeyStep>(written: KeyStep): KeyStep {
    const copied = copy(written, KEY_STEP_FIELDS)
    return { ...copied, check: copied.check ?? [] }
  }
  switch (keyStep.kind) {
    case 'plain':
    case 'answer':
    case 'problem':
      return copyCommonFields(keyStep)
    case 'question':
      return {
        ...copyCommonFields(keyStep),
        choices: keyStep.choices.map((choice) => copy(choice, CHOICE_FIELDS)),
        ...(keyStep.entry && { entry: copy(keyStep.entry, ENTRY_FIELDS) }),
      }
    case 'task':
      return { ...copyCommonFields(keyStep), task: copyTask(keyStep.task, copy, hasHints) }
  }
}

const copyTask = (task: LectureTask, copy: FieldCopier, hasHints: boolean): LectureTask => ({
  ...copy(task, hasHints ? { ...TASK_FIELDS, hints: 'all' } : TASK_FIELDS),
  ...(task.goals && { goals: task.goals.map((goal) => copy(goal, GOAL_FIELDS)) }),
})

/** An answer whose question is left out becomes an ordinary screen, because the lecture would otherwise be invalid. */
const withoutLoneAnswers = (stops: readonly LectureStop[]): LectureStop[] =>
  stops.map((stop, i) => ({
    ...stop,
    beats: stop.beats.map((keyStep, j) =>
      keyStep.kind === 'answer' && !isKeyStepAfterQuestion(stops, i, j) ? { ...keyStep, kind: 'plain' } : keyStep,
    ),
  }))

const listStops = ({ sections }: LectureDocument): LectureStop[] => sections.flatMap(({ stops }) => stops)

export const hasSpeakerNotes = (lecture: LectureDocument): boolean =>
  listStops(lecture)
    .flatMap(({ scenario, beats }) => [...beats, ...((typeof scenario === 'object' && scenario.beats) || [])])
    .some(({ notes }) => notes !== undefined)

/** Lists the unticked stops, including the skipped pages of a PDF. */
export const listUntickedStops = (lecture: LectureDocument): LectureStop[] =>
  listStops(lecture).filter(({ optional }) => optional)

/** Whether a lecture has an answer key, speaker notes or unticked stops. */
export const hasPrivateParts = (lecture: LectureDocument): boolean =>
  (lecture.assignment !== undefined && !isStudentCopy(lecture)) ||
  hasSpeakerNotes(lecture) ||
  listUntickedStops(lecture).length > 0
