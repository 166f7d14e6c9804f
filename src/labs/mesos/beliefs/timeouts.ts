// A master has no timer for each node. A periodic timer counts the rounds without a heartbeat, up to a limit.
import type { Microseconds } from '../../../engine/kernel/time.ts'
import { isNodeUp } from '../../../engine/kernel/world.ts'
import type { Step } from '../../../engine/record/step.ts'
import { getOrCompute } from '../../../protocols/collections.ts'
import type { MesosMessage, MesosTimer } from '../../../protocols/mesos/messages.ts'
import type { MesosMasterState, MesosNodeState } from '../../../protocols/mesos/state.ts'
import type { BeliefTimeout } from '../../../scene/beliefs.ts'
import { memoizeLast } from '../../../scene/memoizeLast.ts'
import { createHeartbeatLog, type HeartbeatLog } from '../../../ui/beliefs/heartbeats.ts'
import type { MesosFrame } from '../typedRun.ts'

/** A master's count of the rounds in which one node has been silent. */
export interface SilenceCount {
  readonly master: string
  readonly sender: string
  /** The periodic timer that counts. */
  readonly timer: 'watch' | 'session'
  readonly interval_us: Microseconds
  readonly rounds: number
  /** The count at which the master stops waiting. */
  readonly limit: number
}

function resetsSilence({ input, from, after }: Step<MesosNodeState>): boolean {
  const { kind } = input as MesosMessage
  const { leading, agents, frameworks } = after as MesosMasterState
  if (kind === 'registry') return !leading
  if (!['report', 'registerAgent', 'alive', 'registerFramework'].includes(kind)) return false
  const entry = agents[String(from)] ?? frameworks[String(from)]
  return leading && entry?.state === 'active' && entry.silent === 0
}

const logsByMaster = new Map<string, HeartbeatLog<MesosNodeState>>()

export const heartbeatLogOf = (master: string): HeartbeatLog<MesosNodeState> =>
  getOrCompute(logsByMaster, master, () =>
    createHeartbeatLog<MesosNodeState>((step) => step.node === master && resetsSilence(step)),
  )

/** A master that has led before may still have a timer of that epoch, so the latest timer counts. */
const findNextRound = memoizeLast(
  (frame: MesosFrame, master: string, kind: SilenceCount['timer']): Microseconds | undefined =>
    frame.timers.findLast(({ node, timer }) => node === master && (timer as MesosTimer).kind === kind)?.dueAt_us,
)

export function findSilenceTimeout(frame: MesosFrame, count: SilenceCount): BeliefTimeout | undefined {
  const { master, sender, timer, interval_us, rounds, limit } = count
  const next_us = isNodeUp(frame, master) ? findNextRound(frame, master, timer) : undefined
  if (next_us === undefined) return undefined
  const heartbeats_us = heartbeatLogOf(master).listRecentTimes(frame, sender)
  // A master that has just started or taken over counts from that moment.
  const start_us = Math.max(heartbeats_us.at(-1) ?? 0, next_us - (rounds + 1) * interval_us)
  return { start_us, due_us: next_us + (limit - rounds - 1) * interval_us, heartbeats_us }
}
