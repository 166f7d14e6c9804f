import { formatStepNumber } from '../../../../scene/stepNumber.ts'
import type { StepToPositionMapping } from '../../../../scene/timeline/stepAxis.ts'
import { DataTable } from '../../../../ui/stage/TableView.tsx'
import { formatRingCount, formatRingMembers } from '../../model/ringCycles.ts'
import styles from './ChordVariantsPage.module.css'
import {
  getVariantInvariantStatuses,
  type VariantComparison,
  type VariantInvariantStatus,
  variantStepAt,
} from './variantComparison.ts'
import { CHORD_VARIANTS } from './variants.ts'

/**
 * The table view of the three variants: steps, rings and invariants. The cell is empty if a property does not apply to
 * a variant.
 */
export function VariantsTableView({ comparison, position }: { comparison: VariantComparison; position: number }) {
  const columns = comparison.columns.map((column, index) => {
    const cursor = variantStepAt(comparison, index, position)
    const frame = column.recording.frame(cursor)
    return { column, cursor, frame, standings: getVariantInvariantStatuses(comparison, column, frame) }
  })
  const shownProperties = comparison.protocol.suite.properties.filter((property) =>
    columns.some(({ standings }) => standings.some((status) => status.property === property)),
  )
  return (
    <div className={styles.table}>
      <DataTable
        caption="The three versions at this point on the timeline"
        titles={['', ...CHORD_VARIANTS.map(({ id }) => id)]}
        rows={[
          [
            'Step',
            ...columns.map(
              ({ column: { recording }, cursor }) =>
                `${formatStepNumber(recording, cursor)} of ${formatStepNumber(recording, recording.length)}`,
            ),
          ],
          {
            'data-row': 'rings',
            cells: [
              'Rings',
              ...columns.map(({ frame }) =>
                [formatRingCount(frame), formatRingMembers(frame)].filter(Boolean).join(': '),
              ),
            ],
          },
          ...shownProperties.map(({ name, label }) => ({
            'data-row': name,
            cells: [
              label,
              ...columns.map(({ column, standings }) =>
                formatStatus(
                  standings.find(({ property }) => property.name === name),
                  column.recording,
                ),
              ),
            ],
          })),
        ]}
      />
    </div>
  )
}

const STATUS_LABELS = { holds: 'holds', violated: 'violated', pending: 'temporarily false' } as const

function formatStatus(status: VariantInvariantStatus | undefined, places: StepToPositionMapping): string {
  if (status === undefined) return ''
  const { state, since, where } = status
  const nodes = where.length === 0 ? '' : `: ${where.slice(0, 6).join(', ')}${where.length > 6 ? ' …' : ''}`
  const word = STATUS_LABELS[state]
  return `${word}${nodes}${since === undefined ? '' : ` (since step ${formatStepNumber(places, since)})`}`
}
