import { useMapReduceScenario } from '../typedRun.ts'

/** Returns the noun for the job's keys in labels. Only the keys of the built-in job are known to be words. */
export function useNounForJobKeys(): 'word' | 'key' {
  const { job = 'wordcount' } = useMapReduceScenario()?.config ?? {}
  return job === 'wordcount' ? 'word' : 'key'
}
