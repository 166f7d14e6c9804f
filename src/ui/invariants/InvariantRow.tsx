import type { Property, PropertyVerdict } from '../../engine/checker/property.ts'
import { FinalVerdictIcons } from '../../features/model-check/FinalVerdictIcons.tsx'
import { ModelCheckButton } from '../../features/model-check/ModelCheckButton.tsx'
import type { FinalVerdictChange } from '../../features/model-check/useFinalVerdictChanges.ts'
import { formatInvariantStatus, type InvariantStatus } from '../../scene/invariantStatus.ts'
import { nextPropertyChange, type PropertyStatusChange } from '../../scene/timeline/propertyHistory.ts'
import type { PaneId } from '../../store/paneId.ts'
import { usePlayer } from '../../store/player/player.ts'
import { useSidebar } from '../../store/sidebar.ts'
import { useView } from '../../store/view.ts'
import { useStepNumberFormatter } from '../hooks/useStepNumberFormatter.ts'
import { InvariantStatusIcon } from './InvariantStatusIcon.tsx'
import styles from './InvariantsPane.module.css'

const UNCHANGING = {
  holds: 'This invariant holds at every step of the run.',
  violated: 'This invariant is violated at every step of the run.',
  pending: 'This invariant never holds during the run.',
} as const satisfies Record<InvariantStatus, string>

/** One invariant with its status and definition. A click goes to the next step at which the status changes. */
export function InvariantRow({
  property,
  label,
  verdict,
  status,
  end,
  turns,
  cursor,
  revealsFuture,
  pane,
}: {
  property: Property
  label: string
  verdict: PropertyVerdict
  status: InvariantStatus
  end: FinalVerdictChange | undefined
  turns: readonly PropertyStatusChange[]
  cursor: number
  revealsFuture: boolean
  /** The pane that explains a violation. */
  pane: PaneId | undefined
}) {
  const numberOf = useStepNumberFormatter()
  const target = nextPropertyChange(turns, cursor)
  const unchanging = verdict.isUndecided ? 'This invariant has nothing to check in this run.' : UNCHANGING[status]
  const hint = target === undefined ? unchanging : formatTurn(target, turns, numberOf(target.step))
  return (
    <div className={`${styles.check} ${styles[status]}`}>
      <button
        type="button"
        className={styles.row}
        aria-disabled={target === undefined}
        title={revealsFuture ? hint : undefined}
        onClick={() => {
          if (target === undefined) return
          usePlayer.getState().seek(target.step)
          if (pane === undefined || target.holds) return
          useView.getState().showPane(pane)
          useSidebar.getState().showTab('step')
        }}
        data-property={property.name}
        data-holds={verdict.holds}
      >
        <InvariantStatusIcon state={status} />
        <span className={styles.label}>{label}</span>
        {end === undefined ? (
          <b>{formatInvariantStatus(property, verdict, status)}</b>
        ) : (
          <FinalVerdictIcons end={end} />
        )}
      </button>
      <ModelCheckButton property={property} />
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
