import { defineMilestones } from '../../engine/kernel/milestone.ts'
import { formatCount } from '../../engine/text/plural.ts'

export const raftMilestones = defineMilestones({
  becomeCandidate: (server: string, term: number) => `${server} is candidate, term ${term}`,
  becomeLeader: (server: string, term: number) => `${server} is leader, term ${term}`,
  stepDown: (server: string) => `${server} steps down`,
  commit: (server: string, index: number) => `${server} commits entry ${index}`,
  truncateLog: (server: string, index: number) => `${server} deletes from entry ${index}`,
  installSnapshot: (server: string) => `${server} installs snapshot`,
  appendJointConfig: () => 'C(old,new) appended',
  appendNewConfig: () => 'C(new) appended',
  putOk: (key: string, value: string) => `put(${key}, ${value}) succeeds`,
  getOk: (key: string, value: string | null) => `get(${key}) returns ${value ?? 'NIL'}`,
  changeOk: (members: number) => `Cluster has ${formatCount(members, 'member')}`,
  abandonRequest: (client: string) => `Client ${client} gives up`,
})
