import { createArray } from '../../engine/text/collections.ts'
import { narratedMapReduceProtocol } from '../../narration/mapreduce/protocol.ts'
import { mapReduceClusterOf } from '../../protocols/mapreduce/cluster.ts'
import { runScenarioAndObserveSteps } from '../observedRun.ts'
import type { ProblemRandomGenerator } from '../problemRandom.ts'
import { observeReducers, type ShufflePair } from './observedReducers.ts'
import type { SummingJob } from './shuffleTask.ts'
import { createSummingJobScenario } from './summingJob.ts'

export interface ShuffledPair {
  readonly pair: ShufflePair
  /** Whether the pair's reducer runs on another worker than its map task. */
  readonly isRemote: boolean
}

export type ShuffleTraffic = ReturnType<typeof simulateShuffleTraffic>

/** Runs the job, and returns the workers of its tasks and the pairs that the reducers fetch from each map task. */
export function simulateShuffleTraffic(job: SummingJob, hasCombiner: boolean) {
  const title = `Network traffic ${hasCombiner ? 'with' : 'without'} a combiner`
  const scenario = createSummingJobScenario(job, hasCombiner, title)
  const run = runScenarioAndObserveSteps(narratedMapReduceProtocol, scenario, (world) => {
    const cluster = mapReduceClusterOf(world)
    return {
      reducers: observeReducers(cluster),
      mapWorkers: cluster.master.job?.maps.map(({ output }) => output?.worker),
    }
  })
  const { reducers, mapWorkers = [] } = run.last
  const maps = mapWorkers.map((worker = '', map) => ({
    worker,
    pairs: reducers.flatMap((reducer) =>
      reducer.pairsFromMapTask(map).map((pair): ShuffledPair => ({ pair, isRemote: reducer.worker !== worker })),
    ),
  }))
  const countFetched = (all: typeof reducers) => all.flatMap(({ fetched }) => fetched.flat()).length
  const pairCount = countFetched(reducers)
  return {
    scenario,
    hasCombiner,
    maps,
    reducers: reducers.map(({ worker, groups }) => ({ worker, keys: groups.map(([key]) => key) })),
    pairCount,
    remoteCount: maps.flatMap(({ pairs }) => pairs).filter(({ isRemote }) => isRemote).length,
    shuffledAt: run.firstStepWhere((seen) => countFetched(seen.reducers) === pairCount),
  }
}

/** One list of words for each third of the alphabet. */
const WORDS_BY_RANGE = [
  ['ant', 'bee', 'cat', 'dog', 'fox'],
  ['koi', 'lion', 'moth', 'owl', 'pig'],
  ['seal', 'toad', 'wolf', 'yak'],
]

/**
 * Chooses a word count in which every map task repeats a word and sends a pair to another worker. The combiner saves
 * both local and remote pairs, so the four counts of the problem differ.
 */
export function chooseTrafficJob(random: ProblemRandomGenerator): SummingJob {
  const reducers = random.integer(2, 3)
  // Two reducers divide the alphabet in the middle of the second list.
  const ranges = WORDS_BY_RANGE.filter((_, i) => reducers === 3 || i !== 1).map((words) =>
    random.shuffle(words).slice(0, 2),
  )
  for (;;) {
    const texts = createArray(3, () => createArray(random.integer(5, 6), () => random.pick(ranges.flat())))
    const local = texts.map((words, map) => words.filter((word) => ranges[map]?.includes(word)))
    const remote = texts.map((words, map) => words.filter((word) => !ranges[map]?.includes(word)))
    const countRepeats = (words: readonly string[]) => words.length - new Set(words).size
    const hasRepeat = (words: readonly string[]) => countRepeats(words) > 0
    const combinedCount = texts.flatMap((words) => [...new Set(words)]).length
    if (
      ranges.flat().every((word) => texts.flat().includes(word)) &&
      texts.every(hasRepeat) &&
      remote.every(({ length }) => length > 0) &&
      [local, remote].every((lists) => lists.some(hasRepeat)) &&
      combinedCount !== remote.flat().length
    )
      return { mapOutputs: texts.map((words) => words.map((word) => [word, 1])), reducers, partitioner: 'firstLetter' }
  }
}
