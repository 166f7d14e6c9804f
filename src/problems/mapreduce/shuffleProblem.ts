import type { World } from '../../engine/kernel/world.ts'
import { ascendingBy } from '../../engine/text/collections.ts'
import { narratedMapReduceProtocol } from '../../narration/mapreduce/protocol.ts'
import { sumOfField } from '../../protocols/collections.ts'
import { parseKeysWithValues, parsePairs } from '../../protocols/mapreduce/data/pairs.ts'
import type { MapReduceState } from '../../protocols/mapreduce/state.ts'
import { createProblemScenarioHeader, runScenarioAndObserveSteps } from '../observedRun.ts'
import type { PracticeProblem, ProblemPart } from '../problem.ts'
import { NUMERIC_ANSWER_INPUT } from '../problem.ts'
import { createProblemRandomGenerator } from '../problemRandom.ts'
import { joinItemsWithAnd } from '../problemText.ts'
import { describeMapOutputs, drawShuffleFigure } from './shuffleFigure.ts'
import {
  explainWrongReduceOutput,
  explainWrongReducerIndex,
  explainWrongReducerInputValues,
  explainWrongShufflePairCount,
} from './shuffleMistakes.ts'
import {
  chooseShuffleQuestion,
  keysOnSameReducerAsAskedKey,
  type ShuffleAnswer,
  type ShufflePair,
  type ShuffleQuestion,
  shuffleKeysOf,
} from './shuffleTask.ts'

const TYPE = 'mapreduce-shuffle'

export function generateShuffleProblem(seed: number): PracticeProblem {
  const task = chooseShuffleQuestion(createProblemRandomGenerator(TYPE, seed))
  const { key, reducers, combiner, mapOutputs } = task
  const scenario = scenarioOf(task)
  const run = runScenarioAndObserveSteps(narratedMapReduceProtocol, scenario, observeReducers)
  const {
    reducer,
    worker,
    grouped,
    output: outputPairs,
    pieces,
  } = run.last.find((seen) => parsePairs(seen.output ?? '').some(([other]) => other === key)) as ObservedReducer
  const answer: ShuffleAnswer = {
    reducer,
    values: new Map(parseKeysWithValues(grouped ?? '')).get(key) as number[],
    output: new Map(parsePairs(outputPairs ?? '')).get(key) as number,
    pairCount: sumOfField(pieces, 'records'),
  }
  const { values, output, pairCount } = answer
  const firstStepWhere = (condition: (seen: ObservedReducer) => boolean) =>
    run.firstStepWhere((all) => all.some((seen) => seen.reducer === reducer && condition(seen)))
  const shuffledAt = firstStepWhere((seen) => seen.pieces.length === pieces.length)
  const reducedAt = firstStepWhere((seen) => seen.output !== null)
  const partition = `${key.charCodeAt(0)} mod ${reducers} = ${reducer}`
  const valueList = joinItemsWithAnd(values)
  const parts: ProblemPart[] = [
    {
      label: `Reducer that receives key ${key}`,
      input: NUMERIC_ANSWER_INPUT,
      expected: reducer,
      working: partition,
      explanation: `Key ${key} goes to reducer ${reducer}, because its hash is ${key.charCodeAt(0)} and ${partition}.`,
      diagnose: (value) => explainWrongReducerIndex(task, answer, value),
      at: shuffledAt,
    },
    {
      label: `Values of key ${key} that reach its reducer`,
      input: { kind: 'set' },
      expected: values,
      explanation: combiner
        ? `The reducer receives the values ${valueList}: one sum from each map task that emits key ${key}.`
        : `The reducer receives the values ${valueList}: every value that a map task emits for key ${key}.`,
      diagnose: (value) => explainWrongReducerInputValues(task, answer, value),
      at: shuffledAt,
    },
    {
      label: `Output value for key ${key}`,
      input: NUMERIC_ANSWER_INPUT,
      expected: output,
      working: `${values.join(' + ')} = ${output}`,
      explanation: `Reduce adds up the values ${valueList}, and outputs (${key}, ${output}).`,
      diagnose: (value) => explainWrongReduceOutput(task, answer, value),
      at: reducedAt,
    },
    {
      label: `Total number of pairs that reach the reducer of key ${key}`,
      input: NUMERIC_ANSWER_INPUT,
      expected: pairCount,
      working: `${pieces.map(({ records }) => records).join(' + ')} = ${pairCount}`,
      explanation: `Reducer ${reducer} is responsible for keys ${joinItemsWithAnd(keysOnSameReducerAsAskedKey(task))}. The map tasks send it ${pairCount} pairs with these keys.`,
      diagnose: (value) => explainWrongShufflePairCount(task, answer, value),
      at: shuffledAt,
    },
  ]
  const allPairsEmitted = { path: 'counters.MAP_OUTPUT_RECORDS', equals: mapOutputs.flat().length }
  const atReducer = [allPairsEmitted, { path: 'event.node', equals: worker }]
  const keySteps = [
    {
      at: 'submit client>master',
      label: 'Start',
      check: [{ path: 'status', equals: 'running' }],
      claim: `The job starts ${mapOutputs.length} map tasks. The next key steps *follow key ${key}* from the map tasks to its reducer.`,
    },
    {
      at: 'mapsDone()',
      label: 'Map tasks done',
      check: [allPairsEmitted],
      claim: combiner
        ? 'The map tasks are done. Their combiners have *added up the values of each key* within each map task.'
        : 'The map tasks are done. Without a combiner, they *keep every pair* for the shuffle.',
    },
    {
      at: shuffledAt,
      label: 'Shuffle',
      check: atReducer,
      claim: `Key ${key} goes to reducer ${reducer}, because ${partition}. The reducer has fetched ${pairCount} pairs, and *key ${key} has the values ${valueList}*.`,
    },
    {
      at: reducedAt,
      label: 'Reduce',
      check: atReducer,
      claim: `Reducer ${reducer} adds up the values ${valueList}, and outputs *(${key}, ${output})*.`,
    },
  ]
  const rules = rulesOf(task)
  return {
    type: TYPE,
    seed,
    headline: `Follow key ${key} through the shuffle of a job ${combiner ? 'with' : 'without'} a combiner.`,
    rules,
    prompt: `A MapReduce job has ${reducers} reducers. ${describeMapOutputs(task)} Find the reducer that receives key ${key}, the values of key ${key} that reach it, its output value for key ${key}, and the total number of pairs that reach it. ${rules}`,
    given: task,
    answer,
    scenario: { ...scenario, beats: keySteps },
    partsTitle: `Shuffle of key ${key}`,
    parts,
    draw: (submitted) =>
      drawShuffleFigure(task, submitted && run.last.map((seen) => mapOutputs.map((_, map) => fetchedPairs(seen, map)))),
  }
}

function rulesOf(task: ShuffleQuestion): string {
  const hashes = shuffleKeysOf(task).map((key) => `${key} = ${key.charCodeAt(0)}`)
  return [
    `A key goes to reducer hash(key) mod ${task.reducers}, and reducers are numbered from 0.`,
    `The hashes are ${joinItemsWithAnd(hashes)}.`,
    task.combiner
      ? 'The combiner runs once on the whole output of each map task. Both the combiner and reduce add up the values of a key.'
      : 'The job has no combiner. Reduce adds up the values of a key.',
    'List the values in any order.',
  ].join(' ')
}

function scenarioOf({ key, mapOutputs, reducers, combiner }: ShuffleQuestion): Record<string, unknown> {
  return {
    ...createProblemScenarioHeader('mapreduce', `The shuffle of key ${key}`),
    config: {
      input: { pairs: mapOutputs },
      reducers,
      combiner,
      partitioner: 'hash',
      replication: 1,
      workers: mapOutputs.length,
      // The job has so few pairs that, at the default speeds, its tasks would be too short to see on the timeline.
      costs: { read_mb_s: 1, map_mb_s: 0.00001, reduce_mb_s: 0.00001, net_mb_s: 0.001 },
    },
    actions: [{ do: 'submit' }],
  }
}

type ObservedReducer = ReturnType<typeof observeReducers>[number]

/** Returns the reducers that have started, in the order of their numbers. */
function observeReducers(world: World<MapReduceState>) {
  return world.addresses
    .flatMap((address) => {
      const state = world.state(address)
      return state?.role === 'worker'
        ? Object.values(state.reduces).map((attempt) => ({ ...attempt, worker: address }))
        : []
    })
    .map(({ task, worker, pieces, grouped, output }) => ({
      reducer: task,
      worker,
      pieces: pieces.toSorted(ascendingBy('map')),
      grouped,
      output,
    }))
    .sort(ascendingBy('reducer'))
}

function fetchedPairs({ pieces }: ObservedReducer, map: number): ShufflePair[] {
  return parsePairs(pieces.find((piece) => piece.map === map)?.data ?? '') as ShufflePair[]
}
