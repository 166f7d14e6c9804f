import { formatQuorumMessage, type QuorumMessage } from '../../../protocols/quorum/messages.ts'

/** In the figure, these messages show only their value. */
const NAMES: Partial<Record<QuorumMessage['kind'], string>> = {
  write: 'write',
  answer: 'reply',
  repair: 'repair',
  handoff: 'handoff',
  forward: 'forward',
  collected: 'reply',
  request: 'put',
  reply: 'reply',
}

/** Formats a message with its kind, such as `write(1)`. */
export function formatMessageWithKind(message: QuorumMessage): string {
  const label = formatQuorumMessage(message)
  const hasNoValue =
    (message.kind === 'request' && !message.put) || (message.kind === 'reply' && message.acks.length > 0)
  const name = hasNoValue ? undefined : NAMES[message.kind]
  return name === undefined ? label : `${name}(${label})`
}
