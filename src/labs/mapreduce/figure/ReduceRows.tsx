import { useContext } from 'react'
import { monoWidth } from '../drawing/fit.ts'
import { formatGroups } from '../drawing/groups.ts'
import type { JobLayout } from '../drawing/layout.ts'
import { rowsOfReduce } from '../drawing/rows.ts'
import type { ReducePicture } from '../picture/reduces.ts'
import { CodeText } from './CodeText.tsx'
import ink from './ink.module.css'
import { MoreKeys } from './MoreKeys.tsx'
import { Featured, Followable, Followed, litRow } from './Words.tsx'

/** The input of a reducer as key → [values], followed by the result once reduce has run. */
export function ReduceRows({ reduce, layout }: { reduce: ReducePicture; layout: JobLayout }) {
  const followed = useContext(Followed)
  const featured = useContext(Featured)
  const placed = rowsOfReduce(reduce, layout, followed ?? featured)
  if (placed === undefined) return null
  const { mono } = layout.fontSizes
  const cell = monoWidth('0', mono)
  const groups = formatGroups(
    placed.rows.map(({ row }) => row),
    (placed.rows[0]?.width ?? 0) / cell,
  )
  return (
    <>
      {placed.rows.map((place, i) => {
        const { row, x, y } = place
        const { key = '', values = '' } = groups.texts[i] ?? {}
        const isFresh = row.fresh.length > 0
        const isHighlighted = values !== '' && (featured === undefined ? isFresh : row.word === featured)
        const area = litRow(place, mono)
        return (
          <Followable key={i} keys={[row.word]} highlightBox={area}>
            <g data-word={row.word} data-fresh={isFresh || undefined}>
              {isHighlighted && followed === undefined && (
                <>
                  <rect className={ink.highlight} {...area} rx={3} />
                  <path className={ink.highlightLine} d={`M${area.x} ${area.y + area.height}h${area.width}`} />
                </>
              )}
              <CodeText text={key} className={values === '' ? ink.faintMono : ink.data} x={x} y={y} size={mono} />
              <CodeText text={values} className={ink.count} x={x + groups.valuesAt * cell} y={y} size={mono} />
            </g>
          </Followable>
        )
      })}
      <MoreKeys rows={placed} layout={layout} />
    </>
  )
}
