import { ascendingBy } from '../../../../engine/text/collections.ts'
import { createCrossMarkSvgPath } from '../../../../scene/graphics/geometry.ts'
import { paintLine, TONES } from '../../../../scene/graphics/tones.ts'
import type { StepAxis } from '../../../../scene/timeline/stepAxis.ts'
import { PageTimeline, TIMELINE_LANE_HEIGHT } from '../../../../ui/page/PageTimeline.tsx'
import { usePagePlayback } from '../../../../ui/page/usePagePlayback.ts'
import { type ChordVariantComparison, findTimelinePositionsOfActions } from './variantComparison.ts'
import { describeActionAtTimelinePosition } from './variantText.ts'

const BAR_THICKNESS = 7
/** Ticks that are closer than this many pixels would merge into a gray band. */
const MIN_TICK_GAP = 4

interface VariantsTimelineProps {
  comparison: ChordVariantComparison
  position: number
  onGo: (position: number) => void
}

/** One timeline for the three runs, with the current position in the script and the step controls. */
export function ChordVariantsTimeline({ comparison, position, onGo }: VariantsTimelineProps) {
  const milestones = findTimelinePositionsOfActions(comparison)
  const playback = usePagePlayback({ now: position, last: comparison.alignment.length, milestones, onGo })
  return (
    <PageTimeline
      playback={playback}
      quantity="Position"
      milestone="action"
      detail={describeActionAtTimelinePosition(comparison, position)}
      marks={findMilestones(comparison)}
      lanes={comparison.columns.map(({ variant }, index) => ({
        name: variant,
        draw: (axis) => <VariantLane {...{ comparison, index, axis }} />,
      }))}
    />
  )
}

/**
 * A thick bar while the variant works on an action, and a dotted line while it waits for the other variants. The bar is
 * red while an invariant is violated.
 */
function VariantLane({
  comparison,
  index,
  axis,
}: {
  comparison: ChordVariantComparison
  index: number
  axis: StepAxis
}) {
  const { alignment, columns } = comparison
  const { broken = [] } = columns[index] ?? {}
  const span = (from: number, to: number) => `M${axis.x(from).toFixed(1)} 0H${axis.x(to).toFixed(1)}`
  let [busy, waiting, ticks, lastTickX] = ['', '', '', -Infinity]
  alignment.starts.forEach((start, part) => {
    const worked = start + alignment.stopsIn(index, part)
    busy += span(start, worked)
    waiting += span(worked, start + alignment.widthOf(part))
  })
  for (const position of findTimelinePositionsOfActions(comparison)) {
    const x = axis.x(position - 1)
    if (x - lastTickX < MIN_TICK_GAP) continue
    ticks += `M${x.toFixed(1)} ${-TIMELINE_LANE_HEIGHT / 2}v${TIMELINE_LANE_HEIGHT}`
    lastTickX = x
  }
  return (
    <>
      <path d={ticks} {...paintLine('faint')} />
      <path d={waiting} {...paintLine('muted', 1.5)} strokeDasharray="1 4" />
      <path d={busy} stroke="var(--band-b)" strokeWidth={BAR_THICKNESS} />
      <path
        d={broken.map(({ from, to }) => span(Math.max(0, from - 1), to)).join('')}
        stroke={TONES.failed.tint}
        strokeWidth={BAR_THICKNESS}
      />
      {broken.map(({ from }) => (
        <path
          key={from}
          data-broken={from}
          d={createCrossMarkSvgPath({ x: axis.x(from), y: 0 }, 4)}
          {...paintLine('failed', 2.25)}
          strokeLinecap="round"
        />
      ))}
    </>
  )
}

/**
 * Returns the timeline's labels, one for each action that has a `mark`. A scripted action's label is at the start of
 * the action. A user action's label is at the step where it happened in the run of the unmodified scenario.
 */
function findMilestones({ alignment, scenario, columns }: ChordVariantComparison) {
  const own = columns.findIndex((column) => column.scenario === scenario)
  const marks: { step: number; label: string }[] = []
  let part = 0
  scenario.actions.forEach(({ at_step, mark }, index) => {
    if (at_step === undefined) part++
    if (mark === undefined) return
    const step = columns[own]?.recording.steps.find(({ action }) => action === index)?.index
    if (at_step === undefined) marks.push({ step: (alignment.starts[part] ?? 0) + 1, label: mark })
    else if (step !== undefined) marks.push({ step: alignment.positionOf(own, step), label: mark })
  })
  return marks.sort(ascendingBy('step'))
}
