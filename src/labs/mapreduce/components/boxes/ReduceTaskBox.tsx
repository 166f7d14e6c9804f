import { sum } from 'd3-array'
import { use } from 'react'
import { maxOverItems } from '../../../../engine/text/collections.ts'
import { formatCount } from '../../../../engine/text/plural.ts'
import { estimateTextWidth } from '../../../../scene/graphics/fitText.ts'
import { type PixelRect, rectCenter } from '../../../../scene/graphics/geometry.ts'
import { TONES } from '../../../../scene/graphics/tones.ts'
import { FigureText } from '../../../../ui/marks/FigureText.tsx'
import { memoizeMark } from '../../../../ui/marks/memoizeMark.ts'
import { ClickableWords, MarkedKeyContext, MarkedKeyDiamond } from '../../follow-word/ClickableWords.tsx'
import { findJobFigureBox, JOB_TEXT_SIZE } from '../../layout/jobLayout.ts'
import { layOutReduceResult, layOutReducerRows } from '../../layout/keyRows.ts'
import { bodyOfJobBox } from '../../layout/text/boxText.ts'
import { reducerRowContainsKey } from '../../model/reduceTasks.ts'
import { colorVariantOfReducer } from '../shapes.tsx'
import type { ReduceTaskData } from './boxData.ts'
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

type ReduceTaskBoxProps = JobBoxProps & { data: ReduceTaskData }

/** Draws a reduce task with its key range, and each key with its values and its result. */
export const ReduceTaskBox = memoizeMark(function ReduceTaskBox({
  data,
  showsLoad,
  ...props
}: ReduceTaskBoxProps & { showsLoad: boolean }) {
  const { box, layout } = props
  const { reduce, reason } = data
  const { focus, workerLabels } = layout
  const { index, status, worker, shortKeys } = reduce
  // A finished reducer's output is in HDFS, so it survives a crash of the worker.
  const task = status === 'done' ? { ...reduce, down: false, backup: undefined } : reduce
  const workerNotes = notesAboutWorkers(task, task.backup?.worker, workerLabels.reduce.top > 0)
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
      {resultBox && <ReduceFunctionBox {...props} data={data} box={resultBox} active={false} />}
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
          <ReducerKeyRows {...props} data={data} resultBox={resultBox} />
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
})

/** Draws the reduce function. Its box is small until it holds the results. */
function ReduceFunctionBox({ data: { reduce, shape }, box: cell, ...props }: ReduceTaskBoxProps) {
  const { layout } = props
  const [{ rows, status }, { own, recorded }] = [reduce, shape]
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

function ReducerKeyRows({ data, box, resultBox, layout }: ReduceTaskBoxProps & { resultBox: PixelRect | undefined }) {
  const { reduce, expectedPairs, wrongPairs } = data
  const markedKey = use(MarkedKeyContext)
  const { rows, note } = layOutReducerRows(reduce.rows, box, layout, markedKey, expectedPairs)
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
