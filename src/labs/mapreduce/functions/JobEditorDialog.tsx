import { useEffect, useEffectEvent, useMemo, useState } from 'react'
import { MAPREDUCE_LIMITS } from '../../../protocols/mapreduce/config.ts'
import { useSessionStore } from '../../../store/session/session.ts'
import { EditorStatusLine, useBackgroundCheckOfCodeDraft } from '../../../ui/code-editor/draftCheck.tsx'
import styles from '../../../ui/code-editor/EditorDialog.module.css'
import { EditorDialog } from '../../../ui/code-editor/EditorDialog.tsx'
import { InputFilesEditor } from '../../../ui/code-editor/InputFilesEditor.tsx'
import { appendFileWithValidHdfsName, readChosenInputFiles } from '../../../ui/code-editor/inputFileDrafts.ts'
import { useCodeDraft } from '../../../ui/code-editor/useCodeDraft.ts'
import { Button } from '../../../ui/controls/Button.tsx'
import type { MapReduceScenario } from '../typedRun.ts'
import { editMapReduceConfig, editMapReduceScenario, useMapReduceScenario } from '../typedRun.ts'
import { downloadHadoopJobZip } from './downloadHadoopJobZip.ts'
import { findExampleMatchingDraft, listJobEditorExamples } from './draftExamples.ts'
import { findErrorInJobDraft, type JobDraftError } from './findErrorInJobDraft.ts'
import { JobChainEditor } from './JobChainEditor.tsx'
import { JobExamplePicker } from './JobExamplePicker.tsx'
import {
  applyDraftToScenario,
  createJobDraftFromConfig,
  inputFilesOfScenario,
  isSameJobDraft,
  type JobDraftUpdater,
  type JobEditorDraft,
} from './jobDraft.ts'
import { jobDraftIdOf, loadJobDraftStore } from './jobDraftStorage.ts'

/** The editor for a job's functions and input files. The run changes only when the edited job works. */
export function JobEditorDialog({ onClose }: { onClose(): void }) {
  const scenario = useMapReduceScenario()
  return scenario && <JobEditor key={jobDraftIdOf(scenario.config)} scenario={scenario} onClose={onClose} />
}

function JobEditor({ scenario, onClose }: { scenario: MapReduceScenario; onClose(): void }) {
  const { config } = scenario
  const [store] = useState(loadJobDraftStore)
  const drafts = useCodeDraft(store, jobDraftIdOf(config), createJobDraftFromConfig(config))
  const { draft, earlierDrafts } = drafts
  const [wantedJob, selectJob] = useState(0)
  const [error, setError] = useState<JobDraftError>()
  const check = useBackgroundCheckOfCodeDraft()

  const runningFiles = useMemo(() => inputFilesOfScenario(scenario), [scenario])
  const files = draft.files ?? runningFiles
  const examples = useMemo(() => listJobEditorExamples(files === undefined ? 'pairs' : 'words'), [files])
  const isEdited = !isSameJobDraft(draft, createJobDraftFromConfig(config))

  const edit: JobDraftUpdater = (change, removed) => {
    check.cancel()
    // A function's error stays visible while the user fixes it. Removing part of the draft clears the error, because
    // the error's job index could now refer to another job.
    if (removed !== undefined || error?.kind === 'general') setError(undefined)
    drafts.edit(change, removed)
  }
  const replace = (next: JobEditorDraft, removed?: string) => {
    if (isEdited && findExampleMatchingDraft(examples, draft) === undefined) drafts.keepAsEarlier()
    setError(undefined)
    selectJob(0)
    edit(() => next, removed)
  }
  const openFiles = async (chosen: readonly File[]) => {
    const messages = await readChosenInputFiles(chosen, MAPREDUCE_LIMITS.bytes, (opened) =>
      edit((old) => ({ ...old, files: appendFileWithValidHdfsName(old.files ?? runningFiles ?? [], opened) })),
    )
    if (messages.length > 0) setError({ kind: 'general', messages })
  }

  const applyDraft = (old: MapReduceScenario) =>
    applyDraftToScenario(draft, old, findExampleMatchingDraft(examples, draft)?.title ?? 'Your job')
  /** Calls `onSuccess` if the draft runs without an error. Otherwise, shows the error. */
  const ifDraftWorks = (onSuccess: () => void) => {
    setError(undefined)
    check.start(
      (controller) => findErrorInJobDraft(draft, () => applyDraft(scenario), controller),
      (found) => {
        setError(found)
        if (found === undefined) onSuccess()
        else if (found.kind === 'function') selectJob(found.job)
      },
    )
  }
  const session = useSessionStore()
  // A file or link may hold a job whose code fails. The editor then marks that error at once.
  const showErrorOfRun = useEffectEvent(() => {
    const { opened } = session.getState()
    const failure = opened?.protocol.progress?.userCodeFailure?.(opened.recording.frame(opened.length))
    if (failure !== undefined && !isEdited) ifDraftWorks(() => {})
  })
  useEffect(() => queueMicrotask(() => showErrorOfRun()), [])
  const run = () => {
    // If the input has changed, the new run restarts at step 0, because its steps are unrelated to those of the old
    // run.
    drafts.finish(() => editMapReduceScenario('functions', applyDraft, draft.files === undefined ? undefined : 0))
    onClose()
  }
  const download = () =>
    isEdited ? ifDraftWorks(() => downloadHadoopJobZip(applyDraft(scenario))) : downloadHadoopJobZip(scenario)
  const restoreBuiltInJob = () => {
    editMapReduceConfig('functions', { job: 'wordcount' })
    onClose()
  }

  return (
    <EditorDialog title="Edit the job" onDropFiles={(dropped) => void openFiles(dropped)} onClose={onClose}>
      <div className={styles.body}>
        <div className={styles.examples}>
          <JobExamplePicker examples={examples} draft={draft} earlierDrafts={earlierDrafts} onChoose={replace} />
          {isEdited && (
            <Button
              weight="quiet"
              title="Return to the functions and files of the current run"
              onClick={() => replace(createJobDraftFromConfig(config), 'Discarded your changes.')}
            >
              Discard changes
            </Button>
          )}
          {config.job !== 'wordcount' && (
            <Button weight="quiet" onClick={restoreBuiltInJob}>
              Use the built-in job
            </Button>
          )}
        </div>
        <JobChainEditor
          draft={draft}
          selected={Math.min(wantedJob, draft.jobs.length - 1)}
          firstInput={files === undefined ? 'pairs' : 'files'}
          defaultReducers={config.reducers}
          error={error?.kind === 'function' ? error : undefined}
          edit={edit}
          onSelect={selectJob}
        />
        <InputFilesEditor
          files={files}
          maxFiles={MAPREDUCE_LIMITS.files}
          onChange={(edited, removed) => edit((old) => ({ ...old, files: edited }), removed)}
          onOpenFiles={(chosen) => void openFiles(chosen)}
        />
      </div>
      <footer className={styles.footer}>
        {error?.kind === 'general' && (
          <div className={styles.error} role="alert">
            {error.messages.map((message) => (
              <p key={message}>{message}</p>
            ))}
          </div>
        )}
        <Button weight="solid" onClick={() => ifDraftWorks(run)}>
          Run these functions
        </Button>
        <Button onClick={download} title="Download this job as scripts for Hadoop Streaming or for a local shell">
          Download for Hadoop
        </Button>
        <EditorStatusLine check={check} drafts={drafts}>
          Running your functions…
        </EditorStatusLine>
      </footer>
    </EditorDialog>
  )
}
