import type { Frame } from '../../engine/record/frame.ts'
import type { ChordAction, ChordConfig } from '../../protocols/chord/config.ts'
import type { ChordState } from '../../protocols/chord/messages.ts'
import { editScenarioConfig } from '../../store/session/editConfig.ts'
import { editScenario } from '../../store/session/editScenario.ts'
import type { LoadedRun } from '../../store/session/openRun.ts'
import { useTypedLabRun, useTypedLabScenario } from '../../ui/hooks/useTypedLabRun.ts'

export type ChordFrame = Frame<ChordState>
export type ChordRun = LoadedRun<ChordState, ChordConfig, ChordAction>

export const useChordRun = useTypedLabRun<ChordState, ChordConfig, ChordAction>
export const useChordScenario = useTypedLabScenario<ChordConfig, ChordAction>
export const editChordScenario = editScenario<ChordConfig, ChordAction>
export const editChordConfig = editScenarioConfig<ChordConfig>
