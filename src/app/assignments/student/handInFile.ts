import * as v from 'valibot'
import { HAND_IN_SCHEMA_VERSION, type HandIn, serializeHandIn } from '../../../engine/lecture/handIn.ts'
import type { LectureDocument } from '../../../engine/lecture/lecture.ts'
import { isObject } from '../../../engine/scenario/schemaHelpers.ts'
import { isEmptyRecord } from '../../../engine/text/collections.ts'
import { fieldsOf } from '../../../engine/text/fields.ts'
import { MAX_HAND_IN_BYTES } from '../../../loading/readHandIn.ts'
import { codeSchema } from './itemAnswers.ts'
import { type ItemWork, listStoredWork } from './transferWork.ts'

interface HandInFile {
  readonly text: string
  /** False if the typed code was left out, because the grader would refuse so large a file. */
  readonly hasTypedCode: boolean
}

/**
 * Returns the hand-in of a student. It also holds the answers to items that this version of the assignment lacks,
 * because the teacher may grade with another version.
 */
export function createHandInFile(assignment: LectureDocument, student: string): HandInFile {
  const work = listStoredWork(assignment.id, student)
  const serialize = (toAnswer: (item: ItemWork) => unknown) =>
    serializeHandIn({
      schema: HAND_IN_SCHEMA_VERSION,
      assignment: assignment.id,
      student,
      answers: Object.fromEntries(work.map((item) => [item.id, toAnswer(item)])),
    })
  const text = serialize(({ answer, unsavedCode }) =>
    unsavedCode ? { ...fieldsOf(answer), typed_code: unsavedCode } : answer,
  )
  const hasTypedCode = new TextEncoder().encode(text).length <= MAX_HAND_IN_BYTES
  return { text: hasTypedCode ? text : serialize(({ answer }) => answer), hasTypedCode }
}

/** Separates the answers of an untrusted hand-in from its typed code. */
export const listWorkOfHandIn = ({ answers }: HandIn): ItemWork[] =>
  Object.entries(answers).map(([id, written]) => {
    if (!isObject(written)) return { id, answer: written }
    const { typed_code, ...answer } = written
    if (!v.is(codeSchema, typed_code)) return { id, answer: written }
    return { id, answer: isEmptyRecord(answer) ? undefined : answer, unsavedCode: typed_code }
  })
