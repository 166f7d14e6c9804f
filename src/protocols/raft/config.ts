import * as v from 'valibot'
import { action, atLeast, commonActions, integer } from '../../engine/scenario/schema.ts'
import { about, fields } from '../../engine/scenario/shapes.ts'

export const MOST_SERVERS = 9

const name = v.pipe(
  v.string(),
  v.regex(/^[A-Za-z][A-Za-z0-9]{0,6}$/, 'a name of up to 7 letters and digits that starts with a letter'),
)
const names = (least: number, most: number) =>
  v.pipe(
    v.array(name),
    v.minLength(least, `at least ${least} name${least === 1 ? '' : 's'}`),
    v.maxLength(most, `at most ${most} names`),
  )
const text = v.pipe(v.string(), v.minLength(1, 'at least one character'), v.maxLength(100, 'at most 100 characters'))
const term = integer(1, 1000, 'a term number')

export const raftConfigSchema = fields({
  servers: v.optional(
    about('The names of all servers, including servers that join the cluster later.', names(1, MOST_SERVERS)),
    ['S1', 'S2', 'S3', 'S4', 'S5'],
  ),
  members: v.optional(
    about('The servers that are voting members at the start. Default: all servers.', names(1, MOST_SERVERS)),
  ),
  clients: v.optional(about('The names of the clients that send requests.', names(1, 4)), ['A', 'B']),
  leader: v.optional(
    about('The server that has just been elected leader when the run starts. Default: no leader.', name),
  ),
  term: v.optional(
    about(
      'The current term of all servers at the start. Default: the highest term in the logs, plus 1 if a leader is given.',
      term,
    ),
  ),
  logs: v.optional(
    about(
      'The initial log of each server. A log is a list of term numbers, one for each entry.',
      v.record(name, v.pipe(v.array(term), v.maxLength(100, 'at most 100 entries'))),
    ),
    {},
  ),
  committed: v.optional(about('The number of initial log entries that are already committed.', integer(0, 100)), 0),
  timeout_ms: v.optional(about('The minimum election timeout, in milliseconds.', atLeast(5, 10_000)), 150),
  spread_ms: v.optional(
    about('Each election timeout is timeout_ms plus a random time of up to this many milliseconds.', atLeast(0, 1000)),
    150,
  ),
  heartbeat_ms: v.optional(
    about('The time between two heartbeats, in milliseconds. Default: half of timeout_ms.', atLeast(2, 10_000)),
  ),
  disk_ms: v.optional(
    about(
      'The time that a server needs to write a vote or log entries to disk before it replies, in milliseconds.',
      atLeast(0, 1000),
    ),
    0,
  ),
  retry_ms: v.optional(
    about(
      'The time that a client waits for a reply before it tries the next server, in milliseconds.',
      atLeast(5, 10_000),
    ),
    200,
  ),
  batch: v.optional(about('The maximum number of log entries in one AppendEntries message.', integer(1, 1000)), 16),
  noop: v.optional(
    about(
      'Whether a new leader appends a no-op entry (an entry with no command). Committing this entry also commits the entries from earlier terms.',
      v.boolean(),
    ),
    true,
  ),
  preVote: v.optional(
    about('Whether a server checks that it could win an election before it starts a new term.', v.boolean()),
    false,
  ),
  readIndex: v.optional(
    about(
      'Whether the leader answers reads without adding them to the log. It first sends heartbeats to check that it is still the leader.',
      v.boolean(),
    ),
    false,
  ),
  snapshotEvery: v.optional(
    about(
      'A server takes a snapshot each time it has applied this many entries. 0 disables automatic snapshots.',
      integer(0, 10_000),
    ),
    0,
  ),
  membership: v.optional(
    about(
      'How the cluster membership changes: by joint consensus, one server at a time, or directly (unsafe).',
      v.picklist(['joint', 'single', 'direct']),
    ),
    'joint',
  ),
  held: v.optional(
    about('Whether the run starts with all timers frozen. The "hold" action has the same effect.', v.boolean()),
    false,
  ),
})

export type RaftConfig = v.InferOutput<typeof raftConfigSchema>

const asking = {
  client: v.optional(about('The client that sends the request. Default: the first client.', name)),
  via: v.optional(
    about(
      'The server that the client contacts first. Default: the server that the client believes is the leader.',
      name,
    ),
  ),
}
const key = about('The key to read or write.', text)

export const raftActionSchema = v.variant('do', [
  action('put', 'A client writes a value to a key.', {
    ...asking,
    key,
    value: about('The value to write.', text),
  }),
  action('get', 'A client reads a key.', { ...asking, key }),
  action('change', 'A client requests a change of the cluster membership.', {
    ...asking,
    members: about('The servers that will be voting members after the change.', names(1, MOST_SERVERS)),
  }),
  action('timeout', 'The election timeout of a server expires immediately.', {
    node: about('The server that times out.', name),
    reaches: v.optional(
      about('The servers that receive the candidate’s RequestVote messages.', names(0, MOST_SERVERS)),
    ),
    noop: v.optional(
      about('If the server wins the election, it appends a no-op entry even if config.noop is false.', v.literal(true)),
    ),
  }),
  action(
    'replicate',
    'The leader sends the next log entry to one follower. If there is no entry to send, the leader sends a heartbeat.',
    {
      node: about('The leader that sends the entry.', name),
      to: about('The follower that receives the entry.', name),
    },
  ),
  action('snapshot', 'A server replaces the log entries that it has applied with a snapshot.', {
    node: about('The server that takes the snapshot.', name),
  }),
  action(
    'pause',
    'Pauses a server until a "recover" action. A paused server receives no messages. Unlike a crashed server, it keeps its whole state, including its role.',
    { node: about('The server to pause.', name) },
  ),
  action('hold', 'Freezes all timers. The leader then sends entries only on a "replicate" action.', {}),
  action('release', 'Restarts the timers that a "hold" action has frozen.', {}),
  ...commonActions(name),
])

export type RaftAction = v.InferOutput<typeof raftActionSchema>
