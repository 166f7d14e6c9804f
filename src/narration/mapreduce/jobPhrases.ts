import { distinctItems } from '../../engine/text/collections.ts'
import type { JobPositionInChain } from '../../protocols/mapreduce/state.ts'
import { formatTruncatedList } from '../../protocols/mapreduce/text/phrases.ts'
import { mapReduceTaskNoun, mapReduceTaskNumber } from '../../protocols/mapreduce/text/taskNames.ts'

/** Formats task ids for a sentence, such as "map tasks 0 and 2" or "map task 1 and reducer 0". */
export function formatMapReduceTasks(ids: readonly string[], shown = 3): string {
  return distinctItems(ids.map(mapReduceTaskNoun))
    .map((noun) => {
      const numbers = ids.filter((id) => mapReduceTaskNoun(id) === noun).map(mapReduceTaskNumber)
      return `${noun}${numbers.length === 1 ? '' : 's'} ${formatTruncatedList(numbers, shown)}`
    })
    .join(' and ')
}

/** Returns "job 2 of 3" for a job in a chain, and otherwise "the job". */
export function formatJobPositionInChain(chain: JobPositionInChain | undefined): string {
  return chain === undefined ? 'the job' : `job ${chain.job} of ${chain.jobCount}`
}
