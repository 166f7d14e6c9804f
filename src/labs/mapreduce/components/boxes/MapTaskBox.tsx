import { formatCountWithSeparators, formatWithSeparators } from '../../../../engine/text/plural.ts'
import type { PixelRect } from '../../../../scene/graphics/geometry.ts'
import { FigureText } from '../../../../ui/marks/FigureText.tsx'
import { ClickableWords, PairDots } from '../../follow-word/ClickableWords.tsx'
import type { JobLayout } from '../../layout/jobLayout.ts'
import { JOB_TEXT_SIZE } from '../../layout/jobLayout.ts'
import { bodyOfJobBox, layOutTokensInBody, tokensOfEmittedPairs } from '../../layout/text/boxText.ts'
import type { MapTaskViewModel } from '../../model/mapTasks.ts'
import {
  JobBox,
  type JobBoxProps,
  JobBoxTitle,
  lookOfTask,
  notesAboutWorkers,
  PlaceholderLabel,
  placeholderInCell,
} from './boxParts.tsx'
import { MapTaskActivity } from './MapTaskActivity.tsx'

export type MapTaskBoxProps = JobBoxProps & { map: MapTaskViewModel }

/** Draws a map task with the pairs that it emits. */
export function MapTaskBox({ map, ...props }: MapTaskBoxProps) {
  const { box } = props
  const { layout } = props.drawing
  const { index, status, worker, pairs, emission } = map
  const { isOpen } = layout.columns.map
  const look = lookOfTask(map)
  // After the map phase, the task is only the source of its pairs.
  const isSummary =
    pairs !== undefined &&
    !layout.isMapOnly &&
    !layout.showsAllPhases &&
    (layout.focus === 'shuffle' || layout.focus === 'output')
  if (status === 'planned') {
    const small = placeholderInCell(box)
    return (
      <JobBox {...props} box={small} look="future" data-task={`m${index}`} data-standing={status}>
        <PlaceholderLabel box={small} text={`Map task ${index}`} />
      </JobBox>
    )
  }
  // A summary has no notes about workers, so a label at the bottom explains its dashed outline.
  const label = isSummary && look === 'again' ? describeRepeatedTask(map) : undefined
  const labelHeight = label ? 1.4 * JOB_TEXT_SIZE : 0
  const body = bodyOfJobBox({ ...box, height: box.height - labelHeight }, layout)
  return (
    <JobBox
      {...props}
      look={isSummary && look === 'open' ? 'folded' : look}
      data-task={`m${index}`}
      data-standing={status}
      data-node={worker}
    >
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
      {isSummary ? (
        (!label || body.height >= 0) && <PairCountTitle count={pairs} box={box} layout={layout} />
      ) : (
        <MapTaskTitle map={map} box={box} layout={layout} />
      )}
      {isOpen ? (
        <ClickableWords words={layOutTokensInBody(tokensOfEmittedPairs(map), body)} />
      ) : (
        <PairDots
          keys={emission?.lines.flat().map(([key]) => key) ?? []}
          count={pairs}
          area={body}
          drawing={props.drawing}
        />
      )}
      {isOpen && !isSummary && !pairs && !emission?.lines.flat().length && (
        <MapTaskActivity map={map} box={box} drawing={props.drawing} />
      )}
    </JobBox>
  )
}

function describeRepeatedTask({ again, attemptNumber }: MapTaskViewModel): string {
  // A lost attempt may never have started, so the task is not said to have run twice.
  return again ? `attempt ${attemptNumber}` : 'backup'
}

export function MapTaskTitle({ map, box, layout }: { map: MapTaskViewModel; box: PixelRect; layout: JobLayout }) {
  return (
    <JobBoxTitle
      box={box}
      layout={layout}
      names={[`Map task ${map.index}`, `Map ${map.index}`]}
      notes={notesAboutWorkers(map, map.backup)}
      isQuiet={map.worker === undefined}
    />
  )
}

interface PairCountTitleProps {
  count: number
  box: PixelRect
  layout: JobLayout
  note?: string | undefined
}

export function PairCountTitle({ count, box, layout, note }: PairCountTitleProps) {
  const names = [formatCountWithSeparators(count, 'pair'), formatWithSeparators(count)]
  return (
    <JobBoxTitle box={box} layout={layout} names={names} notes={note ? [{ text: note, tone: 'faint' }] : []} isQuiet />
  )
}
