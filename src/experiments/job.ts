import type { Experiment, ExperimentResult, Values } from './experiment.ts'

/** Work for a thread of its own: one run of an experiment, or the points of a sweep one after the other. */
export interface Job {
  readonly experiment: string
  /** The values of each run; they were checked. */
  readonly points: readonly Values[]
  /** The address of the folder with the page's texts, for experiments that read one. */
  readonly folder?: string
}

/** What is said of a job while it is done. After `done` and `failed` nothing more comes. */
export type Report =
  /** How much of the whole job is done, 0..1. */
  | { readonly kind: 'progress'; readonly share: number }
  /** A point's result; they come in the order of the points. */
  | { readonly kind: 'result'; readonly result: ExperimentResult }
  | { readonly kind: 'done' }
  | { readonly kind: 'failed'; readonly why: string }

/** Does a job and reports on it. Never rejects: what goes wrong is a report too. */
export async function runJob(
  job: Job,
  load: (name: string) => Promise<Experiment | undefined>,
  report: (report: Report) => void,
): Promise<void> {
  try {
    const experiment = await load(job.experiment)
    if (experiment === undefined) throw new Error(`There is no experiment named ${job.experiment}`)
    const count = job.points.length
    for (const [i, values] of job.points.entries()) {
      const result = await experiment.run(values, {
        progress: (share) => report({ kind: 'progress', share: (i + share) / count }),
        cancelled: () => false,
        read: (file) => textOfPage(file, job.folder),
      })
      report({ kind: 'result', result })
      report({ kind: 'progress', share: (i + 1) / count })
    }
    report({ kind: 'done' })
  } catch (error) {
    report({ kind: 'failed', why: error instanceof Error ? error.message : String(error) })
  }
}

/** A text that comes with the page, such as `texts/declaration.txt`. */
async function textOfPage(file: string, folder: string | undefined): Promise<string> {
  const response = /^texts\/[a-z0-9-]+\.txt$/.test(file) ? await fetch(new URL(file, folder)) : undefined
  if (response?.ok !== true) throw new Error(`${file} is not one of the built-in text files`)
  return response.text()
}
