import { sum } from 'd3-array'
import { maxOverItems } from '../../../../engine/text/collections.ts'
import { formatCount } from '../../../../engine/text/plural.ts'
import { estimateTextWidth } from '../../../../scene/graphics/fitText.ts'
import { type PixelRect, rectCenter } from '../../../../scene/graphics/geometry.ts'
import { TONES } from '../../../../scene/graphics/tones.ts'
import { FigureText } from '../../../../ui/marks/FigureText.tsx'
import { ClickableWords, MarkedKeyDiamond } from '../../follow-word/ClickableWords.tsx'
import { findJobFigureBox, JOB_TEXT_SIZE } from '../../layout/jobLayout.ts'
import { layOutReduceResult, layOutReducerRows } from '../../layout/keyRows.ts'
import { bodyOfJobBox } from '../../layout/text/boxText.ts'
import { type ReduceTaskViewModel, reducerRowContainsKey } from '../../model/reduceTasks.ts'
import { colorVariantOfReducer } from '../shapes.tsx'
import styles from './boxes.module.css'
import {
  JOB_LEADER_LINE,
  JobBox,
  type JobBoxNote,
  type JobBoxProps,
  lookOfTask,
  notesAboutWorkers,
  placeholderInCell,
  QUIET_JOB_TEXT,
  WrappedBoxText,
} from './boxParts.tsx'

type ReduceTaskBoxProps = JobBoxProps & { reduce: ReduceTaskViewModel }

/** Draws a reduce task with its key range, and each key with its values and its result. */
export function ReduceTaskBox({ reduce, showsLoad, ...props }: ReduceTaskBoxProps & { showsLoad: boolean }) {
  const { box, drawing } = props
  const { layout } = drawing
  const { focus, workerLabels } = layout
  const { index, status, worker, shortKeys } = reduce
  // A finished reducer's output is in HDFS, so it survives a crash of the worker.
  const task = status === 'done' ? { ...reduce, down: false, backup: undefined } : reduce
  const workerNotes = notesAboutWorkers(task, task.backup?.worker, workerLabels.reduce.top > 0)
  const frame = drawing.workers.find(({ holds, indices }) => holds === 'reduce' && indices[0] === index)
  // A frame without a line for its label leaves the reason to the title.
  const reason = frame?.isJustChosen && frame.label.top === 0 ? frame.note.at(-1) : undefined
  if (reason && !task.down && !task.again)
    workerNotes[0] = { text: `${worker}: ${reason}`, shortText: `${worker}`, tone: 'changed' }
  const load = sum(reduce.rows, ({ values }) => values.length)
  const loadNotes: JobBoxNote[] = showsLoad && load > 0 ? [{ text: formatCount(load, 'pair'), tone: 'strong' }] : []
  const isOpen = focus === 'shuffle' || focus === 'output'
  const keyNote: JobBoxNote = { text: reduce.keys, shortText: shortKeys, tone: 'faint' }
  const state = workerNotes.map(({ text }) => text).join(' · ') || (worker ? '' : 'has no worker yet')
  const fitsKeys = estimateTextWidth(reduce.keys, JOB_TEXT_SIZE) <= bodyOfJobBox(box, layout).width + 4
  const resultBox = findJobFigureBox(layout, 'result', index)
  return (
    <g data-variant={colorVariantOfReducer(index)}>
      {resultBox && <ReduceFunctionBox {...props} reduce={reduce} box={resultBox} active={false} />}
      <JobBox
        {...props}
        heading={{
          names: [`Reducer ${index}`, `r${index}`],
          notes: isOpen ? [...workerNotes, ...loadNotes, ...(reason ? [] : [keyNote])] : [],
          isQuiet: worker === undefined,
        }}
        look={lookOfTask(task)}
        reducer={index}
        data-task={`r${index}`}
        data-standing={status}
        data-node={worker}
      >
        {isOpen ? (
          <ReducerKeyRows {...props} reduce={reduce} resultBox={resultBox} />
        ) : (
          <WrappedBoxText
            text={[fitsKeys ? reduce.keys : shortKeys, state].join('\n').trim()}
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
  const box = hasResults ? cell : placeholderInCell(cell, 80)
  const height = hasResults ? Math.min(box.height, layout.titleHeight * 1.16) : box.height
  return (
    <JobBox {...props} box={box} look={status === 'writing' || status === 'done' ? 'folded' : 'future'}>
      <FigureText {...rectCenter({ ...box, height })} {...QUIET_JOB_TEXT} anchor="middle" text={name} />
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
                fill={TONES.key.tint}
                x={box.x + 5}
                y={y}
                width={last.x + last.width - box.x - 10}
                height={height}
                rx={7}
              />
            )}
            {isMarked && key && x - box.x >= 28 && <MarkedKeyDiamond x={x - 15} y={rectCenter(key).y} radius={6.5} />}
            {result[0] && (
              <path
                {...JOB_LEADER_LINE}
                d={`M${maxOverItems(tokens, (token) => token.x + token.width) + 10} ${rectCenter(result[0]).y}H${result[0].x - 8}`}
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
