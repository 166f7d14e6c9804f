import { findByName } from '../../../engine/text/collections.ts'
import type { MapReduceScenario } from '../../../protocols/mapreduce/config.ts'
import { MAPREDUCE_LIMITS } from '../../../protocols/mapreduce/config.ts'
import { NOTICE_UNTIL_PAGE_CHANGES, showErrorNotice } from '../../../store/notices.ts'
import { type InputFileDraft, readChosenInputFiles } from '../../../ui/code-editor/inputFileDrafts.ts'
import { createJobDraftFromConfig } from '../functions/jobDraft.ts'
import { locateJobDraft } from '../functions/jobDraftStorage.ts'
import { openJobEditor } from '../functions/OnDemandJobEditor.tsx'
import { pythonSourceOf, withOpenedPythonFiles } from './pythonDraft.ts'
import { explainWaitForArguments, findUnusedModules } from './recognizePython.ts'

/**
 * Opens the job editor of the open scenario in Python. Scripts that come with input files are a new job. Scripts alone
 * replace those of the draft, if the draft can use them. The job runs at once if it has the user's own input. Without a mapper, the editor
 * says at once what the files look like.
 */
export async function openPythonJobEditor({ config }: MapReduceScenario, chosen: readonly File[]): Promise<void> {
  const opened: InputFileDraft[] = []
  const errors = await readChosenInputFiles(chosen, MAPREDUCE_LIMITS.bytes, true, (file) => opened.push(file))
  if (errors.length > 0) return void showErrorNotice('Could not open the job', errors, NOTICE_UNTIL_PAGE_CHANGES)
  const location = await locateJobDraft(config)
  if (location === undefined) return
  const { store, id } = location
  const unedited = createJobDraftFromConfig(config)
  const stored = store.read(id)
  if (opened.length === 0) {
    store.write(id, { ...(stored ?? unedited), isPython: true })
    return openJobEditor('edit')
  }
  if (stored !== undefined) store.keepAsEarlier(stored)
  const newJob = withOpenedPythonFiles({ jobs: unedited.jobs }, opened, [])
  const merged = withOpenedPythonFiles(stored ?? unedited, opened, [])
  const isUnrelated = opened.every(({ name }) => findByName(findUnusedModules(pythonSourceOf(merged)), name))
  const draft = newJob.files || isUnrelated ? newJob : merged
  store.write(id, draft)
  const hasInput = (draft.files ?? unedited.isPython) !== undefined
  const { program, python } = draft
  const needsArguments = program !== undefined && explainWaitForArguments(program) !== undefined
  const isUnplaced = program === undefined && !python?.mapper.text
  openJobEditor(isUnplaced || (hasInput && !needsArguments) ? 'run' : 'edit')
}
