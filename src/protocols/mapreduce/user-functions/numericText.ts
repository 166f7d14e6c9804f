import type { RunWarning } from '../../../libraryTypes.ts'
import { withoutAmbiguousStringMarker } from '../data/byteStrings.ts'
import { parsePairs } from '../data/pairs.ts'
import type { MapOutputPartition, UserJobFunctions } from '../state.ts'

/** The length is limited, because the warning quotes the text. */
const DECIMAL_NUMBER = /^-?\d{1,20}(\.\d{1,20})?$/

/**
 * Warns if a job's map output has a string such as "3", because a sum of such values joins them without an error. A job
 * that sets `parseTextValues` has made its choice, and gets no warning.
 *
 * @param job the job's number, if it is part of a chain.
 */
export function findNumericTextWarning(
  functions: UserJobFunctions | undefined,
  mapOutput: readonly MapOutputPartition[],
  job?: number,
): RunWarning | undefined {
  if (functions === undefined || functions.parseTextValues !== undefined) return undefined
  for (const { data } of mapOutput) {
    for (const [, value] of parsePairs(data)) {
      const text = typeof value === 'string' ? withoutAmbiguousStringMarker(value) : ''
      if (DECIMAL_NUMBER.test(text)) return { code: 'numericText', text: formatWarning(text, job) }
    }
  }
  return undefined
}

function formatWarning(text: string, job: number | undefined): string {
  const subject = job === undefined ? 'The map function' : `The map function of job ${job}`
  return `${subject} emits the string "${text}", which looks like a number. The operator + joins strings instead of adding them. To calculate with the value, convert it with Number() in map. In a scenario file, "parseTextValues": false turns this warning off.`
}
