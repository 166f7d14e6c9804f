import type { Scenario } from '../../engine/scenario/scenario.ts'
import type { CustomConfig, CustomNodeState } from '../../protocols/custom/state.ts'
import { useTypedLabRun } from '../../ui/hooks/useTypedLabRun.ts'

export type CustomProtocolScenario = Scenario<CustomConfig>

export const useCustomProtocolRun = () => useTypedLabRun<CustomNodeState, CustomConfig>('custom')
