import type { Glossary } from './terms.ts'

export const raftGlossaryTerms: Glossary = {
  term: 'A numbered period of time in Raft. Each term begins with an election and has at most one leader.',
  follower: 'A server that only responds to leaders and candidates.',
  candidate: 'A server whose election timeout has expired and that is asking the others for votes.',
  majority: 'More than half of the servers. Any two majorities have at least one server in common.',
  'committed|commit':
    'A log entry is committed when every future leader is guaranteed to have it. Only then may servers apply it.',
  'no-op':
    'An empty log entry that a new leader appends. When this entry is committed, all earlier entries are committed too.',
  snapshot: 'A saved copy of the state machine. A server can then delete the log entries that the snapshot covers.',
  'state machine':
    'The data that results from applying the committed log entries in order. Here it is a key-value store.',
  'pre-vote': 'A trial election in which a server checks that it could win before it increments its term.',
  'joint consensus':
    'The phase of a membership change in which each decision needs a majority of both the old and the new configuration.',
  RequestVote:
    'The message that a candidate sends to ask another server for its vote. Each server votes for at most one candidate per term.',
  AppendEntries:
    'The message that the leader sends to copy log entries to a follower. Without entries, the message serves as a heartbeat.',
  'election timeout':
    'The time that a server waits to hear from a leader before it starts an election. The time is random, so servers rarely start elections together.',
  'split vote':
    'An election in which the votes are divided among several candidates, so that none has a majority. A new election follows in the next term.',
}
