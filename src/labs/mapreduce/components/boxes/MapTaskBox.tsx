import { formatCountWithSeparators } from '../../../../engine/text/plural.ts'
import type { PixelRect } from '../../../../scene/graphics/geometry.ts'
import { ClickableWords, PairDots } from '../../follow-word/ClickableWords.tsx'
import type { JobLayout } from '../../layout/jobLayout.ts'
import { bodyOfJobBox, layOutTokensInBody, tokensOfEmittedPairs } from '../../layout/text/boxText.ts'
import type { MapTaskViewModel } from '../../model/mapTasks.ts'
import { JobBox, type JobBoxProps, JobBoxTitle, lookOfTask, notesAboutWorkers, WrappedBoxText } from './boxParts.tsx'

export type MapTaskBoxProps = JobBoxProps & { map: MapTaskViewModel }

/** Draws a map task with the pairs that it emits. */
export function MapTaskBox({ map, ...props }: MapTaskBoxProps) {
  const { box } = props
  const { layout } = props.drawing
  const { index, status, worker, pairs, lineOf, emission } = map
  const { isOpen } = layout.columns.map
  const look = lookOfTask(map)
  // After the map phase, the task is only the source of its pairs.
  const isSummary =
    pairs !== undefined && !layout.isMapOnly && (layout.focus === 'shuffle' || layout.focus === 'output')
  const activity =
    status === 'waiting' ? 'Waiting for a worker' : map.down ? '' : ACTIVITY_LABELS[map.activity ?? 'none']
  return (
    <JobBox
      {...props}
      look={isSummary && look === 'open' ? 'folded' : look}
      data-task={`m${index}`}
      data-standing={status}
      data-node={worker}
    >
      {isSummary ? (
        <PairCountTitle count={pairs} box={box} layout={layout} />
      ) : (
        <MapTaskTitle map={map} box={box} layout={layout} />
      )}
      {isOpen ? (
        <ClickableWords words={layOutTokensInBody(tokensOfEmittedPairs(map), bodyOfJobBox(box, layout))} />
      ) : (
        <PairDots
          keys={emission?.lines.flat().map(([key]) => key) ?? []}
          area={bodyOfJobBox(box, layout)}
          zoom={layout.zoom}
        />
      )}
      {isOpen && !isSummary && !pairs && !emission?.lines.flat().length && (
        <WrappedBoxText
          text={lineOf !== undefined ? `Map task ${lineOf} reads this text.` : pairs === 0 ? 'No pairs' : activity}
          box={box}
          layout={layout}
        />
      )}
    </JobBox>
  )
}

const ACTIVITY_LABELS = {
  none: '',
  starting: 'Starting',
  reading: 'Reading its split',
  mapping: 'Running map',
  writing: '',
} as const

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

export function PairCountTitle({ count, box, layout }: { count: number; box: PixelRect; layout: JobLayout }) {
  const names = [formatCountWithSeparators(count, 'pair'), count.toLocaleString('en')]
  return <JobBoxTitle box={box} layout={layout} names={names} isQuiet />
}
