import type { CSSProperties } from 'react'
import { quorumTable, survives } from '../../../protocols/quorum/subsets.ts'
import { counted } from '../../../protocols/quorum/words.ts'
import { editScenario } from '../../../store/editScenario.ts'
import { percentText } from '../picture/chances.ts'
import { sizesAround, withQuorums } from '../sizes.ts'
import styles from './HeatTable.module.css'

/** Every choice of W and R with its chance of a stale get; a cell sets both. */
export function HeatTable({ n, w, r }: { n: number; w: number; r: number }) {
  const table = quorumTable(n)
  const rows = sizesAround(w, n)
  const columns = sizesAround(r, n)
  const isTight = columns.length > 5
  return (
    <table className={`${styles.table} ${isTight ? styles.tight : ''}`}>
      <thead>
        <tr>
          <td />
          {columns.map((column) => (
            <th key={column} scope="col">
              {isTight ? `R ${column}` : `R = ${column}`}
            </th>
          ))}
          <th scope="col" className={styles.margin}>
            Writes tolerate
          </th>
        </tr>
      </thead>
      <tbody>
        {rows.map((row) => (
          <tr key={row}>
            <th scope="row">W = {row}</th>
            {columns.map((column) => {
              const { probability } = table[row - 1]?.[column - 1] ?? { probability: 0 }
              const isChosen = row === w && column === r
              return (
                <td key={column}>
                  <button
                    type="button"
                    className={`${styles.cell} ${probability > 0 ? styles.risky : ''} ${isChosen ? styles.chosen : ''}`}
                    style={{ '--chance': probability } as CSSProperties}
                    aria-pressed={isChosen}
                    aria-label={`W = ${row}, R = ${column}: the chance of a stale read is ${percentText(probability)}`}
                    onClick={() => editScenario('W and R', (old) => withQuorums(old, { w: row, r: column }))}
                  >
                    {probability === 0 ? '✓' : percentText(probability)}
                  </button>
                </td>
              )
            })}
            <Survives what="put" count={survives(n, row)} />
          </tr>
        ))}
        <tr>
          <th scope="row" className={styles.margin}>
            Reads tolerate
          </th>
          {columns.map((column) => (
            <Survives key={column} what="get" count={survives(n, column)} />
          ))}
          <td />
        </tr>
      </tbody>
    </table>
  )
}

/** How many replicas may be down. */
function Survives({ what, count }: { what: 'put' | 'get'; count: number }) {
  const operations = what === 'put' ? 'Writes' : 'Reads'
  const text =
    count === 0
      ? `${operations} need every replica to be up`
      : `${operations} still succeed with ${counted(count, 'replica')} down`
  return (
    <td className={styles.margin} title={text} aria-label={text}>
      {count} down
    </td>
  )
}
