import { strToU8, zipSync } from 'fflate'
import { useEffect, useEffectEvent, useRef, useState } from 'react'
import { jobsOf } from '../../../protocols/mapreduce/chain/jobs.ts'
import type { MapReduceConfig } from '../../../protocols/mapreduce/config.ts'
import { createHadoopStreamingFiles } from '../../../protocols/mapreduce/hadoop-export/bundle.ts'
import { inputModeOfMapFunction } from '../../../protocols/mapreduce/settings.ts'
import type { UserJobFunctions } from '../../../protocols/mapreduce/state.ts'
import type { JobFunctionName } from '../../../protocols/mapreduce/text/failures.ts'
import { EXAMPLE_JOBS, exampleJobFunctions } from '../../../protocols/mapreduce/user-functions/exampleJobs.ts'
import {
  catchUserFunctionError,
  finishesWithinWorkLimit,
  loadSandbox,
  runFunctionInSandbox,
  UserFunctionError,
} from '../../../protocols/mapreduce/user-functions/sandbox.ts'
import { MAX_WORK_UNITS_ON_MAIN_THREAD } from '../../../sandbox/limits.ts'
import { editScenarioConfig } from '../../../store/session/editConfig.ts'
import { getRunBeingEdited } from '../../../store/session/editScenario.ts'
import { useSession } from '../../../store/session/session.ts'
import { Button } from '../../../ui/controls/Button.tsx'
import { downloadFile } from '../../../ui/dom/download.ts'
import menu from '../controls/Menus.module.css'
import { createJavaScriptEditor } from './codeEditor.ts'
import styles from './JobFunctionsForm.module.css'
import { type JobFunctionsDraft, useJobFunctionsDraft } from './useJobFunctionsDraft.ts'

const NAMES = ['map', 'combine', 'reduce'] as const

const isSameDraft = (a: JobFunctionsDraft, b: JobFunctionsDraft) => NAMES.every((name) => a[name] === b[name])

/**
 * A form for editing the job's functions, with example jobs to start from. Edits affect the run only after the user
 * submits them.
 */
export function JobFunctionsForm({ onDone }: { onDone(): void }) {
  const config = useSession((session) => session.opened?.scenario.config as MapReduceConfig | undefined)
  const inputKind = config !== undefined && inputModeOfMapFunction(config) === 'pairs' ? 'pairs' : 'words'
  const functions = config && jobsOf(config)[0].functions
  const running: JobFunctionsDraft =
    functions === undefined
      ? exampleJobFunctions(EXAMPLE_JOBS[0] as (typeof EXAMPLE_JOBS)[0], inputKind)
      : { combine: '', ...functions }
  const { draft, replaced, update, forget } = useJobFunctionsDraft(config?.job ?? 'wordcount', running)
  const [combiner, setCombiner] = useState(config?.combiner ?? false)
  const [errors, setErrors] = useState<readonly string[]>([])
  if (config === undefined) return null

  const edit = (job: MapReduceConfig['job']) => {
    editScenarioConfig<MapReduceConfig>('functions', { job, combiner })
    onDone()
  }
  const run = async () => {
    const { map, combine, reduce } = draft
    const job: UserJobFunctions = { map, ...(combine.trim() === '' ? {} : { combine }), reduce }
    try {
      await loadSandbox(() => performance.now())
    } catch {
      return setErrors(['The JavaScript interpreter could not be loaded. Check your connection and try again.'])
    }
    const found = validateFunctions(job)
    setErrors(found)
    if (found.length > 0) return
    forget()
    edit(job)
  }
  const ready = EXAMPLE_JOBS.find((job) => isSameDraft(exampleJobFunctions(job, inputKind), draft))
  const choose = (id: string) => {
    const chosen = EXAMPLE_JOBS.find((job) => job.id === id)
    if (chosen === undefined) return update(() => ({ draft: replaced ?? draft }))
    update(() => ({ draft: exampleJobFunctions(chosen, inputKind), replaced: ready === undefined ? draft : replaced }))
  }

  return (
    <div className={`${menu.form} ${styles.form}`}>
      <label>
        <span>Start from an example</span>
        <select value={ready?.id ?? 'own'} onChange={({ target }) => choose(target.value)}>
          {EXAMPLE_JOBS.map(({ id, title }) => (
            <option key={id} value={id}>
              {title}
            </option>
          ))}
          {(ready === undefined || replaced !== undefined) && <option value="own">Your functions</option>}
        </select>
      </label>
      {NAMES.map((name) => (
        <div key={name} className={styles.field}>
          <span>
            <b>{name}</b> {SIGNATURES[inputKind][name]}
          </span>
          <JavaScriptField
            label={name}
            text={draft[name]}
            onChange={(text) => update((old) => ({ ...old, draft: { ...old.draft, [name]: text } }))}
          />
        </div>
      ))}
      <label className={menu.check}>
        <input type="checkbox" checked={combiner} onChange={({ target }) => setCombiner(target.checked)} />
        Use a combiner
      </label>
      {errors.length > 0 && (
        <ul className={styles.faults} role="alert">
          {errors.map((error) => (
            <li key={error}>{error}</li>
          ))}
        </ul>
      )}
      <div className={menu.choices}>
        <Button weight="solid" onClick={() => void run()}>
          Run these functions
        </Button>
        {config.job !== 'wordcount' && <Button onClick={() => edit('wordcount')}>Use the built-in job</Button>}
        <Button
          onClick={downloadHadoopBundle}
          title="Download this job as scripts for Hadoop Streaming or for a local shell"
        >
          Download for Hadoop
        </Button>
      </div>
      {!isSameDraft(draft, running) && (
        <p className={menu.hint}>To include your changes in the download, first choose “Run these functions”.</p>
      )}
    </div>
  )
}

/** Downloads the current job as one ZIP file. */
function downloadHadoopBundle(): void {
  const scenario = getRunBeingEdited()?.scenario
  if (scenario === undefined) return
  const { texts, input } = createHadoopStreamingFiles(scenario)
  const files = {
    ...Object.fromEntries(Object.entries(texts).map(([name, text]) => [name, strToU8(text)])),
    // The input data is already a byte string, so it must not be encoded again.
    ...Object.fromEntries(Object.entries(input).map(([name, data]) => [name, strToU8(data, true)])),
  }
  downloadFile('hadoop-job.zip', 'application/zip', zipSync(files))
}

const FOLD_SIGNATURES = {
  combine: '(key, values) → value, for each map task',
  reduce: '(key, values) → value',
} as const
const SIGNATURES = {
  words: { map: '(file, line) → [[key, value], …]', ...FOLD_SIGNATURES },
  pairs: { map: '(key, value) → [[key, value], …]', ...FOLD_SIGNATURES },
} as const

/**
 * Evaluates the functions without input, and returns an error for each source that cannot be parsed or is not a
 * function.
 */
function validateFunctions(job: UserJobFunctions): string[] {
  return NAMES.flatMap((name: JobFunctionName) => {
    const source = job[name]
    if (source === undefined) return []
    let read: unknown
    // Stop checking a function that takes too long to evaluate, and report no error for it. The run will evaluate it
    // later, in a web worker.
    finishesWithinWorkLimit(MAX_WORK_UNITS_ON_MAIN_THREAD, () => {
      read = catchUserFunctionError(() => runFunctionInSandbox(name, source, []))
    })
    return read instanceof UserFunctionError ? [read.message] : []
  })
}

interface JavaScriptFieldProps {
  label: string
  text: string
  onChange(text: string): void
}

/** An editor field for one JavaScript function. Its content is replaced when the `text` prop changes from outside. */
function JavaScriptField({ label, text, onChange }: JavaScriptFieldProps) {
  const host = useRef<HTMLDivElement>(null)
  const editor = useRef<ReturnType<typeof createJavaScriptEditor>>(undefined)
  const first = useEffectEvent(() => text)
  const changed = useEffectEvent(onChange)

  useEffect(() => {
    const element = host.current
    if (element === null) return
    const view = createJavaScriptEditor(element, label, first(), (now) => changed(now))
    editor.current = view
    // Outside the shadow root, key events do not appear to come from a text field, so the page would treat them as
    // shortcuts.
    const stopShortcuts = (event: KeyboardEvent) => {
      if (event.key !== 'Escape') event.stopPropagation()
    }
    element.addEventListener('keydown', stopShortcuts)
    return () => {
      element.removeEventListener('keydown', stopShortcuts)
      view.destroy()
    }
  }, [label])

  useEffect(() => {
    const view = editor.current
    if (view === undefined || view.state.doc.toString() === text) return
    view.dispatch({ changes: { from: 0, to: view.state.doc.length, insert: text } })
  }, [text])

  return <div ref={host} />
}
