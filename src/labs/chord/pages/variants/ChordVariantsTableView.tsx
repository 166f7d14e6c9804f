import { propertySuiteOf } from '../../../../engine/run/protocol.ts'
import { idsOfItems } from '../../../../engine/text/collections.ts'
import { formatStepNumber } from '../../../../scene/stepNumber.ts'
import type { StepToTimelinePositionMapping } from '../../../../scene/timeline/stepAxis.ts'
import { DataTable } from '../../../../ui/stage/TableView.tsx'
import { formatRingCount, formatRingMembers } from '../../model/ringCycles.ts'
import styles from './ChordVariantsPage.module.css'
import { getVariantFramesAtTimelinePosition } from './summarizeVariants.ts'
import type { ChordVariantComparison, VariantInvariantStatus } from './variantComparison.ts'
import { CHORD_VARIANTS } from './variants.ts'
import { VARIANT_INVARIANT_STATUS_LABELS } from './variantText.ts'

/**
 * The table view of the three variants: steps, rings and invariants. The cell is empty if a property does not apply to
 * a variant.
 */
export function ChordVariantsTableView({
  comparison,
  position,
}: {
  comparison: ChordVariantComparison
  position: number
}) {
  const columns = getVariantFramesAtTimelinePosition(comparison, position).map(({ recording, frame, statuses }) => {
    return {
      step: `${formatStepNumber(recording, frame.cursor)} of ${formatStepNumber(recording, recording.length)}`,
      rings: [formatRingCount(frame), formatRingMembers(frame)].filter(Boolean).join(': '),
      statuses: new Map(statuses.map((status) => [status.property.name, formatStatus(status, recording)])),
    }
  })
  const shownProperties = propertySuiteOf(comparison.protocol, comparison.scenario).properties.filter(({ name }) =>
    columns.some(({ statuses }) => statuses.has(name)),
  )
  return (
    <div className={styles.table}>
      <DataTable
        caption="The three versions at this point on the timeline"
        titles={['', ...idsOfItems(CHORD_VARIANTS)]}
        rows={[
          ['Step', ...columns.map(({ step }) => step)],
          { 'data-row': 'rings', cells: ['Rings', ...columns.map(({ rings }) => rings)] },
          ...shownProperties.map(({ name, label }) => ({
            'data-row': name,
            cells: [label, ...columns.map(({ statuses }) => statuses.get(name) ?? '')],
          })),
        ]}
      />
    </div>
  )
}

function formatStatus({ state, since, where }: VariantInvariantStatus, places: StepToTimelinePositionMapping): string {
  const nodes = where.length === 0 ? '' : `: ${where.slice(0, 6).join(', ')}${where.length > 6 ? ' …' : ''}`
  const word = VARIANT_INVARIANT_STATUS_LABELS[state]
  return `${word}${nodes}${since === undefined ? '' : ` (since step ${formatStepNumber(places, since)})`}`
}
