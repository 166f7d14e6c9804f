import { chordProtocol } from '../../protocols/chord/protocol.ts'
import { withNarration } from '../narrateFacts.ts'

export const narratedChordProtocol = withNarration(chordProtocol, {})
