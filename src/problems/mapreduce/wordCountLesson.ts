import { formatCount } from '../../engine/text/plural.ts'
import { narratedMapReduceProtocol } from '../../narration/mapreduce/protocol.ts'
import { mapReduceClusterOf } from '../../protocols/mapreduce/cluster.ts'
import { loadMapReduceSandbox } from '../../protocols/mapreduce/user-functions/sandbox.ts'
import type { ProblemFieldReader } from '../definition.ts'
import { runScenarioAndObserveSteps } from '../observedRun.ts'
import type { ScenarioDocument, SystemLesson } from '../system.ts'
import { formatValueList, proposeKeyToFollow, readKeyToFollow } from './followedKey.ts'
import { jobSystem, requirePairsInEverySplit } from './jobSystem.ts'
import { type ObservedReducer, observeReducers } from './observedReducers.ts'
import { emittedValuesOfAskedKey, type JobSystem, type ShuffleQuestion, sumShuffleValues } from './shuffleTask.ts'
import { createWordCountScenario } from './summingJob.ts'

/** Follows a word that occurs in several splits. Range boundaries need the sandbox. */
export async function loadWordCountLesson(): Promise<SystemLesson<JobSystem>> {
  await loadMapReduceSandbox()
  return {
    fields: { key: { label: 'Word to follow', width: 120 } },
    example: { words: 'plain' },
    propose: (job) => ({ key: proposeKeyToFollow(job) }),
    createScenario: (job, fields) => narrateJob({ ...job, key: readSharedKey(fields, job) }),
  }
}

function readSharedKey(fields: ProblemFieldReader, job: JobSystem): string {
  const noun = job.text ? 'word' : 'key'
  const isShared = (key: string) => emittedValuesOfAskedKey({ ...job, key }).length > 1
  const point = `This lesson shows how the shuffle collects a ${noun} from several map tasks.`
  const proposed = proposeKeyToFollow(requirePairsInEverySplit(fields, job))
  if (job.mapOutputs.length < 2) fields.refuse('maps', `${point} Enter at least 2 lines.`)
  if (!isShared(proposed)) fields.refuse('maps', `${point} Write the same short ${noun} in 2 lines.`)
  const key = readKeyToFollow(fields, job)
  return isShared(key)
    ? key
    : fields.refuse('key', `${point} Only one split has “${key}”. Choose another ${noun}, such as “${proposed}”.`)
}

function describePartitioning({ reducers, partitioner, boundaries }: JobSystem): string {
  if (reducers === 1) return 'This job has only one reducer.'
  if (partitioner !== 'firstLetter') return 'The hash of a key chooses the reducer.'
  return boundaries ? 'The range of a key chooses the reducer.' : 'The first letter of a key chooses the reducer.'
}

function narrateJob(job: ShuffleQuestion): ScenarioDocument {
  const { key, text, combiner, mapOutputs, reducers } = job
  const noun = text ? 'word' : 'key'
  const scenario = createWordCountScenario(job, jobSystem.describe(job))
  const valuesByTask = mapOutputs.map((pairs) => pairs.flatMap(([other, value]) => (other === key ? [value] : [])))
  const counts = valuesByTask.map(({ length }) => length)
  const task = counts.indexOf(Math.max(...counts))
  const own = valuesByTask[task] ?? []
  const run = runScenarioAndObserveSteps(narratedMapReduceProtocol, scenario, (world) => {
    const cluster = mapReduceClusterOf(world)
    const attempts = cluster.workers.flatMap(({ state }) => Object.values(state.maps))
    const mapPhase = attempts.find((attempt) => attempt.task === task)?.phase
    return { time_us: world.now_us, mapPhase, reduces: observeReducers(cluster) }
  })
  const hasKey = (pairs: ObservedReducer['output']) => pairs.some(([other]) => other === key)
  const { reducer, fetched, groups, output } = run.last.reduces.find((seen) => hasKey(seen.output)) as ObservedReducer
  const values = formatValueList(new Map(groups).get(key) ?? [])
  const emitted = mapOutputs.flat().length
  const shuffled = run.last.reduces.flatMap((seen) => seen.fetched.flat()).length
  const written = run.last.reduces.flatMap((seen) => seen.output).length

  /** Any change to the job or its cluster moves the step in time, so the check then hides the headline. */
  function stepWhere(condition: (seen: typeof run.last) => boolean) {
    let time_us = 0
    const at = run.firstStepWhere((seen) => {
      time_us = seen.time_us
      return condition(seen)
    })
    return { at, check: [{ path: 'time_us', equals: time_us }] }
  }
  const stepWhereReducer = (condition: (seen: ObservedReducer) => boolean) =>
    stepWhere(({ reduces }) => reduces.some((seen) => seen.reducer === reducer && condition(seen)))
  const ofMapTask = { keys: [key], parts: [`map ${task}`, `partition ${task}`] }
  const reducerParts = [`reduce ${reducer}`, `output ${reducer}`]

  const combineStep = {
    ...stepWhere(({ mapPhase }) => mapPhase === 'done'),
    label: 'Combine',
    claim: `A combiner adds up the values within one map task. Map task ${task} merges its ${own.length} pairs for “${key}” into *(“${key}”, ${sumShuffleValues(own)})*.`,
    subjects: ofMapTask,
    question: `Why can this map task not compute the final result for “${key}”?`,
  }
  const shuffleStep = {
    ...stepWhereReducer((seen) => seen.fetched.some(hasKey)),
    label: 'Shuffle',
    claim: `The shuffle brings *all pairs with the same key to one reducer*. ${describePartitioning(job)} Reducer ${reducer} fetches “${key}” from ${fetched.filter(hasKey).length} map tasks.`,
    subjects: { keys: [key], parts: [`reduce ${reducer}`] },
  }
  const barrierStep = {
    ...stepWhereReducer((seen) => seen.fetched.length === fetched.length),
    label: 'Barrier',
    claim: `*Reduce waits at the barrier* until its input is complete. Now reducer ${reducer} has all values of “${key}”: ${values}.`,
    subjects: { keys: [key], parts: [...reducerParts, 'barrier'] },
    question: `What is the result for “${key}”?`,
  }
  const beats = [
    {
      at: 'submit client>master',
      label: 'Input',
      claim: `MapReduce ${text ? 'counts words' : 'adds up values'} by *divide and conquer*. The input is stored as ${mapOutputs.length} splits, which workers will process in parallel.`,
      subjects: {},
      check: [{ path: 'blocks.length', equals: mapOutputs.length }],
      question: 'How would you merge the results of the splits?',
    },
    {
      ...stepWhere(({ mapPhase }) => mapPhase === 'writing'),
      label: 'Map',
      claim: `Each map task emits ${text ? 'one key-value pair for every word' : 'the key-value pairs'} of its split. Map task ${task} emits *${formatCount(own.length, 'pair')} for “${key}”*.`,
      subjects: ofMapTask,
    },
    ...(combiner && own.length > 1 ? [combineStep] : []),
    {
      at: 'mapsDone()',
      label: 'Reducers',
      claim: `The map tasks have emitted ${formatCount(emitted, 'pair')}${combiner ? `, and the combiners leave ${shuffled}` : ''}. A reducer needs pairs from several map tasks, so it *cannot move to its data*.`,
      subjects: { parts: ['reducer placement'] },
      check: [
        { path: 'counters.MAP_OUTPUT_RECORDS', equals: emitted },
        { path: 'counters.COMBINE_OUTPUT_RECORDS', equals: combiner ? shuffled : 0 },
      ],
      question: `How is a ${noun} assigned to a reducer?`,
    },
    shuffleStep,
    // A reducer reads the partitions on its own disk in one step, which may complete its input.
    ...(barrierStep.at === shuffleStep.at ? [] : [barrierStep]),
    {
      ...stepWhereReducer((seen) => hasKey(seen.output)),
      label: 'Reduce',
      claim: `Reduce adds up the values of each key. Reducer ${reducer} turns the values ${values} into *(“${key}”, ${new Map(output).get(key)})*.`,
      subjects: { keys: [key], parts: reducerParts },
    },
    {
      at: 'end',
      label: 'Output',
      claim: `Each reducer has written *one output file*. The job’s output has ${formatCount(written, 'pair')} in ${formatCount(reducers, 'file')}: one pair for each distinct ${noun}.`,
      subjects: {},
      check: [
        { path: 'counters.REDUCE_OUTPUT_RECORDS', equals: written },
        { path: 'output.length', equals: reducers },
      ],
      question: 'What if a worker crashes during the job?',
    },
  ]
  return { ...scenario, beats }
}
