import type { Scenario } from '../../engine/scenario/scenario.ts'
import type { MapReduceConfig } from '../../protocols/mapreduce/config.ts'
import type { MapReduceState } from '../../protocols/mapreduce/state.ts'
import { editScenarioConfig } from '../../store/session/editConfig.ts'
import { editScenario } from '../../store/session/editScenario.ts'
import type { LoadedRun } from '../../store/session/openRun.ts'
import { useTypedLabRun, useTypedLabScenario } from '../../ui/hooks/useTypedLabRun.ts'

export type MapReduceScenario = Scenario<MapReduceConfig>
export type MapReduceRun = LoadedRun<MapReduceState, MapReduceConfig>

export const useMapReduceRun = useTypedLabRun<MapReduceState, MapReduceConfig>
export const useMapReduceScenario = useTypedLabScenario<MapReduceConfig>
export const editMapReduceScenario = editScenario<MapReduceConfig>
export const editMapReduceConfig = editScenarioConfig<MapReduceConfig>
