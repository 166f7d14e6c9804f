import { Component, type ReactNode } from 'react'
import { thrownErrorMessage } from '../../engine/text/errorMessage.ts'
import { Button } from '../../ui/controls/Button.tsx'
import { formatAppUrl } from '../routing/appCopy.ts'
import { getCurrentLink, IS_OPENED_FROM_DISK } from '../routing/currentLink.ts'
import styles from './ErrorBoundary.module.css'

interface State {
  readonly error: unknown
  readonly copied: 'no' | 'yes' | 'refused'
}

/**
 * Catches rendering errors. Shows the error, a link to the current step, and options to reload or go to the start page.
 */
export class ErrorBoundary extends Component<{ readonly children: ReactNode; readonly fallback?: ReactNode }, State> {
  override state: State = { error: undefined, copied: 'no' }

  static getDerivedStateFromError(error: unknown): Partial<State> {
    // Code can throw null or undefined, which must still count as an error.
    return { error: error ?? new Error('Unknown error') }
  }

  override render(): ReactNode {
    const { error, copied } = this.state
    if (error === undefined) return this.props.children
    if (this.props.fallback) return this.props.fallback
    const details = formatErrorDetails(error)
    const copy = () => {
      navigator.clipboard.writeText(details).then(
        () => this.setState({ copied: 'yes' }),
        () => this.setState({ copied: 'refused' }),
      )
    }
    return (
      <main className={styles.page}>
        <h1>Something went wrong</h1>
        <p role="alert">
          Clusterscope stopped because of an error: {formatErrorMessage(error)}. Reload the page to return to the step
          that you were viewing.
        </p>
        <p className={styles.buttons}>
          <Button weight="solid" onClick={() => location.reload()}>
            Reload
          </Button>
          <Button onClick={copy}>{copied === 'yes' ? 'Copied' : 'Copy details'}</Button>
        </p>
        {copied === 'refused' && (
          <p role="status">The browser blocked access to the clipboard. Select the text below and copy it.</p>
        )}
        <p>
          If the error happens again, <a href={formatAppUrl()}>go to the start page</a>. This is the link to the step
          that failed{IS_OPENED_FROM_DISK && ', without the folder and name of your file'}:
        </p>
        <pre>{hideLocalPath(safeCurrentLink())}</pre>
        <details>
          <summary>Details</summary>
          <pre>{details}</pre>
        </details>
      </main>
    )
  }
}

/** The user may send the text to others, and the path of a file on the disk often has the user's name. */
const hideLocalPath = (text: string): string =>
  IS_OPENED_FROM_DISK ? text.replaceAll(location.href.replace(/[?#].*/, ''), 'clusterscope.html') : text

/** Returns the link to the current step. It must not throw, because the error page itself uses it. */
function safeCurrentLink(): string {
  try {
    return getCurrentLink() ?? location.href
  } catch {
    return location.href
  }
}

function formatErrorMessage(error: unknown): string {
  return thrownErrorMessage(error).replace(/\.$/, '')
}

function formatErrorDetails(error: unknown): string {
  const stack = error instanceof Error ? (error.stack ?? error.message) : String(error)
  return hideLocalPath(`${stack}\n\n${safeCurrentLink()}\n${navigator.userAgent}`)
}
