import { range } from 'd3-array'
import { decodeUtf8, encodeUtf8 } from '../../../engine/input/utf8.ts'
import { withoutItem } from '../../../engine/text/collections.ts'
import { invalidInputResult, type ParsedInput, urlFieldFromParser } from '../../../engine/text/parsedInput.ts'
import { parsePastedInteger } from '../../../engine/text/pastedList.ts'
import { createUrlCodecFromFields, urlChoiceField } from '../../../engine/text/urlCodec.ts'
import { parsePairs } from '../../../protocols/mapreduce/data/pairs.ts'
import { executeMapTask, executeReduceTask, wordCountMap } from '../../../protocols/mapreduce/data/taskExecution.ts'
import type { KeyValuePair } from '../../../protocols/mapreduce/state.ts'

/** The inputs of the MapReduce exercise. */
export interface WordCountExercise {
  /** The text of each split. */
  readonly splits: readonly string[]
  readonly reducers: number
  readonly combiner: 'off' | 'on'
  readonly partitioner: 'firstLetter' | 'hash'
  /** `plain` ignores case and punctuation, and `asTheyStand` keeps them. */
  readonly words: 'plain' | 'asTheyStand'
}

export const WORD_COUNT_EXERCISE_LIMITS = { splits: 8, charactersPerSplit: 300, reducers: 6 } as const

/** Each line that is not blank is one split. */
export function parseExerciseSplits(text: string): ParsedInput<string[]> {
  const { splits: maxSplits, charactersPerSplit } = WORD_COUNT_EXERCISE_LIMITS
  const splits = withoutItem(
    text.split(/[\r\n]+/).map((line) => line.trim()),
    '',
  )
  if (splits.length === 0) return invalidInputResult('Enter at least one line of text.')
  if (splits.length > maxSplits) return invalidInputResult(`Enter at most ${maxSplits} lines.`)
  const tooLong = splits.findIndex(({ length }) => length > charactersPerSplit)
  if (tooLong >= 0) return invalidInputResult(`Line ${tooLong + 1} has more than ${charactersPerSplit} characters.`)
  return { ok: true, value: splits }
}

export const formatExerciseSplits = (splits: readonly string[]): string => splits.join('\n')

export const wordCountExerciseUrlCodec = createUrlCodecFromFields<WordCountExercise>({
  splits: urlFieldFromParser<readonly string[]>(
    ['to be or not to be', 'let it be let it be', 'it is not to be'],
    parseExerciseSplits,
    formatExerciseSplits,
  ),
  reducers: urlFieldFromParser(2, (text) =>
    parsePastedInteger(text, { min: 1, max: WORD_COUNT_EXERCISE_LIMITS.reducers }),
  ),
  combiner: urlChoiceField(['off', 'on'], 'on'),
  partitioner: urlChoiceField(['firstLetter', 'hash'], 'firstLetter'),
  words: urlChoiceField(['plain', 'asTheyStand'], 'plain'),
})

export type WordCountPair = readonly [word: string, count: number]

export interface WordCountAnswer {
  readonly maps: readonly {
    readonly split: string
    /** The pairs in the order in which map emits them. */
    readonly emitted: readonly WordCountPair[]
    /** The sorted pairs for each reducer, after the combiner. */
    readonly partitions: readonly (readonly WordCountPair[])[]
  }[]
  readonly reduces: readonly {
    readonly groups: readonly (readonly [word: string, counts: readonly number[]])[]
    readonly output: readonly WordCountPair[]
  }[]
  readonly totals: { readonly emitted: number; readonly shuffled: number; readonly output: number }
}

const decodePair = ([key, value]: KeyValuePair): WordCountPair => [decodeUtf8(key), Number(value)]

/** Runs the map and reduce tasks with the functions that the simulated workers use. */
export function solveWordCountExercise(exercise: WordCountExercise): WordCountAnswer {
  const { splits, reducers, combiner, partitioner, words } = exercise
  const map = words === 'plain' ? 'plainWords' : 'words'
  const options = { map, combiner: combiner === 'on', partitioner, reducers } as const
  const outputs = splits.map((split) => executeMapTask([encodeUtf8(split)], options).output)
  const maps = splits.map((split, i) => ({
    split,
    emitted: wordCountMap(encodeUtf8(split), map).map(decodePair),
    partitions: (outputs[i] ?? []).map(({ data }) => parsePairs(data).map(decodePair)),
  }))
  const reduces = range(reducers).map((reducer) => {
    const { groups, output } = executeReduceTask(outputs.flatMap((partitions) => partitions[reducer] ?? []))
    return {
      groups: groups.map(([key, values]) => [decodeUtf8(key), values.map(Number)] as const),
      output: output.map(decodePair),
    }
  })
  const totals = {
    emitted: maps.flatMap(({ emitted }) => emitted).length,
    shuffled: maps.flatMap(({ partitions }) => partitions.flat()).length,
    output: reduces.flatMap(({ output }) => output).length,
  }
  return { maps, reduces, totals }
}
