import { useEffect, useMemo, useRef, useState } from 'react'
import type { Scenario } from '../../../engine/scenario/scenario.ts'
import { UserCodeError } from '../../../engine/scenario/userCodeError.ts'
import type { SparkConfig } from '../../../protocols/spark/config.ts'
import { SPARK_INPUT_LIMITS } from '../../../protocols/spark/format.ts'
import { editScenario, getRunBeingEdited } from '../../../store/session/editScenario.ts'
import { formatLink } from '../../../store/url/link.ts'
import { CodeEditor } from '../../../ui/code-editor/CodeEditor.tsx'
import { detectOtherLanguage } from '../../../ui/code-editor/detectOtherLanguage.ts'
import styles from '../../../ui/code-editor/EditorDialog.module.css'
import { EditorDialog } from '../../../ui/code-editor/EditorDialog.tsx'
import { InputFilesEditor } from '../../../ui/code-editor/InputFilesEditor.tsx'
import { type InputFileDraft, readChosenInputFiles, withInputFile } from '../../../ui/code-editor/inputFileDrafts.ts'
import { Button } from '../../../ui/controls/Button.tsx'
import { userManualUrl } from '../../../ui/manualUrl.ts'
import { findSparkProgramError } from './checkProgram.ts'
import { withSparkConfig } from './editedSparkScenario.ts'
import { loadProgramDraft, type ProgramDraft, saveProgramDraft } from './programDrafts.ts'

function listInputFiles({ config, files }: Scenario): readonly InputFileDraft[] {
  const { input } = config as SparkConfig
  if (input === undefined) return []
  if ('files' in input) return input.files
  return withInputFile([], { name: 'input', text: 'text' in input ? input.text : (files?.[input.file] ?? '') })
}

function applyDraft(scenario: Scenario, { program, files }: ProgramDraft): Scenario {
  if (files === undefined) return withSparkConfig(scenario, { program })
  // With other input, the run is no longer a variant of a lesson.
  const input = files.length > 0 ? { files } : { text: '' }
  const { basedOn: _lesson, beats: _keySteps, ...own } = withSparkConfig(scenario, { program, input })
  return { ...own, title: 'Your program and input', summary: '', expect: [] }
}

/** Whether the page's URL holds the open run. A scenario with a large input does not fit. */
function isOpenRunInUrl(): boolean {
  const run = getRunBeingEdited()
  return (
    run !== undefined &&
    formatLink({ source: run.source, scenario: run.scenario, tree: { branches: [] }, branch: 0, cursor: 0 }) !==
      undefined
  )
}

/** The editor for the program and its input files. The run changes only when the edited program works. */
export function ProgramEditorDialog({ scenario, onClose }: { scenario: Scenario; onClose(): void }) {
  const original = (scenario.config as SparkConfig).program
  const readDraft = (): ProgramDraft => loadProgramDraft(original) ?? { program: original }
  const [draft, setDraft] = useState(readDraft)
  const [isStored, setStored] = useState(true)
  const [removal, setRemoval] = useState<{ readonly message: string; readonly before: ProgramDraft }>()
  const [error, setError] = useState<UserCodeError>()
  const [isChecking, setChecking] = useState(false)
  const check = useRef<AbortController>(undefined)
  useEffect(() => () => check.current?.abort(), [])
  const errorMark = useMemo(() => error && { line: error.line }, [error])
  const language = error && detectOtherLanguage(draft.program)
  const isEdited = ({ program, files }: ProgramDraft) => program !== original || files !== undefined

  const cancelCheck = () => {
    check.current?.abort()
    setChecking(false)
  }
  const edit = (next: ProgramDraft, removed?: string) => {
    cancelCheck()
    setStored(saveProgramDraft(original, isEdited(next) ? next : undefined))
    setRemoval(removed === undefined ? undefined : { message: removed, before: draft })
    if (removed !== undefined) setError(undefined)
    setDraft(next)
  }
  const openFiles = async (chosen: readonly File[]) => {
    const messages = await readChosenInputFiles(chosen, SPARK_INPUT_LIMITS.bytes, (file) => {
      // `draft` can be outdated, because the user may have typed while the file was loading.
      const latest = readDraft()
      edit({ ...latest, files: withInputFile(latest.files ?? listInputFiles(scenario), file) })
    })
    if (messages.length > 0) setError(new UserCodeError(messages.join(' ')))
  }
  const run = async () => {
    cancelCheck()
    check.current = new AbortController()
    const { signal } = check.current
    setError(undefined)
    setChecking(true)
    const found = await findSparkProgramError(applyDraft(scenario, draft), signal)
    if (signal.aborted) return
    setChecking(false)
    setError(found)
    if (found !== undefined) return
    editScenario('the program', (old) => applyDraft(old, draft), 0)
    if (getRunBeingEdited()?.scenario !== scenario && isOpenRunInUrl()) saveProgramDraft(original, undefined)
    onClose()
  }

  return (
    <EditorDialog title="Edit the program" onDropFiles={(dropped) => void openFiles(dropped)} onClose={onClose}>
      <div className={styles.body}>
        <section className={styles.column}>
          <div className={styles.row}>
            <h3>Program in JavaScript</h3>
            {isEdited(draft) && (
              <Button weight="quiet" onClick={() => edit({ program: original }, 'Discarded your changes.')}>
                Discard changes
              </Button>
            )}
          </div>
          <CodeEditor
            label="Program"
            text={draft.program}
            error={errorMark}
            onChange={(program) => edit({ ...draft, program })}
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
          onChange={(files, removed) => edit({ ...draft, files: [...files] }, removed)}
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
        <Button weight="solid" onClick={() => void run()}>
          Run this program
        </Button>
        <p className={styles.status} role="status">
          {isChecking ? (
            <>
              Running your program… <Button onClick={cancelCheck}>Cancel</Button>
            </>
          ) : removal ? (
            <>
              {removal.message} <Button onClick={() => edit(removal.before)}>Undo</Button>
            </>
          ) : (
            !isStored && 'The browser cannot store this draft. Run it before you reload the page.'
          )}
        </p>
      </footer>
    </EditorDialog>
  )
}
