// The key that a problem or a lesson follows from the map tasks to its reducer.
import type { ProblemFieldReader } from '../definition.ts'
import { joinItemsWithAnd } from '../problemText.ts'
import { TYPED_JOB_LIMITS } from './jobFields.ts'
import { emittedValuesOfAskedKey, type JobSystem, shuffleKeysOf } from './shuffleTask.ts'

/** More values would make a key step's headline too long. */
const MAX_LISTED_VALUES = 6

export const formatValueList = (values: readonly number[]): string =>
  values.length > MAX_LISTED_VALUES
    ? `${values.slice(0, 2).join(', ')}, … (${values.length} in all)`
    : joinItemsWithAnd(values)

const fitsHeadline = (key: string) => key.length <= TYPED_JOB_LIMITS.charactersPerKey

/** Prefers a key that several map tasks emit, then a key that a combiner can merge, then a frequent key, and then a long key. */
export function proposeKeyToFollow(job: JobSystem): string {
  const rated = shuffleKeysOf(job)
    .filter(fitsHeadline)
    .map((key) => {
      const groups = emittedValuesOfAskedKey({ ...job, key })
      const count = groups.flat().length
      return { key, count, rank: 2 * Number(groups.length > 1) + Number(count > groups.length) }
    })
  return rated.sort((a, b) => b.rank - a.rank || b.count - a.count || b.key.length - a.key.length)[0]?.key ?? ''
}

export function readKeyToFollow(fields: ProblemFieldReader, job: JobSystem): string {
  const typed = fields.texts.key?.trim() ?? ''
  const keys = shuffleKeysOf(job)
  const key = [typed, typed.toLowerCase()].find((wanted) => keys.includes(wanted))
  if (key === undefined)
    return fields.refuse('key', `Enter a key that a map task emits, such as ${proposeKeyToFollow(job) || keys[0]}.`)
  return fitsHeadline(key)
    ? key
    : fields.refuse('key', `Enter a key of at most ${TYPED_JOB_LIMITS.charactersPerKey} characters.`)
}
