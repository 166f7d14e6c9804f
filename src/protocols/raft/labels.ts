import type { RaftClientRequest, RaftLogEntry, RaftMessage } from './state.ts'

/** Returns the short form of a request or a log entry: `x=9`, `x?`, `C(old,new)`. */
export function formatRaftCommandCompactly(command: RaftClientRequest | RaftLogEntry['command']): string {
  switch (command.do) {
    case 'put':
      return `${command.key}=${command.value}`
    case 'get':
      return `${command.key}?`
    case 'change':
      return `members(${command.members.length})`
    case 'configure':
      return command.old ? 'C(old,new)' : 'C(new)'
    case 'noop':
      return 'no-op'
  }
}

/**
 * Formats a command for display. It differs from `formatRaftCommandCompactly` only for reads: `get(x)` instead of `x?`.
 * Both functions are needed, because exported results use the compact form and must not change.
 */
export const formatRaftCommand = (command: RaftClientRequest | RaftLogEntry['command']): string =>
  command.do === 'get' ? `get(${command.key})` : formatRaftCommandCompactly(command)

/** A client's request as a call: `put(x, 9)`, `get(x)`, `setMembers(5)`. */
export function formatRaftRequestAsCall(asked: RaftClientRequest): string {
  if (asked.do === 'put') return `put(${asked.key}, ${asked.value})`
  return asked.do === 'get' ? `get(${asked.key})` : `setMembers(${asked.members.length})`
}

export function formatRaftMessageLabel(message: RaftMessage): string {
  switch (message.kind) {
    case 'requestVote':
      return `RequestVote(${message.term})`
    case 'requestPreVote':
      return `PreVote(${message.term})`
    case 'vote':
      return message.voteGranted ? 'voteGranted' : 'voteDenied'
    case 'preVote':
      return message.voteGranted ? 'preVoteGranted' : 'preVoteDenied'
    case 'appendEntries': {
      const {
        prevLogIndex: before,
        entries: { length },
      } = message
      return length === 0 ? 'heartbeat' : `AppendEntries(${before + 1}${length > 1 ? `–${before + length}` : ''})`
    }
    case 'installSnapshot':
      return `InstallSnapshot(${message.snapshot.lastIncludedIndex})`
    case 'appended':
      return message.success ? `success(${message.index})` : 'failure'
    case 'request':
      return formatRaftRequestAsCall(message.asked)
    case 'reply':
      return message.value === null ? 'ok' : `ok(${message.value})`
    case 'redirect':
      return message.leaderId === null ? 'noLeader' : `redirect(${message.leaderId})`
  }
}
