import { isNodeUp } from '../../../engine/kernel/world.ts'
import { formatMesosMaster } from '../../../narration/mesos/phrases.ts'
import {
  countHeartbeatsUntilTakeover,
  LEADER_HEARTBEAT_us,
  leaderKnownTo,
} from '../../../protocols/mesos/master/leadership.ts'
import { formatTruncatedNameList } from '../../../protocols/mesos/messages.ts'
import { MAX_MASTER_EPOCH, type MesosMasterState, type MesosNodeState } from '../../../protocols/mesos/state.ts'
import type { Belief, BeliefTable } from '../../../scene/beliefs.ts'
import type { MesosFrame } from '../typedRun.ts'
import { findOutage } from './reachability.ts'
import { findSilenceTimeout } from './timeouts.ts'

function describeLeader(m: MesosMasterState, self: string): Belief<MesosNodeState> {
  const leader = leaderKnownTo(m)
  const limit = countHeartbeatsUntilTakeover(m, self)
  const count = {
    master: self,
    sender: leader,
    timer: 'session',
    interval_us: LEADER_HEARTBEAT_us,
    rounds: m.missed,
    limit,
  } as const
  const findTimeout = (frame: MesosFrame) => (m.epoch < MAX_MASTER_EPOCH ? findSilenceTimeout(frame, count) : undefined)
  // A former leader restarts as a standby, and has not heard of its successor yet.
  if (leader === self) return { subject: 'Leader', believed: 'unknown', findTimeout }
  const isLeading = (frame: MesosFrame, name: string) => (frame.state(name) as MesosMasterState).leading
  return {
    subject: leader,
    node: leader,
    believed: 'alive, leads',
    findTruth: (frame) => findOutage(frame, leader, self) ?? (isLeading(frame, leader) ? undefined : 'a standby'),
    findCorrection(frame) {
      const successor = m.masters.find(
        (name) =>
          name !== leader &&
          isNodeUp(frame, name) &&
          findOutage(frame, name, self) === undefined &&
          (isLeading(frame, name) || countHeartbeatsUntilTakeover(m, name) < limit),
      )
      return successor === undefined ? 'the timeout' : `a heartbeat from ${formatMesosMaster(successor)}`
    },
    findTimeout,
  }
}

/** A standby knows the leader and the registry, but no tasks and no free resources. */
export function listStandbyBeliefs(m: MesosMasterState, self: string): BeliefTable<Belief<MesosNodeState>>[] {
  const agents = Object.entries(m.registry.agents).flatMap(([name, { state }]) => (state === 'admitted' ? name : []))
  const frameworks = Object.entries(m.registry.frameworks).flatMap(([name, state]) => (state === 'active' ? name : []))
  return [
    { titles: ['Master', 'State', 'Silent for'], rows: [describeLeader(m, self)] },
    {
      titles: ['Registry', 'As sent by the leader'],
      rows: [
        { subject: 'Agents', believed: formatTruncatedNameList(agents) || 'none' },
        { subject: 'Frameworks', believed: formatTruncatedNameList(frameworks) || 'none' },
      ],
    },
  ]
}
