import { mesosProtocol } from '../../protocols/mesos/protocol.ts'
import { withNarration } from '../narrateFacts.ts'

export const narratedMesosProtocol = withNarration(mesosProtocol, {})
