import type { Microseconds } from '../../../engine/kernel/time.ts'
import { isNodeUp } from '../../../engine/kernel/world.ts'
import { isPartitionedFromMesosLeader, leadingMasterState, mesosLeaderOf } from '../../../protocols/mesos/leader.ts'
import type { Point } from '../../../scene/graphics/geometry.ts'
import type { HeartbeatRoute } from '../../../ui/beliefs/HeartbeatDots.tsx'
import { heartbeatLogOf } from '../beliefs/timeouts.ts'
import type { MesosFrame } from '../typedRun.ts'
import type { MesosStageLayout } from './stageLayout.ts'

interface AgentHeartbeats {
  readonly routes: readonly HeartbeatRoute[]
  readonly interval_us: Microseconds
  /** The center of the one label, and the width that it may take. */
  readonly label: (Point & { readonly width: number }) | undefined
}

/** The lines run along the lower edges of the agents' rows, because messages and offers use the upper parts. */
const BOTTOM_MARGIN = 12
const LABEL_DROP = 20

/** Lays out the lines on which the agents' reports travel to the leader. A grid of agents has no space for them. */
export function layOutAgentHeartbeats(
  frame: MesosFrame,
  { agents, master, hasRows }: MesosStageLayout,
): AgentHeartbeats | undefined {
  if (!hasRows) return undefined
  const log = heartbeatLogOf(mesosLeaderOf(frame))
  const lines = agents.map(({ name, box }) => ({ name, x: box.x + box.width, y: box.y + box.height - BOTTOM_MARGIN }))
  const routes = lines.map(({ name, x, y }) => ({
    sender: name,
    path: {
      corners: [
        { x: x + 6, y },
        { x: master.x - 6, y },
      ],
    },
    arrivals: log.listArrivals(frame, name),
    isSilent: !isNodeUp(frame, name) || isPartitionedFromMesosLeader(frame, name),
  }))
  const last = lines.at(-1)
  const label = last && { x: (last.x + master.x) / 2, y: last.y + LABEL_DROP, width: master.x - last.x - 8 }
  return { routes, interval_us: leadingMasterState(frame).report_us, label }
}
