import type { Frame } from '../../engine/record/frame.ts'
import type { MesosAction, MesosConfig } from '../../protocols/mesos/scenario/config.ts'
import type { MesosNodeState } from '../../protocols/mesos/state.ts'
import { editScenarioConfig } from '../../store/session/editConfig.ts'
import { editScenario } from '../../store/session/editScenario.ts'
import type { LoadedRun } from '../../store/session/openRun.ts'
import { useTypedLabRun, useTypedLabScenario } from '../../ui/hooks/useTypedLabRun.ts'

export type MesosFrame = Frame<MesosNodeState>
export type MesosRun = LoadedRun<MesosNodeState, MesosConfig, MesosAction>

export const useMesosRun = useTypedLabRun<MesosNodeState, MesosConfig, MesosAction>
export const useMesosScenario = useTypedLabScenario<MesosConfig, MesosAction>
export const editMesosScenario = editScenario<MesosConfig, MesosAction>
export const editMesosConfig = editScenarioConfig<MesosConfig>
