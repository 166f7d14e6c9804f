import { useEffect, useMemo, useRef } from 'react'
import type { JobFunctionName } from '../../../protocols/mapreduce/text/failures.ts'
import { CodeEditor } from '../../../ui/code-editor/CodeEditor.tsx'
import { detectNonJavaScriptLanguage } from '../../../ui/code-editor/detectNonJavaScriptLanguage.ts'
import styles from '../../../ui/code-editor/EditorDialog.module.css'
import { Button } from '../../../ui/controls/Button.tsx'
import { userManualUrl } from '../../../ui/manualUrl.ts'
import type { JobFunctionError } from './findErrorInJobDraft.ts'

interface FunctionFieldProps {
  readonly name: JobFunctionName
  readonly explanation: string
  readonly code: string
  readonly error: JobFunctionError | undefined
  onChange(code: string): void
  /** Removes the function from the job. Undefined for map and reduce, which every job needs. */
  readonly onRemove?: (() => void) | undefined
}

/** The editor of one function, with its explanation and its error. */
export function JobFunctionEditor({ name, explanation, code, error, onChange, onRemove }: FunctionFieldProps) {
  const language = useMemo(() => detectNonJavaScriptLanguage(code), [code])
  const messages = useRef<HTMLDivElement>(null)
  useEffect(() => {
    if (error !== undefined) messages.current?.scrollIntoView({ block: 'center' })
  }, [error])
  return (
    <div className={styles.function} data-function={name}>
      <div className={styles.row}>
        <p>
          <b>{name}</b> {explanation}
        </p>
        {onRemove && (
          <Button weight="quiet" aria-label={`Remove ${name}`} onClick={onRemove}>
            Remove
          </Button>
        )}
      </div>
      <CodeEditor label={name} text={code} error={error} onChange={onChange} />
      <div ref={messages} className={styles.messages}>
        {language !== undefined && (
          <p className={styles.note} role="status">
            This looks like {language}, but the page runs only JavaScript. To run your program and step through it, use
            the command{' '}
            <a href={userManualUrl('streaming')} target="_blank" rel="noreferrer">
              clusterscope streaming
            </a>{' '}
            on your computer.
          </p>
        )}
        {error !== undefined && (
          <div className={styles.error} role="alert">
            {/* For code in another language, a detailed JavaScript syntax error would only confuse the user. */}
            <p>
              {language !== undefined && error.record === undefined
                ? `The ${name} function is not valid JavaScript.`
                : error.message}
            </p>
            {error.record !== undefined && (
              <p>
                {error.record.label} <code>{error.record.text}</code>
              </p>
            )}
          </div>
        )}
      </div>
    </div>
  )
}
