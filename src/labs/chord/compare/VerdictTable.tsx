import type { StepPositions } from '../../../scene/stepAxis.ts'
import { formatStepNumber } from '../../../scene/stepNumber.ts'
import { DataTable } from '../../../ui/TwinTable.tsx'
import { ringMembers, ringsWords } from '../picture/rings.ts'
import { type Comparison, cursorOf, type Standing, standingsOf } from './comparison.ts'
import styles from './VariantsPage.module.css'
import { VARIANTS } from './variants.ts'

/**
 * The table view of the three variants: steps, rings and invariants. The cell is empty if a property does not apply to
 * a variant.
 */
export function VerdictTable({ comparison, position }: { comparison: Comparison; position: number }) {
  const columns = comparison.columns.map((column, index) => {
    const cursor = cursorOf(comparison, index, position)
    const frame = column.recording.frame(cursor)
    return { column, cursor, frame, standings: standingsOf(comparison, column, frame) }
  })
  const shownProperties = comparison.protocol.suite.properties.filter((property) =>
    columns.some(({ standings }) => standings.some((standing) => standing.property === property)),
  )
  return (
    <div className={styles.table}>
      <DataTable
        caption="The three versions at this point on the timeline"
        titles={['', ...VARIANTS.map(({ id }) => id)]}
      >
        <tr>
          <th scope="row">Step</th>
          {columns.map(({ column, cursor }) => (
            <td key={column.variant}>
              {formatStepNumber(column.recording, cursor)} of{' '}
              {formatStepNumber(column.recording, column.recording.length)}
            </td>
          ))}
        </tr>
        <tr data-row="rings">
          <th scope="row">Rings</th>
          {columns.map(({ column, frame }) => (
            <td key={column.variant}>
              {ringsWords(frame)}
              {ringMembers(frame) !== '' && `: ${ringMembers(frame)}`}
            </td>
          ))}
        </tr>
        {shownProperties.map(({ name, label }) => (
          <tr key={name} data-row={name}>
            <th scope="row">{label}</th>
            {columns.map(({ column, standings }) => (
              <td key={column.variant}>
                {words(
                  standings.find(({ property }) => property.name === name),
                  column.recording,
                )}
              </td>
            ))}
          </tr>
        ))}
      </DataTable>
    </div>
  )
}

const STATES = { holds: 'holds', violated: 'violated', pending: 'temporarily false' } as const

function words(standing: Standing | undefined, places: StepPositions): string {
  if (standing === undefined) return ''
  const { state, since, where } = standing
  const who = where.length === 0 ? '' : `: ${where.slice(0, 6).join(', ')}${where.length > 6 ? ' …' : ''}`
  const word = STATES[state]
  return `${word}${who}${since === undefined ? '' : ` (since step ${formatStepNumber(places, since)})`}`
}
