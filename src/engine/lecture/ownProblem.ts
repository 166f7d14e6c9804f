import * as v from 'valibot'
import { integerSchema, limitedListSchema, textSchema } from '../scenario/schema.ts'
import { optionalField, strictObjectSchema, withDescription } from '../scenario/schemaHelpers.ts'
import { fnv1aHash } from '../text/fnv1aHash.ts'

/** A practice problem with a teacher's own values. It holds no solution, because the simulator computes that. */
export interface OwnProblem {
  /** The text of each field of the type's "Own values" form. */
  readonly values: Readonly<Record<string, string>>
  /** Replaces the sentence that states the task. */
  readonly wording?: string
  /** The numbers of the parts that are asked, starting at 1. By default, all parts are asked. */
  readonly parts?: readonly number[]
}

export const OWN_PROBLEM_LIMITS = { value: 20_000, wording: 300, parts: 1_000 } as const

export const ownProblemSchema = strictObjectSchema({
  values: withDescription(
    'The text of each field of the “Own values” form, by the name that the field has in the form’s URL.',
    v.record(textSchema(40), textSchema(OWN_PROBLEM_LIMITS.value)),
  ),
  wording: optionalField('Replaces the sentence that states the task.', textSchema(OWN_PROBLEM_LIMITS.wording)),
  parts: optionalField(
    'The numbers of the parts that are asked, starting at 1. By default, all parts are asked.',
    v.pipe(
      limitedListSchema(integerSchema(1, OWN_PROBLEM_LIMITS.parts), OWN_PROBLEM_LIMITS.parts, 'parts'),
      v.minLength(1, 'at least 1 part'),
    ),
  ),
})

/** Lies above the seeds that the app chooses, so that stored answers to generated problems stay separate. */
const FIRST_OWN_SEED = 2 ** 40

/**
 * Returns the number that identifies the problem in answers, as a seed does. It changes with the values and the asked
 * parts, but not with the wording. Stored hand-ins depend on the result, so this rule must never change.
 */
export function getSeedOfOwnProblem(typeId: string, { values, parts }: OwnProblem): number {
  const texts = Object.keys(values)
    .sort()
    .map((name) => [name, values[name]?.trim()])
  return FIRST_OWN_SEED + fnv1aHash(JSON.stringify([typeId, texts, parts?.toSorted((a, b) => a - b)]))
}
