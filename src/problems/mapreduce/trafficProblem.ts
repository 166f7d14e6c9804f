import { formatCount } from '../../engine/text/plural.ts'
import type { ProblemDefinition, SolvedProblem } from '../definition.ts'
import { createNumberInput, type ProblemPart } from '../problem.ts'
import { joinItemsWithAnd } from '../problemText.ts'
import { formatJobFields, jobSystem, readJobWithoutCombiner, requirePairsInEverySplit } from './jobSystem.ts'
import { describeMapOutputs } from './shuffleFigure.ts'
import { explainOnlyMatchingMistake } from './shuffleMistakes.ts'
import { type SummingJob, shuffleKeysOf } from './shuffleTask.ts'
import { drawTrafficFigure } from './trafficFigure.ts'
import { chooseTrafficJob, type ShuffledPair, type ShuffleTraffic, simulateShuffleTraffic } from './trafficRun.ts'

const { combiner: _combiner, ...FIELDS } = jobSystem.fields
const { combiner: _example, ...EXAMPLE } = jobSystem.example

/** Asks how many pairs the shuffle moves, and how many of them cross the network, with and without a combiner. */
export const shuffleTrafficProblem: ProblemDefinition<SummingJob> = {
  fields: FIELDS,
  example: EXAMPLE,
  propose: jobSystem.propose,
  help: 'Each map task has a worker of its own. The reducers run on the same workers, starting with w1.',
  parse: (fields) => requirePairsInEverySplit(fields, readJobWithoutCombiner(fields)),
  format(job) {
    const { combiner: _, ...texts } = formatJobFields({ ...job, combiner: false })
    return texts
  },
  generate: chooseTrafficJob,
  solve,
}

const RULES =
  'A pair whose reducer runs on the same worker is read from the local disk, so it does not cross the network. The combiner runs once on the whole output of each map task, and adds up the values of each key.'

const HINTS = [
  'A combiner leaves one pair per key in each map task. In each map task, skip the keys of a reducer on the same worker, and count the other pairs.',
]

const PAIR_COUNT_INPUT = createNumberInput({ units: ['pair', 'record', 'tuple'] })

const MAPS_DONE = 'mapsDone()'

function solve(job: SummingJob): SolvedProblem {
  const plain = simulateShuffleTraffic(job, false)
  const combined = simulateShuffleTraffic(job, true)
  const keyCount = shuffleKeysOf(job).length
  const placement = [
    ...plain.maps.map(({ worker }, i) => `Map task ${i} runs on worker ${worker}.`),
    ...plain.reducers.map(
      ({ worker, keys }, i) =>
        `Reducer ${i} runs on worker ${worker} and receives ${keys.length === 0 ? 'no keys' : `the ${keys.length === 1 ? 'key' : 'keys'} ${joinItemsWithAnd(keys)}`}.`,
    ),
  ]
  const description = `${describeMapOutputs(job)} ${placement.join(' ')}`
  const result = `The network carries ${formatCount(plain.remoteCount, 'pair')} without a combiner, and ${formatCount(combined.remoteCount, 'pair')} with a combiner.`
  return {
    headline: 'Count the pairs that cross the network in the shuffle, without and with a combiner.',
    rules: RULES,
    hints: HINTS,
    prompt: `${description} Without and with a combiner, find the number of pairs that the reducers receive, and the number of those pairs that cross the network. ${RULES}`,
    given: job,
    answer: {
      withoutCombiner: { received: plain.pairCount, remote: plain.remoteCount },
      withCombiner: { received: combined.pairCount, remote: combined.remoteCount },
    },
    scenario: withKeySteps(plain, plain.pairCount),
    partsTitle: 'Pairs in the shuffle',
    parts: [
      ...createParts(plain, combined, keyCount),
      ...createParts(combined, plain, keyCount).map((part) => ({
        ...part,
        scenario: withKeySteps(combined, plain.pairCount),
      })),
    ],
    worked: { headline: result },
    draw: (submitted) =>
      submitted
        ? drawTrafficFigure(job, plain, `${description} ${result}`, combined)
        : drawTrafficFigure(job, plain, description),
  }
}

/** Returns the two parts about `run`. `other` is the run with the opposite combiner setting. */
function createParts(run: ShuffleTraffic, other: ShuffleTraffic, keyCount: number): ProblemPart[] {
  const { hasCombiner, maps, pairCount, remoteCount } = run
  const setting = `${hasCombiner ? 'with' : 'without'} a combiner`
  const localCount = pairCount - remoteCount
  const formatSum = (isCounted: (pair: ShuffledPair) => boolean, total: number) =>
    maps.length > 1 ? `${maps.map(({ pairs }) => pairs.filter(isCounted).length).join(' + ')} = ${total}` : undefined
  const wrongSetting = hasCombiner
    ? 'You counted the pairs before the combiner runs. Each map task sends at most one pair for each key.'
    : 'Without a combiner, a map task sends every pair, even if it has several pairs with the same key.'
  const oneForEachKey = 'You counted each key once. Pairs from different map tasks reach the reducer separately.'
  const counted = hasCombiner ? 'different keys' : 'pairs'
  return [
    {
      label: `Pairs that the reducers receive ${setting}`,
      input: PAIR_COUNT_INPUT,
      expected: pairCount,
      working: formatSum(() => true, pairCount),
      explanation: `The reducers receive ${formatCount(pairCount, 'pair')}: ${hasCombiner ? 'one pair for each different key of each map task' : 'every pair that a map task emits'}.`,
      diagnose: (value) =>
        explainOnlyMatchingMistake(
          [
            value === other.pairCount && wrongSetting,
            value === remoteCount && 'A reducer also receives the pairs of the map task on its own worker.',
            value === keyCount && oneForEachKey,
          ],
          `Count the ${counted} of each map task, and add up the counts.`,
        ),
      at: MAPS_DONE,
    },
    {
      label: `Pairs that cross the network ${setting}`,
      input: PAIR_COUNT_INPUT,
      expected: remoteCount,
      working: formatSum(({ isRemote }) => isRemote, remoteCount),
      explanation: `The network carries ${formatCount(remoteCount, 'pair')}, because the reducers read ${localCount === 0 ? 'no pair' : localCount === pairCount ? 'every pair' : `${localCount} of the ${pairCount} pairs`} from their local disks.`,
      diagnose: (value) =>
        explainOnlyMatchingMistake(
          [
            value === pairCount && 'You counted all pairs. A pair for a reducer on the same worker does not count.',
            value === other.remoteCount && wrongSetting,
            value === localCount && 'You counted the pairs that stay on their worker. Count the other pairs.',
            hasCombiner && value === keyCount && oneForEachKey,
          ],
          `In each map task, count the ${counted} whose reducer runs on another worker.`,
        ),
      at: run.shuffledAt,
    },
  ]
}

function withKeySteps({ scenario, hasCombiner, pairCount, remoteCount, shuffledAt }: ShuffleTraffic, emitted: number) {
  const check = [{ path: 'counters.MAP_OUTPUT_RECORDS', equals: emitted }]
  const pairs = formatCount(pairCount, 'pair')
  const beats = [
    {
      at: 'submit client>master',
      label: 'Start',
      check: [{ path: 'status', equals: 'running' }],
      claim: `The job runs *${hasCombiner ? 'with' : 'without'} a combiner*. The next steps count its pairs.`,
    },
    {
      at: MAPS_DONE,
      label: 'Map tasks done',
      check,
      claim: hasCombiner
        ? `The map tasks have emitted ${formatCount(emitted, 'pair')}. Their combiners leave *${pairs}* for the reducers: one pair per key in each map task.`
        : `The map tasks have emitted *${pairs}*. Without a combiner, the reducers must fetch every pair.`,
    },
    {
      at: shuffledAt,
      label: 'Shuffle',
      check,
      claim: `The reducers have fetched *${formatCount(remoteCount, 'pair')} over the network*, and read ${formatCount(pairCount - remoteCount, 'pair')} from their local disks.`,
    },
  ]
  return { ...scenario, beats }
}
