import type { Sentence } from '../../../engine/record/stepNote.ts'
import { datanodesInSentence } from '../../../narration/hdfs/story/hdfsRun.ts'
import { nodesInSentence } from '../../../narration/nodesInSentence.ts'
import { say } from '../../../narration/sentence.ts'

const MAX_NAMED_SUBJECTS = 4

const sortNames = (names: readonly string[]): string[] =>
  names.toSorted((a, b) => a.localeCompare(b, 'en', { numeric: true }))

/** Names datanodes in the middle of a sentence, or counts them if they are many. */
export const datanodesAsObject = (names: readonly string[]): Sentence => datanodesInSentence(sortNames(names))

/** Starts a sentence with datanodes and the form of the verb that agrees with them. */
export function datanodesWithVerb(names: readonly string[], singular: string, plural: string): Sentence {
  if (names.length > MAX_NAMED_SUBJECTS) return say`${names.length} datanodes ${plural}`
  const [noun, verb] = names.length > 1 ? ['Datanodes', plural] : ['Datanode', singular]
  return say`${noun} ${nodesInSentence(sortNames(names))} ${verb}`
}
