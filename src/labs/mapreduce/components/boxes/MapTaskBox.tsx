import { formatCountWithSeparators } from '../../../../engine/text/plural.ts'
import { estimateTextWidth, truncateTextToWidth } from '../../../../scene/graphics/fitText.ts'
import { rectCenter } from '../../../../scene/graphics/geometry.ts'
import { ClickableWords } from '../../follow-word/ClickableWords.tsx'
import { jobBoxPadding, jobBoxTitleBaseline, layOutEmittedPairs } from '../../layout/text/boxText.ts'
import { isTaskPending } from '../../model/attempts.ts'
import type { MapTaskViewModel } from '../../model/mapTasks.ts'
import { ArrowBetweenJobColumns } from '../shapes.tsx'
import ink from '../textStyles.module.css'
import styles from './boxes.module.css'
import { type JobBoxProps, WrappedBoxText } from './boxParts.tsx'

type MapTaskBoxProps = JobBoxProps & { map: MapTaskViewModel }

/** Draws a map task with its worker and its progress. */
export function MapTaskBox(props: MapTaskBoxProps) {
  const { map, box, layout, active } = props
  const { zoom, columns, withPairs } = layout
  const { index, status, again, byBackup, backup, worker } = map
  const redone = again || byBackup || backup !== undefined || (map.lost.length > 0 && status !== 'done')
  const look = isTaskPending(map) ? styles.pale : redone ? styles.again : ''
  const [radius, arrowStart, arrowGap] = withPairs ? [10, 0, 2] : [14, 1, 4]
  return (
    <g
      className={`${styles.task} ${look} ${active ? styles.activeBox : ''}`}
      data-task={`m${index}`}
      data-standing={status}
      data-node={worker}
    >
      <rect className={styles.frame} {...box} rx={Math.min(radius * zoom, box.height / 4)} />
      {withPairs ? <TitleAndPairs {...props} /> : <TitleAndStatus {...props} />}
      <ArrowBetweenJobColumns
        from={box.x + box.width + arrowStart}
        to={columns.partition.x - arrowGap}
        y={rectCenter(box).y}
        pale={!map.partitions}
      />
    </g>
  )
}

function TitleAndStatus({ map, box, layout }: MapTaskBoxProps) {
  const { fontSizes, zoom } = layout
  const { status, worker } = map
  const pad = jobBoxPadding(box, layout)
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
  return (
    <>
      <text x={box.x + pad} y={first} fontSize={idSize}>
        <tspan className={isTaskPending(map) ? ink.faint : ink.strong}>{fits ? fullName : `Map ${map.index}`}</tspan>
        {inline && (
          <tspan className={ink.plain} dx={5}>
            {worker}
          </tspan>
        )}
      </text>
      {shown.map(({ text, tone }, i) => (
        <text key={i} className={ink[tone]} x={box.x + pad} y={first + lineHeight * (i + 1)} fontSize={fontSizes.text}>
          {truncateTextToWidth(text, box.width - pad, fontSizes.text)}
        </text>
      ))}
    </>
  )
}

/** Draws a map task's title and the pairs that it emits, aligned with the lines of its split. */
function TitleAndPairs({ map, box, layout }: MapTaskBoxProps) {
  const { fontSizes } = layout
  const { index, worker, lineOf } = map
  const [pad, head] = [jobBoxPadding(box, layout), jobBoxTitleBaseline(box, layout)]
  const [first, second] = statusLinesOf(map)
  const fits = (...texts: readonly (string | undefined)[]) =>
    estimateTextWidth([`Map task ${index}`, ...texts].join(' '), fontSizes.text) * 0.95 <= box.width - 2 * pad
  const canAddOn = first?.text === worker && fits(`on ${worker}`, second?.text)
  return (
    <>
      <text x={box.x + pad} y={head} fontSize={fontSizes.text}>
        <tspan className={isTaskPending(map) ? ink.faint : ink.strong}>Map task {index}</tspan>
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
    </>
  )
}

interface StatusLine {
  readonly text: string
  readonly tone: 'plain' | 'faint' | 'struck' | 'greenInk'
}

const line = (text: string, tone: StatusLine['tone'] = 'plain'): StatusLine => ({ text, tone })

/** Returns the status lines of a task, most important first. */
function statusLinesOf({
  status,
  worker = '',
  down,
  lost,
  again,
  backup,
  byBackup,
  activity,
  pairs,
}: MapTaskViewModel): StatusLine[] {
  if (status === 'planned') return []
  if (down) return [line(`${worker} ✕`, 'struck'), ...(status === 'done' ? [line('lost', 'faint')] : [])]
  const failures = lost.slice(-1).map((failed) => line(`${failed} ✕`, 'struck'))
  if (status === 'waiting') return [...failures, line('waiting', 'faint')]
  if (failures.length > 0) return [...failures, line(`${again ? 'now ' : ''}${worker}`, 'greenInk')]
  if (byBackup) return [line(worker, 'greenInk'), line('backup', 'greenInk')]
  if (backup !== undefined) return [line(worker), line(`backup ${backup}`, 'greenInk')]
  const progress = pairs === undefined ? activity : formatCountWithSeparators(pairs, 'pair')
  return progress === undefined ? [line(worker)] : [line(worker), line(progress)]
}
