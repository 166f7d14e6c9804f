import { Plus } from 'lucide-react'
import { type ReactNode, useId, useRef } from 'react'
import { MAPREDUCE_LIMITS } from '../../../protocols/mapreduce/config.ts'
import {
  PYTHON_JOB_LIMITS,
  type PythonJob,
  type PythonJobFile,
  type PythonProgram,
} from '../../../protocols/mapreduce/recorded/schema.ts'
import { STREAMING_COMMAND_ROLES } from '../../../protocols/mapreduce/streaming/streamingJob.ts'
import { CodeEditor } from '../../../ui/code-editor/CodeEditor.tsx'
import styles from '../../../ui/code-editor/EditorDialog.module.css'
import { CodeFieldHeading, UserManualLink, useScrollToError } from '../../../ui/code-editor/editorParts.tsx'
import { Button } from '../../../ui/controls/Button.tsx'
import { NumberStepper } from '../../../ui/controls/NumberStepper.tsx'
import type { JobDraftUpdater } from '../functions/jobDraft.ts'
import own from './PythonJobEditor.module.css'
import type { PythonScriptError } from './PythonScriptError.ts'
import { createPythonScript, withPythonFields, withPythonProgram, withPythonScript } from './pythonDraft.ts'
import { explainWaitForArguments } from './recognizePython.ts'

const EXPLANATIONS = {
  mapper: 'Reads the input from sys.stdin. Prints a key, a tab and a value on each line.',
  combiner: 'Reads the sorted pairs of one map task, and prints fewer pairs.',
  reducer: 'Reads the pairs from sys.stdin, sorted by key. Prints the output.',
} as const

const PROGRAM_TEXTS = {
  mrjob: {
    heading: 'mrjob program',
    explanation: 'Each step runs as one MapReduce job.',
    argumentsHint:
      'The job’s own options, as on a command line. A file after an option, as in --skip words.txt, is not job input.',
  },
  'MapReduce.py': {
    heading: 'Program for MapReduce.py',
    explanation: 'Each task runs the program with its own part of the data.',
    argumentsHint: 'The contents of sys.argv[1:]. By default, these are the names of the input files.',
  },
} as const

interface PythonJobEditorProps {
  readonly job: PythonJob | PythonProgram
  readonly error: PythonScriptError | undefined
  readonly edit: JobDraftUpdater
}

/** The code, helper files and settings of a job in Python: Hadoop Streaming scripts, or one program. */
export function PythonJobEditor({ job, error, edit }: PythonJobEditorProps) {
  const headingId = useId()
  const section = useRef<HTMLElement>(null)
  const { helpers } = job
  const isProgram = 'kind' in job
  const whyWaiting = isProgram && error === undefined && explainWaitForArguments(job)
  const onChange = (fields: Partial<PythonJob & PythonProgram>, removed?: string) =>
    edit(
      (old) => (old.program ? { ...old, program: { ...old.program, ...fields } } : withPythonFields(old, fields)),
      removed,
    )
  // Adding or removing a file unmounts the clicked button, so move the keyboard focus to this section.
  const addOrRemove: typeof onChange = (fields, removed) => {
    onChange(fields, removed)
    section.current?.focus({ preventScroll: true })
  }
  return (
    <section ref={section} className={styles.column} aria-labelledby={headingId} tabIndex={-1}>
      <div className={styles.row}>
        <h3 id={headingId}>{isProgram ? PROGRAM_TEXTS[job.kind].heading : 'Hadoop Streaming scripts'}</h3>
        <p className={styles.hint}>Paste your code, or drop your scripts and input files here.</p>
      </div>
      {isProgram && (
        <>
          <label className={styles.labeled}>
            Arguments
            <input
              type="text"
              className={own.arguments}
              aria-describedby={`${headingId}-arguments`}
              spellCheck={false}
              autoCapitalize="off"
              value={job.arguments}
              onChange={({ target }) => onChange({ arguments: target.value })}
            />
          </label>
          {whyWaiting && (
            <p className={styles.notice} role="status">
              {whyWaiting}
            </p>
          )}
          <p id={`${headingId}-arguments`} className={styles.hint}>
            {PROGRAM_TEXTS[job.kind].argumentsHint}
          </p>
          <ScriptField
            label="program"
            file={job.file}
            error={error}
            onChange={(text) => {
              const file = { ...job.file, text }
              edit((old) => withPythonProgram(old, file) ?? { ...old, program: { ...(old.program ?? job), file } })
            }}
            onRemove={() => {
              edit((old) => withPythonFields(old, {}), 'Removed the program.')
              section.current?.focus({ preventScroll: true })
            }}
          >
            <p>
              <b>{job.file.name}</b> {PROGRAM_TEXTS[job.kind].explanation}
            </p>
          </ScriptField>
        </>
      )}
      {!isProgram &&
        STREAMING_COMMAND_ROLES.map((role) => {
          const isCombiner = role === 'combiner'
          const script = job[role] ?? (isCombiner ? undefined : createPythonScript(role))
          return (
            script && (
              <ScriptField
                key={role}
                label={role}
                file={script}
                error={error}
                onChange={(text) => edit((old) => withPythonScript(old, role, { ...script, text }))}
                onRemove={isCombiner ? () => addOrRemove({ combiner: undefined }, 'Removed the combiner.') : undefined}
              >
                <p>
                  <b>{script.name}</b> {EXPLANATIONS[role]}
                </p>
              </ScriptField>
            )
          )
        })}
      {helpers.map((file, index) => (
        <ScriptField
          key={`${index} of ${helpers.length}`}
          label={`helper file ${index + 1}`}
          file={file}
          error={error}
          onChange={(text) => onChange({ helpers: helpers.with(index, { ...file, text }) })}
          onRemove={() => addOrRemove({ helpers: helpers.toSpliced(index, 1) }, `Removed the file “${file.name}”.`)}
        >
          <input
            type="text"
            className={own.name}
            aria-label={`Name of helper file ${index + 1}`}
            spellCheck={false}
            autoCapitalize="off"
            value={file.name}
            onChange={({ target }) => onChange({ helpers: helpers.with(index, { ...file, name: target.value }) })}
          />
        </ScriptField>
      ))}
      <div className={styles.settings}>
        <NumberStepper
          label="Mappers"
          title="The wanted number of map tasks. Each input file gets at least one task, so there can be more."
          value={job.mappers}
          max={MAPREDUCE_LIMITS.splits}
          onChange={(mappers) => onChange({ mappers })}
        />
        <NumberStepper
          label="Reducers"
          title={`Each reducer sees only its own keys.${isProgram ? '' : ' With 0 reducers, only the mapper runs.'}`}
          value={job.reducers}
          min={isProgram ? 1 : 0}
          max={MAPREDUCE_LIMITS.reducers}
          onChange={(reducers) => onChange({ reducers })}
        />
        <div className={styles.buttons}>
          {!isProgram && job.combiner === undefined && (
            <Button
              weight="quiet"
              title="The combiner starts as a copy of the reducer"
              onClick={() => addOrRemove({ combiner: createPythonScript('combiner', job.reducer?.text) })}
            >
              <Plus size={15} />
              Add a combiner
            </Button>
          )}
          <Button
            weight="quiet"
            title="Add a module that your scripts import, or a file that they open"
            disabled={helpers.length >= PYTHON_JOB_LIMITS.helpers}
            onClick={() => onChange({ helpers: [...helpers, { name: 'helper.py', text: '' }] })}
          >
            <Plus size={15} />
            Add a helper file
          </Button>
        </div>
      </div>
      {!isProgram && (
        <details className={own.options} open={job.options !== '' || undefined}>
          <summary>Hadoop options</summary>
          <textarea
            aria-label="Hadoop options"
            placeholder="-D stream.num.map.output.key.fields=2"
            rows={4}
            spellCheck={false}
            autoCapitalize="off"
            value={job.options}
            onChange={({ target }) => onChange({ options: target.value })}
          />
          <p className={styles.hint}>
            For a secondary sort or a join, paste the options -D, -partitioner and -cmdenv from your command.{' '}
            <UserManualLink page="streaming">See the supported options</UserManualLink>
          </p>
        </details>
      )}
    </section>
  )
}

interface ScriptFieldProps {
  readonly label: string
  readonly file: PythonJobFile
  /** The job's error, which may belong to another file. */
  readonly error: PythonScriptError | undefined
  onChange(text: string): void
  readonly onRemove: (() => void) | undefined
  /** The heading. */
  readonly children: ReactNode
}

function ScriptField({ label, file, error: anyError, onChange, onRemove, children }: ScriptFieldProps) {
  const error = anyError?.file === file.name ? anyError : undefined
  const message = useScrollToError(error)
  return (
    <div className={styles.function} data-function={label}>
      <CodeFieldHeading label={label} onRemove={onRemove}>
        {children}
      </CodeFieldHeading>
      <div className={own.code}>
        <CodeEditor language="python" label={label} text={file.text} error={error} onChange={onChange} />
      </div>
      {error !== undefined && (
        <div ref={message} className={`${styles.error} ${own.error}`} role="alert">
          {[error.message, ...error.details].map((text) => (
            <p key={text}>{text}</p>
          ))}
        </div>
      )}
    </div>
  )
}
