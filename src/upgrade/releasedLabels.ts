// The milestone labels of the first release. Its files name key steps by these labels, so they must never change.
import type { Address } from '../engine/kernel/role.ts'
import type { Scenario } from '../engine/scenario/scenario.ts'
import { formatCount } from '../engine/text/plural.ts'

const CHORD = {
  createRing: (node: number) => `${node} starts a ring`,
  sendJoin: () => 'join sent',
  findSuccessor: (node: number, successor: number) => `${node} finds ${successor}`,
  join: (node: number) => `${node} joins`,
  joinFailed: () => 'join failed',
  leave: (node: number) => `${node} leaves`,
  adopt: (node: number, other: number) => `${node} adopts ${other}`,
  drop: (node: number, dead: number) => `${node} drops ${dead}`,
  ringRepaired: () => 'ring repaired',
  findOwner: (owner: number, hops: number) => `${owner} found, ${formatCount(hops, 'hop')}`,
  store: (node: number, key: number) => `${node} stores ${key}`,
  read: (node: number, key: number) => `${node} has ${key}`,
  readMissing: (node: number, key: number) => `${node} has no ${key}`,
  lookupFailed: (key: number) => `no answer for ${key}`,
  lookupTimeout: () => 'no answer',
}

const DHT = { failNodes: (count: number) => `${count.toLocaleString('en')} nodes fail` }

const MAPREDUCE = {
  inputWritten: () => 'written to HDFS',
  backupTask: (task: string) => `backup of ${task}`,
  rerunTask: (task: string) => `${task} runs again`,
  mapsDone: () => 'maps done',
  mapsDoneAgain: () => 'maps done again',
  shuffleDone: () => 'shuffle done',
  reduceDone: (reducer: number) => `r${reducer} done`,
  jobDone: () => 'job done',
  jobFailed: () => 'job failed',
  rerunJob: () => 'job runs again',
  slowDown: (worker: string) => `${worker} is slow`,
  speedUp: (worker: string) => `${worker} is fast again`,
  workerFailed: (worker: string) => `${worker} fails`,
  fileWritten: (file: string) => `${file} written`,
  recordAppended: (file: string) => `appended to ${file}`,
  markDead: (...datanodes: string[]) => `${datanodes.join(', ')} given up`,
  markAlive: (datanode: string) => `${datanode} is back`,
  fullyReplicated: () => 'all copied',
  balanced: () => 'balanced',
  nothingToBalance: () => 'nothing to balance',
}

const MESOS = {
  offer: (framework: Address) => `offer to ${framework}`,
  rescindOffer: (framework: Address) => `offer to ${framework} rescinded`,
  awaitUser: (framework: Address) => `${framework} is offered resources`,
  accept: (framework: Address) => `${framework} accepts`,
  decline: (framework: Address) => `${framework} declines`,
  finishTask: (framework: Address, task: string) => `${framework}’s ${task} done`,
  loseTask: (framework: Address, task: string) => `${framework} lost ${task}`,
  markDead: (agent: Address) => `${agent} given up`,
  disconnect: (framework: Address) => `${framework} gone`,
  remove: (node: Address) => `${node} removed`,
  becomeLeader: (master: Address) => `${master} leads`,
  assignTasks: (framework: Address) => `${framework} is to launch`,
  offerPartition: (framework: Address) => `own agents to ${framework}`,
  conflict: (framework: Address) => `conflict of ${framework}`,
  shareState: (count: number, ...firstFrameworks: string[]) =>
    `state to ${firstFrameworks.join(', ')}${count > firstFrameworks.length ? ` and ${count - firstFrameworks.length} more` : ''}`,
}

const OVERLAY = {
  sendJoin: (node: number, via: number) => `${node} asks ${via}`,
  hopTimeout: (node: number) => `${node} is silent`,
  findOwner: (owner: number, hops: number) => `${owner} found, ${formatCount(hops, 'hop')}`,
  store: (key: number) => `${key} is put`,
  read: (node: number, key: number) => `${key} read at ${node}`,
  readMissing: (key: number) => `${key} not found`,
  lookupFailed: (key: number) => `no answer for ${key}`,
  splitZone: (node: number) => `${node} halves its zone`,
  handOverZone: (node: number) => `${node} parts with a zone`,
  receiveZone: (node: number) => `${node} has a zone`,
  yieldZone: (node: number, other: number) => `${node} yields to ${other}`,
  takeOverZone: (node: number) => `${node} takes over`,
  buildTable: (node: number) => `${node} has its table`,
  reachSurrogate: (node: number) => `surrogate ${node}`,
  findPointer: (node: number) => `${node} has a pointer`,
  neighborsRepaired: () => 'all neighbours know',
  leafSetsRepaired: () => 'leaf sets are right',
  tablesRepaired: () => 'no false holes',
  bucketsRepaired: () => 'no range unknown',
}

const brief = (text: string) => (text.length <= 24 ? text : `${text.slice(0, 23)}…`)
const formatValues = (values: readonly string[]) => (values.length === 0 ? 'NIL' : values.join(' | '))

const QUORUM = {
  putSent: (value: string) => `put(${brief(value)}) sent`,
  putOk: (value: string, acks: number) => `${brief(value)} put, ${formatCount(acks, 'ack')}`,
  putOkBelowQuorum: (value: string, acks: number, needed: number) =>
    `${brief(value)} put, ${acks} of ${formatCount(needed, 'ack')}`,
  putOkViaLeader: (value: string, replicas: number) =>
    `${brief(value)} put, ${formatCount(replicas, 'copy', 'copies')}`,
  putFailed: (value: string) => `put(${brief(value)}) fails`,
  putUnavailable: (value: string) => `put(${brief(value)}) unavailable`,
  putSloppy: () => 'put asks stand-ins',
  putHint: () => 'put leaves a hint',
  getSent: (client: Address) => `get by ${brief(String(client))}`,
  getSentTo: (...replicas: string[]) => `get from ${brief(replicas.join(', '))}`,
  getOk: (...values: string[]) => `get returns ${brief(formatValues(values))}`,
  getFailed: (key: string) => `get(${brief(key)}) fails`,
  getUnavailable: (key: string) => `get(${brief(key)}) unavailable`,
  getSloppy: () => 'get asks stand-ins',
  getRetry: () => 'get asks the others',
  acceptWrites: (node: Address) => `${node} accepts writes`,
  startRefusing: (node: Address) => `${node} is to refuse`,
  refuseWrite: (node: Address) => `${node} refuses`,
  wipe: (node: Address) => `${node} loses its disk`,
  clockSkew: (client: Address, direction: 'none' | 'ahead' | 'behind') =>
    `clock of ${client} ${{ none: 'right', ahead: 'ahead', behind: 'behind' }[direction]}`,
  standIn: (node: Address, home: Address) => `${node} stands in for ${home}`,
  storeHint: (node: Address) => `${node} keeps a hint`,
  startHandoff: (node: Address) => `${node} offers its hints`,
  abandonHints: (node: Address, count: number) => `${node} gives up ${formatCount(count, 'hint')}`,
  handoffDone: (home: Address) => `${home} has its copy`,
  startSync: (node: Address, other: Address) => `${node} compares with ${other}`,
  inSync: (node: Address, other: Address) => `${node} has the hash of ${other}`,
  syncDone: (node: Address, other: Address) => `${node} has what was newer on ${other}`,
  requestFailover: (node: Address) => `${node} is to take over`,
  startFailover: (node: Address) => `${node} takes over`,
  becomeLeader: (node: Address) => `${node} leads`,
  stepDown: (node: Address) => `${node} steps down`,
  ackPut: (leader: Address) => `${leader} answers the put`,
}

const QUORUM_WITH_LEADER = {
  ...QUORUM,
  getOk: (...values: string[]) => `get ${brief(`returns ${formatValues(values)}`)}`,
}

const RAFT = {
  becomeCandidate: (server: string, term: number) => `${server} stands for ${term}`,
  becomeLeader: (server: string, term: number) => `${server} leads term ${term}`,
  stepDown: (server: string) => `${server} steps down`,
  commit: (server: string, index: number) => `${server} commits ${index}`,
  truncateLog: (server: string, index: number) => `${server} deletes from ${index}`,
  installSnapshot: (server: string) => `${server} gets a snapshot`,
  appendJointConfig: () => 'C(old,new)',
  appendNewConfig: () => 'C(new)',
  putOk: (key: string, value: string) => `${key}=${value} is done`,
  getOk: (key: string, value: string | null) => `${key} is ${value ?? 'NIL'}`,
  changeOk: (members: number) => `members(${members}) is done`,
  abandonRequest: (client: string) => `${client} gives up`,
}

const WHOLE_STACK = {
  crashMachine: (machine: string) => `${machine} dies`,
  jobLosesMachine: (machine: string) => `job loses ${machine}`,
  storeUnavailable: () => 'store gives up',
}

const THREAD_VIOLATIONS = {
  lostUpdate: 'an update is lost',
  tooManyInside: 'too many are inside',
  missingItem: 'there was no item to take',
  earlyRead: 'a part is read too early',
  lateRead: 'a part is read too late',
  sharedChair: 'two sit on one chair',
  bufferOverflow: 'the buffer overflows',
  bufferUnderflow: 'the buffer was empty',
  misplacedResult: 'results are mixed up',
  duplicateJob: 'a job is done twice',
}

const THREADS = {
  block: (thread: Address) => `${thread} waits`,
  violation: (violation: keyof typeof THREAD_VIOLATIONS): string => THREAD_VIOLATIONS[violation],
}

const TIERS = {
  askShard: (web: Address, shard: Address) => `${web} asks shard ${shard}`,
  fanOut: (web: Address, shards: number) => `${web} asks ${shards} shards`,
  hedge: (web: Address) => `${web} hedges`,
  retry: (web: Address) => `${web} tries again`,
  askIndex: (web: Address) => `${web} asks the index`,
  awaitLastReply: () => 'one is missing',
  propagate: (web: Address, version: number) => `${web} spreads v${version}`,
  stall: (replica: Address) => `${replica} stalls`,
  clearCache: (replica: Address) => `${replica} is cold`,
  cacheMiss: (replica: Address) => `${replica} misses`,
  receivePage: (user: Address, key: number) => `${user} has page ${key}`,
  confirmUpdate: (user: Address) => `${user} has its ok`,
  failUpdate: (user: Address) => `${user} has no ok`,
  writeDatabase: (version: number) => `db has v${version}`,
  startRebuild: () => 'a job runs',
  publishIndex: () => 'a new index',
}

type LabelsByKind = Readonly<Record<string, (...args: never[]) => string>>

const LABELS_BY_LAB: Readonly<Record<string, LabelsByKind>> = {
  chord: { ...DHT, ...CHORD },
  overlays: { ...DHT, ...OVERLAY },
  quorum: QUORUM,
  raft: RAFT,
  mesos: MESOS,
  mapreduce: MAPREDUCE,
  tiers: TIERS,
  threads: THREADS,
  stack: { ...QUORUM, ...MAPREDUCE, ...WHOLE_STACK },
}

/** Returns the first release's label for each kind of milestone, or undefined if that release did not have the lab. */
export function releasedLabelsOf({ lab, config }: Scenario): LabelsByKind | undefined {
  return lab === 'quorum' && Object(config).scheme === 'leader' ? QUORUM_WITH_LEADER : LABELS_BY_LAB[lab]
}
