import { secondsToMicroseconds } from '../../../engine/kernel/time.ts'
import type { TimerRecord } from '../../../engine/record/step.ts'
import type { HdfsFrame } from '../../../narration/hdfs/story/hdfsRun.ts'
import type { NamenodeState } from '../../../protocols/hdfs/state.ts'
import type { MapReduceConfig } from '../../../protocols/mapreduce/config.ts'
import type { MapReduceMessage } from '../../../protocols/mapreduce/messages.ts'
import { toleratedMissedHeartbeats } from '../../../protocols/mapreduce/settings.ts'
import { type MapReduceState, NAMENODE } from '../../../protocols/mapreduce/state.ts'
import { type BeliefTimeout, createHeartbeatTimeout } from '../../../scene/beliefs.ts'
import { memoizeLast } from '../../../scene/memoizeLast.ts'
import { createHeartbeatLog } from '../../../ui/beliefs/heartbeats.ts'

export const datanodeHeartbeats = createHeartbeatLog<MapReduceState>(
  ({ node, input }) => node === NAMENODE && (input as MapReduceMessage).kind === 'heartbeat',
)

/** The namenode counts only whole intervals without a heartbeat, so it waits one interval longer than it tolerates. */
export const countChecksUntilDead = (config: MapReduceConfig): number => toleratedMissedHeartbeats(config) + 1

/** Returns the namenode's next check of the heartbeats, and the next check at which it pauses in a run with a job. */
const findChecks = memoizeLast(({ recording, cursor }: HdfsFrame) => {
  const checks = recording.timers.filter(({ node, endStep }) => node === NAMENODE && endStep > cursor)
  const pauses = ({ endStep }: TimerRecord) => {
    const step = recording.step(endStep)
    return step?.kind === 'timer' && !(step.after as NamenodeState).ticking
  }
  return { next: checks.find(({ setStep }) => setStep <= cursor), pause: checks.find(pauses) }
})

/** Returns the wait that ends when the namenode marks the datanode dead. It has none while its checks are paused. */
export function findDatanodeTimeout(
  frame: HdfsFrame,
  name: string,
  config: MapReduceConfig,
): BeliefTimeout | undefined {
  const { datanodes, tick } = frame.state(NAMENODE) as NamenodeState
  const datanode = datanodes[name]
  const { next, pause } = findChecks(frame)
  if (!datanode?.alive || next === undefined) return undefined
  const interval_us = secondsToMicroseconds(config.heartbeat_s)
  const heardInterval_us = next.dueAt_us - (tick + 1 - datanode.heard) * interval_us
  const due_us = heardInterval_us + countChecksUntilDead(config) * interval_us
  if (pause !== undefined && pause.dueAt_us <= due_us) return undefined
  return createHeartbeatTimeout(config.timeout_s, due_us, datanodeHeartbeats.listRecentTimes(frame, name))
}
