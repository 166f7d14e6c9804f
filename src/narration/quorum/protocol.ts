import { quorumProtocol } from '../../protocols/quorum/protocol.ts'
import { withNarration } from '../narrateFacts.ts'

export const narratedQuorumProtocol = withNarration(quorumProtocol, {})
