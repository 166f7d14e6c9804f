import type { PseudocodeProcedure } from '../../engine/run/protocol.ts'
import type { MutablePseudocodeLine } from '../../engine/scenario/codeMutations.ts'
import { definePseudocodeProcedure } from '../definePseudocodeProcedure.ts'
import type { RaftConfig } from './config.ts'

/**
 * The pseudocode line for a message with a higher term. It is the first line of the procedures that handle RequestVote,
 * AppendEntries and InstallSnapshot, and their replies.
 */
const newer = 'if term > currentTerm: become follower'
const older = 'if term < currentTerm: reply false'

const NEXT_CONFIGURATION = {
  joint: 'append C(old,new)',
  single: 'append C(new): add/remove one server',
  direct: 'append C(new) directly',
} as const

/** Returns the pseudocode for figure 2 of the paper, plus the rules from sections 6 to 8 and figure 13. */
export function createRaftPseudocode({ preVote, readIndex, noop, membership }: RaftConfig): PseudocodeProcedure[] {
  return [
    definePseudocodeProcedure('timeout', 'on election timeout', {
      ...(preVote && { probe: 'collect pre-votes from a majority' }),
      term: 'become candidate; currentTerm += 1',
      self: 'vote for self; reset election timer',
      ask: 'send RequestVote to all other servers',
    }),
    definePseudocodeProcedure('vote', 'on RequestVote', {
      newer,
      older,
      once: 'if votedFor is null or candidateId',
      complete: 'and candidate’s log is up-to-date',
      grant: '  votedFor = candidateId; grant vote',
      refuse: 'else reply false',
    }),
    ...(preVote
      ? [
          definePseudocodeProcedure('probe', 'on PreVote', {
            loyal: 'if the leader is alive: reply false',
            grant: 'grant if term and log are up-to-date',
          }),
        ]
      : []),
    definePseudocodeProcedure('count', 'on RequestVote reply', {
      newer,
      majority: 'if a majority granted votes',
      lead: '  become leader',
      next: '  nextIndex[] = last log index + 1',
      ...(noop && { noop: '  append a no-op entry' }),
      tell: '  send AppendEntries to all',
    }),
    definePseudocodeProcedure('serve', 'on client request', {
      redirect: 'if not leader: redirect the client',
      known: 'if duplicate: resend the saved reply',
      ...(readIndex && { read: 'if read: wait for heartbeat replies', confirm: '  from a majority, then reply' }),
      append: 'append the command to the log',
      send: 'send AppendEntries to all',
    }),
    definePseudocodeProcedure('send', 'replicate to follower f', {
      snapshot: 'if entry discarded: send the snapshot',
      entries: 'send entries from nextIndex[f]',
    }),
    definePseudocodeProcedure('append', 'on AppendEntries', {
      newer,
      older,
      match: 'if prevLogTerm differs: reply false',
      conflict: 'delete conflicting and later entries',
      store: 'append entries not yet in the log',
      commit: 'if leaderCommit > commitIndex',
      apply: '  advance commitIndex; apply entries',
    }),
    definePseudocodeProcedure('commit', 'on AppendEntries reply from f', {
      newer,
      back: 'if failed: lower nextIndex[f]; retry',
      match: 'update matchIndex[f], nextIndex[f]',
      majority: 'if a majority stores entry N',
      ownTerm: 'and log[N].term = currentTerm',
      apply: '  commitIndex = N; apply; reply',
      once: '  skip duplicate requests',
    }),
    definePseudocodeProcedure('install', 'on InstallSnapshot', {
      newer,
      older,
      keep: 'keep only entries after the snapshot',
      reset: 'load snapshot into the state machine',
    }),
    definePseudocodeProcedure('compact', 'take a snapshot', { save: 'save state; discard applied entries' }),
    definePseudocodeProcedure('change', 'change the membership', {
      ownTerm: 'wait for a commit in currentTerm',
      catchUp: 'wait for new servers to catch up',
      next: NEXT_CONFIGURATION[membership],
      ...(membership === 'joint' && { finish: 'once committed: append C(new)' }),
      leave: 'once committed: step down if removed',
    }),
    definePseudocodeProcedure('restart', 'on recovery', {
      keep: 'read currentTerm and log from disk',
      vote: 'read votedFor from disk',
      follow: 'start as a follower',
    }),
    definePseudocodeProcedure('client', 'client.request(command)', {
      send: 'seq += 1; send to the leader',
      redirect: 'on redirect: send to that server',
      retry: 'on timeout: try the next server',
      done: 'on reply: return the result',
    }),
  ]
}

export const RAFT_LINES_USER_CAN_DISABLE: readonly MutablePseudocodeLine[] = [
  'commit.ownTerm',
  'vote.complete',
  'vote.once',
  'append.match',
  'append.older',
  'restart.vote',
  'commit.once',
  'serve.known',
  'serve.confirm',
  'change.ownTerm',
].map((line) => ({ line, canDisable: true }))
