import type { MapInputMode } from '../../../protocols/mapreduce/state.ts'
import { cutUi } from '../drawing/fit.ts'
import type { Box, JobLayout } from '../drawing/layout.ts'
import { footOf, headOf, lastLineAboveFoot, padOf, showsLocation, wordsOfSplit } from '../drawing/words.ts'
import { type SplitPicture, whereText } from '../picture/splits.ts'
import styles from './boxes.module.css'
import ink from './ink.module.css'
import { Arrow, CutCorner } from './shapes.tsx'
import { Words } from './Words.tsx'

/** A split of the input, with the datanodes that store it. */
export function SplitBox({
  split,
  map,
  box,
  layout,
  active,
}: {
  split: SplitPicture
  map: MapInputMode
  box: Box
  layout: JobLayout
  active: boolean
}) {
  const { fontSizes, zoom, columns } = layout
  const { index, hosts } = split
  const stored = hosts.length > 0
  const pad = padOf(box, layout)
  const head = headOf(box, layout)
  const words = wordsOfSplit(split, map, layout)
  const foot = footOf(box, layout)
  const hasLocation = showsLocation(split, layout)
  const hasFoot =
    hasLocation && (words.at(-1)?.y ?? head) <= lastLineAboveFoot(box, layout) && box.height >= 7 * fontSizes.text
  const isInTitle = hasLocation && !hasFoot
  const numberWidth = isInTitle ? String(index).length * fontSizes.text * 0.62 + 12 * zoom : 0
  const location = cutUi(whereText(split), box.width - pad - numberWidth, fontSizes.text)
  const middle = box.y + box.height / 2
  return (
    <g data-split={index} data-stored={stored}>
      <CutCorner box={box} zoom={zoom} className={`${stored ? '' : styles.pale} ${active ? styles.activeBox : ''}`} />
      <text x={box.x + pad} y={head} fontSize={fontSizes.text}>
        <tspan className={stored ? ink.strong : ink.faint}>{isInTitle ? index : `Split ${index}`}</tspan>
        {hasLocation && (
          <tspan className={stored ? ink.plain : ink.faint} {...(hasFoot ? { x: box.x + pad, y: foot } : { dx: 5 })}>
            {location}
          </tspan>
        )}
      </text>
      <Words words={words} tone={stored ? (ink.data ?? '') : (ink.dataPale ?? '')} size={fontSizes.mono} />
      <Arrow from={box.x + box.width} to={columns.map.x - 2} y={middle} pale={!stored} />
    </g>
  )
}
