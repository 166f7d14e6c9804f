import type { Frame } from '../../engine/record/frame.ts'
import type { Scenario } from '../../engine/scenario/scenario.ts'
import type { OverlayConfig } from '../../protocols/overlays/config.ts'
import type { OverlayNodeState } from '../../protocols/overlays/peer.ts'
import { editScenario } from '../../store/session/editScenario.ts'
import { useTypedLabRun, useTypedLabScenario } from '../../ui/hooks/useTypedLabRun.ts'

export type OverlayFrame = Frame<OverlayNodeState>
export type OverlayScenario = Scenario<OverlayConfig>

export const useOverlayRun = () => useTypedLabRun<OverlayNodeState, OverlayConfig>('overlays')
export const useOverlayScenario = () => useTypedLabScenario<OverlayConfig>('overlays')
export const editOverlayScenario = editScenario<OverlayConfig>
