import { threadsProtocol } from '../../protocols/threads/protocol.ts'
import { withNarration } from '../narrateFacts.ts'

export const narratedThreadsProtocol = withNarration(threadsProtocol, {})
