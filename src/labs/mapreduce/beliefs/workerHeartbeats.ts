import type { Frame } from '../../../engine/record/frame.ts'
import { cacheByIdentity } from '../../../protocols/collections.ts'
import { canReachMaster } from '../../../protocols/mapreduce/cluster.ts'
import type { MapReduceMessage, MapReduceTimer } from '../../../protocols/mapreduce/messages.ts'
import { MAPREDUCE_MASTER, type MapReduceState } from '../../../protocols/mapreduce/state.ts'
import type { MessageTravelPath } from '../../../scene/graphics/travelPath.ts'
import type { HeartbeatRoute } from '../../../ui/beliefs/HeartbeatDots.tsx'
import { createHeartbeatLog } from '../../../ui/beliefs/heartbeats.ts'

export const workerHeartbeats = createHeartbeatLog<MapReduceState>(
  ({ node, input }) => node === MAPREDUCE_MASTER && ['pong', 'register'].includes((input as MapReduceMessage).kind),
)

export const createHeartbeatRoute = (
  frame: Frame<MapReduceState>,
  sender: string,
  path: MessageTravelPath,
): HeartbeatRoute => ({
  sender,
  path,
  arrivals: workerHeartbeats.listArrivals(frame, sender),
  isSilent: !canReachMaster(frame, sender),
})

/** Returns the time at which the master next checks its workers, or infinity if it is not checking them. */
export const findNextCheck = cacheByIdentity(({ timers }: Frame<MapReduceState>) => {
  const ticks = timers.filter(({ timer }) => ['tick', 'idleTick'].includes((timer as MapReduceTimer).kind))
  return { time_us: Math.min(...ticks.map(({ dueAt_us }) => dueAt_us)) }
})
