import { range, sort } from 'd3-array'
import type { ReactNode } from 'react'
import { getDhtDisplayName } from '../../../../experiments/overlays/dhtAdapters.ts'
import type {
  DhtLookupRun,
  LookupComparedAcrossDhts,
} from '../../../../page-models/overlays/compare/lookupComparison.ts'
import { getLookupHopsAtStep } from '../../../../page-models/overlays/compare/lookupComparison.ts'
import { estimateTextWidth } from '../../../../scene/graphics/fitText.ts'
import { paintLine, TONES } from '../../../../scene/graphics/tones.ts'
import type { StepAxis } from '../../../../scene/timeline/stepAxis.ts'
import { FigureText } from '../../../../ui/marks/FigureText.tsx'
import { PageTimeline, TIMELINE_LANE_HEIGHT } from '../../../../ui/page/PageTimeline.tsx'
import { usePagePlayback } from '../../../../ui/page/usePagePlayback.ts'
import { formatDhtStepLabel } from './model/narration.ts'

const FONT_SIZE = 13

/** The path of a lookup. Each step lists the contacted nodes, or shows one symbol for each node if their IDs do not fit. */
function DhtLookupLane({ lookup, step, axis }: { lookup: DhtLookupRun; step: number; axis: StepAxis }) {
  const symbolsAt = (at: number) =>
    at === lookup.end
      ? '|'
      : getLookupHopsAtStep(lookup, at)
          .map(({ isUnanswered }) => (isUnanswered ? '×' : '•'))
          .join('')
  return (
    <>
      <path d={`M0 0H${axis.x(lookup.end)}`} {...paintLine('faint')} />
      <path d={`M0 0H${axis.x(Math.min(step, lookup.end))}`} {...paintLine('plain')} />
      {range(lookup.end + 1).map((at) => {
        const label = formatDhtStepLabel(lookup, at)
        const text = at === 0 || estimateTextWidth(label, FONT_SIZE) + 8 < axis.x(1) - axis.x(0) ? label : symbolsAt(at)
        const [width, height] = [estimateTextWidth(text, FONT_SIZE) + 6, TIMELINE_LANE_HEIGHT]
        const tone = at < step ? 'strong' : at === step ? 'message' : 'faint'
        return (
          <g key={at} transform={`translate(${axis.x(at)} 0)`}>
            <rect x={-width / 2} y={-height / 2} width={width} height={height} rx={4} fill={TONES[tone].tint} />
            <FigureText
              x={0}
              y={0}
              {...{ text, tone }}
              size={FONT_SIZE}
              weight={at === step ? 650 : 400}
              anchor="middle"
            />
          </g>
        )
      })}
    </>
  )
}

/** How long playback shows each step. */
const STEP_DURATION_ms = 1100

interface DhtComparisonTimelineProps {
  comparison: LookupComparedAcrossDhts
  step: number
  onGo(step: number): void
  children: ReactNode
}

/** The playback controls and the slider, which move all five lookups together. */
export function DhtComparisonTimeline({ comparison, step, onGo, children }: DhtComparisonTimelineProps) {
  const { runs, end: last } = comparison
  const milestones = sort(runs.map(({ end }) => end))
  const playback = usePagePlayback({ now: step, last, milestones, interval_ms: STEP_DURATION_ms, onGo })
  const lanes = runs.map((lookup) => ({
    name: getDhtDisplayName(lookup.name),
    draw: (axis: StepAxis) => <DhtLookupLane {...{ lookup, step, axis }} />,
  }))
  return (
    <PageTimeline playback={playback} quantity="Step" milestone="answer" lanes={lanes} data-aside>
      {children}
    </PageTimeline>
  )
}
