import type { Address } from '../../../engine/kernel/role.ts'
import type { SpaceTimeLane, StepInvolvingFollowedWord } from '../../../scene/timeline/spaceTimeLayout.ts'
import type { StepAxis } from '../../../scene/timeline/stepAxis.ts'
import styles from './FollowedWordTimelineMarkers.module.css'

/** Half the width of a diamond marker, in pixels. */
const DIAMOND_RADIUS = 6

interface FollowedWordTrailProps {
  touches: readonly StepInvolvingFollowedWord[]
  lanes: readonly SpaceTimeLane[]
  axis: StepAxis
}

/** Marks the steps that process the word that the user follows, and draws the word's path between the lanes. */
export function FollowedWordTimelineMarkers({ touches, lanes, axis }: FollowedWordTrailProps) {
  const at = ({ step, address }: { step: number; address: Address }) => {
    const lane = lanes.find((lane) => lane.address === address)
    return lane && { x: axis.x(step), y: lane.y }
  }
  const placed = touches.flatMap((touch) => {
    const to = at(touch)
    return to === undefined ? [] : [{ ...touch, to, from: touch.source && at(touch.source) }]
  })
  return (
    <g className={styles.touches}>
      {placed.map(
        ({ step, to, from, source }, i) =>
          from && (
            <path key={i} d={`M${from.x} ${from.y}L${to.x} ${to.y}`} strokeWidth={source?.width} data-to={step} />
          ),
      )}
      {placed.map(({ step, to }, i) => (
        <path
          key={i}
          className={styles.diamond}
          data-touch={step}
          d={`M${to.x} ${to.y - DIAMOND_RADIUS}l${DIAMOND_RADIUS} ${DIAMOND_RADIUS}l${-DIAMOND_RADIUS} ${DIAMOND_RADIUS}l${-DIAMOND_RADIUS} ${-DIAMOND_RADIUS}z`}
        />
      ))}
    </g>
  )
}
