import type { ChordMessage } from '../../../../protocols/chord/messages.ts'

/**
 * Returns a string that is equal for corresponding messages in the runs of different Chord variants. This string
 * consists of the message's kind and main arguments. It omits request numbers, paths and the later entries of lists,
 * because those differ between variants.
 */
export function chordMessageComparisonKey(message: ChordMessage): string {
  return JSON.stringify([message.kind, ...mainArguments(message)])
}

function mainArguments(message: ChordMessage): readonly unknown[] {
  switch (message.kind) {
    case 'join':
    case 'notify':
    case 'leaving':
      return [message.node]
    case 'joined':
      return [message.successor]
    case 'predecessor': {
      const { predecessor, successors = [] } = message
      return [predecessor, successors.slice(0, 2), successors.length > 2]
    }
    case 'successors':
      return [message.successors.slice(0, 3), message.successors.length > 3]
    case 'transfer': {
      const keys = Object.keys(message.keys)
      return [keys.slice(0, 3), keys.length]
    }
    case 'replicate':
      return Object.keys(message.keys).slice(0, 3)
    case 'release':
      return message.keys.slice(0, 3)
    case 'query':
      return [message.query.do, message.query.key]
    case 'ask':
    case 'failed':
      return [message.query.key]
    case 'next':
      return [message.next]
    case 'answer':
      if (message.query.do === 'put') return ['put']
      return [message.query.do, message.query.do === 'get' ? message.value : message.owner]
    default:
      return []
  }
}
