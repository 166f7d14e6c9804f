import { includesKind } from '../../../engine/text/collections.ts'
import { rddBlockId } from '../../../protocols/spark/state.ts'
import { estimateTextWidth } from '../../../scene/graphics/fitText.ts'
import { paintLine, TONES } from '../../../scene/graphics/tones.ts'
import { SmallFigureText } from '../../../ui/marks/FigureText.tsx'
import {
  areStagesIndependent,
  describeCacheReadsOfStage,
  describeLoopIteration,
  describeStageProgress,
  listStageTitleAlternatives,
} from '../model/stageHeaders.ts'
import type { SparkScene } from '../scene.ts'
import { DependencyArrows, SlotsOfUnfetchedBlocks } from './DependencyArrows.tsx'
import { RddColumn } from './RddColumn.tsx'

/** The State panel has the whole output. */
const MAX_PRINTED_LINES = 20

/** The lineage graph: RDDs as columns, partitions as rows, and a header above each stage. */
export function LineageGraph(props: SparkScene) {
  const { model, layout, toggles } = props
  const { stages, dependencies, tasks } = toggles
  const { slots, rows, gutter } = layout
  const definedColumns = slots.flatMap(({ columns }) => columns).filter(({ rdd }) => rdd.id < model.driver.definedRdds)
  const shuffledRdds = new Set(
    definedColumns.flatMap(({ dependencies }) =>
      dependencies.flatMap(({ kind, parent }) => (kind === 'shuffle' ? parent : [])),
    ),
  )
  const boundaries = slots
    .filter(({ columns, right }) => stages && right < layout.width && shuffledRdds.has(columns.at(-1)?.rdd.id ?? -1))
    .map(({ right, lane }) => ({ x: right + 6, top: lane.headerTop + 2, bottom: lane.bottom }))
  return (
    <>
      {tasks && <TaskBands {...props} />}

      {rows.map(({ partition, y, height }) => (
        <text key={y} y={y + height / 2 + 4.5}>
          {gutter > 40 ? `Partition ${partition}` : partition}
        </text>
      ))}
      {stages && <StageHeaders {...props} />}
      <path
        d={boundaries.map(({ x, top, bottom }) => `M${x} ${top}V${bottom}`).join('')}
        {...paintLine('muted')}
        strokeDasharray="5 4"
        strokeOpacity={0.45}
      />
      {dependencies && <DependencyArrows {...props} />}
      {slots.map((slot) => !slot.isFold && <RddColumn key={slot.rddId} {...props} slot={slot} />)}
      <SlotsOfUnfetchedBlocks {...props} />
      <Footer {...props} boundaries={boundaries} />
    </>
  )
}

/** Shades the partitions that the tasks of this step compute or read. One band covers a task's partitions and its shuffle file. */
function TaskBands({ model, layout: { slots, hasNotes, hasNotesInBoxes, noteGap } }: SparkScene) {
  const above = hasNotesInBoxes ? 6 : hasNotes ? noteGap + 14 : 2
  return slots.flatMap((slot, index) =>
    slot.lane.rows.map(({ partition, y, height }) => {
      const taskOf = ({ rddId }: typeof slot) => model.tasksOfStep.get(rddBlockId(rddId, partition))
      const next = slots.find(({ strip, lane }) => strip === slot.strip + 1 && lane === slot.lane)
      const last = next && taskOf(next) === taskOf(slot) ? next : (taskOf(slot)?.shuffle !== null && slot.file) || slot
      return (
        taskOf(slot) && (
          <rect
            key={`${partition} ${index}`}
            fill={TONES.message.tint}
            x={slot.x - 6}
            y={y - above}
            width={last.x + last.width - slot.x + 12}
            height={height + above + (hasNotesInBoxes ? above : noteGap - 1)}
            rx={9}
          />
        )
      )
    }),
  )
}

function StageHeaders({ outline, model, layout }: SparkScene) {
  return layout.headers.map(({ stage, previous, x, y, width, columns }) => {
    const fits = (text: string) => estimateTextWidth(text, 13) + 12 <= width
    const titles = listStageTitleAlternatives(stage, model.driver, outline.jobCount)
    const title = titles.find((text) => fits(`${text} ${stage.status}`)) ?? titles.at(-1)
    const cacheUse = describeCacheReadsOfStage(stage, model.driver)
    const progress = describeStageProgress(stage, model.doneTasks)
    const iteration = columns.map(({ rdd }) => describeLoopIteration(rdd, outline.rdds)).findLast(Boolean)
    const details = iteration
      ? [`${iteration} · ${progress}`, iteration, progress]
      : [cacheUse ? `${progress} · ${cacheUse}` : progress, progress, stage.status]
    // If the height allows no separate lanes, only the header can say that two neighbors are not a sequence.
    const isIndependent = previous !== undefined && areStagesIndependent(previous, stage, model.driver)
    if (isIndependent) details.unshift(`${progress} · independent of stage ${previous.id}`)
    const detail = details.find((text) => fits(`${title} ${text}`))
    const isInactive = stage.status === 'waiting' || stage.status === 'skipped'
    const rule = isInactive ? 'var(--sunken)' : TONES[stage.status === 'running' ? 'strong' : 'faint'].line
    return (
      <g key={`${x} ${y}`} data-spark-stage={stage.id}>
        <text x={x} y={y + 14}>
          <tspan fill={TONES[isInactive ? 'muted' : 'strong'].ink} fontWeight={650}>
            {title}
          </tspan>
          {detail && <tspan dx={4}>{` ${detail}`}</tspan>}
        </text>
        <path stroke={rule} strokeWidth={3} strokeLinecap="round" d={`M${x + 1} ${y + 21}h${width - 6}`} />
      </g>
    )
  })
}

/** Shows the printed output, or else the results of the latest actions. Before any action has returned, it labels a wide dependency instead. */
function Footer({ model, layout, boundaries }: SparkScene & { boundaries: readonly { x: number; bottom: number }[] }) {
  const { rows, rowCount, width } = layout
  const y = layout.bottom + 10.5
  const range = rows.length < rowCount ? `${rows.length} of ${rowCount} partitions` : ''
  const left = range ? estimateTextWidth(range, 13) + 16 : 0
  const hasPrinted = model.printedLines.length > 0
  const results = hasPrinted
    ? [model.printedLines.slice(-MAX_PRINTED_LINES).join(' ↵ ')]
    : model.results.map(({ call, value }) => `${call} = ${value}`)
  const resultWidth = width - left - 50
  const firstShown = results.findIndex(
    (_, index) => estimateTextWidth(results.slice(index).join('   '), 13, 'code') <= resultWidth,
  )
  const last = model.results.at(-1)
  // If not even the last result fits, its value matters more than its call.
  const text = firstShown < 0 && last && !hasPrinted ? last.value : results.slice(firstShown).join('   ')
  // Until the stages have headers, there is space for the label below any lane.
  const hasHeaders = layout.headers.length > 0
  const labeled = boundaries.filter(({ x }) => x > left + 60 && x < width - 60)
  // While an RDD with narrow dependencies is new, the label would seem to describe that RDD.
  const isAboutNarrow = includesKind(model.driver.rdds[model.newestRdd ?? -1]?.dependencies ?? [], 'narrow')
  const boundary = isAboutNarrow ? undefined : labeled.at(hasHeaders ? 0 : -1)
  return (
    <>
      {range && <SmallFigureText x={0} y={y} text={range} />}
      {results.length > 0 ? (
        <g data-action-results>
          <SmallFigureText x={left} y={y} text={hasPrinted ? 'Output' : 'Result'} tone="strong" />
          <SmallFigureText x={left + 50} y={y} text={text} width={resultWidth} font="code" tone="strong" weight={400} />
        </g>
      ) : (
        boundary && (
          <text x={boundary.x} y={(hasHeaders ? layout.bottom : boundary.bottom) + 13} textAnchor="middle">
            Wide dependency
          </text>
        )
      )}
    </>
  )
}
