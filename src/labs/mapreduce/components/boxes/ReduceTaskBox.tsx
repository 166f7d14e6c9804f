import { formatCountWithSeparators } from '../../../../engine/text/plural.ts'
import { estimateTextWidth } from '../../../../scene/graphics/fitText.ts'
import type { PixelRect } from '../../../../scene/graphics/geometry.ts'
import type { JobLayout } from '../../layout/jobLayout.ts'
import { boxPadding, boxTitleBaseline } from '../../layout/text/boxText.ts'
import type { ReduceTaskViewModel } from '../../model/reduceTasks.ts'
import { ColumnArrow, ReducerColorSquare } from '../shapes.tsx'
import ink from '../textStyles.module.css'
import styles from './boxes.module.css'
import { ReducerKeyRows } from './ReducerKeyRows.tsx'
import { WrappedBoxText } from './WrappedBoxText.tsx'

interface ReduceTaskBoxProps {
  reduce: ReduceTaskViewModel
  box: PixelRect
  layout: JobLayout
  active: boolean
}

/** Draws a reduce task with its key range, and each key with its values and result. */
export function ReduceTaskBox({ reduce, box, layout, active }: ReduceTaskBoxProps) {
  const { fontSizes, zoom, columns, detailed } = layout
  const { status: standing, again, byBackup, lost, worker, down } = reduce
  const redone = again || byBackup || (lost.length > 0 && standing === 'waiting')
  const look = standing === 'planned' || standing === 'waiting' ? styles.pale : redone ? styles.again : ''
  const pad = boxPadding(box, layout)
  const side = Math.min(fontSizes.text, box.height * 0.4)
  const head = boxTitleBaseline(box, layout)
  const pale = look === styles.pale
  // A finished reducer's output is in HDFS, so it survives a crash of the worker.
  const isLost = down && standing !== 'done'
  const titleX = box.x + pad + side + 5 * zoom
  const right = box.x + box.width - pad
  const title = `Reducer ${reduce.index}`
  const workerLabel = isLost ? `${worker} ✕` : formatWorkerLabel(reduce, layout.hasNodes)
  const spare = right - titleX - estimateTextWidth(`${title} ${workerLabel}`.trim(), fontSizes.text)
  return (
    <g
      className={`${styles.task} ${look} ${active ? styles.activeBox : ''}`}
      data-task={`r${reduce.index}`}
      data-standing={standing}
      data-node={worker}
    >
      <rect className={styles.frame} {...box} rx={Math.min(10 * zoom, box.height / 4)} />
      <ReducerColorSquare reducer={reduce.index} x={box.x + pad} y={head - side * 0.86} side={side} empty={pale} />
      <text x={titleX} y={head} fontSize={fontSizes.text}>
        <tspan className={pale ? ink.faint : ink.strong}>{title}</tspan>
        <tspan className={isLost ? ink.struck : redone ? ink.greenInk : ink.plain} dx={5}>
          {workerLabel}
        </tspan>
      </text>
      {estimateTextWidth(reduce.keys, fontSizes.text) * 0.9 <= spare && (
        <text className={ink.faint} x={right} y={head} textAnchor="end" fontSize={fontSizes.text}>
          {reduce.keys}
        </text>
      )}
      {detailed.reduces ? (
        <ReducerKeyRows reduce={reduce} layout={layout} />
      ) : (
        <WrappedBoxText text={summaryOf(reduce)} box={box} from={head} pad={pad} fontSizes={fontSizes} />
      )}
      <ColumnArrow
        from={box.x + box.width}
        to={columns.output.x - 2}
        y={box.y + box.height / 2}
        pale={standing !== 'done' && standing !== 'writing'}
      />
    </g>
  )
}

/**
 * Returns the label for the reducer's worker. If the row of nodes is hidden, the worker is named only after a failure
 * or a backup.
 */
function formatWorkerLabel({ worker, lost, byBackup }: ReduceTaskViewModel, hasNodes: boolean): string {
  if (worker === undefined) return lost.length > 0 ? `${lost.at(-1)} ✕` : ''
  if (lost.length > 0 || byBackup) return `now ${worker}`
  return hasNodes ? worker : ''
}

/** Returns the text for a small box: the fetch progress at first, and later the words with their counts. */
function summaryOf({ status, pieces, rows }: ReduceTaskViewModel): string {
  if (status === 'planned' || status === 'waiting') return ''
  if (status === 'copying') {
    const wanted = pieces.filter((piece) => piece !== 'none').length
    return `fetched ${pieces.filter((piece) => piece === 'here').length} of ${wanted}`
  }
  const sums = rows.filter(({ sum }) => sum !== undefined)
  if (sums.length === 0 || sums.length > 12) return formatCountWithSeparators(rows.length, 'word')
  return sums.map(({ word, sum }) => `${word}\u00a0${sum}`).join(', ')
}
