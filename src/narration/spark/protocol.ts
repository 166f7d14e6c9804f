import { loadSparkProtocol } from '../../protocols/spark/protocol.ts'
import { withNarration } from '../narrateFacts.ts'

export const loadNarratedSparkProtocol = async () => withNarration(await loadSparkProtocol(), {})
