import type { QuorumAction, QuorumConfig } from '../../protocols/quorum/config.ts'
import type { QuorumNodeState } from '../../protocols/quorum/messages.ts'
import { editScenarioConfig } from '../../store/session/editConfig.ts'
import { editScenario } from '../../store/session/editScenario.ts'
import type { LoadedRun } from '../../store/session/openRun.ts'
import { useTypedLabRun, useTypedLabScenario } from '../../ui/hooks/useTypedLabRun.ts'

export type QuorumRun = LoadedRun<QuorumNodeState, QuorumConfig, QuorumAction>

export const useQuorumRun = useTypedLabRun<QuorumNodeState, QuorumConfig, QuorumAction>
export const useQuorumScenario = useTypedLabScenario<QuorumConfig, QuorumAction>
export const editQuorumScenario = editScenario<QuorumConfig, QuorumAction>
export const editQuorumConfig = editScenarioConfig<QuorumConfig>
