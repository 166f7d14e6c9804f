import * as v from 'valibot'
import type { LabAction, Scenario } from '../../engine/scenario/scenario.ts'
import {
  commonActionSchemas,
  defineActionSchema,
  integerSchema,
  latencySchema,
  numberSchema,
} from '../../engine/scenario/schema.ts'
import {
  optionalField,
  strictObjectSchema,
  unionSchemaWithOptionSelector,
  withDescription,
} from '../../engine/scenario/schemaHelpers.ts'
import { QUORUM_LEVEL_NAMES } from './votes.ts'

/**
 * Upper limits on the size of a scenario.
 *
 * - `work`: operations × N, because each operation sends to N replicas.
 * - `copies`: keys × N, because the invariants read every replica of every key after each step.
 * - `compared`: `antiEntropy` actions × the items hashed per comparison (Merkle tree leaves + keys).
 * - `rounds`: periodic anti-entropy rounds, summed over all replicas.
 * - `hashed`: the items hashed per periodic round.
 * - `concurrent`: N × the puts of one key with vector clocks, because every put may remain as a sibling on every
 * replica.
 * - `votes`: the votes of one replica.
 */
export const QUORUM_LIMITS = {
  replicas: 50,
  clients: 100,
  keys: 1000,
  copies: 2000,
  operations: 5000,
  work: 50_000,
  compared: 20_000,
  rounds: 2000,
  hashed: 200,
  concurrent: 1000,
  votes: 100,
} as const

/**
 * The schema of a node name or a key. Results use these names as object keys, so names such as "constructor" are
 * rejected.
 */
const nameSchema = (noun: string) =>
  v.pipe(
    v.string(noun),
    v.regex(
      /^[^\s"'(),:;[\]{}]{1,24}$/,
      `${noun} of 1 to 24 characters, without spaces, quotes, brackets, commas, colons or semicolons`,
    ),
    v.check(
      (text) => !(text in Object.prototype) && text !== 'prototype',
      `${noun} that is not reserved in JavaScript`,
    ),
  )

const replica = nameSchema('a name')
const replicaList = v.pipe(
  v.array(replica),
  v.minLength(1, 'at least one replica'),
  v.maxLength(QUORUM_LIMITS.replicas, `at most ${QUORUM_LIMITS.replicas} replicas`),
)
const address = nameSchema('a name')
const key = nameSchema('a key')
const value = v.pipe(v.string(), v.minLength(1, 'at least 1 character'), v.maxLength(60, 'at most 60 characters'))

const count = integerSchema(1, QUORUM_LIMITS.replicas)
const legLatency = (meaning: string) => optionalField(meaning, latencySchema)

const VOTE_COUNT = 'an integer from 1 to n, or to the total number of votes'
const voteCount = v.pipe(
  v.number(VOTE_COUNT),
  v.integer(VOTE_COUNT),
  v.minValue(1, VOTE_COUNT),
  v.maxValue(QUORUM_LIMITS.replicas * QUORUM_LIMITS.votes, VOTE_COUNT),
)
const LEVEL = 'a number, "ONE", "QUORUM" or "ALL"'
const level = unionSchemaWithOptionSelector([voteCount, v.picklist(QUORUM_LEVEL_NAMES)], LEVEL, (given) =>
  typeof given === 'number' ? 0 : typeof given === 'string' ? 1 : undefined,
)

/** The schemas of the fields N, W and R, for a store in which every replica has one vote. */
export const unweightedQuorumSizeSchemas = {
  n: withDescription('N: the number of replicas of each key.', count),
  w: withDescription('W: the size of the write quorum. A write waits for this many acknowledgments.', count),
  r: withDescription('R: the size of the read quorum. A read waits for this many responses.', count),
}

export const quorumConfigSchema = strictObjectSchema({
  nodes: withDescription('The names of the storage nodes.', replicaList),
  n: unweightedQuorumSizeSchemas.n,
  w: withDescription(
    'W: the size of the write quorum. A write waits for this many acknowledgments (at most N), or for this many votes if replicas have votes.',
    voteCount,
  ),
  r: withDescription(
    'R: the size of the read quorum. A read waits for this many responses (at most N), or for this many votes if replicas have votes.',
    voteCount,
  ),
  votes: optionalField(
    'Weighted voting: maps a replica to its number of votes. A replica that is not listed has 1 vote. W and R then count votes instead of replicas.',
    v.record(replica, integerSchema(0, QUORUM_LIMITS.votes)),
  ),
  placement: optionalField(
    'Maps a key to the list of the N nodes that store it. For a key that is not listed, consistent hashing chooses the nodes.',
    v.record(key, v.array(replica)),
    {},
  ),
  scheme: optionalField(
    'How writes are ordered. "quorum": each write has a version, and clients use write and read quorums. "leader": one leader orders the writes and forwards them. "everyone": writes are not ordered, so each replica keeps the write that arrives last.',
    v.picklist(['quorum', 'leader', 'everyone']),
    'quorum',
  ),
  ackAfter: optionalField(
    'Only if scheme is "leader": the number of followers (other replicas) that must store a write before the leader acknowledges it. If there are fewer followers, the leader waits for all of them.',
    integerSchema(0, QUORUM_LIMITS.replicas - 1),
    0,
  ),
  forward_ms: optionalField(
    'If ackAfter is 0, the leader acknowledges a write first and sends it to the other replicas later. This field is the delay between the two, in milliseconds.',
    numberSchema(0, 1e6),
    20,
  ),
  read: optionalField(
    'How a read repairs outdated replicas. "none": no repair. "asyncRepair": the read returns first and repairs afterward. "blockingRepair": if the responses differ, the read returns only when W replicas have the newest value. "writeBack": the read always writes the value to W replicas before it returns.',
    v.picklist(['none', 'asyncRepair', 'blockingRepair', 'writeBack']),
    'none',
  ),
  sloppy: optionalField(
    'Whether to use a sloppy quorum, in which the client asks another node when a replica does not respond. The reply of that node counts toward the quorum.',
    v.boolean(),
    false,
  ),
  standIn_ms: optionalField(
    'How many milliseconds a client waits for a replica before it sends the request to another node. Used only if sloppy or hintedHandoff is true.',
    numberSchema(1, 1e8),
    200,
  ),
  hintedHandoff: optionalField(
    'Whether to use hinted handoff: a node stores a write for an unreachable replica (a hint) and delivers it later. Without a sloppy quorum, a replica that already has the write keeps the hint, and the hint is not one of the W acknowledgments.',
    v.boolean(),
    false,
  ),
  handoff_ms: optionalField(
    'How many milliseconds a node waits before it first tries to deliver a write that it keeps for an unreachable replica (a hint). The waiting time doubles after each attempt, and the node makes at most 12 attempts.',
    numberSchema(1, 1e6),
    500,
  ),
  versions: optionalField(
    'How a replica decides which of two writes is newer. "timestamp": it compares the clients’ timestamps (last write wins). "vectorClock": it compares vector clocks and keeps both values (siblings) if the writes are concurrent.',
    v.picklist(['timestamp', 'vectorClock']),
    'timestamp',
  ),
  unreachable: optionalField(
    'What a client does when it cannot reach a quorum in time (the CAP trade-off). "refuse": the operation fails, which favors consistency. "answerLocal": it uses the replicas that it reached, which favors availability.',
    v.picklist(['refuse', 'answerLocal']),
    'refuse',
  ),
  antiEntropy_s: optionalField(
    'How often, in seconds, each replica compares its data with another replica (anti-entropy). It chooses a different replica each time, in turn. This happens at most 2,000 times in a run.',
    numberSchema(0.01, 1e6),
  ),
  merkleDepth: optionalField(
    'The number of levels below the root of a Merkle tree, the tree of hashes that two replicas compare to find keys that differ.',
    integerSchema(1, 8),
    3,
  ),
  legs: optionalField(
    'Separate network delays for write requests, read requests and their replies. Each delay is a number of milliseconds or a random distribution. The default is the latency of the network.',
    strictObjectSchema({
      W: legLatency('The delay of a write request, from client to replica.'),
      A: legLatency('The delay of an acknowledgment, from replica to client.'),
      R: legLatency('The delay of a read request, from client to replica.'),
      S: legLatency('The delay of a read response, from replica to client.'),
    }),
    {},
  ),
  timeout_ms: optionalField(
    'How many milliseconds a client waits for a quorum before it times out.',
    numberSchema(1, 1e8),
    1000,
  ),
})

const beside = optionalField(
  'A replica. If a network partition does not list the client, the client is on this replica’s side.',
  replica,
)
const client = withDescription('The name of the client. It must differ from the names of the replicas.', address)
const keyField = withDescription('The key.', key)

const ownActions = [
  defineActionSchema('put', 'A client sends a write to all replicas of a key and waits for W acknowledgments.', {
    client,
    key: keyField,
    value: withDescription('The value to write.', value),
    w: optionalField('W for this write only. "ONE" is 1, "QUORUM" is a majority, and "ALL" is N or all votes.', level),
    beside,
  }),
  defineActionSchema('get', 'A client reads a key from its replicas and waits for R responses.', {
    client,
    key: keyField,
    r: optionalField('R for this read only. "ONE" is 1, "QUORUM" is a majority, and "ALL" is N or all votes.', level),
    from: optionalField(
      'The replicas to ask first. Others are asked after a timeout, or at once if these are fewer than R.',
      replicaList,
    ),
    beside,
  }),
  defineActionSchema('refuse', 'Makes the next writes fail on one replica, to simulate a storage failure.', {
    node: withDescription('The replica on which the writes fail.', replica),
    count: optionalField('How many of the next writes fail.', integerSchema(0, 1000), 1),
  }),
  defineActionSchema('clockSkew', 'Sets the clock skew of a client, which shifts the timestamps of its later writes.', {
    node: withDescription('The client whose clock is changed.', address),
    ms: withDescription(
      'The skew in milliseconds: positive if the clock is ahead, negative if it is behind.',
      numberSchema(-1e6, 1e6),
    ),
  }),
  defineActionSchema('wipe', 'A replica loses its disk and all the data on it.', {
    node: withDescription('The replica that loses its disk.', replica),
  }),
  defineActionSchema(
    'antiEntropy',
    'Two replicas compare the keys that both should store, using trees of hashes (Merkle trees). They then exchange the values that differ.',
    {
      node: withDescription('The replica that starts the comparison.', replica),
      with: withDescription('The other replica.', replica),
    },
  ),
] as const

export const quorumActionSchema = v.variant('do', [...ownActions, ...commonActionSchemas(address)])

export type QuorumConfig = v.InferOutput<typeof quorumConfigSchema>
export type QuorumAction = LabAction<v.InferOutput<(typeof ownActions)[number]>>
/** An action before validation has added its defaults. */
export type QuorumActionInput = LabAction<v.InferInput<(typeof ownActions)[number]>>
export type QuorumScenario = Scenario<QuorumConfig, QuorumAction>
export type QuorumRequestAction = Extract<QuorumAction, { do: 'put' | 'get' }>

export const isQuorumRequestAction = (action: QuorumAction): action is QuorumRequestAction =>
  action.do === 'put' || action.do === 'get'
