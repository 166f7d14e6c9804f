import { secondsToMicroseconds } from '../../../engine/kernel/time.ts'
import { HeartbeatDots } from '../../../ui/beliefs/HeartbeatDots.tsx'
import { datanodeHeartbeats } from '../beliefs/datanodeTimeout.ts'
import type { HdfsRacksScene } from '../scene.ts'

/** Draws the heartbeats on their lines from the datanodes to the namenode. */
export function DatanodeHeartbeats({ scene: { frame, heartbeatLines, viewModel } }: { scene: HdfsRacksScene }) {
  const routes = heartbeatLines.map((line) => ({
    ...line,
    arrivals: datanodeHeartbeats.listArrivals(frame, line.sender),
  }))
  return <HeartbeatDots routes={routes} interval_us={secondsToMicroseconds(viewModel.heartbeat_s)} />
}
