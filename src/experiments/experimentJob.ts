import { thrownErrorMessage } from '../engine/text/errorMessage.ts'
import type { Experiment, ExperimentResult, ParameterValues } from './experiment.ts'

/** The work for one web worker: a single run of an experiment, or all points of a sweep in sequence. */
export interface ExperimentJob {
  readonly experiment: string
  /** The validated parameter values for each run. */
  readonly points: readonly ParameterValues[]
  /** The base URL of the built-in texts, for experiments that read a file. */
  readonly folder?: string
}

/** A message from a running job. `done` or `failed` is always the last report. */
export type ExperimentJobReport =
  /** The fraction of the whole job that is done, from 0 to 1. */
  | { readonly kind: 'progress'; readonly share: number }
  /** The result for one point. Results arrive in the order of the points. */
  | { readonly kind: 'result'; readonly result: ExperimentResult }
  | { readonly kind: 'done' }
  | { readonly kind: 'failed'; readonly why: string }

/** Runs a job and reports its progress and results. It never rejects, because errors become `failed` reports. */
export async function runExperimentJob(
  job: ExperimentJob,
  load: (name: string) => Promise<Experiment | undefined>,
  report: (report: ExperimentJobReport) => void,
): Promise<void> {
  try {
    const experiment = await load(job.experiment)
    if (experiment === undefined) throw new Error(`There is no experiment named ${job.experiment}`)
    const count = job.points.length
    for (const [i, values] of job.points.entries()) {
      const result = await experiment.run(values, {
        progress: (share) => report({ kind: 'progress', share: (i + share) / count }),
        cancelled: () => false,
        read: (file) => fetchBuiltInText(file, job.folder),
      })
      report({ kind: 'result', result })
      report({ kind: 'progress', share: (i + 1) / count })
    }
    report({ kind: 'done' })
  } catch (error) {
    report({ kind: 'failed', why: thrownErrorMessage(error) })
  }
}

/** Fetches a text that ships with the app, such as `texts/declaration.txt`. */
async function fetchBuiltInText(file: string, folder: string | undefined): Promise<string> {
  const response = /^texts\/[a-z0-9-]+\.txt$/.test(file) ? await fetch(new URL(file, folder)) : undefined
  if (response?.ok !== true) throw new Error(`${file} is not one of the built-in text files`)
  return response.text()
}
