import type { World } from '../../engine/kernel/world.ts'
import type { ScenarioAction } from '../../engine/scenario/scenario.ts'
import type { RaftState } from './state.ts'

/** A leader has no election timeout, and only a leader replicates. See `Protocol.raftSkipsAction`. */
export function raftSkipsAction({ do: verb, node }: ScenarioAction, world: World<RaftState>): true | undefined {
  const isLeader = node !== undefined && world.state(node)?.role === 'leader'
  return verb === (isLeader ? 'timeout' : 'replicate') ? true : undefined
}
