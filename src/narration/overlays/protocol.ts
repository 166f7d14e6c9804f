import { overlayProtocol } from '../../protocols/overlays/protocol.ts'
import { withNarration } from '../narrateFacts.ts'

export const narratedOverlayProtocol = withNarration(overlayProtocol, {})
