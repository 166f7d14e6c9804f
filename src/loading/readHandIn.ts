import { HAND_IN_SCHEMA_VERSION, type HandIn, MAX_STUDENT_ID_LENGTH } from '../engine/lecture/handIn.ts'
import { validateNestingDepth } from '../engine/scenario/nestingDepth.ts'
import { isObject } from '../engine/scenario/schemaHelpers.ts'
import { fieldsOf } from '../engine/text/fields.ts'
import { quoteUserInput } from '../engine/text/parsedInput.ts'
import { APP_VERSION } from '../engine/version.ts'
import { upgradeHandInDocument } from '../upgrade/upgradeDocument.ts'
import { decodeText, NOT_UTF8_TEXT } from './decodeText.ts'

export const MAX_HAND_IN_BYTES = 1_000_000
/** A file may have thousands of unknown fields. */
export const MAX_NOTES = 10

type ParsedHandIn = { ok: true; handIn: HandIn; notes: string[] } | { ok: false; reason: string }

const refuse = (reason: string): ParsedHandIn => ({ ok: false, reason })

/** Reads the file of a hand-in. The answers are not validated, because that needs the assignment. */
export function readHandIn(content: Uint8Array | string): ParsedHandIn {
  // Only the start of a large file or of another kind of file is unpacked from a zip file.
  const text = decodeText(content, { isPrefix: true })?.trim()
  if (text === undefined)
    return refuse(`This file ${NOT_UTF8_TEXT}. A hand-in is the JSON file that “Hand in” downloads.`)
  if (/^<!doctype html/i.test(text))
    return refuse(
      'This file is a web page, which holds no answers. A hand-in is the JSON file that “Hand in” downloads.',
    )
  if (content.length > MAX_HAND_IN_BYTES)
    return refuse(`This file is larger than ${MAX_HAND_IN_BYTES / 1e6} MB, which is the limit for a hand-in.`)
  if (text === '') return refuse('This file is empty.')
  if (!text.startsWith('{')) return refuse('This file is not a hand-in, because it is not a JSON object.')
  try {
    return validateHandIn(upgradeHandInDocument(JSON.parse(text)))
  } catch {
    return refuse('This file is cut off or damaged: it is not valid JSON.')
  }
}

/** Matches the start of a hand-in as the app writes it, up to the end of the student's ID. */
const START_OF_HAND_IN = /^\s*\{\s*"schema"\s*:\s*"clusterscope-handin\/[^{]*?"student"\s*:\s*"([^"\\]+)"/
const START_OF_HAND_IN_bytes = 4000

/** Returns the student ID of a hand-in that cannot be read, if its start is intact. */
export function readStudentOfDamagedHandIn(content: Uint8Array | string): string | undefined {
  const start = decodeText(content.slice(0, START_OF_HAND_IN_bytes), { isPrefix: true }) ?? ''
  const student = START_OF_HAND_IN.exec(start)?.[1]?.trim()
  return student && student.length <= MAX_STUDENT_ID_LENGTH ? student : undefined
}

function validateHandIn(document: unknown): ParsedHandIn {
  const { schema, version, assignment, student, answers, ...others } = fieldsOf(document)
  if (schema !== HAND_IN_SCHEMA_VERSION) return refuse(explainWrongSchema(typeof schema === 'string' ? schema : ''))
  if (typeof assignment !== 'string') return refuse('This hand-in does not name its assignment.')
  if (typeof student !== 'string' || student.trim() === '') return refuse('This hand-in has no student ID.')
  if (student.length > MAX_STUDENT_ID_LENGTH)
    return refuse(`The student ID has more than ${MAX_STUDENT_ID_LENGTH} characters.`)
  if (!isObject(answers) || validateNestingDepth(answers)) return refuse('The answers of this hand-in are damaged.')
  const notes = Object.keys(others)
    .slice(0, MAX_NOTES)
    .map((name) => `The field ${quoteUserInput(name)} was ignored, because a hand-in holds only answers.`)
  if (version !== undefined && version !== APP_VERSION) notes.push(describeOtherVersion(version))
  return { ok: true, handIn: { schema, assignment, student: student.trim(), answers }, notes }
}

const describeOtherVersion = (version: unknown): string =>
  typeof version === 'string'
    ? `This hand-in was made with version ${quoteUserInput(version)} of Clusterscope, and graded with version “${APP_VERSION}”.`
    : 'The field “version” was ignored, because its value is not text.'

function explainWrongSchema(schema: string): string {
  if (schema.startsWith('clusterscope-handin/')) return 'This hand-in needs a newer version of Clusterscope.'
  if (schema.startsWith('clusterscope-lecture/')) return 'This file is an assignment or a lecture, not a hand-in.'
  return `This JSON file is not a hand-in. A hand-in has the field "schema": "${HAND_IN_SCHEMA_VERSION}".`
}
