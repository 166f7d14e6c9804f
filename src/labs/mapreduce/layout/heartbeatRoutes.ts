import type { Frame } from '../../../engine/record/frame.ts'
import { MAPREDUCE_MASTER, type MapReduceState } from '../../../protocols/mapreduce/state.ts'
import { rectCenter } from '../../../scene/graphics/geometry.ts'
import type { HeartbeatRoute } from '../../../ui/beliefs/HeartbeatDots.tsx'
import { createHeartbeatRoute } from '../beliefs/workerHeartbeats.ts'
import type { JobFigureAtStep } from './jobFrameLayout.ts'

const LANES = { first: 7, maxGap: 5, border: 3 }

/** Leads the heartbeats of the workers at the left edge to the master. Each has a lane in the margin, where no text is. */
export function layOutHeartbeatRoutes(
  frame: Frame<MapReduceState>,
  { chips, workers, layout }: JobFigureAtStep,
): HeartbeatRoute[] {
  const master = chips.find(({ address }) => address === MAPREDUCE_MASTER)
  if (master === undefined) return []
  const left = Math.min(...workers.map(({ box }) => box.x))
  const senders = workers
    .filter(({ box }) => box.x === left)
    .sort((a, b) => a.box.y - b.box.y)
    .filter(({ worker }, i, all) => all.findIndex((other) => other.worker === worker) === i)
  const margin = layout.space.origin.x / layout.space.zoom
  const gap = Math.min(LANES.maxGap, Math.max(0, margin + left - LANES.first - LANES.border) / senders.length)
  const center = rectCenter(master)
  return senders.map(({ worker, box }, i) => {
    const [x, { y }] = [Math.min(0, left) - LANES.first - i * gap, rectCenter(box)]
    const arrival = layout.hasMasterRow
      ? [x, master.x].map((x) => ({ x, y: center.y }))
      : [...[x, center.x].map((x) => ({ x, y: layout.corridorY })), { x: center.x, y: master.y + master.height }]
    return createHeartbeatRoute(frame, worker, { corners: [{ x: box.x, y }, { x, y }, ...arrival] })
  })
}
