import { useEffect, useEffectEvent, useMemo, useState } from 'react'
import { UserCodeError } from '../../../engine/scenario/userCodeError.ts'
import { SPARK_INPUT_LIMITS } from '../../../protocols/spark/format.ts'
import { DEFAULT_INPUT_FILE_NAME } from '../../../protocols/textInput.ts'
import { ArchivedDraftDropdownItems } from '../../../ui/code-editor/ArchivedDraftDropdownItems.tsx'
import { CodeEditor } from '../../../ui/code-editor/CodeEditor.tsx'
import { detectNonJavaScriptLanguage } from '../../../ui/code-editor/detectNonJavaScriptLanguage.ts'
import { EditorStatusLine, useBackgroundCheckOfCodeDraft } from '../../../ui/code-editor/draftCheck.tsx'
import styles from '../../../ui/code-editor/EditorDialog.module.css'
import { EditorDialog } from '../../../ui/code-editor/EditorDialog.tsx'
import { InputFilesEditor } from '../../../ui/code-editor/InputFilesEditor.tsx'
import {
  appendFileKeepingItsName,
  type InputFileDraft,
  readChosenInputFiles,
} from '../../../ui/code-editor/inputFileDrafts.ts'
import { useCodeDraft } from '../../../ui/code-editor/useCodeDraft.ts'
import { Button } from '../../../ui/controls/Button.tsx'
import { userManualUrl } from '../../../ui/manualUrl.ts'
import type { SparkScenario } from '../typedRun.ts'
import { editSparkScenario } from '../typedRun.ts'
import { findSparkProgramError } from './checkProgram.ts'
import { withChangedSparkConfig } from './editedSparkScenario.ts'
import { type SparkProgramDraft, sparkProgramDraftStore } from './sparkProgramDraftStore.ts'

function listInputFiles({ config, files }: SparkScenario): readonly InputFileDraft[] {
  const { input } = config
  if (input === undefined) return []
  if ('files' in input) return input.files
  return [{ name: DEFAULT_INPUT_FILE_NAME, text: 'text' in input ? input.text : (files?.[input.file] ?? '') }]
}

function applyDraft(scenario: SparkScenario, { program, files }: SparkProgramDraft): SparkScenario {
  if (files === undefined) return withChangedSparkConfig(scenario, { program })
  // Once the input has changed, the scenario is no longer a variant of a built-in lesson, so it loses the lesson's
  // title and key steps.
  const input = files.length > 0 ? { files: [...files] } : { text: '' }
  const { basedOn: _lesson, beats: _keySteps, ...own } = withChangedSparkConfig(scenario, { program, input })
  return { ...own, title: 'Your program and input', summary: '', expect: [] }
}

interface ProgramEditorProps {
  readonly scenario: SparkScenario
  /** Whether to run the draft as soon as the editor opens, so that its error is shown. */
  readonly checksOnOpen?: boolean
  onClose(): void
}

/** The editor for the program and its input files. The run changes only when the edited program works. */
export function ProgramEditorDialog({ scenario, checksOnOpen, onClose }: ProgramEditorProps) {
  const original = scenario.config.program
  const drafts = useCodeDraft(sparkProgramDraftStore, original, { program: original })
  const { draft, earlierDrafts } = drafts
  const [error, setError] = useState<UserCodeError>()
  const [progress, setProgress] = useState('')
  const check = useBackgroundCheckOfCodeDraft()
  const errorMark = useMemo(() => error && { line: error.line }, [error])
  const language = error && detectNonJavaScriptLanguage(draft.program)
  const isEdited = draft.program !== original || draft.files !== undefined

  const edit: typeof drafts.edit = (change, removed) => {
    check.cancel()
    if (removed !== undefined) setError(undefined)
    drafts.edit(change, removed)
  }
  const replace = (next: SparkProgramDraft, removed: string) => {
    if (isEdited) drafts.keepAsEarlier()
    edit(() => next, removed)
  }
  const openFiles = async (chosen: readonly File[]) => {
    const messages = await readChosenInputFiles(chosen, SPARK_INPUT_LIMITS.bytes, (file) =>
      edit((old) => ({ ...old, files: appendFileKeepingItsName(old.files ?? listInputFiles(scenario), file) })),
    )
    if (messages.length > 0) setError(new UserCodeError(messages.join(' ')))
  }
  const run = () => {
    setError(undefined)
    setProgress('')
    check.start(
      (controller) => findSparkProgramError(applyDraft(scenario, draft), controller, setProgress),
      (found) => {
        setError(found)
        if (found !== undefined) return
        drafts.finish(() => editSparkScenario('the program', (old) => applyDraft(old, draft), 0))
        onClose()
      },
    )
  }
  const checkOnOpen = useEffectEvent(() => checksOnOpen && run())
  useEffect(() => queueMicrotask(() => checkOnOpen()), [])

  return (
    <EditorDialog title="Edit the program" onDropFiles={(dropped) => void openFiles(dropped)} onClose={onClose}>
      <div className={styles.body}>
        <section className={styles.column}>
          <div className={styles.row}>
            <h3>Program in JavaScript</h3>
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
            {isEdited && (
              <Button weight="quiet" onClick={() => replace({ program: original }, 'Discarded your changes.')}>
                Discard changes
              </Button>
            )}
          </div>
          <CodeEditor
            label="Program"
            text={draft.program}
            error={errorMark}
            onChange={(program) => edit((old) => ({ ...old, program }))}
          />
          <p className={styles.note}>
            Create an RDD with sc.textFile or sc.parallelize. Only an action (collect, count, reduce or take) starts a
            job. A pair is an array: [key, value].{' '}
            <a href={userManualUrl('spark')} target="_blank" rel="noreferrer">
              All operations
            </a>
          </p>
        </section>
        <InputFilesEditor
          files={draft.files ?? listInputFiles(scenario)}
          maxFiles={SPARK_INPUT_LIMITS.files}
          maxNameLength={SPARK_INPUT_LIMITS.nameCharacters}
          onChange={(files, removed) => edit((old) => ({ ...old, files }), removed)}
          onOpenFiles={(chosen) => void openFiles(chosen)}
        />
      </div>
      <footer className={styles.footer}>
        {error && (
          <div className={styles.error} role="alert">
            <p>{error.line === null ? error.reason : `Error in line ${error.line}: ${error.reason}`}</p>
            {language && <p>This looks like {language}, but the program must be JavaScript.</p>}
          </div>
        )}
        <Button weight="solid" onClick={run}>
          Run this program
        </Button>
        <EditorStatusLine check={check} drafts={drafts}>
          Running your program… {progress}
        </EditorStatusLine>
      </footer>
    </EditorDialog>
  )
}
