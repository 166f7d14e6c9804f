import type { Scenario } from '../../engine/scenario/scenario.ts'
import type { QuorumConfig } from '../../protocols/quorum/config.ts'
import type { QuorumNodeState } from '../../protocols/quorum/messages.ts'
import { editScenarioConfig } from '../../store/session/editConfig.ts'
import { editScenario } from '../../store/session/editScenario.ts'
import type { LoadedRun } from '../../store/session/openRun.ts'
import { useTypedLabRun, useTypedLabScenario } from '../../ui/hooks/useTypedLabRun.ts'

export type QuorumScenario = Scenario<QuorumConfig>
export type QuorumRun = LoadedRun<QuorumNodeState, QuorumConfig>

export const useQuorumRun = useTypedLabRun<QuorumNodeState, QuorumConfig>
export const useQuorumScenario = useTypedLabScenario<QuorumConfig>
export const editQuorumScenario = editScenario<QuorumConfig>
export const editQuorumConfig = editScenarioConfig<QuorumConfig>
