import { useState } from 'react'
import { createRecord } from '../../../engine/text/collections.ts'
import type { MapReduceScenario } from '../../../protocols/mapreduce/config.ts'
import { getRunOfMainSession } from '../../../store/session/session.ts'
import { CodeEditor } from '../../../ui/code-editor/CodeEditor.tsx'
import { useBackgroundCheckOfCodeDraft } from '../../../ui/code-editor/draftCheck.tsx'
import styles from '../../../ui/code-editor/EditorDialog.module.css'
import { Button } from '../../../ui/controls/Button.tsx'
import { SegmentedControl } from '../../../ui/controls/SegmentedControl.tsx'
import { usePageBox } from '../../../ui/page/pageBox.ts'
import type { TaskCodeEditorProps } from '../../lab.ts'
import { editMapReduceScenario } from '../typedRun.ts'
import { findErrorInJobDraft, type JobDraftError } from './findErrorInJobDraft.ts'
import { JOB_FUNCTION_NAMES_IN_EDITOR } from './functionTemplates.ts'
import { applyDraftToScenario, createJobDraftFromConfig } from './jobDraft.ts'

/** Edits some functions of the first job in the panel of a task. The run changes only when the functions work. */
export function TaskFunctionsEditor({ opened, functions, typedCode, onType }: TaskCodeEditorProps) {
  const scenario = opened.scenario as MapReduceScenario
  const [unstoredCode, setUnstoredCode] = useState<typeof typedCode>()
  const [error, setError] = useState<JobDraftError>()
  const check = useBackgroundCheckOfCodeDraft()
  const names = JOB_FUNCTION_NAMES_IN_EDITOR.filter((name) => functions.includes(name))
  // A page that cannot scroll has space for only one function.
  const hasTabs = usePageBox((box) => box.isFixed) && names.length > 1
  const [tab, setTab] = useState<string>()
  const openName = names.find((name) => name === tab) ?? names[0]
  const [shown, setShown] = useState(scenario)
  // "Try again" and "Show a solution" replace the scenario. A new key would do this too, but would take the focus.
  if (shown !== scenario) {
    setShown(scenario)
    setUnstoredCode(undefined)
    setError(undefined)
  }
  const applied = createJobDraftFromConfig(scenario.config)
  const sources = createRecord(names, (name) => (typedCode ?? unstoredCode)?.[name] ?? applied.jobs[0]?.[name] ?? '')
  const draft = { ...applied, jobs: applied.jobs.map((job, i) => (i === 0 ? { ...job, ...sources } : job)) }
  const edit = (name: string, code: string) => {
    check.cancel()
    if (onType) onType(name, code)
    else setUnstoredCode({ ...sources, [name]: code })
  }
  const applyDraft = (old: MapReduceScenario) => applyDraftToScenario(draft, old, old.title)
  const run = () =>
    check.start(
      (controller) => findErrorInJobDraft(draft, () => applyDraft(scenario), controller),
      (found) => {
        // The scenario may have been replaced during a slow check.
        if (getRunOfMainSession()?.scenario !== scenario) return
        setError(found)
        if (found?.kind === 'function') setTab(found.function)
        if (found === undefined) editMapReduceScenario('functions', applyDraft, opened.cursor)
      },
    )
  const failure = error?.kind === 'function' ? error : undefined
  return (
    <>
      <div data-task-code>
        {hasTabs && (
          <div className={styles.labeled}>
            <SegmentedControl
              label="Function"
              options={Object.fromEntries(names.map((name) => [name, name]))}
              value={openName ?? ''}
              onChange={setTab}
            />
          </div>
        )}
        {names
          .filter((name) => !hasTabs || name === openName)
          .map((name) => (
            <div key={name} className={styles.function}>
              {!hasTabs && <b translate="no">{name}</b>}
              <CodeEditor
                label={name}
                text={sources[name]}
                error={failure?.function === name ? failure : undefined}
                onChange={(code) => edit(name, code)}
              />
            </div>
          ))}
      </div>
      {error && (
        <div className={styles.error} role="alert">
          <p>{error.kind === 'general' ? error.messages.join(' ') : failure?.message}</p>
        </div>
      )}
      <Button weight="solid" onClick={run}>
        {check.isChecking ? 'Running your code…' : names.length > 1 ? 'Run these functions' : 'Run this function'}
      </Button>
    </>
  )
}
