import type { Frame } from '../../engine/record/frame.ts'
import type { OverlayAction, OverlayConfig } from '../../protocols/overlays/config.ts'
import type { OverlayNodeState } from '../../protocols/overlays/peer.ts'
import { editScenario } from '../../store/session/editScenario.ts'
import { useTypedLabRun, useTypedLabScenario } from '../../ui/hooks/useTypedLabRun.ts'

export type OverlayFrame = Frame<OverlayNodeState>

export const useOverlayRun = () => useTypedLabRun<OverlayNodeState, OverlayConfig, OverlayAction>('overlays')
export const useOverlayScenario = () => useTypedLabScenario<OverlayConfig, OverlayAction>('overlays')
export const editOverlayScenario = editScenario<OverlayConfig, OverlayAction>
