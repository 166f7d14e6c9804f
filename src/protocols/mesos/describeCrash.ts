import { nodeSegment, type Sentence, say } from '../../engine/kernel/role.ts'
import type { World } from '../../engine/kernel/world.ts'
import { hasStandbyMaster, leadingMasterState, mesosLeaderOf } from './leader.ts'
import { MAX_MISSED_REPORTS } from './master/agents.ts'
import { MAX_UNANSWERED_HEARTBEATS } from './master/frameworks.ts'
import { ZOOKEEPER_SESSION_us } from './master/leadership.ts'
import { masterAsSubject } from './masterSubject.ts'
import type { MesosState } from './state.ts'

/** Returns a sentence that says which node crashes, which node will detect the crash, and when. */
export function describeMesosCrash(name: string, world: World<MesosState>): Sentence {
  const crashes = say`${nodeSegment(name)} crashes`
  const leader = mesosLeaderOf(world)
  const seconds = (missing: number) => ((missing + 1) * leadingMasterState(world).report_us) / 1e6
  switch (world.state(name)?.role) {
    case 'agent':
      return say`Agent ${crashes}. ${masterAsSubject(leader)} will mark it dead after ${MAX_MISSED_REPORTS} missed reports, within ${seconds(MAX_MISSED_REPORTS)} s`
    case 'framework':
      return say`The scheduler of framework ${crashes}. ${masterAsSubject(leader)} will notice after ${MAX_UNANSWERED_HEARTBEATS} unanswered heartbeats, within ${seconds(MAX_UNANSWERED_HEARTBEATS)} s`
    default:
      if (name !== leader) return say`Standby ${crashes}. The leader is not affected`
      return hasStandbyMaster(world)
        ? say`${masterAsSubject(name)} crashes. Running tasks continue, and a standby master will take over after ${ZOOKEEPER_SESSION_us / 1e6} s`
        : say`${masterAsSubject(name)} crashes. Running tasks continue, but no offers are made until it recovers`
  }
}
