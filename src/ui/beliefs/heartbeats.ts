import type { Address } from '../../engine/kernel/role.ts'
import type { Microseconds } from '../../engine/kernel/time.ts'
import type { Frame } from '../../engine/record/frame.ts'
import { lastIndexAtMost, type Recording } from '../../engine/record/recording.ts'
import type { Step } from '../../engine/record/step.ts'
import { appendToGroup } from '../../engine/text/collections.ts'
import { createRecordingScanner } from '../diagram/recordingScanner.ts'

/** More dots would not be distinguishable in a row of the card. */
const MAX_RECENT_HEARTBEATS = 6

/** The heartbeats that one node, such as the master, receives during a run. */
export interface HeartbeatLog<State> {
  /** Returns the steps in which a heartbeat of the sender arrives, including those after the frame. */
  listArrivals(frame: Frame<State>, sender: Address): readonly Step<State>[]
  /** Returns the arrival times of the sender's latest heartbeats up to the frame, oldest first. */
  listRecentTimes(frame: Frame<State>, sender: Address): Microseconds[]
}

/** @param isHeartbeat whether a delivered message resets the receiver's timeout for its sender. */
export function createHeartbeatLog<State>(isHeartbeat: (step: Step<State>) => boolean): HeartbeatLog<State> {
  const scan = createRecordingScanner(
    () => new Map<Address | null, Step<State>[]>(),
    (step: Step<State>, bySender) => {
      if (step.kind === 'message' && isHeartbeat(step)) appendToGroup(bySender, step.from, step)
    },
  )
  const listArrivals = (frame: Frame<State>, sender: Address) => {
    const recording = frame.recording as Recording<State>
    return scan(recording, recording.length).get(sender) ?? []
  }
  return {
    listArrivals,
    listRecentTimes(frame, sender) {
      const arrivals = listArrivals(frame, sender)
      const end = lastIndexAtMost(arrivals, frame.cursor, ({ index }) => index) + 1
      return arrivals.slice(Math.max(0, end - MAX_RECENT_HEARTBEATS), end).map(({ time_us }) => time_us)
    },
  }
}
