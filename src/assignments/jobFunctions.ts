import { splitTextIntoLines } from '../engine/input/lineEndings.ts'
import type { LectureTask } from '../engine/lecture/lectureKeyStep.ts'
import type { Scenario } from '../engine/scenario/scenario.ts'
import { fieldsOf } from '../engine/text/fields.ts'
import type { MapReduceConfig } from '../protocols/mapreduce/config.ts'
import { jobInputFiles } from '../protocols/mapreduce/data/inputFiles.ts'
import { settingsOfEachJob } from '../protocols/mapreduce/settings.ts'
import { toEditableJobs, withEditedJobs } from '../protocols/mapreduce/user-functions/editableJobs.ts'
import { findFirstFailureOfUserJobs } from '../protocols/mapreduce/user-functions/findFirstFailureOfUserJobs.ts'
import { runTasksWithoutSimulation } from '../protocols/mapreduce/user-functions/runTasks.ts'
import { validateAttempt } from './taskMoves.ts'

const configOf = (scenario: Scenario) => scenario.config as MapReduceConfig

/** Returns the source of the named functions of the first job, as the task's editor shows it. */
export function readJobFunctions(scenario: Scenario, names: readonly string[]): Record<string, string> {
  const job = fieldsOf<Record<string, string>>(toEditableJobs(configOf(scenario)).jobs[0])
  return Object.fromEntries(names.map((name) => [name, job[name] ?? '']))
}

export function withJobFunctions(scenario: Scenario, functions: Readonly<Record<string, unknown>>): Scenario {
  const draft = toEditableJobs(configOf(scenario))
  const jobs = draft.jobs.map((job, i) => (i === 0 ? { ...job, ...functions } : job))
  return { ...scenario, config: withEditedJobs(configOf(scenario), { ...draft, jobs }) }
}

/** Stops at the first failure. A simulation would run an endless loop up to the sandbox's limit once for every task. */
export function describeFirstFunctionFailure(scenario: Scenario): string | undefined {
  const failure = findFirstFailureOfUserJobs(configOf(scenario), scenario.files)
  return failure && `The ${failure.function} function fails: ${failure.message.replace(/\.$/, '')}.`
}

export interface JobOutcome {
  /** The text of the output, in a comparable form. */
  readonly output: readonly string[]
  /** The number of pairs that the map tasks send to the reducers. */
  readonly sentPairs: number
}

/** Runs the job on its own input or on another text. Returns undefined if the job fails. */
export function runJob(scenario: Scenario, { functions = [] }: LectureTask, text?: string): JobOutcome | undefined {
  const input = text === undefined ? configOf(scenario).input : divideLikeInputOf(scenario, text)
  const config = configOf(validateAttempt({ ...scenario, config: { ...configOf(scenario), input } }))
  const inputFiles = jobInputFiles(config, text === undefined ? scenario.files : undefined)
  const tasks = runTasksWithoutSimulation(settingsOfEachJob(config), inputFiles)
  let sentPairs = 0
  let next = tasks.next()
  for (; !next.done && !next.value.error; next = tasks.next()) sentPairs += next.value.sentPairs ?? 0
  const files = next.done ? next.value?.map(({ data }) => data) : undefined
  if (files === undefined) return undefined
  // The file and the position of a pair matter only if the student's functions choose them.
  const isOrdered = functions.includes('partition') || functions.includes('compare')
  return { output: isOrdered ? files : files.flatMap((data) => data.split('\n').filter(Boolean)).sort(), sentPairs }
}

/** Divides the lines among the job's file names, so that map still sees those names, and a combiner several splits. */
function divideLikeInputOf(scenario: Scenario, text: string) {
  const { input } = configOf(scenario)
  if (input === undefined || !('files' in input)) return { text }
  const lines = splitTextIntoLines(text)
  const startOf = (file: number) => Math.ceil((file * lines.length) / input.files.length)
  const files = input.files.map(({ name }, i) => ({ name, text: lines.slice(startOf(i), startOf(i + 1)).join('\n') }))
  return { files: files.filter((file) => file.text !== '') }
}
