import { bisectLeft, bisectRight } from 'd3-array'
import type { Address } from '../../../engine/kernel/role.ts'
import type { Microseconds } from '../../../engine/kernel/time.ts'
import type { Recording } from '../../../engine/record/recording.ts'
import type { MapReduceMessage } from '../../../protocols/mapreduce/messages.ts'
import type { MapReduceState } from '../../../protocols/mapreduce/state.ts'
import { MAPREDUCE_MASTER } from '../../../protocols/mapreduce/state.ts'
import { getOrCreate } from '../getOrCreate.ts'

/** The steps and times at which the master received a worker's heartbeats, in order. */
interface HeartbeatLog {
  readonly steps: number[]
  readonly times: Microseconds[]
}

interface ScanProgress {
  read: number
  readonly heard: Map<Address, HeartbeatLog>
}

const scanCache = new WeakMap<Recording<MapReduceState>, ScanProgress>()

/** The recent heartbeats that the master has received from one worker. */
export interface RecentHeartbeats {
  /** The arrival times within the time window that ends now, oldest first. */
  readonly times: readonly Microseconds[]
  /** The time since the last heartbeat. Undefined before the first heartbeat. */
  readonly ago_us: Microseconds | undefined
}

/**
 * Returns the heartbeats that the master has received from a worker up to step `cursor`.
 *
 * @param window_us how far back in time to include heartbeats.
 */
export function findRecentHeartbeats(
  recording: Recording<MapReduceState>,
  cursor: number,
  worker: Address,
  now_us: Microseconds,
  window_us: Microseconds,
): RecentHeartbeats {
  const log = scanUpTo(recording, cursor).get(worker)
  if (log === undefined) return { times: [], ago_us: undefined }
  const last = bisectRight(log.steps, cursor) - 1
  const heartbeats = log.times.slice(bisectLeft(log.times, now_us - window_us), last + 1)
  const at = log.times[last]
  return { times: heartbeats, ago_us: at === undefined ? undefined : now_us - at }
}

/** Continues the cached scan of the recording up to step `cursor`. */
function scanUpTo(recording: Recording<MapReduceState>, cursor: number): ReadonlyMap<Address, HeartbeatLog> {
  const scan = getOrCreate(scanCache, recording, () => ({ read: 0, heard: new Map() }))
  for (; scan.read < cursor; scan.read++) {
    const { kind, node, from, input, time_us, index } = recording.steps[scan.read] ?? {}
    if (kind !== 'message' || node !== MAPREDUCE_MASTER || from == null || index === undefined) continue
    const { kind: message } = input as MapReduceMessage
    if (message !== 'pong' && message !== 'register') continue
    const log = getOrCreate(scan.heard, from, () => ({ steps: [], times: [] }))
    log.steps.push(index)
    log.times.push(time_us as Microseconds)
  }
  return scan.heard
}

/**
 * Returns the `d` attribute of a line with a spike for each heartbeat. The line is `width` by 22 pixels and covers the
 * time window that ends now.
 */
export function heartbeatSvgPath(
  heartbeats: readonly Microseconds[],
  now_us: Microseconds,
  window_us: Microseconds,
  width: number,
): string {
  // A spike is 16 px wide, and the right end of the line is the current time.
  const x = (time: Microseconds) => Math.round((1 - (now_us - time) / window_us) * (width - 16) * 10) / 10
  let path = 'M0 12'
  let end = 0
  for (const time of heartbeats) {
    const at = Math.max(x(time), end)
    path += `H${at}l4 -9 5 15 4 -10 3 4`
    end = at + 16
  }
  return `${path}H${width}`
}
