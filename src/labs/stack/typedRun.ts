import type { CombinedSystemsAction, CombinedSystemsConfig } from '../../protocols/stack/config.ts'
import { editScenario } from '../../store/session/editScenario.ts'
import { useTypedLabRun, useTypedLabScenario } from '../../ui/hooks/useTypedLabRun.ts'

export const useCombinedSystemsRun = () =>
  useTypedLabRun<unknown, CombinedSystemsConfig, CombinedSystemsAction>('stack')
export const useCombinedSystemsScenario = () =>
  useTypedLabScenario<CombinedSystemsConfig, CombinedSystemsAction>('stack')
export const editCombinedSystemsScenario = editScenario<CombinedSystemsConfig, CombinedSystemsAction>
