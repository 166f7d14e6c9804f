import type { MapInputMode } from '../../../protocols/mapreduce/state.ts'
import { COURSE_ASSIGNMENT_JOBS } from '../../../protocols/mapreduce/user-functions/courseJobs.ts'
import { EXAMPLE_JOBS, exampleJobFunctions } from '../../../protocols/mapreduce/user-functions/exampleJobs.ts'
import { createJobDraftFromConfig, isSameJobDraft, type JobEditorDraft } from './jobDraft.ts'

/** An entry of "Start from an example". An example without files runs on the current input. */
export interface JobEditorExample {
  readonly id: string
  readonly title: string
  readonly draft: JobEditorDraft
}

export function listJobEditorExamples(mode: MapInputMode): JobEditorExample[] {
  return [
    ...EXAMPLE_JOBS.map((job) => ({ id: job.id, title: job.title, draft: { jobs: [exampleJobFunctions(job, mode)] } })),
    ...COURSE_ASSIGNMENT_JOBS.map(({ id, title, config }) => ({
      id,
      title,
      draft: {
        jobs: createJobDraftFromConfig(config).jobs.map((job) => ({ reducers: config.reducers, ...job })),
        files: config.input.files,
        partitioner: config.partitioner,
      },
    })),
  ]
}

/** Returns the example that the draft equals, if the user has not edited it. */
export function findExampleMatchingDraft(
  examples: readonly JobEditorExample[],
  draft: JobEditorDraft,
): JobEditorExample | undefined {
  return examples.find((example) =>
    isSameJobDraft({ ...example.draft, files: example.draft.files ?? draft.files }, draft),
  )
}
