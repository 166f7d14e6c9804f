import { mapReduceProtocol } from '../../protocols/mapreduce/protocol.ts'
import { withNarration } from '../narrateFacts.ts'

export const narratedMapReduceProtocol = withNarration(mapReduceProtocol, {})
