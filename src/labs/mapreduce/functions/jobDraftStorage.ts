import * as v from 'valibot'
import type { MapReduceConfig } from '../../../protocols/mapreduce/config.ts'
import { prerecordedJobOf, pythonProgramSchema } from '../../../protocols/mapreduce/recorded/schema.ts'
import { CodeDraftStore, draftFilesSchema } from '../../../store/drafts/CodeDraftStore.ts'
import { DraftStore } from '../../../store/drafts/DraftStore.ts'
import { isSameJobDraft, type JobEditorDraft } from './jobDraft.ts'

const optionalText = v.exactOptional(v.string())
const optionalCount = v.exactOptional(v.pipe(v.number(), v.integer(), v.minValue(1)))
const jobFields = v.object({
  name: optionalText,
  map: v.string(),
  combine: optionalText,
  reduce: v.string(),
  partition: optionalText,
  compare: optionalText,
  reducers: optionalCount,
  repeat: optionalCount,
})
const fileFields = draftFilesSchema.item
const pythonFields = v.object({
  mapper: fileFields,
  combiner: v.optional(fileFields),
  reducer: v.optional(fileFields),
  helpers: draftFilesSchema,
  mappers: v.number(),
  reducers: v.number(),
  options: v.string(),
})
const programFields = v.object({
  ...v.pick(pythonFields, ['helpers', 'mappers', 'reducers']).entries,
  kind: pythonProgramSchema.entries.kind,
  file: fileFields,
  arguments: v.string(),
})
const draftFields = v.object({
  jobs: v.pipe(v.array(jobFields), v.minLength(1)),
  files: v.optional(draftFilesSchema),
  partitioner: v.optional(v.picklist(['hash', 'text', 'firstLetter'])),
  isCombinerOff: v.optional(v.boolean()),
  python: v.optional(pythonFields),
  program: v.optional(programFields),
  isPython: v.optional(v.boolean()),
})

const jobDrafts = new CodeDraftStore<JobEditorDraft>('job', draftFields)

/** Earlier releases stored all drafts in one list of `[id, draft]`. The id of an earlier draft was `earlier TIME`. */
const legacyList = new DraftStore('jobDrafts', v.parser(v.array(v.tuple([v.string(), v.unknown()]))))

/** Returns the drafts of the job editor, including those that an earlier release stored. */
export function loadJobDraftStore(): CodeDraftStore<JobEditorDraft> {
  const entries = legacyList.read('')
  if (entries === undefined) return jobDrafts
  const isSaved = entries.map(([id, draft]) => {
    if (!v.is(draftFields, draft)) return true
    if (id.startsWith('earlier ')) return jobDrafts.keepAsEarlier(draft, Number(id.slice('earlier '.length)) || 0)
    const newer = jobDrafts.read(id)
    if (newer !== undefined && !isSameJobDraft(newer, draft)) return jobDrafts.keepAsEarlier(draft)
    jobDrafts.write(id, draft)
    return jobDrafts.findUnsavedPart(id) === undefined
  })
  if (isSaved.every(Boolean)) legacyList.delete('')
  return jobDrafts
}

/** The id of a Python job uses its checksum, because its recording is too long for a storage key. */
export function jobDraftIdOf({ job, input }: MapReduceConfig): string {
  const { python, program } = prerecordedJobOf({ job }) ?? {}
  return JSON.stringify([(python ?? program)?.checksum ?? job, input !== undefined && 'pairs' in input])
}
