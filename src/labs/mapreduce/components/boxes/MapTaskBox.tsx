import { formatCountWithSeparators } from '../../../../engine/text/plural.ts'
import { estimateTextWidth, truncateTextToWidth } from '../../../../scene/graphics/fitText.ts'
import { ClickableWords } from '../../follow-word/ClickableWords.tsx'
import { boxPadding, boxTitleBaseline, layOutEmittedPairs } from '../../layout/text/boxText.ts'
import type { MapTaskViewModel } from '../../model/mapTasks.ts'
import { ColumnArrow } from '../shapes.tsx'
import ink from '../textStyles.module.css'
import styles from './boxes.module.css'
import { type JobBoxProps, WrappedBoxText } from './boxParts.tsx'

/** Draws a map task with its worker and its progress. */
export function MapTaskBox({ map, box, layout, active }: JobBoxProps & { map: MapTaskViewModel }) {
  const { fontSizes, zoom, columns } = layout
  const { status, again, byBackup, backup, worker } = map
  const redone = again || byBackup || backup !== undefined || (map.lost.length > 0 && status !== 'done')
  const look = status === 'planned' || status === 'waiting' ? styles.pale : redone ? styles.again : ''
  const pad = boxPadding(box, layout)
  const classes = `${look} ${active ? styles.activeBox : ''}`
  if (layout.withPairs) return <MapTaskBoxWithPairs map={map} box={box} layout={layout} look={classes} />
  const lines = statusLinesOf(map)
  const maxLines = Math.max(1, Math.floor((box.height - 8 * zoom) / (fontSizes.text * 1.25)))
  const shown = lines.slice(0, Math.max(0, maxLines - 1))
  const idSize = fontSizes.text
  const lineHeight = Math.min(25 * zoom, (box.height - idSize - 12 * zoom) / Math.max(1, shown.length))
  const inline = shown.length === 0 && worker !== undefined && status !== 'waiting'
  const fullName = `Map task ${map.index}`
  const fits = estimateTextWidth(inline ? `${fullName} ${worker}` : fullName, idSize) <= box.width - 2 * pad
  const first =
    shown.length === 0 ? box.y + box.height / 2 + idSize * 0.36 : box.y + Math.min(30 * zoom, idSize + 7 * zoom)
  const middle = box.y + box.height / 2
  return (
    <g className={`${styles.task} ${classes}`} data-task={`m${map.index}`} data-standing={status} data-node={worker}>
      <rect className={styles.frame} {...box} rx={Math.min(14 * zoom, box.height / 4)} />
      <text x={box.x + pad} y={first} fontSize={idSize}>
        <tspan className={look === styles.pale ? ink.faint : ink.strong}>{fits ? fullName : `Map ${map.index}`}</tspan>
        {inline && (
          <tspan className={ink.plain} dx={5} fontSize={fontSizes.text}>
            {worker}
          </tspan>
        )}
      </text>
      {shown.map(({ text, tone }, i) => (
        <text key={i} className={ink[tone]} x={box.x + pad} y={first + lineHeight * (i + 1)} fontSize={fontSizes.text}>
          {truncateTextToWidth(text, box.width - pad, fontSizes.text)}
        </text>
      ))}
      <ColumnArrow from={box.x + box.width + 1} to={columns.partition.x - 4} y={middle} pale={!map.partitions} />
    </g>
  )
}

/** Draws a map task with the pairs that it emits, aligned with the lines of its split. */
function MapTaskBoxWithPairs({
  map,
  box,
  layout,
  look,
}: Omit<JobBoxProps, 'active'> & { map: MapTaskViewModel; look: string }) {
  const { fontSizes, zoom } = layout
  const { index, status, worker, lineOf } = map
  const [pad, head] = [boxPadding(box, layout), boxTitleBaseline(box, layout)]
  const [first, second] = statusLinesOf(map)
  const isPale = status === 'planned' || status === 'waiting'
  const fits = (...texts: readonly (string | undefined)[]) =>
    estimateTextWidth([`Map task ${index}`, ...texts].join(' '), fontSizes.text) * 0.95 <= box.width - 2 * pad
  const canAddOn = first?.text === worker && fits(`on ${worker}`, second?.text)
  return (
    <g className={`${styles.task} ${look}`} data-task={`m${index}`} data-standing={status} data-node={worker}>
      <rect className={styles.frame} {...box} rx={Math.min(10 * zoom, box.height / 4)} />
      <text x={box.x + pad} y={head} fontSize={fontSizes.text}>
        <tspan className={isPale ? ink.faint : ink.strong}>Map task {index}</tspan>
        {first && (
          <tspan className={ink[first.tone]} dx={6}>
            {canAddOn ? `on ${worker}` : first.text}
          </tspan>
        )}
      </text>
      {second && fits(first?.text, second.text) && (
        <text
          className={ink[second.tone]}
          x={box.x + box.width - pad}
          y={head}
          textAnchor="end"
          fontSize={fontSizes.text}
        >
          {second.text}
        </text>
      )}
      <ClickableWords words={layOutEmittedPairs(map, layout)} size={fontSizes.mono} />
      {lineOf !== undefined && (
        <WrappedBoxText text={`Map task ${lineOf} reads this text.`} box={box} layout={layout} />
      )}
      <ColumnArrow
        from={box.x + box.width}
        to={layout.columns.partition.x - 2}
        y={box.y + box.height / 2}
        pale={!map.partitions}
      />
    </g>
  )
}

interface StatusLine {
  readonly text: string
  readonly tone: 'plain' | 'faint' | 'struck' | 'greenInk'
}

/** Returns the status lines of a task, most important first. */
function statusLinesOf(map: MapTaskViewModel): StatusLine[] {
  const { status, worker, down, lost, again, backup, byBackup, activity, pairs } = map
  if (status === 'planned') return []
  const lines: StatusLine[] = []
  if (down) {
    lines.push({ text: `${worker} ✕`, tone: 'struck' })
    return status === 'done' ? [...lines, { text: 'lost', tone: 'faint' }] : lines
  }
  const failed = lost.at(-1)
  if (failed !== undefined) lines.push({ text: `${failed} ✕`, tone: 'struck' })
  if (status === 'waiting') return [...lines, { text: 'waiting', tone: 'faint' }]
  if (failed !== undefined) return [...lines, { text: `${again ? 'now ' : ''}${worker}`, tone: 'greenInk' }]
  lines.push({ text: `${worker}`, tone: byBackup ? 'greenInk' : 'plain' })
  if (byBackup) lines.push({ text: 'backup', tone: 'greenInk' })
  else if (backup !== undefined) lines.push({ text: `backup ${backup}`, tone: 'greenInk' })
  else if (activity !== undefined && pairs === undefined) lines.push({ text: activity, tone: 'plain' })
  else if (pairs !== undefined) lines.push({ text: formatCountWithSeparators(pairs, 'pair'), tone: 'plain' })
  return lines
}
