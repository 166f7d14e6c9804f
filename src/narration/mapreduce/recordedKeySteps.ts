import type { Milestone } from '../../engine/kernel/milestone.ts'
import { formatErrorLines } from '../../engine/scenario/createExpectedGotError.ts'
import { validateScenario } from '../../engine/scenario/parse.ts'
import type { Scenario, ScenarioKeyStep } from '../../engine/scenario/scenario.ts'
import { formatCountWithSeparators } from '../../engine/text/plural.ts'
import { sumOfField } from '../../protocols/collections.ts'
import type { MapReduceConfig } from '../../protocols/mapreduce/config.ts'
import { mapReduceScenarioFormat } from '../../protocols/mapreduce/format.ts'
import { prerecordedOutputLines } from '../../protocols/mapreduce/recorded/replay.ts'
import { type PrerecordedJob, prerecordedJobsOf } from '../../protocols/mapreduce/recorded/schema.ts'
import { UnsavableJobError, WHY_JOB_IS_TOO_LARGE } from '../../protocols/mapreduce/streaming/recordedScenario.ts'
import { mapReduceMilestones } from './milestones.ts'

/** The later jobs of a long chain are usually repetitions. */
const MAX_JOBS_WITH_KEY_STEPS = 4

const count = formatCountWithSeparators
const totalLength = (lists: readonly (readonly unknown[])[]): number => sumOfField(lists, 'length')
const indexOfFirstNonEmpty = (lists: readonly (readonly unknown[])[]): number =>
  Math.max(
    0,
    lists.findIndex(({ length }) => length > 0),
  )

/** Validates a scenario document and adds its key steps. Throws an `UnsavableJobError` if the app cannot open it. */
export function withPrerecordedJobKeySteps(document: Record<string, unknown>): Record<string, unknown> {
  const checked = validateScenario(document, { mapreduce: mapReduceScenarioFormat })
  if (!checked.ok) {
    if (checked.errors[0]?.path === 'config.job.recorded') throw new UnsavableJobError(WHY_JOB_IS_TOO_LARGE)
    throw new UnsavableJobError(`the simulator cannot replay this job (${formatErrorLines(checked.errors)[0]})`)
  }
  // Put `config` last in the file, because it contains the job's captured data and is very long.
  const { config, ...description } = document
  return { ...description, beats: createPrerecordedJobKeySteps(checked.scenario), config }
}

/**
 * Returns one key step for each phase of a prerecorded job. The headlines never quote the job's data or commands,
 * because that text could be mistaken for headline markup.
 */
function createPrerecordedJobKeySteps(scenario: Scenario): ScenarioKeyStep[] {
  const jobs = prerecordedJobsOf(scenario.config as MapReduceConfig)
  const job = jobs[0] as PrerecordedJob
  const isChain = jobs.length > 1
  const mapIndex = indexOfFirstNonEmpty(job.maps.map(({ output }) => output))
  const emitted = count(job.maps[mapIndex]?.output.length ?? 0, 'pair')
  const files = prerecordedOutputLines(jobs.at(-1) ?? job)
  return [
    {
      at: 'submit client>master',
      label: 'Input splits',
      claim: isChain
        ? `Your program has run as *a chain of ${jobs.length} jobs*, one for each of its steps. The input of job 1 has ${count(job.maps.length, 'split')}, and each split gets its own map task.`
        : `Your job has run, and this page now shows it step by step. The input has *${count(job.maps.length, 'split')}*, and each split gets its own map task.`,
      check: [{ path: 'status', equals: 'running' }],
    },
    atMilestone(
      mapReduceMilestones.mapperRan(mapIndex),
      'Map',
      `Map task ${mapIndex} gives the lines of its split to your mapper, which *emits ${emitted}*. Each line that the mapper prints is one pair.`,
    ),
    ...(job.reduces.length > 0 ? shuffleAndReduceSteps(job, mapIndex) : []),
    ...jobs.slice(1, MAX_JOBS_WITH_KEY_STEPS).flatMap((_, i) => laterJobSteps(jobs.slice(0, i + 2))),
    {
      at: 'end',
      label: 'Output',
      claim: `${isChain ? 'The last job' : 'The job'} has written *${count(totalLength(files), 'line')}* to ${count(files.length, 'output file')}.`,
      check: [{ path: 'properties.OutputIsRecordedOutput', equals: 'holds' }],
      question: 'Does the output change if a worker crashes during the map phase?',
    },
  ]
}

function shuffleAndReduceSteps(job: PrerecordedJob, mapIndex: number): ScenarioKeyStep[] {
  const { output = [], combined } = job.maps[mapIndex] ?? {}
  const reducer = indexOfFirstNonEmpty(job.reduces.map(({ input }) => input))
  const { input = [], output: lines = [] } = job.reduces[reducer] ?? {}
  const routing =
    job.reduces.length === 1
      ? 'The job has one reducer, so all pairs go into one partition.'
      : `The hash of ${job.partitioner ? 'the chosen key fields' : 'the key'} selects one of the ${job.reduces.length} reducers.`
  return [
    atMilestone(
      mapReduceMilestones.mapOutputWritten(mapIndex),
      combined ? 'Combine' : 'Partition',
      combined
        ? `Your combiner *turns the ${count(output.length, 'pair')} of map task ${mapIndex} into ${totalLength(combined)}* before the shuffle. ${routing}`
        : `Map task ${mapIndex} *partitions and sorts its pairs* on its local disk. ${routing}`,
    ),
    {
      at: 'mapsDone()',
      label: 'Maps done',
      claim:
        '*Every map task has finished*. The reduce calls had to wait for this moment, because any map task may emit any key.',
      check: [{ path: 'counters.MAP_OUTPUT_RECORDS', equals: totalLength(job.maps.map((task) => task.output)) }],
    },
    atMilestone(
      mapReduceMilestones.reducerFetched(reducer),
      'Shuffle',
      `Reducer ${reducer} has *fetched its ${count(input.length, 'pair')}* from the map tasks. All pairs with the same key are now at the same reducer.`,
    ),
    atMilestone(
      mapReduceMilestones.reducerRan(reducer),
      'Reduce',
      `Reducer ${reducer} gives its pairs to your reducer command, sorted by ${job.comparator ? 'the chosen key fields' : 'key'}. The command *prints ${count(lines.length, 'line')}*.`,
    ),
  ]
}

/** Returns the key steps of the last of `jobs`, which are the first jobs of a chain. */
function laterJobSteps(jobs: readonly PrerecordedJob[]): ScenarioKeyStep[] {
  const number = jobs.length
  const [previous, job] = jobs.slice(-2) as [PrerecordedJob, PrerecordedJob]
  const check = [{ path: 'status', equals: 'running' }]
  // Task numbers start at 0 in every job, so the earlier jobs have reached the same milestones.
  const inThisJob = ({ id }: Milestone, tasks: 'maps' | 'reduces', task: number) => {
    const occurrence = jobs.filter((each) => task < each[tasks].length).length
    return occurrence === 1 ? id : `${id} #${occurrence}`
  }
  const mapIndex = indexOfFirstNonEmpty(job.maps.map(({ output }) => output))
  const pairs = count(job.maps[mapIndex]?.output.length ?? 0, 'pair')
  const reducer = indexOfFirstNonEmpty(job.reduces.map(({ input }) => input))
  const steps: ScenarioKeyStep[] = [
    {
      at: mapReduceMilestones.chainedJobStarts(number).id,
      label: `Job ${number}`,
      claim: `Job ${number - 1} has written ${count(totalLength(prerecordedOutputLines(previous)), 'line')} to HDFS. *This output is the input of job ${number}*, because jobs share data only through files.`,
      check,
    },
    {
      at: inThisJob(mapReduceMilestones.mapperRan(mapIndex), 'maps', mapIndex),
      label: `Map ${number}`,
      claim:
        job.mapper === undefined
          ? `Job ${number} has no mapper of its own, so map task ${mapIndex} *passes on its ${pairs} unchanged*. Only the shuffle can group them by key.`
          : `In job ${number}, map task ${mapIndex} gives the pairs of its split to your mapper, which *emits ${pairs}*.`,
      check,
    },
  ]
  const task = job.reduces[reducer]
  if (task === undefined) return steps
  const keys = new Set(task.input.map(([key]) => key.split('\t')[0])).size
  return steps.concat({
    at: inThisJob(mapReduceMilestones.reducerRan(reducer), 'reduces', reducer),
    label: `Reduce ${number}`,
    claim: `In job ${number}, reducer ${reducer} reads ${count(task.input.length, 'pair')} with ${count(keys, 'key')}, and your reducer *outputs ${count(task.output.length, 'line')}*.`,
    check,
  })
}

/** Returns a key step at a milestone of a task. Every run reaches this milestone, whichever worker runs the task. */
function atMilestone({ id }: Milestone, label: string, claim: string): ScenarioKeyStep {
  return { at: id, label, claim, check: [{ path: 'status', equals: 'running' }] }
}
