import styles from './ComparisonTable.module.css'
import type { ComparedMeasure } from './compareRuns.ts'
import { EvidenceMarks } from './EvidenceMarks.tsx'

/** Up to three facts about the end of the run, beside those of the original run. Numbers tie them to the figure. */
export function ComparisonTable({ rows }: { rows: readonly ComparedMeasure[] }) {
  const hasOriginal = rows.some(({ original }) => original !== undefined)
  return (
    <>
      <table className={styles.table} aria-label="Facts about this run" data-comparison>
        <thead>
          <tr>
            <td />
            {hasOriginal && <th scope="col">Original run</th>}
            <th scope="col">Your run</th>
          </tr>
        </thead>
        <tbody>
          {rows.map(({ label, original = '–', value, isBad }, i) => (
            <tr key={label} data-bad={isBad || undefined}>
              <th scope="row">
                <div>
                  <span className={styles.number} data-bad={isBad || undefined} aria-hidden="true">
                    {i + 1}
                  </span>
                  {label}
                </div>
              </th>
              {hasOriginal && <td dir="auto">{original}</td>}
              <td dir="auto">{value}</td>
            </tr>
          ))}
        </tbody>
      </table>
      <EvidenceMarks rows={rows} />
    </>
  )
}
