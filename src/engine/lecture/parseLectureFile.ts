import * as v from 'valibot'
import {
  createExpectedGotError,
  errorsFromSchemaIssues,
  formatValueForError,
  type ValidationError,
  type ValidationFailure,
  withSpellingSuggestions,
} from '../scenario/createExpectedGotError.ts'
import { parseJsonDocument } from '../scenario/jsonDocument.ts'
import { validateNestingDepth } from '../scenario/nestingDepth.ts'
import { isObject } from '../scenario/schemaHelpers.ts'
import { fieldsOf } from '../text/fields.ts'
import { LECTURE_SCHEMA_VERSION } from './lecture.ts'
import { LECTURE_LIMITS, type LectureFile, lectureSchema } from './lectureSchema.ts'

type ParsedLectureFile = { readonly ok: true; readonly file: LectureFile } | ValidationFailure

/** Checks the size and the syntax of a lecture file. */
export const parseLectureJson = (text: string) => parseJsonDocument(text, 'lecture', LECTURE_LIMITS.characters)

/** Checks the limits and the schema of a lecture. `readLecture` also validates its scenarios. */
export function validateLectureDocument(document: unknown): ParsedLectureFile {
  const error = findDocumentError(document)
  if (error !== undefined) return refuse(error)
  const parsed = v.safeParse(lectureSchema, document)
  if (!parsed.success) return refuse(...errorsFromSchemaIssues(parsed.issues))
  return { ok: true, file: parsed.output }
}

/** Finds an error in the document as a whole, such as too deep nesting. The fields then need not be validated. */
function findDocumentError(document: unknown): ValidationError | undefined {
  const nestingError = validateNestingDepth(document)
  if (nestingError !== undefined) return nestingError
  if (!isObject(document))
    return createExpectedGotError('', 'an object with the fields schema, title and sections', document)
  const { schema, sections } = document
  if (typeof schema === 'string' && Number(/^clusterscope-lecture\/(\d+)$/.exec(schema)?.[1]) > 1) {
    const text = `the format ${formatValueForError(schema)} needs a newer version of Clusterscope; this version reads "${LECTURE_SCHEMA_VERSION}"`
    return { path: 'schema', code: 'newerVersion', text }
  }
  if (schema !== LECTURE_SCHEMA_VERSION) return createExpectedGotError('schema', `"${LECTURE_SCHEMA_VERSION}"`, schema)
  return findLongList(listOf(sections))
}

/** The schema checks every item before it checks a list's length, so a huge list is refused here first. */
function findLongList(sections: readonly unknown[]): ValidationError | undefined {
  const limits = LECTURE_LIMITS
  if (sections.length > limits.sections) {
    return createExpectedGotError('sections', `at most ${limits.sections} sections`, sections.length)
  }
  let stopCount = 0
  for (const [i, section] of sections.entries()) {
    const stops = listOf(fieldsOf(section).stops)
    stopCount += stops.length
    if (stopCount > limits.stops) {
      return createExpectedGotError(
        ['sections', i, 'stops'],
        `at most ${limits.stops} stops in the whole lecture`,
        stopCount,
      )
    }
    for (const [j, stop] of stops.entries()) {
      const { length } = listOf(fieldsOf(stop).beats)
      if (length > limits.keySteps) {
        return createExpectedGotError(
          ['sections', i, 'stops', j, 'beats'],
          `at most ${limits.keySteps} key steps`,
          length,
        )
      }
    }
  }
  return undefined
}

const listOf = (value: unknown): readonly unknown[] => (Array.isArray(value) ? value : [])

function refuse(...errors: ValidationError[]): ParsedLectureFile {
  return { ok: false, errors: withSpellingSuggestions(errors) }
}
