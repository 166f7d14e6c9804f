import type { MapInputMode } from '../../../protocols/mapreduce/state.ts'
import { COURSE_JOBS } from '../../../protocols/mapreduce/user-functions/courseJobs.ts'
import { EXAMPLE_JOBS, exampleJobFunctions } from '../../../protocols/mapreduce/user-functions/exampleJobs.ts'
import { draftOfConfig, isSameDraft, type JobEditorDraft } from './jobDraft.ts'

/** An entry of "Start from an example". An example without files runs on the current input. */
export interface DraftExample {
  readonly id: string
  readonly title: string
  readonly draft: JobEditorDraft
}

export function listDraftExamples(mode: MapInputMode): DraftExample[] {
  return [
    ...EXAMPLE_JOBS.map((job) => ({ id: job.id, title: job.title, draft: { jobs: [exampleJobFunctions(job, mode)] } })),
    ...COURSE_JOBS.map(({ id, title, config }) => ({
      id,
      title,
      draft: {
        jobs: draftOfConfig(config).jobs.map((job) => ({ reducers: config.reducers, ...job })),
        files: config.input.files,
        partitioner: config.partitioner,
      },
    })),
  ]
}

/** Returns the example that the draft equals, if the user has not edited it. */
export function findExampleOfDraft(examples: readonly DraftExample[], draft: JobEditorDraft): DraftExample | undefined {
  return examples.find((example) => isSameDraft({ ...example.draft, files: example.draft.files ?? draft.files }, draft))
}
