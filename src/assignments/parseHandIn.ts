import { validateNestingDepth } from '../engine/scenario/nestingDepth.ts'
import { isObject } from '../engine/scenario/schemaHelpers.ts'
import { decodeTextFile } from '../engine/text/decode.ts'
import { fieldsOf } from '../engine/text/fields.ts'
import { quoteUserInput } from '../engine/text/parsedInput.ts'
import { APP_VERSION } from '../engine/version.ts'
import { HAND_IN_SCHEMA_VERSION, type HandIn, MAX_STUDENT_ID_LENGTH } from './handIn.ts'

export const MAX_HAND_IN_BYTES = 1_000_000
/** A file may have thousands of unknown fields. */
export const MAX_NOTES = 10

type ParsedHandIn = { ok: true; handIn: HandIn; notes: string[] } | { ok: false; reason: string }

const refuse = (reason: string): ParsedHandIn => ({ ok: false, reason })

/** Reads the file of a hand-in. The answers are not validated, because that needs the assignment. */
export function parseHandIn(content: Uint8Array | string): ParsedHandIn {
  const decoded = typeof content === 'string' ? ({ ok: true, text: content } as const) : decodeTextFile(content)
  if (!decoded.ok) return refuse(`This file ${decoded.why}. A hand-in is the JSON file that “Hand in” downloads.`)
  if (/^<!doctype html/i.test(decoded.text))
    return refuse(
      'This file is a web page, which holds no answers. A hand-in is the JSON file that “Hand in” downloads.',
    )
  if (content.length > MAX_HAND_IN_BYTES)
    return refuse(`This file is larger than ${MAX_HAND_IN_BYTES / 1e6} MB, which is the limit for a hand-in.`)
  // This also removes a byte order mark.
  const text = decoded.text.trim()
  if (text === '') return refuse('This file is empty.')
  if (!text.startsWith('{')) return refuse('This file is not a hand-in, because it is not a JSON object.')
  try {
    return validateHandIn(JSON.parse(text))
  } catch {
    return refuse('This file is cut off or damaged: it is not valid JSON.')
  }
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

/** Returns the file of a hand-in, which also records the version of the app that wrote it. */
export const serializeHandIn = ({ schema, assignment, student, answers }: HandIn): string =>
  `${JSON.stringify({ schema, version: APP_VERSION, assignment, student, answers }, null, 2)}\n`
