import type { Scenario } from '../../engine/scenario/scenario.ts'
import type { RaftConfig } from '../../protocols/raft/config.ts'
import type { RaftNodeState } from '../../protocols/raft/state.ts'
import { editScenario } from '../../store/session/editScenario.ts'
import type { LoadedRun } from '../../store/session/openRun.ts'
import { useTypedLabRun } from '../../ui/hooks/useTypedLabRun.ts'

export type RaftScenario = Scenario<RaftConfig>
export type RaftRun = LoadedRun<RaftNodeState, RaftConfig>

export const useRaftRun = () => useTypedLabRun<RaftNodeState, RaftConfig>('raft')
export const editRaftScenario = editScenario<RaftConfig>
