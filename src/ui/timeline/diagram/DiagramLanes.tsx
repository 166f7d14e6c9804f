import { memo, use } from 'react'
import type { Address } from '../../../engine/kernel/role.ts'
import type { Recording } from '../../../engine/record/recording.ts'
import { truncateTextToWidth } from '../../../scene/graphics/fitText.ts'
import { formatNodeName } from '../../../scene/nodeName.ts'
import type { SpaceTimeLane } from '../../../scene/timeline/spaceTimeLayout.ts'
import type { StepAxis } from '../../../scene/timeline/stepAxis.ts'
import { TimelineLaneProviderContext } from '../../narration/useNodeChipStyle.ts'
import { useNotation } from '../../narration/useNotation.ts'
import styles from './SpaceTimeDiagram.module.css'

/** The x offset of the lane names from the start of the axis, in pixels. */
const NAMES_X = -16
/** The maximum width of a lane name, in pixels. The timeline controls take the space to its left. */
const NAME_WIDTH = 76

/** Draws a horizontal line for each node, and marks the periods in which the node is joining or down. */
export const DiagramLanes = memo(function DiagramLanes({
  lanes,
  axis,
}: {
  lanes: readonly SpaceTimeLane[]
  axis: StepAxis
}) {
  return (
    <g>
      {lanes.map(({ address, y, stretches }) => (
        <g key={address} data-lane={address}>
          <path className={styles.lane} d={`M0 ${y}H${axis.width}`} />
          {stretches.map(({ state, from, x1, x2 }) => (
            <g key={from} data-lane-state={state}>
              <path className={styles.under} d={`M${x1.toFixed(1)} ${y}H${x2.toFixed(1)}`} />
              <path className={styles[state]} d={`M${x1.toFixed(1)} ${y}H${x2.toFixed(1)}`} />
            </g>
          ))}
        </g>
      ))}
    </g>
  )
})

interface DiagramLaneNamesProps {
  recording: Recording
  lanes: readonly SpaceTimeLane[]
  cursor: number
  active: ReadonlySet<Address | null>
}

/** Draws the lane names and emphasizes the lanes of the current event. */
export function DiagramLaneNames({ recording, lanes, cursor, active }: DiagramLaneNamesProps) {
  const formatLane = use(TimelineLaneProviderContext)?.formatLane ?? formatNodeName
  const { write, formatNode } = useNotation()
  return (
    <g>
      {lanes.map(({ address, y, stretches }) => {
        const name = write(formatLane(address, recording))
        const shorten = (text: string) => truncateTextToWidth(text, NAME_WIDTH, 13.5)
        const currentStretch = stretches.find(({ from, to }) => from <= cursor && cursor < to)
        return (
          <text
            key={address}
            className={styles.name}
            data-lane-of={address}
            data-active={active.has(address) || undefined}
            data-state={currentStretch?.state}
            x={NAMES_X}
            y={y + 4.8}
          >
            {shorten(name) === name ? name : shorten(formatNode(address))}
          </text>
        )
      })}
    </g>
  )
}
