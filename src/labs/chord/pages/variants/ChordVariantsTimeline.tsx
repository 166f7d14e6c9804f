import { useMemo } from 'react'
import { ascendingBy } from '../../../../engine/text/collections.ts'
import { formatWithSeparators } from '../../../../engine/text/plural.ts'
import { placeMilestones } from '../../../../scene/timeline/milestoneLayout.ts'
import { createStepAxis } from '../../../../scene/timeline/stepAxis.ts'
import { TimelineNavigationButtons } from '../../../../ui/controls/TimelineNavigationButtons.tsx'
import { measureTextWidth } from '../../../../ui/dom/measureText.ts'
import { useMeasuredWidth } from '../../../../ui/hooks/useElementSize.ts'
import { useFontsLoaded } from '../../../../ui/hooks/useFontsLoaded.ts'
import { LabPageTimeline } from '../../../../ui/page/LabPageFrame.tsx'
import { createPageNavigationHandlers } from '../../../../ui/page/timelineMoves.ts'
import { useTimelineKeyboardShortcuts } from '../../../../ui/page/useTimelineKeyboardShortcuts.ts'
import styles from './ChordVariantsTimeline.module.css'
import { VariantTimelineLanes, yBelowLastVariantLane } from './VariantTimelineLanes.tsx'
import { type ChordVariantComparison, findTimelinePositionsOfActions } from './variantComparison.ts'
import { describeActionAtTimelinePosition } from './variantText.ts'

/**
 * The font size of milestone labels. It is larger on a wide screen, so that the back row of a lecture hall can read
 * them.
 */
const labelSize = (width: number) => (width > 1300 ? 17 : 13.5)
const LABEL_GAP = 10

interface VariantsTimelineProps {
  comparison: ChordVariantComparison
  position: number
  onGo: (position: number) => void
}

/** One timeline for the three runs, with the current position in the script and the step controls. */
export function ChordVariantsTimeline({ comparison, position, onGo }: VariantsTimelineProps) {
  const { alignment, columns } = comparison
  const moves = createPageNavigationHandlers(
    alignment.length,
    findTimelinePositionsOfActions(comparison),
    position,
    onGo,
  )
  useTimelineKeyboardShortcuts(moves)
  const [box, width] = useMeasuredWidth()
  const fonts = useFontsLoaded()
  const axis = useMemo(() => createStepAxis({ first: 0, last: alignment.length }, width), [alignment.length, width])
  const labels = useMemo(
    () =>
      placeMilestones(findMilestones(comparison), axis, {
        left: -8,
        right: axis.width + 8,
        gap: LABEL_GAP,
        dotGap: 0,
        width: (text) =>
          measureTextWidth(text, `500 ${labelSize(axis.width)}px Inter, system-ui, sans-serif`, fonts) + 2,
      }),
    [comparison, axis, fonts],
  )
  const positionText = describeActionAtTimelinePosition(comparison, position)
  const bottom = yBelowLastVariantLane(columns.length)
  return (
    <LabPageTimeline className={styles.timeline}>
      <div className={styles.left}>
        <p className={styles.position}>
          {/* This is the position on the shared timeline. Each run has its own step numbers. */}
          Position <b>{formatWithSeparators(position)}</b> of {formatWithSeparators(alignment.length)}
          <span className={styles.action}>{positionText}</span>
        </p>
        <div data-aside>
          <TimelineNavigationButtons moves={moves} milestone="action" />
        </div>
      </div>
      <ul className={styles.names} aria-hidden="true">
        {columns.map(({ variant }) => (
          <li key={variant}>{variant}</li>
        ))}
      </ul>
      <div ref={box} className={styles.plot}>
        {width > 0 && (
          <svg className={styles.drawing} width="100%" height="100%" aria-hidden="true">
            <VariantTimelineLanes comparison={comparison} axis={axis} />
            <g transform={`translate(${axis.x(position).toFixed(1)} 0)`}>
              <rect className={styles.future} x={8} width={Math.max(0, width - axis.x(position))} height={bottom} />
              <path className={styles.playhead} d={`M0 0V${bottom}`} />
              <circle className={styles.focus} cy={bottom} r={11} />
              <circle className={styles.thumb} cy={bottom} r={7} />
            </g>
            {labels.map(
              ({ step, text, labelX, labelWidth }) =>
                labelX !== undefined && (
                  <text
                    key={step}
                    className={styles.label}
                    x={labelX + labelWidth / 2}
                    y={bottom + 28}
                    fontSize={labelSize(width)}
                    data-tense={step <= position ? 'past' : 'future'}
                  >
                    {text}
                  </text>
                ),
            )}
          </svg>
        )}
        <input
          type="range"
          className={styles.input}
          aria-label="Position"
          aria-valuetext={`${formatWithSeparators(position)} of ${formatWithSeparators(alignment.length)}: ${positionText}`}
          min={0}
          max={alignment.length}
          value={position}
          onChange={(event) => onGo(event.currentTarget.valueAsNumber)}
        />
      </div>
    </LabPageTimeline>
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
