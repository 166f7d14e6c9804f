import type { MapInputMode } from '../../../../protocols/mapreduce/state.ts'
import { estimateTextWidth, truncateTextToWidth } from '../../../../scene/graphics/fitText.ts'
import { rectCenter } from '../../../../scene/graphics/geometry.ts'
import { ClickableWords } from '../../follow-word/ClickableWords.tsx'
import {
  inputSplitFooterBaseline,
  jobBoxPadding,
  jobBoxTitleBaseline,
  lastTextBaselineInSplit,
  layOutInputSplitText,
  shouldShowInputSplitLocation,
} from '../../layout/text/boxText.ts'
import { formatSplitLocation, type InputSplitViewModel } from '../../model/inputSplits.ts'
import { ArrowBetweenJobColumns, DocumentShape } from '../shapes.tsx'
import ink from '../textStyles.module.css'
import styles from './boxes.module.css'
import type { JobBoxProps } from './boxParts.tsx'

/** Draws an input split with the datanodes that store it. With `showsFile`, the title also names the split's file. */
export function InputSplitBox({
  split,
  map,
  showsFile,
  box,
  layout,
  active,
}: JobBoxProps & { split: InputSplitViewModel; map: MapInputMode; showsFile: boolean }) {
  const { fontSizes, zoom, columns } = layout
  const { index, hosts } = split
  const stored = hosts.length > 0
  const pad = jobBoxPadding(box, layout)
  const head = jobBoxTitleBaseline(box, layout)
  const words = layOutInputSplitText(split, map, layout)
  const foot = inputSplitFooterBaseline(box, layout)
  const hasLocation = shouldShowInputSplitLocation(split, layout)
  const hasFoot =
    hasLocation && (words.at(-1)?.y ?? head) <= lastTextBaselineInSplit(box, layout) && box.height >= 7 * fontSizes.text
  const isInTitle = hasLocation && !hasFoot
  const numberWidth = isInTitle ? estimateTextWidth(String(index), fontSizes.text) + 12 * zoom : 0
  const location = truncateTextToWidth(formatSplitLocation(split), box.width - pad - numberWidth, fontSizes.text)
  const titleWidth = estimateTextWidth(`Split ${index} ${split.file}`, fontSizes.text)
  const hasFileName = showsFile && !isInTitle && titleWidth <= box.width - pad - 12 * zoom
  return (
    <g data-split={index} data-stored={stored}>
      <DocumentShape
        box={box}
        zoom={zoom}
        className={`${stored ? '' : styles.pale} ${active ? styles.activeBox : ''}`}
      />
      <text x={box.x + pad} y={head} fontSize={fontSizes.text}>
        <tspan className={stored ? ink.strong : ink.faint}>{isInTitle ? index : `Split ${index}`}</tspan>
        {hasFileName && (
          <tspan className={ink.plain} dx={5}>
            {split.file}
          </tspan>
        )}
        {hasLocation && (
          <tspan className={stored ? ink.plain : ink.faint} {...(hasFoot ? { x: box.x + pad, y: foot } : { dx: 5 })}>
            {location}
          </tspan>
        )}
      </text>
      <ClickableWords words={words} tone={stored ? ink.data : ink.faintMono} size={fontSizes.mono} />
      <ArrowBetweenJobColumns from={box.x + box.width} to={columns.map.x - 2} y={rectCenter(box).y} pale={!stored} />
    </g>
  )
}
