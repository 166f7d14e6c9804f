import { ChevronDown, ChevronRight, type LucideIcon } from 'lucide-react'
import type { ReactNode } from 'react'
import styles from './GuidePage.module.css'

interface RowContent {
  readonly Icon?: LucideIcon
  readonly label: ReactNode
  readonly hint?: string | undefined
  /** Appears at the right end, such as a score. */
  readonly status?: ReactNode
}

function RowText({ Icon, label, hint, status }: RowContent) {
  return (
    <>
      {Icon && <Icon size={17} />}
      <span className={styles.label}>
        {label}
        {hint && <small>{hint}</small>}
      </span>
      {status !== undefined && <small>{status}</small>}
    </>
  )
}

/** A row that opens `path`, or else a button. */
export function LinkRow({ path, onClick, ...content }: RowContent & { path?: string; onClick?: () => void }) {
  const Element = path === undefined ? 'button' : 'a'
  return (
    <Element className={styles.row} href={path && `#${path}`} onClick={onClick}>
      <RowText {...content} />
      <ChevronRight size={16} />
    </Element>
  )
}

/** A row that starts closed, and opens to show its children. */
export function DisclosureRow({ children, ...content }: RowContent & { children: ReactNode }) {
  return (
    <details className={styles.disclosure}>
      <summary className={styles.row}>
        <RowText {...content} />
        <ChevronDown size={16} />
      </summary>
      {children}
    </details>
  )
}
