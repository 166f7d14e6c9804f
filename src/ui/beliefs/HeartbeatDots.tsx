import { useRef } from 'react'
import type { Address } from '../../engine/kernel/role.ts'
import type { Microseconds } from '../../engine/kernel/time.ts'
import { lastIndexAtMost } from '../../engine/record/recording.ts'
import type { Step } from '../../engine/record/step.ts'
import { type MessageTravelPath, pointOnTravelPath, travelPathToSvg } from '../../scene/graphics/travelPath.ts'
import { useSimulatedTime } from '../hooks/useSimulatedTime.ts'
import styles from './HeartbeatDots.module.css'

/** The line along which a node's heartbeats travel to the node that counts them. */
export interface HeartbeatRoute {
  readonly sender: Address
  readonly path: MessageTravelPath
  /** From `HeartbeatLog.listArrivals`. */
  readonly arrivals: readonly Pick<Step, 'time_us'>[]
  /** Whether the sender has crashed or is cut off. */
  readonly isSilent: boolean
}

interface HeartbeatDotsProps {
  readonly routes: readonly HeartbeatRoute[]
  readonly interval_us: Microseconds
}

/** A real heartbeat is in flight too briefly to be seen, so each dot takes a whole interval and arrives on time. */
export function HeartbeatDots({ routes, interval_us }: HeartbeatDotsProps) {
  return (
    <g pointerEvents="none" data-heartbeats>
      {routes.map((route) => (
        <HeartbeatLine key={route.sender} {...route} interval_us={interval_us} />
      ))}
    </g>
  )
}

function HeartbeatLine({
  sender,
  path,
  arrivals,
  isSilent,
  interval_us,
}: HeartbeatRoute & { interval_us: Microseconds }) {
  const dot = useRef<SVGCircleElement>(null)
  useSimulatedTime((now_us) => {
    const next = arrivals[lastIndexAtMost(arrivals, now_us, ({ time_us }) => time_us) + 1]
    const progress = next && !isSilent ? 1 - (next.time_us - now_us) / interval_us : -1
    const { x, y } = pointOnTravelPath(path, Math.max(0, progress))
    // Unlike the attribute, this style moves the dot without a new layout of the figure.
    if (dot.current) dot.current.style.transform = progress < 0 ? 'scale(0)' : `translate(${x}px, ${y}px)`
  })
  return (
    <g data-heartbeat-of={sender} data-silent={isSilent || undefined}>
      <path
        d={travelPathToSvg(path, 0, 1)}
        fill="none"
        stroke={isSilent ? 'var(--fail)' : 'var(--line-2)'}
        strokeWidth={1.5}
        strokeDasharray="2 6"
        strokeLinecap="round"
      />
      <circle ref={dot} className={styles.dot} r={4.5} fill="var(--msg)" />
    </g>
  )
}
