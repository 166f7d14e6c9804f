import { use } from 'react'
import { formatCountWithSeparators, formatWithSeparators } from '../../../../engine/text/plural.ts'
import { FigureArrow } from '../../../../ui/marks/FigureArrow.tsx'
import { FigureText } from '../../../../ui/marks/FigureText.tsx'
import { memoizeMark } from '../../../../ui/marks/memoizeMark.ts'
import { ClickableWords, MarkedKeyContext, PairDots } from '../../follow-word/ClickableWords.tsx'
import { JOB_TEXT_SIZE, type JobLayout } from '../../layout/jobLayout.ts'
import { curveFromWordToPair, findOriginsOfPairs } from '../../layout/pairOrigins.ts'
import { bodyOfJobBox, layOutTokensInBody, tokensOfEmittedPairs } from '../../layout/text/boxText.ts'
import type { MapTaskViewModel } from '../../model/mapTasks.ts'
import { GripDots } from '../../placing/GripDots.tsx'
import { idOfMapTask } from '../../placing/movableTasks.ts'
import type { MapTaskData } from './boxData.ts'
import {
  JobBox,
  type JobBoxHeading,
  type JobBoxProps,
  lookOfTask,
  notesAboutWorkers,
  PlaceholderLabel,
  placeholderInCell,
} from './boxParts.tsx'
import { MapTaskActivity } from './MapTaskActivity.tsx'

export type MapTaskBoxProps = JobBoxProps & { data: MapTaskData }

/** Draws a map task with the pairs that it emits. */
export const MapTaskBox = memoizeMark(function MapTaskBox({ data, ...props }: MapTaskBoxProps) {
  const { box, layout } = props
  const { map } = data
  const markedKey = use(MarkedKeyContext)
  const { index, status, worker, pairs, emission } = map
  const { isOpen } = layout.columns.map
  const look = lookOfTask(map)
  // After the map phase, the task is only the source of its pairs.
  const isSummary =
    pairs !== undefined &&
    !layout.isMapOnly &&
    !layout.showsAllPhases &&
    (layout.focus === 'shuffle' || layout.focus === 'output')
  const grip = data.isMovable ? idOfMapTask(index) : undefined
  if (status === 'planned') {
    const small = placeholderInCell(box, grip ? 128 : undefined)
    return (
      <JobBox
        {...props}
        box={small}
        look={grip ? 'open' : 'future'}
        data-task={`m${index}`}
        data-standing={status}
        data-node={grip}
        data-grip={grip}
      >
        {grip && <GripDots x={small.x + 9} y={small.y + small.height / 2} />}
        <PlaceholderLabel box={small} text={`Map task ${index}`} />
      </JobBox>
    )
  }
  // A summary has no notes about workers, so a label at the bottom explains its dashed outline.
  const label = isSummary && look === 'again' ? describeRepeatedTask(map) : undefined
  const labelHeight = label ? 1.4 * JOB_TEXT_SIZE : 0
  const body = bodyOfJobBox({ ...box, height: box.height - labelHeight }, layout)
  const pairTokens = isOpen ? layOutTokensInBody(tokensOfEmittedPairs(map), body) : []
  // Once the output is on the disk, words that still travel would seem to arrive after their own counts.
  const emitted = map.partitions === undefined ? findOriginsOfPairs(pairTokens, data, layout) : undefined
  const example = props.active ? emitted?.findLast(({ keys, word }) => word && keys[0] === markedKey) : undefined
  const summary = isSummary && (!label || body.height >= 0) ? headingOfPairCount(pairs) : undefined
  return (
    <JobBox
      {...props}
      heading={isSummary ? summary : headingOfMapTask(data, layout)}
      look={isSummary && look === 'open' ? 'folded' : look}
      data-task={`m${index}`}
      data-standing={status}
      data-node={worker ?? grip}
      data-grip={grip}
    >
      {grip && <GripDots x={box.x + box.width - 7} y={box.y + box.height - 11} />}
      {label && (
        <FigureText
          x={body.x}
          y={box.y + box.height - 12.5}
          size={JOB_TEXT_SIZE}
          tone="joining"
          weight={600}
          text={label}
        />
      )}
      {example?.word && (
        <FigureArrow
          path={curveFromWordToPair(example.word, example)}
          tone="key"
          line="dotted"
          pointerEvents="none"
          data-emits={example.keys[0]}
        />
      )}
      {isOpen ? (
        <ClickableWords words={emitted ?? pairTokens} />
      ) : (
        <PairDots
          keys={emission?.lines.flat().map(([key]) => key) ?? []}
          count={pairs}
          area={body}
          most={data.mostPairs}
        />
      )}
      {isOpen && !isSummary && !pairs && !emission?.lines.flat().length && (
        <MapTaskActivity map={map} activity={data.activity} box={box} layout={layout} />
      )}
    </JobBox>
  )
})

function describeRepeatedTask({ again, attemptNumber }: MapTaskViewModel): string {
  // A lost attempt may never have started, so the task is not said to have run twice.
  return again ? `attempt ${attemptNumber}` : 'backup'
}

export function headingOfMapTask({ map, hosts }: MapTaskData, layout: JobLayout): JobBoxHeading {
  const { read, placement } = hosts ?? {}
  const { top, left } = layout.workerLabels.map
  const notes = notesAboutWorkers(map, map.backup, top + left > 0)
  if (read && layout.focus !== 'shuffle' && notes.every(({ tone }) => tone === 'faint'))
    notes.push({ text: `${read} read`, shortText: read, tone: 'faint' })
  const choice = placement?.byUser?.masterChoice
  if (choice && choice !== map.worker && top === 0)
    notes.push({ text: `master’s choice: ${choice}`, shortText: `master: ${choice}`, tone: 'faint' })
  return {
    names: [`Map task ${map.index}`, `Map ${map.index}`],
    notes,
    isQuiet: map.worker === undefined,
  }
}

export const headingOfPairCount = (count: number, note?: string): JobBoxHeading => ({
  names: [formatCountWithSeparators(count, 'pair'), formatWithSeparators(count)],
  notes: note ? [{ text: note, tone: 'faint' }] : [],
  isQuiet: true,
})
