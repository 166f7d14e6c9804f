// The first release of Clusterscope converted a value such as the string "3" to the number 3 before reduce received it.
// Now strings stay strings, unless the job sets `parseTextValues`. A saved job may depend on the old rule. So a job
// without this setting is run with both rules, and the user gets a warning if the outputs differ.

import { decodeUtf8 } from '../../../engine/input/utf8.ts'
import { pseudocodeMutationsOf } from '../../../engine/scenario/codeMutations.ts'
import type { Scenario } from '../../../engine/scenario/scenario.ts'
import { userDefinedJobsOf } from '../chain/jobs.ts'
import type { MapReduceConfig } from '../config.ts'
import { jobInputFiles } from '../data/inputFiles.ts'
import type { UserJob } from '../jobSchema.ts'
import { settingsOfEachJob } from '../settings.ts'
import { hasMapEmittedAmbiguousString } from './functionCalls.ts'
import { runTasksWithoutSimulation } from './runTasks.ts'

const MAX_SHOWN_LINE_LENGTH = 60

/** Turns on `parseTextValues` in each job that does not set it. */
export function withTextValueParsingByDefault(config: MapReduceConfig): MapReduceConfig {
  const jobs = userDefinedJobsOf(config).map(
    (job): UserJob => ({ ...job, parseTextValues: job.parseTextValues ?? true }),
  )
  return { ...config, job: Array.isArray(config.job) ? jobs : (jobs[0] ?? config.job) }
}

/**
 * Says how `parseTextValues` would change the output, or returns undefined if it would not. Call this function only
 * after the job has run. It skips the comparison unless that run emitted a string that looks like a number or JSON.
 */
export function computeEffectOfParsingTextValues(scenario: Scenario): string | undefined {
  const config = scenario.config as MapReduceConfig
  if (!userDefinedJobsOf(config).some((job) => job.parseTextValues === undefined && hasMapEmittedAmbiguousString(job)))
    return undefined
  const parsed = computeOutputLines(scenario, withTextValueParsingByDefault(config))
  if (parsed === undefined) return undefined
  const lines = computeOutputLines(scenario, config)
  const rule = 'An earlier release converted text values such as "3" to numbers, and JSON text to lists and objects.'
  if (lines === undefined) return `${rule} Text now stays text, so the job fails. With the conversion, it succeeds.`
  const at = (lines.length > parsed.length ? lines : parsed).findIndex((_, i) => lines[i] !== parsed[i])
  if (at < 0) return undefined
  return `${rule} Text now stays text, so line ${at + 1} of the output is ${formatLine(lines[at])}. With the conversion, it is ${formatLine(parsed[at])}.`
}

/** Runs the job without the simulation, and returns the lines of its output files, or undefined if the job fails. */
function computeOutputLines(scenario: Scenario, config: MapReduceConfig): string[] | undefined {
  const tasks = runTasksWithoutSimulation(
    settingsOfEachJob(config, pseudocodeMutationsOf(scenario)),
    jobInputFiles(config, scenario.files),
  )
  let next = tasks.next()
  while (!next.done) next = tasks.next()
  return next.value?.flatMap(({ data }) => data.split('\n').slice(0, -1))
}

function formatLine(line: string | undefined): string {
  if (line === undefined) return 'missing'
  const text = decodeUtf8(line).replace('\t', ' ')
  return `“${text.length > MAX_SHOWN_LINE_LENGTH ? `${text.slice(0, MAX_SHOWN_LINE_LENGTH).toWellFormed()}…` : text}”`
}
