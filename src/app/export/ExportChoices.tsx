import { Fragment, type ReactElement, type ReactNode, useEffect, useRef } from 'react'
import { Button } from '../../ui/controls/Button.tsx'
import styles from './ExportDialog.module.css'
import type { ExportFormat } from './exportFormats.ts'
import { useFileExport } from './useFileExport.ts'

/** One row of an export dialog. */
export interface ExportChoice {
  readonly name: string
  readonly hint?: string
  /** Input fields that appear before this row's buttons. */
  readonly options?: ReactNode
  readonly formats: readonly ExportFormat[]
}

interface Props {
  /** The title of the exported item, which becomes the file name. */
  readonly title: string
  readonly choices: readonly ExportChoice[]
  /** Options that apply to several rows. They come first, so that the user sees them before a button. */
  readonly children?: ReactNode
  /** Whether an invalid option prevents the export. */
  readonly isDisabled?: boolean
}

/** The content of an export dialog: a button for each format, and the progress or result of the export. */
export function ExportChoices({ title, choices, children, isDisabled }: Props): ReactElement {
  const { fraction, statusText, start, cancel } = useFileExport(title)
  const isRunning = fraction !== undefined
  const clickedButton = useRef<HTMLElement>(undefined)
  const cancelButton = useRef<HTMLButtonElement>(null)
  // The clicked button is disabled during the export, so it loses the focus. Move the focus to Cancel, and back
  // afterward.
  useEffect(() => {
    const button = isRunning ? cancelButton.current : clickedButton.current
    button?.focus()
  }, [isRunning])
  return (
    <>
      {children}
      <dl className={styles.kinds}>
        {choices.map(({ name, hint, options, formats }) => (
          <Fragment key={name}>
            <dt>
              {name} {hint && <small>{hint}</small>}
            </dt>
            <dd>
              {options}
              {formats.map((format) => (
                <Button
                  key={format.label}
                  data-export={format.extension}
                  disabled={isRunning || isDisabled}
                  onClick={({ currentTarget }) => {
                    clickedButton.current = currentTarget
                    void start(format)
                  }}
                >
                  {format.label}
                </Button>
              ))}
            </dd>
          </Fragment>
        ))}
      </dl>
      <p className={styles.progress} role="status">
        {isRunning ? (
          <>
            <progress value={fraction} aria-label="Export progress" />
            <Button ref={cancelButton} onClick={cancel}>
              Cancel
            </Button>
          </>
        ) : (
          statusText
        )}
      </p>
    </>
  )
}
