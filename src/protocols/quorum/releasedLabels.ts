// This file holds the milestone labels of an older version of the app (commit c050a76). Scenario files from that
// version refer to milestones by these labels, so they must never change.
import type { Address } from '../../engine/kernel/role.ts'
import { formatCount } from '../../engine/text/plural.ts'

const brief = (text: string) => (text.length <= 24 ? text : `${text.slice(0, 23)}…`)
const formatValues = (values: readonly string[]) => (values.length === 0 ? 'NIL' : values.join(' | '))

export const LEGACY_QUORUM_MILESTONE_LABELS = {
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

export const LEGACY_LEADER_MILESTONE_LABELS = {
  getOk: (...values: string[]) => `get ${brief(`returns ${formatValues(values)}`)}`,
}
