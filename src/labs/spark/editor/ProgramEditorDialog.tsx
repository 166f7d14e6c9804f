import { useEffect, useEffectEvent, useMemo, useState } from 'react'
import { UserCodeError } from '../../../engine/scenario/userCodeError.ts'
import type { SparkScenario } from '../../../protocols/spark/config.ts'
import { SPARK_INPUT_LIMITS } from '../../../protocols/spark/format.ts'
import { formatProgramPosition } from '../../../protocols/spark/python/notebook.ts'
import {
  detectSparkProgramLanguage,
  type SparkProgramLanguage,
} from '../../../protocols/spark/python/programLanguage.ts'
import { printedOutputOf, recordedRunOf } from '../../../protocols/spark/python/recording.ts'
import type { PysparkRecording } from '../../../protocols/spark/python/recordingField.ts'
import { PYTHON_MISSING_MESSAGE } from '../../../sandbox/python/pythonLimits.ts'
import { revealPane } from '../../../store/sidebar.ts'
import { ArchivedDraftDropdownItems } from '../../../ui/code-editor/ArchivedDraftDropdownItems.tsx'
import { CodeEditor } from '../../../ui/code-editor/CodeEditor.tsx'
import { detectNonJavaScriptLanguage } from '../../../ui/code-editor/detectNonJavaScriptLanguage.ts'
import { EditorStatusLine, useBackgroundCheckOfCodeDraft } from '../../../ui/code-editor/draftCheck.tsx'
import styles from '../../../ui/code-editor/EditorDialog.module.css'
import { EditorDialog } from '../../../ui/code-editor/EditorDialog.tsx'
import { CannotRunNotice, UserManualLink } from '../../../ui/code-editor/editorParts.tsx'
import { InputFilesEditor } from '../../../ui/code-editor/InputFilesEditor.tsx'
import { useCodeDraft } from '../../../ui/code-editor/useCodeDraft.ts'
import { Button } from '../../../ui/controls/Button.tsx'
import { editSparkScenario } from '../typedRun.ts'
import { runSparkDraft, type UnrecordedDraft } from './checkProgram.ts'
import { ProgramLanguageChoice, useSparkLessonLanguage } from './ProgramLanguageChoice.tsx'
import { ProgramResults } from './ProgramResults.tsx'
import {
  addFilesToSparkDraft,
  applySparkDraft,
  argumentsOfSparkDraft,
  createSparkDraftIn,
  createSparkWordCountDraft,
  languageOfSparkDraft,
  listSparkInputFiles,
} from './programDraft.ts'
import { readProgramFiles } from './readProgramFiles.ts'
import { type SparkProgramDraft, sparkProgramDraftStore } from './sparkProgramDraftStore.ts'

const HINTS = {
  javascript:
    'Create an RDD with sc.textFile or sc.parallelize. Only an action, such as collect or count, starts a job. A pair is an array: [key, value].',
  python: `Paste a PySpark program that uses RDDs, or drop its .py or .ipynb file here. A notebook can also start mrjob jobs. The variable sc already exists.${import.meta.env.IS_SINGLE_FILE ? '' : ' Python runs in your browser.'}`,
}

function hasResults(recording: PysparkRecording): boolean {
  const { writtenFiles, warnings } = recordedRunOf(recording)
  return printedOutputOf(recording) !== '' || writtenFiles !== undefined || warnings.length > 0
}

interface ProgramEditorProps {
  readonly scenario: SparkScenario
  /** Whether to run the draft as soon as the editor opens, so that its error is shown. */
  readonly checksOnOpen?: boolean
  /** The files that the user dropped on the page, which the editor opens at once. */
  readonly droppedFiles?: readonly File[]
  onClose(): void
}

/** The editor for the program and its input files. The run changes only when the edited program works. */
export function ProgramEditorDialog({ scenario, checksOnOpen, droppedFiles, onClose }: ProgramEditorProps) {
  const lessonLanguage = useSparkLessonLanguage()
  const unedited = (createSparkDraftIn(lessonLanguage, scenario) ??
    createSparkDraftIn(scenario.config.recording ? 'python' : 'javascript', scenario)) as SparkProgramDraft
  const drafts = useCodeDraft(sparkProgramDraftStore, scenario.config.program, unedited)
  const { draft, earlierDrafts } = drafts
  const [failure, setFailure] = useState<UnrecordedDraft & { readonly program: string }>()
  const error = failure?.error
  const [reason, ...advice] = error?.reason.split('\n') ?? []
  const check = useBackgroundCheckOfCodeDraft()
  const errorMark = useMemo(() => error && { line: error.line }, [error])
  const language = languageOfSparkDraft(draft)
  const isPythonMissing = import.meta.env.IS_SINGLE_FILE && language === 'python'
  const otherLanguage = error && language === 'javascript' && detectNonJavaScriptLanguage(draft.program)
  const files = draft.files ?? listSparkInputFiles(scenario)
  const args = language === 'python' ? argumentsOfSparkDraft(draft, files) : undefined
  const isProgramEdited = draft.program !== createSparkDraftIn(language, scenario)?.program
  const isEdited = isProgramEdited || draft.files !== undefined
  const { recording } = scenario.config
  const recorded = recording && !isEdited && { ...recordedRunOf(recording), output: printedOutputOf(recording) }
  const results = failure ? failure.results : recorded
  // The positions in messages refer to the program as it was when it ran.
  const { program: lastProgram } = failure ?? draft

  const edit: typeof drafts.edit = (change, removed) => {
    check.cancel()
    if (removed !== undefined) setFailure(undefined)
    drafts.edit(change, removed)
  }
  const replace = (next: SparkProgramDraft, removed: string) => {
    if (isEdited) drafts.keepAsEarlier()
    edit(() => next, removed)
  }
  const changeProgram = (program: string) =>
    edit((old) => {
      // Only a paste changes the language, because the new editor would take the focus from a user who is typing.
      const isPasted = Math.abs(program.length - old.program.length) > 1
      const next = (isPasted && detectSparkProgramLanguage(program)) || language
      return { ...old, program, ...(languageOfSparkDraft({ ...old, program }) !== next && { language: next }) }
    })
  const changeLanguage = (chosen: SparkProgramLanguage) => {
    if (chosen === language) return
    setFailure(undefined)
    if (isProgramEdited && detectSparkProgramLanguage(draft.program) !== language)
      return edit((old) => ({ ...old, language: chosen }))
    const next = { ...(createSparkDraftIn(chosen, scenario) ?? createSparkWordCountDraft(chosen)), files: draft.files }
    if (isProgramEdited) replace(next, 'Your program is now an earlier draft.')
    else edit(() => next)
  }
  const deleteDraft = () => {
    check.cancel()
    setFailure(undefined)
    drafts.deleteEarlier?.()
  }
  const openFiles = async (chosen: readonly File[]) => {
    const { program, others, problems } = await readProgramFiles(chosen, language === 'python')
    if (program && isEdited) drafts.keepAsEarlier()
    setFailure(undefined)
    if (program || others.length > 0) edit((old) => addFilesToSparkDraft(scenario, old, program, others))
    if (problems.length > 0) setFailure({ error: new UserCodeError(problems.join(' ')), program: draft.program })
  }
  const run = () => {
    setFailure(undefined)
    check.start(
      (controller, onProgress) => runSparkDraft(scenario, draft, controller, onProgress),
      (outcome) => {
        if (!('recording' in outcome)) return setFailure({ ...outcome, program: draft.program })
        drafts.finish(() =>
          editSparkScenario('the program', (old) => applySparkDraft(old, draft, outcome.recording), 0),
        )
        // Only the State panel shows the whole output, the written files and the warnings.
        if (outcome.recording && hasResults(outcome.recording)) revealPane('State')
        onClose()
      },
    )
  }
  // Python runs only when the user asks for it.
  const start = useEffectEvent(() => {
    if (droppedFiles?.length === 0) changeLanguage('python')
    else if (droppedFiles !== undefined) void openFiles(droppedFiles)
    else if (checksOnOpen && language === 'javascript') run()
  })
  useEffect(() => queueMicrotask(() => start()), [])

  return (
    <EditorDialog title="Edit the program" onDropFiles={(dropped) => void openFiles(dropped)} onClose={onClose}>
      <div className={styles.body}>
        <section className={styles.column}>
          <div className={styles.row}>
            <h3>Program</h3>
            <ProgramLanguageChoice value={language} onChange={changeLanguage} />
            {earlierDrafts.length > 0 && (
              <select
                aria-label="Your earlier drafts"
                value=""
                onChange={({ target }) =>
                  replace(earlierDrafts[Number(target.value)]?.draft ?? draft, 'Restored the draft.')
                }
              >
                <option value="">Your earlier drafts…</option>
                <ArchivedDraftDropdownItems drafts={earlierDrafts} />
              </select>
            )}
            {drafts.deleteEarlier && (
              <Button weight="quiet" title="Delete this draft from your earlier drafts" onClick={deleteDraft}>
                Delete draft
              </Button>
            )}
            {isEdited && (
              <Button weight="quiet" onClick={() => replace(unedited, 'Discarded your changes.')}>
                Discard changes
              </Button>
            )}
          </div>
          <CodeEditor
            label="Program"
            text={draft.program}
            error={errorMark}
            language={language}
            onChange={changeProgram}
          />
          {args !== undefined && (
            <label className={styles.labeled}>
              Arguments
              <input
                type="text"
                size={40}
                spellCheck={false}
                autoCapitalize="off"
                value={args}
                onChange={({ target }) => edit((old) => ({ ...old, arguments: target.value }))}
              />
            </label>
          )}
          {results && (
            <ProgramResults
              program={lastProgram}
              results={results}
              scrollsIntoView={!!failure && (failure.error?.line ?? null) === null}
            />
          )}
          <p className={styles.note}>
            {HINTS[language]} <UserManualLink page="spark">All operations</UserManualLink>
          </p>
        </section>
        <InputFilesEditor
          files={files}
          maxFiles={SPARK_INPUT_LIMITS.files}
          maxNameLength={SPARK_INPUT_LIMITS.nameCharacters}
          onChange={(files, removed) => edit((old) => ({ ...old, files }), removed)}
          onOpenFiles={(chosen) => void openFiles(chosen)}
        />
      </div>
      <footer className={styles.footer}>
        {error && (
          <div className={styles.error} role="alert">
            <p>
              {error.line === null ? reason : `Error in ${formatProgramPosition(lastProgram, error.line)}: ${reason}`}
            </p>
            {advice.length > 0 && <p className={styles.advice}>{advice.join('\n')}</p>}
            {otherLanguage && <p>This looks like {otherLanguage}, but the chosen language is JavaScript.</p>}
          </div>
        )}
        {failure?.whyNotRecorded && (
          <p className={styles.notice} role="alert">
            The program finished, but its steps were not recorded. {failure.whyNotRecorded}
            {results && results.output === '' && !results.writtenFiles && ' To see a result, print it.'}
          </p>
        )}
        {failure && !error && !failure.whyNotRecorded && (
          <p className={styles.note} role="status">
            The notebook finished. Its output and its jobs are below the program.
          </p>
        )}
        {isPythonMissing && <CannotRunNotice reason={PYTHON_MISSING_MESSAGE} />}
        <Button weight="solid" disabled={isPythonMissing} onClick={run}>
          Run this program
        </Button>
        <EditorStatusLine check={check} drafts={drafts}>
          Running your program…
        </EditorStatusLine>
      </footer>
    </EditorDialog>
  )
}
