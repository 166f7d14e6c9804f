import { least } from 'd3-array'
import { isNodeUp } from '../../../engine/kernel/world.ts'
import { formatMesosMaster } from '../../../narration/mesos/phrases.ts'
import { isMesosLeaderUp, leadingMasterState, mesosLeaderOf } from '../../../protocols/mesos/leader.ts'
import { countHeartbeatsUntilTakeover } from '../../../protocols/mesos/master/leadership.ts'
import type { MesosConfig } from '../../../protocols/mesos/scenario/config.ts'
import type { MesosNodeState } from '../../../protocols/mesos/state.ts'
import type { BeliefSource } from '../../../scene/beliefs.ts'
import { listLeaderBeliefs } from './leaderBeliefs.ts'
import { listStandbyBeliefs } from './standbyBeliefs.ts'

/** Each master has a card. While the leader is down, the main card is that of the standby that takes over first. */
export const mesosBeliefs: BeliefSource<MesosNodeState, MesosConfig> = {
  listBeliefs(state, self) {
    if (state.role !== 'master') return undefined
    const listTables = state.leading ? listLeaderBeliefs : listStandbyBeliefs
    return { name: formatMesosMaster(self), tables: listTables(state, String(self)) }
  },
  findMainNode(frame) {
    if (isMesosLeaderUp(frame)) return mesosLeaderOf(frame)
    const leader = leadingMasterState(frame)
    const standbys = leader.masters.filter((name) => isNodeUp(frame, name))
    return least(standbys, (name) => countHeartbeatsUntilTakeover(leader, name)) ?? mesosLeaderOf(frame)
  },
}
