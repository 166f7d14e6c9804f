import type { Scenario } from '../../engine/scenario/scenario.ts'
import type { SparkConfig } from '../../protocols/spark/config.ts'
import type { SparkNodeState } from '../../protocols/spark/state.ts'
import { editScenario } from '../../store/session/editScenario.ts'
import type { LoadedRun } from '../../store/session/openRun.ts'
import { useTypedLabRun, useTypedLabScenario } from '../../ui/hooks/useTypedLabRun.ts'

export type SparkScenario = Scenario<SparkConfig>
export type SparkRun = LoadedRun<SparkNodeState, SparkConfig>

export const useSparkRun = () => useTypedLabRun<SparkNodeState, SparkConfig>('spark')
export const useSparkScenario = () => useTypedLabScenario<SparkConfig>('spark')
export const editSparkScenario = editScenario<SparkConfig>
