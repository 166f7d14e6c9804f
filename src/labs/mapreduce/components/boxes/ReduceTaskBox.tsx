import { useContext } from 'react'
import { formatCountWithSeparators } from '../../../../engine/text/plural.ts'
import { estimateTextWidth } from '../../../../scene/graphics/fitText.ts'
import { rectCenter } from '../../../../scene/graphics/geometry.ts'
import {
  FollowedWordContext,
  KeyQuotedInHeadlineContext,
  rowHighlightBox,
  WordClickTarget,
} from '../../follow-word/ClickableWords.tsx'
import type { JobLayout } from '../../layout/jobLayout.ts'
import { layOutReducerRows } from '../../layout/keyRows.ts'
import { jobBoxPadding, jobBoxTitleBaseline } from '../../layout/text/boxText.ts'
import { monospaceCharWidth } from '../../layout/text/flowTokens.ts'
import { formatReducerRows } from '../../layout/text/keyGroups.ts'
import { isTaskPending } from '../../model/attempts.ts'
import { countFetchedPartitions, keysInReducerRow, type ReduceTaskViewModel } from '../../model/reduceTasks.ts'
import { MonospaceText } from '../MonospaceText.tsx'
import { ArrowBetweenJobColumns, ReducerColorSquare } from '../shapes.tsx'
import ink from '../textStyles.module.css'
import styles from './boxes.module.css'
import { type JobBoxProps, OmittedKeyCountLabel, WrappedBoxText } from './boxParts.tsx'

/**
 * If the label of a reducer's key range does not fit, it is squeezed to at least this fraction of its width. If that is
 * not enough, the label is hidden.
 */
const MIN_KEY_RANGE_SCALE = 0.9

/** Draws a reduce task with its key range, and each key with its values and result. */
export function ReduceTaskBox({ reduce, box, layout, active }: JobBoxProps & { reduce: ReduceTaskViewModel }) {
  const { fontSizes, zoom, columns, detailed } = layout
  const { status: standing, again, byBackup, lost, worker, down } = reduce
  const redone = again || byBackup || (lost.length > 0 && standing === 'waiting')
  const pale = isTaskPending(reduce)
  const look = pale ? styles.pale : redone ? styles.again : ''
  const pad = jobBoxPadding(box, layout)
  const side = Math.min(fontSizes.text, box.height * 0.4)
  const head = jobBoxTitleBaseline(box, layout)
  // A finished reducer's output is in HDFS, so it survives a crash of the worker.
  const isLost = down && standing !== 'done'
  const titleX = box.x + pad + side + 5 * zoom
  const right = box.x + box.width - pad
  const title = `Reducer ${reduce.index}`
  const workerLabel = isLost ? `${worker} ✕` : formatWorkerLabel(reduce, layout.hasNodes)
  const spare = right - titleX - estimateTextWidth(`${title} ${workerLabel}`.trim(), fontSizes.text)
  const keysWidth = estimateTextWidth(reduce.keys, fontSizes.text)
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
      {keysWidth * MIN_KEY_RANGE_SCALE <= spare && (
        <text
          className={ink.faint}
          x={right}
          y={head}
          textAnchor="end"
          fontSize={fontSizes.text}
          textLength={keysWidth > spare ? spare - 2 : undefined}
          lengthAdjust="spacingAndGlyphs"
        >
          {reduce.keys}
        </text>
      )}
      {detailed.reduces ? (
        <ReducerKeyRows reduce={reduce} layout={layout} />
      ) : (
        <WrappedBoxText text={summaryOf(reduce)} box={box} layout={layout} />
      )}
      <ArrowBetweenJobColumns
        from={box.x + box.width}
        to={columns.output.x - 2}
        y={rectCenter(box).y}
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
function summaryOf(reduce: ReduceTaskViewModel): string {
  const { status, pieces, rows } = reduce
  if (isTaskPending(reduce)) return ''
  if (status === 'copying')
    return `fetched ${countFetchedPartitions(reduce)} of ${pieces.filter((piece) => piece !== 'none').length}`
  const sums = rows.filter(({ sum }) => sum !== undefined)
  const hasOtherKeys = rows.some(({ emittedWords, outputLines }) => emittedWords !== undefined || outputLines !== 1)
  if (sums.length === 0 || sums.length > 12 || hasOtherKeys) return formatCountWithSeparators(rows.length, 'key')
  return sums.map(({ word, sum }) => `${word}\u00a0${sum}`).join(', ')
}

/** The input of a reducer as key → [values], followed by the result once reduce has run. */
function ReducerKeyRows({ reduce, layout }: { reduce: ReduceTaskViewModel; layout: JobLayout }) {
  const followed = useContext(FollowedWordContext)
  const featured = useContext(KeyQuotedInHeadlineContext)
  const placed = layOutReducerRows(reduce, layout, followed ?? featured)
  if (placed === undefined) return null
  const { mono } = layout.fontSizes
  const cell = monospaceCharWidth(mono)
  const groups = formatReducerRows(
    placed.rows.map(({ row }) => row),
    (placed.rows[0]?.width ?? 0) / cell,
  )
  return (
    <>
      {placed.rows.map((place, i) => {
        const { row, x, y, wrapped } = place
        const { key = '', values = '' } = groups.texts[i] ?? {}
        const { lines, lineHeight } = wrapped ?? { lines: [{ text: values, at: groups.valuesAt }], lineHeight: 0 }
        const isFresh = row.fresh.length > 0
        const isHighlighted = values !== '' && (featured === undefined ? isFresh : row.word === featured)
        const firstLine = rowHighlightBox(place, mono)
        const area = { ...firstLine, height: firstLine.height + (lines.length - 1) * lineHeight }
        return (
          <WordClickTarget key={i} keys={keysInReducerRow(row)} highlightBox={area}>
            <g data-word={row.word} data-fresh={isFresh || undefined}>
              {isHighlighted && followed === undefined && (
                <>
                  <rect className={ink.highlight} {...area} rx={3} />
                  <path className={ink.highlightLine} d={`M${area.x} ${area.y + area.height}h${area.width}`} />
                </>
              )}
              <MonospaceText
                text={wrapped?.key ?? key}
                className={values === '' ? ink.faintMono : ink.data}
                x={x}
                y={y}
                size={mono}
              />
              {lines.map(({ text, at }, line) => (
                <MonospaceText
                  key={line}
                  text={text}
                  className={ink.count}
                  x={x + at * cell}
                  y={y + line * lineHeight}
                  size={mono}
                />
              ))}
            </g>
          </WordClickTarget>
        )
      })}
      <OmittedKeyCountLabel rows={placed} layout={layout} />
    </>
  )
}
