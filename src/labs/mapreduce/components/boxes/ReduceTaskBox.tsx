import { sum } from 'd3-array'
import { maxOverItems } from '../../../../engine/text/collections.ts'
import { formatCount } from '../../../../engine/text/plural.ts'
import { estimateTextWidth } from '../../../../scene/graphics/fitText.ts'
import { type PixelRect, rectCenter, rectCenteredAt } from '../../../../scene/graphics/geometry.ts'
import { ClickableWords, MarkedKeyDiamond } from '../../follow-word/ClickableWords.tsx'
import { findJobFigureBox } from '../../layout/jobLayout.ts'
import { layOutReduceResult, layOutReducerRows } from '../../layout/keyRows.ts'
import { bodyOfJobBox, jobBoxPadding } from '../../layout/text/boxText.ts'
import { type ReduceTaskViewModel, reducerRowContainsKey } from '../../model/reduceTasks.ts'
import { CenteredText, colorVariantOfReducer, svgFillForReducer } from '../shapes.tsx'
import ink from '../textStyles.module.css'
import styles from './boxes.module.css'
import {
  JobBox,
  type JobBoxNote,
  type JobBoxProps,
  JobBoxTitle,
  jobBoxTitleCenterY,
  lookOfTask,
  notesAboutWorkers,
  placeholderInCell,
  WrappedBoxText,
} from './boxParts.tsx'

type ReduceTaskBoxProps = JobBoxProps & { reduce: ReduceTaskViewModel }

/** Draws a reduce task with its key range, and each key with its values and its result. */
export function ReduceTaskBox({ reduce, showsLoad, ...props }: ReduceTaskBoxProps & { showsLoad: boolean }) {
  const { box, drawing } = props
  const { layout } = drawing
  const { zoom, focus, hasNodes } = layout
  const { index, status, worker } = reduce
  // A finished reducer's output is in HDFS, so it survives a crash of the worker.
  const task = status === 'done' ? { ...reduce, down: false, backup: undefined } : reduce
  const workerNotes = notesAboutWorkers(task, task.backup?.worker).filter(({ tone }) => hasNodes || tone !== 'faint')
  const load = sum(reduce.rows, ({ values }) => values.length)
  const loadNotes: JobBoxNote[] = showsLoad && load > 0 ? [{ text: formatCount(load, 'pair'), tone: 'strong' }] : []
  const isOpen = focus === 'shuffle' || focus === 'output'
  const swatch = rectCenteredAt(
    { x: box.x + jobBoxPadding(box, layout) + 7 * zoom, y: jobBoxTitleCenterY(box, layout) },
    14 * zoom,
  )
  const shortKeys = reduce.keys.replace('hash mod', 'mod')
  const fitsKeys = estimateTextWidth(reduce.keys, layout.fontSizes.text) <= bodyOfJobBox(box, layout).width + 4
  const resultBox = findJobFigureBox(layout, 'result', index)
  return (
    <g data-variant={colorVariantOfReducer(index)}>
      {resultBox && <ReduceFunctionBox {...props} reduce={reduce} box={resultBox} active={false} />}
      <JobBox {...props} look={lookOfTask(task)} data-task={`r${index}`} data-standing={status} data-node={worker}>
        <rect {...swatch} rx={4 * zoom} fill={svgFillForReducer(index)} />
        <JobBoxTitle
          box={box}
          layout={layout}
          names={[`Reducer ${index}`, `r${index}`]}
          notes={
            isOpen ? [...workerNotes, ...loadNotes, { text: reduce.keys, shortText: shortKeys, tone: 'faint' }] : []
          }
          indent={22 * zoom}
          isQuiet={!isOpen}
        />
        {isOpen ? (
          <ReducerKeyRows {...props} reduce={reduce} resultBox={resultBox} />
        ) : (
          <WrappedBoxText
            text={[fitsKeys ? reduce.keys : shortKeys, workerNotes.map(({ text }) => text).join(' · ')]
              .join('\n')
              .trim()}
            box={box}
            layout={layout}
          />
        )}
      </JobBox>
    </g>
  )
}

/** Draws the reduce function. Its box is small until it holds the results. */
function ReduceFunctionBox({ reduce: { rows, status }, box: cell, ...props }: ReduceTaskBoxProps) {
  const { layout, viewModel } = props.drawing
  const { own, recorded } = viewModel.shape
  const name = own === undefined && recorded === undefined ? 'sum' : 'reduce'
  const hasResults = rows.some(({ sum }) => sum !== undefined) && layout.focus !== 'map' && layout.focus !== 'input'
  const box = hasResults ? cell : placeholderInCell(cell, layout, 80)
  return (
    <JobBox {...props} box={box} look={status === 'writing' || status === 'done' ? 'folded' : 'future'}>
      <CenteredText
        box={hasResults ? { ...box, height: Math.min(box.height, layout.titleHeight * 1.16) } : box}
        className={ink.quiet}
        textAnchor="middle"
        fontSize={layout.fontSizes.text}
      >
        {name}
      </CenteredText>
    </JobBox>
  )
}

function ReducerKeyRows({
  reduce,
  box,
  resultBox,
  drawing,
}: ReduceTaskBoxProps & { resultBox: PixelRect | undefined }) {
  const { layout, viewModel, shuffle, markedKey } = drawing
  const { zoom } = layout
  const expected = shuffle
    .filter(({ reducer, status }) => reducer === reduce.index && status !== 'here' && status !== 'none')
    .flatMap(({ map }) => viewModel.maps[map]?.partitions?.[reduce.index]?.pairs ?? [])
  const { wrongPairs = [] } = viewModel.outputs[reduce.index] ?? {}
  const { rows, note } = layOutReducerRows(reduce.rows, box, layout, markedKey, expected)
  return (
    <>
      {rows.map((placed, i) => {
        const { row, tokens, x, y, height } = placed
        const isMarked = markedKey !== undefined && reducerRowContainsKey(row, markedKey)
        const isWrong = wrongPairs.some(({ pair }) => reducerRowContainsKey(row, pair[0]))
        const result = resultBox
          ? layOutReduceResult(placed, resultBox, layout, markedKey === undefined || isMarked)
          : []
        const last = result.length > 0 && resultBox ? resultBox : box
        const [key] = tokens
        return (
          <g
            key={i}
            className={tokens.some(({ pill }) => pill) ? undefined : styles.faintWords}
            data-word={row.word}
            data-marked-row={isMarked || undefined}
            data-fresh={row.fresh.length > 0 || undefined}
          >
            {isMarked && (
              <rect
                className={styles.markedRow}
                x={box.x + 5}
                y={y}
                width={last.x + last.width - box.x - 10}
                height={height}
                rx={7}
              />
            )}
            {isMarked && key && x - box.x >= 28 * zoom && (
              <MarkedKeyDiamond x={x - 15 * zoom} y={rectCenter(key).y} radius={6.5 * zoom} />
            )}
            {result[0] && (
              <path
                className={styles.leader}
                d={`M${maxOverItems(tokens, (token) => token.x + token.width) + 10 * zoom} ${rectCenter(result[0]).y}H${result[0].x - 8 * zoom}`}
              />
            )}
            <ClickableWords words={[...tokens, ...result.map((token) => ({ ...token, isWrong }))]} />
          </g>
        )
      })}
      <g className={styles.faintWords}>
        <ClickableWords words={note} />
      </g>
    </>
  )
}
