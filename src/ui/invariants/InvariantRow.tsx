import type { ReactNode } from 'react'
import type { Property, PropertyVerdict } from '../../engine/checker/property.ts'
import { formatInvariantStatus, type InvariantStatus } from '../../scene/invariantStatus.ts'
import { nextPropertyStatusChange, type PropertyStatusChange } from '../../scene/timeline/propertyHistory.ts'
import type { PaneId } from '../../store/paneId.ts'
import { jumpToStep } from '../../store/player/player.ts'
import type { LoadedRun } from '../../store/session/openRun.ts'
import { revealPane } from '../../store/sidebar.ts'
import { useView } from '../../store/view.ts'
import { useStepNumberFormatter } from '../hooks/useStepNumberFormatter.ts'
import { InvariantStatusIcon } from './InvariantStatusIcon.tsx'
import styles from './InvariantsPane.module.css'

const UNCHANGING = {
  holds: 'This invariant holds at every step of the run.',
  violated: 'This invariant is violated at every step of the run.',
  pending: 'This invariant never holds during the run.',
}

/** An invariant and its status at the current step. */
export interface InvariantRowModel {
  readonly property: Property
  /** Names the failure if the invariant is violated. The alert shows this label, and the row names the property. */
  readonly label: string
  readonly verdict: PropertyVerdict
  readonly status: InvariantStatus
  readonly turns: readonly PropertyStatusChange[]
  /** The pane that explains a violation. */
  readonly pane: PaneId | undefined
  /** Whether the invariant applies to this run. */
  readonly isRelevant: boolean
}

/** An invariant that is false at the end of the run comes second, so that its row hardly moves when it fails. */
export function putFailingInvariantsFirst<Row extends InvariantRowModel>(rows: readonly Row[]): Row[] {
  const rank = ({ status, property, turns }: Row) => {
    const last = turns.at(-1)
    return status === 'violated' ? 0 : property.kind === 'always' && last && !last.holds && !last.isUndecided ? 1 : 2
  }
  return rows.toSorted((a, b) => rank(a) - rank(b))
}

interface Props extends InvariantRowModel {
  readonly opened: LoadedRun
  /** Replaces the text of the status. */
  readonly statusContent?: ReactNode
  /** Buttons beside the row. */
  readonly children?: ReactNode
}

/** One invariant with its status and definition. A click goes to the next step at which the status changes. */
export function InvariantRow({ property, verdict, status, turns, pane, opened, statusContent, children }: Props) {
  const numberOf = useStepNumberFormatter()
  const showPane = useView((view) => view.showPane)
  const target = nextPropertyStatusChange(turns, opened.cursor)
  const unchanging = verdict.isUndecided ? 'This invariant has nothing to check in this run.' : UNCHANGING[status]
  const hint = target === undefined ? unchanging : formatTurn(target, turns, numberOf(target.step))
  return (
    <div className={`${styles.check} ${styles[status]}`}>
      <button
        type="button"
        className={styles.row}
        aria-disabled={target === undefined}
        title={opened.frame.revealsFuture ? hint : undefined}
        onClick={() => {
          if (target === undefined) return
          jumpToStep(target.step)
          if (pane === undefined || target.holds) return
          showPane(pane)
          revealPane(pane)
        }}
        data-property={property.name}
        data-holds={verdict.holds}
      >
        <InvariantStatusIcon state={status} />
        <span className={styles.label}>{property.label}</span>
        {statusContent ?? <b>{formatInvariantStatus(property, verdict, status)}</b>}
      </button>
      {children}
      <p className={styles.meaning}>{property.meaning}</p>
    </div>
  )
}

function formatTurn(
  { step, holds, isUndecided }: PropertyStatusChange,
  turns: readonly PropertyStatusChange[],
  number: string,
): string {
  if (isUndecided) return `Go to step ${number}, where this invariant cannot be checked.`
  if (!holds) return `Go to step ${number}, where this invariant becomes false.`
  return turns.some((turn) => turn.step < step)
    ? `Go to step ${number}, where this invariant holds again.`
    : `Go to step ${number}, where this invariant first holds.`
}
