import { use } from 'react'
import { formatSvgPoint } from '../../scene/geometry.ts'
import { laneOfNode, type SpaceTimeLane } from '../../scene/spaceTime.ts'
import type { StepAxis } from '../../scene/stepAxis.ts'
import { useSession } from '../../store/session.ts'
import { useWhyStore } from '../../store/why.ts'
import { LaneSourceContext } from '../useNodeTone.ts'
import { useStepNumber } from '../useStepNumber.ts'
import styles from './LinksOnTimeline.module.css'

const HEIGHT = 18

/**
 * Draws the steps of the causal chain on their timeline lanes and connects them. Steps of a node without a lane are
 * drawn on the track.
 */
export function LinksOnTimeline({
  axis,
  lanes,
  trackY,
}: {
  axis: StepAxis
  lanes: readonly SpaceTimeLane[]
  trackY: number
}) {
  const recording = useSession((session) => session.opened?.recording)
  const source = use(LaneSourceContext)
  const links = useWhyStore((why) => why.links)
  const numberOf = useStepNumber()
  if (links.length === 0) return null
  const widthOf = (step: number) => 9 + 8 * numberOf(step).length
  const isInSight = (step: number) => axis.first <= step && step <= axis.last
  const placeOf = (step: number) => ({
    x: axis.x(Math.max(axis.first, Math.min(axis.last, step))),
    y:
      lanes.find(
        ({ address }) => address === laneOfNode(source, recording?.step(step)?.node, recording?.step(step)?.input),
      )?.y ?? trackY,
  })
  const marks = links.filter(({ step }) => isInSight(step)).map((link) => ({ ...link, ...placeOf(link.step) }))
  const numbered: typeof marks = []
  for (const mark of marks) {
    const isCovered = numbered.some(
      ({ x, y }) => Math.abs(x - mark.x) < widthOf(mark.step) && Math.abs(y - mark.y) < HEIGHT - 4,
    )
    if (!isCovered && mark.y !== trackY) numbered.push(mark)
  }
  return (
    <g className={styles.links}>
      {links.map(
        ({ step, parentStep, kind }, i) =>
          parentStep !== undefined &&
          (isInSight(step) || isInSight(parentStep)) && (
            <path
              key={i}
              className={styles[kind]}
              d={`M${formatSvgPoint(placeOf(step))}L${formatSvgPoint(placeOf(parentStep))}`}
            />
          ),
      )}
      {marks.map(({ step, kind, x, y }, i) => (
        <circle key={i} className={styles[kind]} cx={x} cy={y} r={3.5} data-cause={step} />
      ))}
      {numbered.map(({ step, kind, x, y }) => (
        <g key={step} transform={`translate(${x} ${y})`}>
          <rect
            className={styles[kind]}
            x={-widthOf(step) / 2}
            y={-HEIGHT / 2}
            width={widthOf(step)}
            height={HEIGHT}
            rx={4}
          />
          <text dy="0.36em">{numberOf(step)}</text>
        </g>
      ))}
    </g>
  )
}
