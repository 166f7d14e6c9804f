import { nodeSegment, type Sentence, say } from '../../engine/kernel/role.ts'
import type { World } from '../../engine/kernel/world.ts'
import { bookOf, hasSuccessor, leaderOf } from './leader.ts'
import { MISSING_REPORTS } from './master/agents.ts'
import { MISSING_HEARTBEATS } from './master/frameworks.ts'
import { SESSION_us } from './master/leadership.ts'
import type { MesosState } from './state.ts'
import { theMaster } from './subjects.ts'

/** Returns a sentence that says which node crashes, which node will detect the crash, and when. */
export function crashWords(name: string, world: World<MesosState>): Sentence {
  const crashes = say`${nodeSegment(name)} crashes`
  const leader = leaderOf(world)
  const seconds = (missing: number) => ((missing + 1) * bookOf(world).report_us) / 1e6
  switch (world.state(name)?.role) {
    case 'agent':
      return say`Agent ${crashes}. ${theMaster(leader)} will mark it dead after ${MISSING_REPORTS} missed reports, within ${seconds(MISSING_REPORTS)} s`
    case 'framework':
      return say`The scheduler of framework ${crashes}. ${theMaster(leader)} will notice after ${MISSING_HEARTBEATS} unanswered heartbeats, within ${seconds(MISSING_HEARTBEATS)} s`
    default:
      if (name !== leader) return say`Standby ${crashes}. The leader is not affected`
      return hasSuccessor(world)
        ? say`${theMaster(name)} crashes. Running tasks continue, and a standby master will take over after ${SESSION_us / 1e6} s`
        : say`${theMaster(name)} crashes. Running tasks continue, but no offers are made until it recovers`
  }
}
