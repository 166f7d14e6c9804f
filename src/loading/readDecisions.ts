import * as v from 'valibot'
import { fieldsOf } from '../engine/text/fields.ts'
import { invalidInputResult, type ParsedInput } from '../engine/text/parsedInput.ts'
import { decodeText, NOT_UTF8_TEXT } from './decodeText.ts'

export const DECISIONS_SCHEMA_VERSION = 'clusterscope-decisions/1'
export const MAX_DECISIONS_BYTES = 50e6
export const MAX_COMMENT_LENGTH = 5000
const MAX_DECIDED_POINTS = 1e6

const name = v.pipe(v.string(), v.nonEmpty('expected a text that is not empty'))
const comment = v.pipe(v.string(), v.maxLength(MAX_COMMENT_LENGTH, `expected at most ${MAX_COMMENT_LENGTH} characters`))
const pointsFrom = (min: number) => v.pipe(v.number(), v.minValue(min), v.maxValue(MAX_DECIDED_POINTS))

/** A list in which no key belongs to two entries, because their order would then decide a mark. */
function listWithUniqueKeys<Entry>(entry: v.GenericSchema<Entry>, listKeys: (entry: Entry) => string[]) {
  const hasUniqueKeys = (entries: Entry[]) => {
    const keys = entries.flatMap(listKeys)
    return new Set(keys).size === keys.length
  }
  return v.pipe(v.array(entry), v.check(hasUniqueKeys, 'two entries decide the same thing'))
}

const answerDecisionSchema = v.pipe(
  v.strictObject({
    item: name,
    /** The hash of the answer. */
    answer: name,
    /** The answer in a few words, and the IDs of the students who gave it. Both explain a decision that has lapsed. */
    text: v.string(),
    students: v.array(name),
    /** Without points, the automatic score stays. */
    points: v.optional(pointsFrom(0)),
    /** The item's points at the time of the decision. */
    max: pointsFrom(0),
    /** The grader's own score at that time. */
    automatic: v.optional(pointsFrom(0)),
    comment: v.optional(comment),
  }),
  v.check(({ points = 0, max }) => points <= max, 'the points exceed “max”'),
)

const adjustmentSchema = v.strictObject({
  /** Such as "Moodle 5101", "Canvas 3101" or "ID s101". */
  student: name,
  points: pointsFrom(-MAX_DECIDED_POINTS),
  reason: comment,
})

const caseDecisionSchema = v.pipe(
  v.strictObject({
    /** The hashes of all hand-ins of the case. */
    hand_ins: v.pipe(v.array(name), v.nonEmpty('expected at least one hand-in')),
    counted: listWithUniqueKeys(v.strictObject({ hand_in: name, student: name }), (one) => [one.hand_in, one.student]),
  }),
  v.check(
    ({ hand_ins, counted }) => new Set(counted.map(({ hand_in }) => hand_in)).isSubsetOf(new Set(hand_ins)),
    'a counted hand-in is missing from “hand_ins”',
  ),
)

const decisionsSchema = v.strictObject({
  schema: v.literal(DECISIONS_SCHEMA_VERSION),
  /** The `id` of the assignment. */
  assignment: name,
  answers: listWithUniqueKeys(answerDecisionSchema, ({ item, answer }) => [`${item} ${answer}`]),
  adjustments: listWithUniqueKeys(adjustmentSchema, ({ student }) => [student]),
  cases: listWithUniqueKeys(caseDecisionSchema, ({ hand_ins }) => hand_ins),
})

/** Everything that a teacher has decided about the hand-ins of one assignment. */
export type Decisions = v.InferOutput<typeof decisionsSchema>
export type AnswerDecision = Decisions['answers'][number]
export type CaseDecision = Decisions['cases'][number]

/** Reads a file of decisions. With `assignmentId`, it refuses the decisions about another assignment. */
export function readDecisions(content: Uint8Array | string, assignmentId?: string): ParsedInput<Decisions> {
  if (content.length > MAX_DECISIONS_BYTES)
    return invalidInputResult(`This file is larger than ${MAX_DECISIONS_BYTES / 1e6} MB, the limit for decisions.`)
  const text = decodeText(content)
  if (text === undefined) return invalidInputResult(`This file ${NOT_UTF8_TEXT}.`)
  let document: unknown
  try {
    document = JSON.parse(text)
  } catch {
    return invalidInputResult('This file is cut off or damaged: it is not valid JSON.')
  }
  const { schema } = fieldsOf(document)
  if (schema !== DECISIONS_SCHEMA_VERSION)
    return invalidInputResult(
      typeof schema === 'string' && schema.startsWith('clusterscope-decisions/')
        ? 'These decisions need a newer version of Clusterscope.'
        : `This file holds no decisions. Such a file has the field "schema": "${DECISIONS_SCHEMA_VERSION}".`,
    )
  const { success, output, issues } = v.safeParse(decisionsSchema, document, { abortEarly: true })
  if (!success)
    return invalidInputResult(`The decisions are damaged at ${v.getDotPath(issues[0])}: ${issues[0].message}.`)
  if (output.assignment !== (assignmentId ?? output.assignment))
    return invalidInputResult(
      `These decisions are for another assignment: “${output.assignment}”, not “${assignmentId}”.`,
    )
  return { ok: true, value: output }
}
