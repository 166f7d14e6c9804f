import { encodeUtf8 } from '../../../engine/input/utf8.ts'
import { findByKind } from '../../../engine/text/collections.ts'
import { javaStringHash } from '../../../engine/text/javaStringHash.ts'
import type { CausalChainEntry } from '../../../features/why/causalChain.ts'
import type { LabContentForWhyPanel } from '../../../features/why/labExplanations.ts'
import type { MapReduceConfig } from '../../../protocols/mapreduce/config.ts'
import {
  alphabetIndexOfFirstLetter,
  formatReducerLetterRange,
  hadoopTextHash,
} from '../../../protocols/mapreduce/data/partitioners.ts'
import type { JobProcessingOptions } from '../../../protocols/mapreduce/data/taskExecution.ts'
import type { MapReduceState } from '../../../protocols/mapreduce/state.ts'
import {
  chainPositionOfDisplayedJob,
  lastStepOfDisplayedJob,
  optionsOfDisplayedJob,
  processingOptionsOfEachJob,
} from '../model/displayedJob.ts'
import { outputPairsSortedByCount } from '../model/outputKeys.ts'
import { explainPrerecordedKeyPartitioning } from '../recorded/recordedKeys.ts'
import { describeFollowedWordEvent } from './describeWordEvent.ts'
import { type FollowedWordEventKind, filterWordEventsByJob, findEventsOfWord } from './wordEvents.ts'

const MAX_SUGGESTED_WORDS = 60
const NEXT_EVENT_KIND: Partial<Record<FollowedWordEventKind, FollowedWordEventKind>> = {
  map: 'combine',
  combine: 'shuffle',
  shuffle: 'reduce',
  reduce: 'output',
}

/**
 * Explains why a word ends up at its reducer. It lists the partitioner's rule first, then the word's steps in reverse
 * order.
 */
export const followedWordExplainer: NonNullable<LabContentForWhyPanel<MapReduceState, MapReduceConfig>['wordTracing']> =
  {
    listWords({ recording, length, scenario, frame }) {
      const { config } = scenario
      if (config.input === undefined) return []
      const lastStep = lastStepOfDisplayedJob(recording, length, frame.cursor)
      const world = frame.revealsFuture ? recording.frame(lastStep) : frame
      return outputPairsSortedByCount(world, config)
        .slice(0, MAX_SUGGESTED_WORDS)
        .map(([word]) => word)
    },
    traceWord({ recording, length, scenario, frame }, word, until) {
      const { config } = scenario
      const shape = optionsOfDisplayedJob(frame, config)
      const all = findEventsOfWord(recording, length, word, ...processingOptionsOfEachJob(config))
      const events = filterWordEventsByJob(all, chainPositionOfDisplayedJob(frame)).filter(({ step }) => step <= until)
      const chain = events
        .map(
          (event): CausalChainEntry => ({
            step: event.step,
            parentStep: events.find(
              ({ step, kind, map = event.map }) =>
                step >= event.step && kind === NEXT_EVENT_KIND[event.kind] && map === event.map,
            )?.step,
            kind: 'chain',
            relation: event.kind === 'combine' && !shape.combiner ? 'partition' : event.kind,
            sentence: describeFollowedWordEvent(event, word, events, shape.combiner),
          }),
        )
        .reverse()
      const first = findByKind(events, 'combine')
      if (first?.reducer === undefined) return chain
      const rule = `The key “${word}” goes to reducer ${first.reducer}, because ${explainReducerChoice(word, first.reducer, shape)}. Every map task uses the same partitioner.`
      return [{ step: first.step, kind: 'state', relation: 'partitioner', sentence: [rule] }, ...chain]
    },
  }

function explainReducerChoice(
  word: string,
  reducer: number,
  { partitioner, reducers, own, recorded }: JobProcessingOptions,
): string {
  const key = encodeUtf8(word)
  if (reducers === 1) return 'there is only one reducer'
  if (recorded !== undefined) return explainPrerecordedKeyPartitioning(recorded, word, reducer)
  if (own?.partition !== undefined) return `the job’s partition function returns ${reducer} for this key`
  if (partitioner === 'firstLetter') {
    return alphabetIndexOfFirstLetter(key) === undefined
      ? 'it does not start with a letter from a to z'
      : `it starts with ${word[0]} and this reducer gets the letters ${formatReducerLetterRange(reducer, reducers)}`
  }
  const hash = (partitioner === 'hash' ? javaStringHash(word) : hadoopTextHash(key)) & 0x7fffffff
  return `its hash is ${hash}, there are ${reducers} reducers, and ${hash} mod ${reducers} = ${reducer}`
}
