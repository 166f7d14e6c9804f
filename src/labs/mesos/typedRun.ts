import type { Frame } from '../../engine/record/frame.ts'
import type { Scenario } from '../../engine/scenario/scenario.ts'
import type { MesosConfig } from '../../protocols/mesos/scenario/config.ts'
import type { MesosNodeState } from '../../protocols/mesos/state.ts'
import { editScenarioConfig } from '../../store/session/editConfig.ts'
import { editScenario } from '../../store/session/editScenario.ts'
import type { LoadedRun } from '../../store/session/openRun.ts'
import { useTypedLabRun, useTypedLabScenario } from '../../ui/hooks/useTypedLabRun.ts'

export type MesosScenario = Scenario<MesosConfig>
export type MesosFrame = Frame<MesosNodeState>
export type MesosRun = LoadedRun<MesosNodeState, MesosConfig>

export const useMesosRun = useTypedLabRun<MesosNodeState, MesosConfig>
export const useMesosScenario = useTypedLabScenario<MesosConfig>
export const editMesosScenario = editScenario<MesosConfig>
export const editMesosConfig = editScenarioConfig<MesosConfig>
