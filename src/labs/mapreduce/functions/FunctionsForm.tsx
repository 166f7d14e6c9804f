import { strToU8, zipSync } from 'fflate'
import { useState } from 'react'
import type { MapReduceConfig } from '../../../protocols/mapreduce/config.ts'
import type { FunctionName } from '../../../protocols/mapreduce/failures.ts'
import { QUICK_FUEL } from '../../../protocols/mapreduce/functions/limits.ts'
import { functionsOf, READY_JOBS } from '../../../protocols/mapreduce/functions/readyJobs.ts'
import {
  applyEach,
  FunctionError,
  finishesWithin,
  loadSandbox,
  orFailure,
} from '../../../protocols/mapreduce/functions/sandbox.ts'
import { mapOf } from '../../../protocols/mapreduce/settings.ts'
import type { OwnJob } from '../../../protocols/mapreduce/state.ts'
import { streamingBundle } from '../../../protocols/mapreduce/streaming/bundle.ts'
import { editedRun, editScenario } from '../../../store/editScenario.ts'
import { useSession } from '../../../store/session.ts'
import { Button } from '../../../ui/Button.tsx'
import { download } from '../../../ui/download.ts'
import menu from '../Menus.module.css'
import { CodeField } from './CodeField.tsx'
import { openEditor } from './codeEditor.ts'
import styles from './FunctionsForm.module.css'
import { type Draft, useDraft } from './useDraft.ts'

const NAMES = ['map', 'combine', 'reduce'] as const

const isSameDraft = (a: Draft, b: Draft) => NAMES.every((name) => a[name] === b[name])

/**
 * A form for editing the job's functions, with example jobs to start from. Edits affect the run only after the user
 * submits them.
 */
export function FunctionsForm({ onDone }: { onDone(): void }) {
  const config = useSession((session) => session.opened?.scenario.config as MapReduceConfig | undefined)
  const how = config !== undefined && mapOf(config) === 'pairs' ? 'pairs' : 'words'
  const running: Draft =
    config === undefined || config.job === 'wordcount'
      ? functionsOf(READY_JOBS[0] as (typeof READY_JOBS)[0], how)
      : { combine: '', ...config.job }
  const { draft, replaced, update, forget } = useDraft(config?.job ?? 'wordcount', running)
  const [combiner, setCombiner] = useState(config?.combiner ?? false)
  const [faults, setFaults] = useState<readonly string[]>([])
  if (config === undefined) return null

  const edit = (job: MapReduceConfig['job']) => {
    editScenario('functions', (old) => ({
      ...old,
      config: { ...(old.config as MapReduceConfig), job, combiner },
    }))
    onDone()
  }
  const run = async () => {
    const { map, combine, reduce } = draft
    const job: OwnJob = { map, ...(combine.trim() === '' ? {} : { combine }), reduce }
    try {
      await loadSandbox(() => performance.now())
    } catch {
      return setFaults(['The JavaScript interpreter could not be loaded. Check your connection and try again.'])
    }
    const found = faultsOf(job)
    setFaults(found)
    if (found.length > 0) return
    forget()
    edit(job)
  }
  const ready = READY_JOBS.find((one) => isSameDraft(functionsOf(one, how), draft))
  const choose = (id: string) => {
    const chosen = READY_JOBS.find((one) => one.id === id)
    if (chosen === undefined) update(() => ({ draft: replaced ?? draft }))
    else update(() => ({ draft: functionsOf(chosen, how), replaced: ready === undefined ? draft : replaced }))
  }

  return (
    <div className={`${menu.form} ${styles.form}`}>
      <label>
        <span>Start from an example</span>
        <select value={ready?.id ?? 'own'} onChange={({ target }) => choose(target.value)}>
          {READY_JOBS.map(({ id, title }) => (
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
            <b>{name}</b> {TAKES[how][name]}
          </span>
          <CodeField
            label={name}
            text={draft[name]}
            open={openEditor}
            onChange={(text) => update((old) => ({ ...old, draft: { ...old.draft, [name]: text } }))}
          />
        </div>
      ))}
      <label className={menu.check}>
        <input type="checkbox" checked={combiner} onChange={({ target }) => setCombiner(target.checked)} />
        Use a combiner
      </label>
      {faults.length > 0 && (
        <ul className={styles.faults} role="alert">
          {faults.map((fault) => (
            <li key={fault}>{fault}</li>
          ))}
        </ul>
      )}
      <div className={menu.choices}>
        <Button weight="solid" onClick={() => void run()}>
          Run these functions
        </Button>
        {config.job !== 'wordcount' && <Button onClick={() => edit('wordcount')}>Use the built-in job</Button>}
        <Button onClick={takeAway} title="Download this job as scripts for Hadoop Streaming or for a local shell">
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
function takeAway(): void {
  const scenario = editedRun()?.scenario
  if (scenario === undefined) return
  const { texts, input } = streamingBundle(scenario)
  const files = {
    ...Object.fromEntries(Object.entries(texts).map(([name, text]) => [name, strToU8(text)])),
    // The input data is already a byte string, so it must not be encoded again.
    ...Object.fromEntries(Object.entries(input).map(([name, data]) => [name, strToU8(data, true)])),
  }
  download('hadoop-job.zip', 'application/zip', zipSync(files))
}

const FOLD = {
  combine: '(key, values) → value, for each map task',
  reduce: '(key, values) → value',
} as const
const TAKES = {
  words: { map: '(file, line) → [[key, value], …]', ...FOLD },
  pairs: { map: '(key, value) → [[key, value], …]', ...FOLD },
} as const

/**
 * Evaluates the functions without input, and returns an error for each source that cannot be parsed or is not a
 * function.
 */
function faultsOf(job: OwnJob): string[] {
  return NAMES.flatMap((name: FunctionName) => {
    const source = job[name]
    if (source === undefined) return []
    let read: unknown
    // A source that is slow to evaluate is left to the run, which evaluates it in a worker.
    finishesWithin(QUICK_FUEL, () => {
      read = orFailure(() => applyEach(name, source, []))
    })
    return read instanceof FunctionError ? [read.message] : []
  })
}
