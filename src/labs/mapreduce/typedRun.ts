import type { MapReduceAction, MapReduceConfig } from '../../protocols/mapreduce/config.ts'
import type { MapReduceState } from '../../protocols/mapreduce/state.ts'
import { editScenarioConfig } from '../../store/session/editConfig.ts'
import { editScenario } from '../../store/session/editScenario.ts'
import type { LoadedRun } from '../../store/session/openRun.ts'
import { useTypedLabRun, useTypedLabScenario } from '../../ui/hooks/useTypedLabRun.ts'

export type MapReduceRun = LoadedRun<MapReduceState, MapReduceConfig, MapReduceAction>

export const useMapReduceRun = useTypedLabRun<MapReduceState, MapReduceConfig, MapReduceAction>
export const useMapReduceScenario = useTypedLabScenario<MapReduceConfig, MapReduceAction>
export const editMapReduceScenario = editScenario<MapReduceConfig, MapReduceAction>
export const editMapReduceConfig = editScenarioConfig<MapReduceConfig>
