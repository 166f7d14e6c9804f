import type { UserJob } from '../../../protocols/mapreduce/jobSchema.ts'
import type { JobFunctionName } from '../../../protocols/mapreduce/text/failures.ts'
import {
  type OPTIONAL_JOB_FUNCTION_NAMES,
  SUM_FUNCTION_SOURCE,
} from '../../../protocols/mapreduce/user-functions/editableJobs.ts'

/** The functions of a job, in the order in which the editor shows them. */
export const JOB_FUNCTION_NAMES_IN_EDITOR = ['map', 'reduce', 'combine', 'partition', 'compare'] as const

export type OptionalFunctionName = (typeof OPTIONAL_JOB_FUNCTION_NAMES)[number]

/** Where a job's map function gets its input from. */
export type MapInputSource = 'files' | 'pairs' | 'previousJob'

const MAP_EXPLANATIONS: Readonly<Record<MapInputSource, string>> = {
  files: 'Runs once for each input line. Call emit(key, value) for each pair.',
  pairs: 'Runs once for each input pair. Call emit(key, value) for each output pair.',
  previousJob: 'Runs once for each output line of the previous job: a key, a tab and a value.',
}

const EXPLANATIONS = {
  reduce: 'Runs once for each key, with all its values. Call emit(key, value) for each row.',
  combine: 'Merges a key’s values within one map task, so that less data is sent.',
  partition: 'Chooses the reducer for a key. Reducers are numbered from 0.',
  compare: 'Sets the order of keys. Keys that compare as equal are reduced together.',
} as const

export function describeJobFunction(name: JobFunctionName, input: MapInputSource): string {
  return name === 'map' ? MAP_EXPLANATIONS[input] : EXPLANATIONS[name]
}

export const OPTIONAL_FUNCTION_TEMPLATES: Readonly<Record<OptionalFunctionName, string>> = {
  combine: SUM_FUNCTION_SOURCE,
  partition: `(key, reducers) => {
  // A key such as ["Oslo", 12] is placed by its first part.
  const text = String(Array.isArray(key) ? key[0] : key)
  let hash = 0
  for (const c of text) hash = (hash * 31 + c.codePointAt(0)) % 65521
  return hash % reducers
}`,
  compare: `(a, b) => {
  // A negative result puts key a first.
  // This sorts numbers by value (2 before 10), and text from A to Z.
  return Number(a) - Number(b) || (a < b ? -1 : a > b ? 1 : 0)
}`,
}

/** The job that "Add a job" appends. It passes the previous job's rows through. */
export const PASS_THROUGH_JOB_TEMPLATE: UserJob = {
  map: `(file, line) => {
  // Both parts are text. Convert the value with Number or JSON.parse.
  const [key, value] = line.split('\\t')
  emit(key, value)
}`,
  reduce: `(key, values) => {
  for (const value of values) emit(key, value)
}`,
}
