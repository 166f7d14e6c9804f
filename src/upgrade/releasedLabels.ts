// The milestone labels of the first release. Its files name key steps by these labels, so they must never change.
// A label is a function of the milestone's arguments, or a template whose `{placeholders}` are filled with them in
// order.

import type { Address } from '../engine/kernel/role.ts'
import type { Scenario } from '../engine/scenario/scenario.ts'
import { fieldsOf } from '../engine/text/fields.ts'
import { formatCount, formatWithSeparators } from '../engine/text/plural.ts'

const CHORD = {
  createRing: '{node} starts a ring',
  sendJoin: 'join sent',
  findSuccessor: '{node} finds {successor}',
  join: '{node} joins',
  joinFailed: 'join failed',
  leave: '{node} leaves',
  adopt: '{node} adopts {other}',
  drop: '{node} drops {dead}',
  ringRepaired: 'ring repaired',
  store: '{node} stores {key}',
  read: '{node} has {key}',
  readMissing: '{node} has no {key}',
  lookupFailed: 'no answer for {key}',
  lookupTimeout: 'no answer',
}

const DHT = {
  failNodes: (count: number) => `${formatWithSeparators(count)} nodes fail`,
  findOwner: (owner: number, hops: number) => `${owner} found, ${formatCount(hops, 'hop')}`,
}

const MAPREDUCE = {
  inputWritten: 'written to HDFS',
  backupTask: 'backup of {task}',
  rerunTask: '{task} runs again',
  mapsDone: 'maps done',
  mapsDoneAgain: 'maps done again',
  shuffleDone: 'shuffle done',
  reduceDone: 'r{reducer} done',
  jobDone: 'job done',
  jobFailed: 'job failed',
  rerunJob: 'job runs again',
  slowDown: '{worker} is slow',
  speedUp: '{worker} is fast again',
  workerFailed: '{worker} fails',
  fileWritten: '{file} written',
  recordAppended: 'appended to {file}',
  markDead: (...datanodes: string[]) => `${datanodes.join(', ')} given up`,
  markAlive: '{datanode} is back',
  fullyReplicated: 'all copied',
  balanced: 'balanced',
  nothingToBalance: 'nothing to balance',
}

const MESOS = {
  offer: 'offer to {framework}',
  rescindOffer: 'offer to {framework} rescinded',
  awaitUser: '{framework} is offered resources',
  accept: '{framework} accepts',
  decline: '{framework} declines',
  finishTask: '{framework}’s {task} done',
  loseTask: '{framework} lost {task}',
  markDead: '{agent} given up',
  disconnect: '{framework} gone',
  remove: '{node} removed',
  becomeLeader: '{master} leads',
  assignTasks: '{framework} is to launch',
  offerPartition: 'own agents to {framework}',
  conflict: 'conflict of {framework}',
  shareState: (count: number, ...firstFrameworks: string[]) =>
    `state to ${firstFrameworks.join(', ')}${count > firstFrameworks.length ? ` and ${count - firstFrameworks.length} more` : ''}`,
}

const OVERLAY = {
  sendJoin: '{node} asks {via}',
  hopTimeout: '{node} is silent',
  store: '{key} is put',
  read: (node: number, key: number) => `${key} read at ${node}`,
  readMissing: '{key} not found',
  lookupFailed: 'no answer for {key}',
  splitZone: '{node} halves its zone',
  handOverZone: '{node} parts with a zone',
  receiveZone: '{node} has a zone',
  yieldZone: '{node} yields to {other}',
  takeOverZone: '{node} takes over',
  buildTable: '{node} has its table',
  reachSurrogate: 'surrogate {node}',
  findPointer: '{node} has a pointer',
  neighborsRepaired: 'all neighbours know',
  leafSetsRepaired: 'leaf sets are right',
  tablesRepaired: 'no false holes',
  bucketsRepaired: 'no range unknown',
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
  putSloppy: 'put asks stand-ins',
  putHint: 'put leaves a hint',
  getSent: (client: Address) => `get by ${brief(String(client))}`,
  getSentTo: (...replicas: string[]) => `get from ${brief(replicas.join(', '))}`,
  getOk: (...values: string[]) => `get returns ${brief(formatValues(values))}`,
  getFailed: (key: string) => `get(${brief(key)}) fails`,
  getUnavailable: (key: string) => `get(${brief(key)}) unavailable`,
  getSloppy: 'get asks stand-ins',
  getRetry: 'get asks the others',
  acceptWrites: '{node} accepts writes',
  startRefusing: '{node} is to refuse',
  refuseWrite: '{node} refuses',
  wipe: '{node} loses its disk',
  clockSkew: (client: Address, direction: 'none' | 'ahead' | 'behind') =>
    `clock of ${client} ${direction === 'none' ? 'right' : direction}`,
  standIn: '{node} stands in for {home}',
  storeHint: '{node} keeps a hint',
  startHandoff: '{node} offers its hints',
  abandonHints: (node: Address, count: number) => `${node} gives up ${formatCount(count, 'hint')}`,
  handoffDone: '{home} has its copy',
  startSync: '{node} compares with {other}',
  inSync: '{node} has the hash of {other}',
  syncDone: '{node} has what was newer on {other}',
  requestFailover: '{node} is to take over',
  startFailover: '{node} takes over',
  becomeLeader: '{node} leads',
  stepDown: '{node} steps down',
  ackPut: '{leader} answers the put',
}

const QUORUM_WITH_LEADER = {
  ...QUORUM,
  getOk: (...values: string[]) => `get ${brief(`returns ${formatValues(values)}`)}`,
}

const RAFT = {
  becomeCandidate: '{server} stands for {term}',
  becomeLeader: '{server} leads term {term}',
  stepDown: '{server} steps down',
  commit: '{server} commits {index}',
  truncateLog: '{server} deletes from {index}',
  installSnapshot: '{server} gets a snapshot',
  appendJointConfig: 'C(old,new)',
  appendNewConfig: 'C(new)',
  putOk: '{key}={value} is done',
  getOk: (key: string, value: string | null) => `${key} is ${value ?? 'NIL'}`,
  changeOk: 'members({members}) is done',
  abandonRequest: '{client} gives up',
}

const WHOLE_STACK = {
  crashMachine: '{machine} dies',
  jobLosesMachine: 'job loses {machine}',
  storeUnavailable: 'store gives up',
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
  block: '{thread} waits',
  violation: (violation: keyof typeof THREAD_VIOLATIONS): string => THREAD_VIOLATIONS[violation],
}

const TIERS = {
  askShard: '{web} asks shard {shard}',
  fanOut: '{web} asks {shards} shards',
  hedge: '{web} hedges',
  retry: '{web} tries again',
  askIndex: '{web} asks the index',
  awaitLastReply: 'one is missing',
  propagate: '{web} spreads v{version}',
  stall: '{replica} stalls',
  clearCache: '{replica} is cold',
  cacheMiss: '{replica} misses',
  receivePage: '{user} has page {key}',
  confirmUpdate: '{user} has its ok',
  failUpdate: '{user} has no ok',
  writeDatabase: 'db has v{version}',
  startRebuild: 'a job runs',
  publishIndex: 'a new index',
}

type LabelsByKind = Readonly<Record<string, string | ((...args: never[]) => string)>>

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
export function getFirstReleaseMilestoneLabels({ lab, config }: Scenario): LabelsByKind | undefined {
  return lab === 'quorum' && fieldsOf(config).scheme === 'leader' ? QUORUM_WITH_LEADER : LABELS_BY_LAB[lab]
}

/** Fills a label from `getFirstReleaseMilestoneLabels` with a milestone's arguments. */
export function formatOldMilestoneLabel(
  label: LabelsByKind[string] | undefined,
  args: readonly unknown[],
): string | undefined {
  if (typeof label !== 'string') return label?.(...(args as never[]))
  let next = 0
  return label.replaceAll(/\{\w+\}/g, () => String(args[next++]))
}
