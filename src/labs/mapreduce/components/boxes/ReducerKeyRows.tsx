import { useContext } from 'react'
import { estimateTextWidth } from '../../../../scene/graphics/fitText.ts'
import {
  FollowableWordClickArea,
  FollowedWordContext,
  KeyInHeadlineContext,
  rowHighlightBox,
} from '../../follow-word/FollowableWords.tsx'
import type { JobLayout } from '../../layout/jobLayout.ts'
import { layOutReducerRows } from '../../layout/keyRows.ts'
import { formatReducerRows } from '../../layout/text/keyGroups.ts'
import type { ReduceTaskViewModel } from '../../model/reduceTasks.ts'
import { MonospaceText } from '../MonospaceText.tsx'
import ink from '../textStyles.module.css'
import { MoreKeysLabel } from './MoreKeysLabel.tsx'

/** The input of a reducer as key → [values], followed by the result once reduce has run. */
export function ReducerKeyRows({ reduce, layout }: { reduce: ReduceTaskViewModel; layout: JobLayout }) {
  const followed = useContext(FollowedWordContext)
  const featured = useContext(KeyInHeadlineContext)
  const placed = layOutReducerRows(reduce, layout, followed ?? featured)
  if (placed === undefined) return null
  const { mono } = layout.fontSizes
  const cell = estimateTextWidth('0', mono, 'code')
  const groups = formatReducerRows(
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
        const area = rowHighlightBox(place, mono)
        return (
          <FollowableWordClickArea key={i} keys={[row.word]} highlightBox={area}>
            <g data-word={row.word} data-fresh={isFresh || undefined}>
              {isHighlighted && followed === undefined && (
                <>
                  <rect className={ink.highlight} {...area} rx={3} />
                  <path className={ink.highlightLine} d={`M${area.x} ${area.y + area.height}h${area.width}`} />
                </>
              )}
              <MonospaceText text={key} className={values === '' ? ink.faintMono : ink.data} x={x} y={y} size={mono} />
              <MonospaceText text={values} className={ink.count} x={x + groups.valuesAt * cell} y={y} size={mono} />
            </g>
          </FollowableWordClickArea>
        )
      })}
      <MoreKeysLabel rows={placed} layout={layout} />
    </>
  )
}
