import type { Scenario } from '../../engine/scenario/scenario.ts'
import type { CombinedSystemsConfig } from '../../protocols/stack/config.ts'
import { editScenario } from '../../store/session/editScenario.ts'
import { useTypedLabRun, useTypedLabScenario } from '../../ui/hooks/useTypedLabRun.ts'

export type CombinedSystemsScenario = Scenario<CombinedSystemsConfig>

export const useCombinedSystemsRun = () => useTypedLabRun<unknown, CombinedSystemsConfig>('stack')
export const useCombinedSystemsScenario = () => useTypedLabScenario<CombinedSystemsConfig>('stack')
export const editCombinedSystemsScenario = editScenario<CombinedSystemsConfig>
