import { loadCustomProtocol } from '../../protocols/custom/protocol.ts'
import { withNarration } from '../narrateFacts.ts'

export const loadNarratedCustomProtocol = async () => withNarration(await loadCustomProtocol(), {})
