import { tiersProtocol } from '../../protocols/tiers/protocol.ts'
import { withNarration } from '../narrateFacts.ts'

export const narratedTiersProtocol = withNarration(tiersProtocol, {})
