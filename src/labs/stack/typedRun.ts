import type { Scenario } from '../../engine/scenario/scenario.ts'
import type { WholeStackConfig } from '../../protocols/stack/config.ts'
import { editScenario } from '../../store/session/editScenario.ts'
import { useTypedLabRun, useTypedLabScenario } from '../../ui/hooks/useTypedLabRun.ts'

export type WholeStackScenario = Scenario<WholeStackConfig>

export const useWholeStackRun = () => useTypedLabRun<unknown, WholeStackConfig>('stack')
export const useWholeStackScenario = () => useTypedLabScenario<WholeStackConfig>('stack')
export const editWholeStackScenario = editScenario<WholeStackConfig>
