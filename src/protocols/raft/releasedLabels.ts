// The milestone labels of an earlier release (commit c050a76). Saved scenarios identify their key steps by these texts,
// so the texts must never change.
export const LEGACY_RAFT_MILESTONE_LABELS = {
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
