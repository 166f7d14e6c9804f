import type { RaftAction, RaftConfig } from '../../protocols/raft/config.ts'
import type { RaftNodeState } from '../../protocols/raft/state.ts'
import { editScenario } from '../../store/session/editScenario.ts'
import type { LoadedRun } from '../../store/session/openRun.ts'
import { useTypedLabRun } from '../../ui/hooks/useTypedLabRun.ts'

export type RaftRun = LoadedRun<RaftNodeState, RaftConfig, RaftAction>

export const useRaftRun = () => useTypedLabRun<RaftNodeState, RaftConfig, RaftAction>('raft')
export const editRaftScenario = editScenario<RaftConfig, RaftAction>
