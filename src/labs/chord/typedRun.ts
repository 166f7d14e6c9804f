import type { Frame } from '../../engine/record/frame.ts'
import type { Scenario } from '../../engine/scenario/scenario.ts'
import type { ChordConfig } from '../../protocols/chord/config.ts'
import type { ChordState } from '../../protocols/chord/messages.ts'
import { editScenarioConfig } from '../../store/session/editConfig.ts'
import { editScenario } from '../../store/session/editScenario.ts'
import type { LoadedRun } from '../../store/session/openRun.ts'
import { useTypedLabRun, useTypedLabScenario } from '../../ui/hooks/useTypedLabRun.ts'

export type ChordFrame = Frame<ChordState>
export type ChordScenario = Scenario<ChordConfig>
export type ChordRun = LoadedRun<ChordState, ChordConfig>

export const useChordRun = useTypedLabRun<ChordState, ChordConfig>
export const useChordScenario = useTypedLabScenario<ChordConfig>
export const editChordScenario = editScenario<ChordConfig>
export const editChordConfig = editScenarioConfig<ChordConfig>
