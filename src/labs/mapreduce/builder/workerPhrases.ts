import type { Sentence } from '../../../engine/record/stepNote.ts'
import { joinSentences, nodeInSentence, say } from '../../../narration/sentence.ts'

const MAX_NAMED_WORKERS = 4

export const chooseByCount = (items: readonly unknown[], singular: string, plural: string): string =>
  items.length === 1 ? singular : plural

/** Returns "worker w1", "workers w1 and w2", or "5 workers". */
export function nameWorkers(names: readonly string[], noun: 'worker' | 'Worker' = 'worker'): Sentence {
  if (names.length > MAX_NAMED_WORKERS) return say`${names.length} workers`
  return say`${noun}${chooseByCount(names, '', 's')} ${joinSentences(names.map((name) => [nodeInSentence(name)]))}`
}
