import type { MapReduceConfig } from '../../../protocols/mapreduce/config.ts'
import { useSession } from '../../../store/session/session.ts'

/** Returns the noun for the job's keys in labels. Only the keys of the built-in job are known to be words. */
export const useKeyNoun = (): 'word' | 'key' =>
  useSession((session) => {
    const { job = 'wordcount' } = (session.opened?.scenario.config ?? {}) as Partial<MapReduceConfig>
    return job === 'wordcount' ? 'word' : 'key'
  })
