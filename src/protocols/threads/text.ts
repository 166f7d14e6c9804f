import type { ThreadsMessage } from './state.ts'

export function formatThreadsMessage(message: ThreadsMessage): string {
  switch (message.kind) {
    case 'access':
      return `${message.op}(${message.on}${message.value === undefined ? '' : `, ${message.value}`})`
    case 'answer':
      return message.waits ? 'blocked' : 'done'
    case 'wake':
      return 'wake'
    case 'mail':
      return `${message.name}(${message.value})`
  }
}
