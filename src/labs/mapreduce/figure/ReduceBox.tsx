import { uiFits } from '../drawing/fit.ts'
import type { Box, JobLayout } from '../drawing/layout.ts'
import { padOfReduce, titleOf } from '../drawing/rows.ts'
import type { ReducePicture } from '../picture/reduces.ts'
import { counted } from '../words.ts'
import styles from './boxes.module.css'
import ink from './ink.module.css'
import { Lines } from './Lines.tsx'
import { ReduceRows } from './ReduceRows.tsx'
import { Arrow, Swatch } from './shapes.tsx'

/** A reduce task: whose keys it gets, and each word with its values and what they add up to. */
export function ReduceBox({
  reduce,
  box,
  layout,
  active,
}: {
  reduce: ReducePicture
  box: Box
  layout: JobLayout
  active: boolean
}) {
  const { letters, zoom, columns, detailed } = layout
  const { standing, again, byBackup, lost, worker, down } = reduce
  const redone = again || byBackup || (lost.length > 0 && standing === 'waiting')
  const look = standing === 'planned' || standing === 'waiting' ? styles.pale : redone ? styles.again : ''
  const pad = padOfReduce(box, layout)
  const side = Math.min(17 * zoom, box.height * 0.4)
  const head = titleOf(box, layout)
  const pale = look === styles.pale
  // The output of one that is done is in HDFS, and outlives its worker.
  const isLost = down && standing !== 'done'
  const idEnd = box.x + pad + side + 9 * zoom
  const name = nameOf(reduce)
  const right = box.x + box.width - pad
  const keysFit = uiFits(right - idEnd - (3 + name.length) * letters.text * 0.58 - 14 * zoom, letters.text)
  return (
    <g
      className={`${styles.task} ${look} ${active ? styles.activeBox : ''}`}
      data-task={`r${reduce.index}`}
      data-standing={standing}
      data-node={worker}
    >
      <rect
        className={styles.frame}
        x={box.x}
        y={box.y}
        width={box.width}
        height={box.height}
        rx={Math.min(14 * zoom, box.height / 4)}
      />
      <Swatch reducer={reduce.index} x={box.x + pad} y={head - side * 0.86} side={side} empty={pale} />
      <text x={idEnd} y={head} fontSize={Math.min(letters.id, letters.text * 1.2)}>
        <tspan className={pale ? ink.faint : ink.strong}>r{reduce.index}</tspan>
        {lost.length > 0 && (
          <tspan className={ink.struck} dx={6} fontSize={letters.text}>
            {lost.at(-1)} ✕
          </tspan>
        )}
        <tspan
          className={isLost ? ink.struck : redone ? ink.greenInk : pale ? ink.faint : ink.plain}
          dx={6}
          fontSize={letters.text}
        >
          {isLost ? `${worker} ✕` : name}
        </tspan>
      </text>
      {reduce.keys.length <= keysFit && lost.length === 0 && (
        <text className={ink.faint} x={right} y={head} textAnchor="end" fontSize={letters.text}>
          {reduce.keys}
        </text>
      )}
      {detailed.reduces ? (
        <ReduceRows reduce={reduce} layout={layout} />
      ) : (
        <Lines text={summaryOf(reduce)} box={box} from={head} pad={pad} letters={letters} />
      )}
      <Arrow
        from={box.x + box.width + 1}
        to={columns.output.x - 4}
        y={box.y + box.height / 2}
        pale={standing !== 'done' && standing !== 'writing'}
      />
    </g>
  )
}

/** Who runs it. */
function nameOf({ worker, standing, lost, again, byBackup }: ReducePicture): string {
  if (worker === undefined) return standing === 'waiting' ? 'waiting' : ''
  if (lost.length > 0 && again) return `now ${worker}`
  return byBackup ? `${worker}, backup` : worker
}

/** In a small box: how many pieces are there, then the words with their counts. */
function summaryOf({ standing, pieces, rows }: ReducePicture): string {
  if (standing === 'planned' || standing === 'waiting') return ''
  if (standing === 'copying') {
    const wanted = pieces.filter((piece) => piece !== 'none').length
    return `fetched ${pieces.filter((piece) => piece === 'here').length} of ${wanted}`
  }
  const sums = rows.filter(({ sum }) => sum !== undefined)
  if (sums.length === 0 || sums.length > 12) return counted(rows.length, 'word')
  return sums.map(({ word, sum }) => `${word}\u00a0${sum}`).join(', ')
}
