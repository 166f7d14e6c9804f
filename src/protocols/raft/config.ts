import * as v from 'valibot'
import type { LabAction, Scenario } from '../../engine/scenario/scenario.ts'
import { commonActionSchemas, defineActionSchema, integerSchema, numberSchema } from '../../engine/scenario/schema.ts'
import { optionalField, strictObjectSchema, withDescription } from '../../engine/scenario/schemaHelpers.ts'
import { formatCount } from '../../engine/text/plural.ts'

export const MAX_RAFT_SERVERS = 9

const name = v.pipe(
  v.string(),
  v.regex(/^[A-Za-z][A-Za-z0-9]{0,6}$/, 'a name of up to 7 letters and digits that starts with a letter'),
)
const names = (min: number, max: number) =>
  v.pipe(
    v.array(name),
    v.minLength(min, `at least ${formatCount(min, 'name')}`),
    v.maxLength(max, `at most ${max} names`),
  )
const text = v.pipe(v.string(), v.minLength(1, 'at least one character'), v.maxLength(100, 'at most 100 characters'))
const term = integerSchema(1, 1000, 'a term number')

export const raftConfigSchema = strictObjectSchema({
  servers: optionalField(
    'The names of all servers, including servers that join the cluster later.',
    names(1, MAX_RAFT_SERVERS),
    ['S1', 'S2', 'S3', 'S4', 'S5'],
  ),
  members: optionalField(
    'The servers that are voting members at the start. Default: all servers.',
    names(1, MAX_RAFT_SERVERS),
  ),
  clients: optionalField('The names of the clients that send requests.', names(1, 4), ['A', 'B']),
  leader: optionalField('The server that has just been elected leader when the run starts. Default: no leader.', name),
  term: optionalField(
    'The current term of all servers at the start. Default: the highest term in the logs, plus 1 if a leader is given.',
    term,
  ),
  logs: optionalField(
    'Maps the name of a server to its initial log. Write each log entry as the number of its term: a list of 1, 1 and 2 is a log with three entries.',
    v.record(name, v.pipe(v.array(term), v.maxLength(100, 'at most 100 entries'))),
    {},
  ),
  committed: optionalField('The number of initial log entries that are already committed.', integerSchema(0, 100), 0),
  timeout_ms: optionalField('The minimum election timeout, in milliseconds.', numberSchema(5, 10_000), 150),
  spread_ms: optionalField(
    'Each election timeout is timeout_ms plus a random time of up to this many milliseconds.',
    numberSchema(0, 1000),
    150,
  ),
  heartbeat_ms: optionalField(
    'The time between two heartbeats, in milliseconds. Default: half of timeout_ms.',
    numberSchema(2, 10_000),
  ),
  disk_ms: optionalField(
    'The time that a server needs to write a vote or log entries to disk before it replies, in milliseconds.',
    numberSchema(0, 1000),
    0,
  ),
  retry_ms: optionalField(
    'The time that a client waits for a reply before it tries the next server, in milliseconds.',
    numberSchema(5, 10_000),
    200,
  ),
  batch: optionalField(
    'The maximum number of log entries that the leader sends to a follower in one message (AppendEntries).',
    integerSchema(1, 1000),
    16,
  ),
  noop: optionalField(
    'Whether a new leader appends a no-op entry (an entry with no command). Committing this entry also commits the entries from earlier terms.',
    v.boolean(),
    true,
  ),
  preVote: optionalField(
    'Whether a server checks that it could win an election before it starts a new term.',
    v.boolean(),
    false,
  ),
  readIndex: optionalField(
    'Whether the leader answers reads without adding them to the log. It first sends heartbeats to check that it is still the leader.',
    v.boolean(),
    false,
  ),
  snapshotEvery: optionalField(
    'A server takes a snapshot each time it has applied this many entries. 0 disables automatic snapshots.',
    integerSchema(0, 10_000),
    0,
  ),
  membership: optionalField(
    'How servers are added or removed. "joint": during the change, decisions need a majority of both the old and the new members (joint consensus). "single": one server at a time. "direct": all at once, which can produce two leaders.',
    v.picklist(['joint', 'single', 'direct']),
    'joint',
  ),
  held: optionalField(
    'Whether the run starts with all timers stopped, so that elections and heartbeats happen only when your actions cause them. The "release" action starts the timers.',
    v.boolean(),
    false,
  ),
})

export type RaftConfig = v.InferOutput<typeof raftConfigSchema>

const requestFields = {
  client: optionalField('The client that sends the request. Default: the first client.', name),
  via: optionalField(
    'The server that the client contacts first. Default: the server that it believes is the leader.',
    name,
  ),
}
const key = withDescription('The key to read or write.', text)

const ownActions = [
  defineActionSchema('put', 'A client writes a value to a key.', {
    ...requestFields,
    key,
    value: withDescription('The value to write.', text),
  }),
  defineActionSchema('get', 'A client reads a key.', { ...requestFields, key }),
  defineActionSchema('change', 'A client requests a change of the cluster membership.', {
    ...requestFields,
    members: withDescription('The servers that will be voting members after the change.', names(1, MAX_RAFT_SERVERS)),
  }),
  defineActionSchema(
    'timeout',
    'The election timeout of a server expires immediately, so the server tries to become the leader.',
    {
      node: withDescription('The server that times out.', name),
      reaches: optionalField(
        'Only these servers receive its vote requests. Default: all other voting members.',
        names(0, MAX_RAFT_SERVERS),
      ),
      noop: optionalField(
        'If the server wins the election, it appends an entry with no command (a no-op), even if the configuration turns such entries off.',
        v.literal(true),
      ),
    },
  ),
  defineActionSchema(
    'replicate',
    'The leader sends the next log entry to one follower, or its snapshot if that entry was discarded. If there is no entry to send, the leader sends a heartbeat.',
    {
      node: withDescription('The leader that sends the entry.', name),
      to: withDescription('The follower that receives the entry.', name),
    },
  ),
  defineActionSchema('snapshot', 'A server replaces the log entries that it has applied with a snapshot.', {
    node: withDescription('The server that takes the snapshot.', name),
  }),
  defineActionSchema(
    'pause',
    'Pauses a server until a "recover" action. A paused server receives no messages. Unlike a crashed server, it keeps its whole state, including its role.',
    { node: withDescription('The server to pause.', name) },
  ),
  defineActionSchema(
    'hold',
    'Stops all timers, so that you control the order of events. An election then needs a "timeout" action, and sending a new log entry needs a "replicate" action.',
    {},
  ),
  defineActionSchema('release', 'Restarts the timers that a "hold" action has frozen.', {}),
] as const

export const raftActionSchema = v.variant('do', [...ownActions, ...commonActionSchemas(name)])

export type RaftAction = LabAction<v.InferOutput<(typeof ownActions)[number]>>
/** An action before validation has added its defaults. */
export type RaftActionInput = LabAction<v.InferInput<(typeof ownActions)[number]>>
export type RaftScenario = Scenario<RaftConfig, RaftAction>
