import type { World } from '../../engine/kernel/world.ts'
import type { MapReduceConfig } from '../../protocols/mapreduce/config.ts'
import {
  firstLetterIndex,
  formatReducerLetterRange,
  hadoopTextHash,
  javaStringHash,
} from '../../protocols/mapreduce/partition.ts'
import { mapReduceSettingsOf } from '../../protocols/mapreduce/settings.ts'
import type { MapReduceState } from '../../protocols/mapreduce/state.ts'
import { encodeUtf8 } from '../../protocols/mapreduce/text.ts'
import type { JobPipeline } from '../../protocols/mapreduce/wordCount.ts'
import type { CausalLink } from '../../scene/why/story.ts'
import type { LabExplanations } from '../../ui/why/explaining.ts'
import { keysOf } from './picture/keys.ts'
import { sentenceOf } from './picture/touchWords.ts'
import { type TouchKind, trailOf } from './picture/trail.ts'

const MOST_OFFERED = 60
const NEXT: Partial<Record<TouchKind, TouchKind>> = {
  map: 'combine',
  combine: 'shuffle',
  shuffle: 'reduce',
  reduce: 'output',
}

/**
 * Explains why a word ends up at its reducer. It lists the partitioner's rule first, then the word's steps in reverse
 * order.
 */
export const whyWords: NonNullable<LabExplanations['wordTracing']> = {
  listWords({ recording, length, scenario, frame }) {
    const config = scenario.config as MapReduceConfig
    if (config.input === undefined) return []
    const world = (frame.revealsFuture ? recording.frame(length) : frame) as World<MapReduceState>
    return keysOf(world, config)
      .slice(0, MOST_OFFERED)
      .map(([word]) => word)
  },
  traceWord({ recording, length, scenario }, word, until) {
    const { shape } = mapReduceSettingsOf(scenario.config as MapReduceConfig)
    const trail = trailOf(recording, length, word, shape).filter(({ step }) => step <= until)
    const way = trail
      .map(
        (touch): CausalLink => ({
          step: touch.step,
          parentStep: trail.find(
            ({ step, kind, map = touch.map }) => step >= touch.step && kind === NEXT[touch.kind] && map === touch.map,
          )?.step,
          kind: 'chain',
          relation: touch.kind === 'combine' && !shape.combiner ? 'partition' : touch.kind,
          sentence: sentenceOf(touch, word, trail, shape.combiner),
        }),
      )
      .reverse()
    const first = trail.find(({ kind }) => kind === 'combine')
    if (first?.reducer === undefined) return way
    const rule = `The key “${word}” goes to reducer ${first.reducer}, because ${reasonOf(word, first.reducer, shape)}. Every map task uses the same partitioner.`
    return [{ step: first.step, kind: 'state', relation: 'partitioner', sentence: [rule] }, ...way]
  },
}

function reasonOf(word: string, reducer: number, { partitioner, reducers }: JobPipeline): string {
  const key = encodeUtf8(word)
  if (reducers === 1) return 'there is only one reducer'
  if (partitioner === 'firstLetter') {
    return firstLetterIndex(key) === undefined
      ? 'it does not start with a letter from a to z'
      : `it starts with ${word[0]} and this reducer gets the letters ${formatReducerLetterRange(reducer, reducers)}`
  }
  const hash = (partitioner === 'hash' ? javaStringHash(word) : hadoopTextHash(key)) & 0x7fffffff
  return `its hash is ${hash}, there are ${reducers} reducers, and ${hash} mod ${reducers} = ${reducer}`
}
