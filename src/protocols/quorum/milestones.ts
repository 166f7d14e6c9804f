import { defineMilestones } from '../../engine/kernel/milestone.ts'
import type { Address } from '../../engine/kernel/role.ts'
import { formatCount } from '../../engine/text/plural.ts'
import { formatReplyProgress, truncateQuorumLabel } from './narrationText.ts'

/** A get returns no value (NIL), one value, or several siblings. */
const formatValues = (values: readonly string[]) => (values.length === 0 ? 'NIL' : values.join(' | '))

export const quorumMilestones = defineMilestones({
  putSent: (value: string) => `put(${truncateQuorumLabel(value)}) sent`,
  putOk: (value: string, acks: number) => `put(${truncateQuorumLabel(value)}) ok, ${formatCount(acks, 'ack')}`,
  putOkBelowQuorum: (value: string, acks: number, needed: number) =>
    `put(${truncateQuorumLabel(value)}) ok, ${formatReplyProgress(acks, needed, 'ack')}`,
  putOkViaLeader: (value: string, replicas: number) =>
    `put(${truncateQuorumLabel(value)}) ok, ${formatCount(replicas, 'ack')}`,
  putFailed: (value: string) => `put(${truncateQuorumLabel(value)}) fails`,
  putUnavailable: (value: string) => `put(${truncateQuorumLabel(value)}) unavailable`,
  putSloppy: () => 'Write uses a fallback node',
  putHint: () => 'Write is stored as a hint',
  getSent: (client: Address) => `Read by ${truncateQuorumLabel(String(client))}`,
  getSentTo: (...replicas: string[]) => `Read from ${truncateQuorumLabel(replicas.join(', '))}`,
  getOk: (...values: string[]) => `Read returns ${truncateQuorumLabel(formatValues(values))}`,
  getFailed: (key: string) => `get(${truncateQuorumLabel(key)}) fails`,
  getUnavailable: (key: string) => `get(${truncateQuorumLabel(key)}) unavailable`,
  getSloppy: () => 'Read uses a fallback node',
  getRetry: () => 'Read retries',
  acceptWrites: (node: Address) => `${node} accepts writes`,
  startRefusing: (node: Address) => `${node} will refuse writes`,
  refuseWrite: (node: Address) => `${node} refuses a write`,
  wipe: (node: Address) => `${node} loses its disk`,
  clockSkew: (client: Address, direction: 'none' | 'ahead' | 'behind') =>
    `${client}’s clock is ${{ none: 'correct', ahead: 'ahead', behind: 'behind' }[direction]}`,
  standIn: (node: Address, home: Address) => `${node} stores a hint for ${home}`,
  storeHint: (node: Address) => `${node} stores a hint`,
  startHandoff: (node: Address) => `${node} starts the handoff`,
  abandonHints: (node: Address, count: number) => `${node} stops retrying ${formatCount(count, 'hint')}`,
  handoffDone: (home: Address) => `Handoff to ${home} done`,
  startSync: (node: Address, other: Address) => `${node} compares with ${other}`,
  inSync: (node: Address, other: Address) => `${node} is in sync with ${other}`,
  syncDone: (node: Address, other: Address) => `${node} is updated from ${other}`,
  requestFailover: (node: Address) => `Failover to ${node} requested`,
  startFailover: (node: Address) => `${node} starts the failover`,
  becomeLeader: (node: Address) => `${node} becomes leader`,
  stepDown: (node: Address) => `${node} steps down`,
  ackPut: (leader: Address) => `${leader} acknowledges the write`,
})
