import type { Glossary } from '../terms.ts'

export const raftTerms: Glossary = {
  term: 'A numbered period that begins with an election and has at most one leader.',
  follower: 'A server that only responds to leaders and candidates.',
  candidate: 'A server whose election timeout has expired and that is asking the others for votes.',
  majority: 'More than half of the servers. Any two majorities have at least one server in common.',
  'committed|commit':
    'A log entry is committed when every future leader is guaranteed to have it. Only then may servers apply it.',
  'no-op': 'An empty entry that a new leader appends. Committing it also commits all earlier entries.',
  snapshot: 'A saved copy of the state machine that replaces the log entries already applied to it.',
  'state machine':
    'The data that results from applying the committed log entries in order. Here it is a key-value store.',
  'pre-vote': 'A trial election in which a server checks that it could win before it increments its term.',
  'joint consensus':
    'The phase of a membership change in which each decision needs a majority of both the old and the new configuration.',
}
