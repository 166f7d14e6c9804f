import type { SparkAction, SparkConfig } from '../../protocols/spark/config.ts'
import type { SparkNodeState } from '../../protocols/spark/state.ts'
import { editScenario } from '../../store/session/editScenario.ts'
import type { LoadedRun } from '../../store/session/openRun.ts'
import { useTypedLabRun, useTypedLabScenario } from '../../ui/hooks/useTypedLabRun.ts'

export type SparkRun = LoadedRun<SparkNodeState, SparkConfig, SparkAction>

export const useSparkRun = () => useTypedLabRun<SparkNodeState, SparkConfig, SparkAction>('spark')
export const useSparkScenario = () => useTypedLabScenario<SparkConfig, SparkAction>('spark')
export const editSparkScenario = editScenario<SparkConfig, SparkAction>
