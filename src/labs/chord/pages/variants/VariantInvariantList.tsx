import { formatStepNumber } from '../../../../scene/stepNumber.ts'
import type { StepToTimelinePositionMapping } from '../../../../scene/timeline/stepAxis.ts'
import { InvariantStatusIcon } from '../../../../ui/invariants/InvariantStatusIcon.tsx'
import styles from './VariantInvariantList.module.css'
import type { VariantInvariantStatus } from './variantComparison.ts'
import { VARIANT_INVARIANT_STATUS_LABELS } from './variantText.ts'

interface VariantInvariantListProps {
  statuses: readonly VariantInvariantStatus[]
  places: StepToTimelinePositionMapping
  onStep: (step: number) => void
}

/** Lists the status of each property in one variant. A violated property links to the step of the violation. */
export function VariantInvariantList({ statuses, places, onStep }: VariantInvariantListProps) {
  return (
    <ul className={styles.list} aria-label="Invariants">
      {statuses.map(({ property, state, since }) => (
        <li
          key={property.name}
          className={`${styles.item} ${styles[state]}`}
          title={property.meaning}
          data-property={property.name}
          data-kind={property.kind}
          data-state={state}
          data-since={since}
        >
          <InvariantStatusIcon state={state} />
          <span className={styles.label}>{property.label}</span>
          <span className="visually-hidden">{VARIANT_INVARIANT_STATUS_LABELS[state]}</span>
          {state === 'violated' && since !== undefined && (
            <button
              type="button"
              className={styles.since}
              data-aside
              onClick={() => onStep(since)}
              title={`Go to step ${formatStepNumber(places, since)}, where the invariant was violated`}
            >
              <span className={styles.word}>step</span>
              <span className={styles.shortWord}>at</span> {formatStepNumber(places, since)}
            </button>
          )}
        </li>
      ))}
    </ul>
  )
}
