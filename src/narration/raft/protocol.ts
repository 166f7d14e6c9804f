import { raftProtocol } from '../../protocols/raft/protocol.ts'
import { withNarration } from '../narrateFacts.ts'

export const narratedRaftProtocol = withNarration(raftProtocol, {})
