import type { RaftConfig } from './config.ts'
import { initialNextAndMatchIndexes } from './node/election.ts'
import { fieldsResetOnBecomingFollower } from './node/termsAndTimers.ts'
import type { RaftLogEntry, RaftNodeState, RaftServerState, RaftStateMachine } from './state.ts'

const EMPTY: RaftStateMachine = Object.freeze({ values: [], sessions: {} })

export const highestInitialTerm = ({ logs }: Pick<RaftConfig, 'logs'>): number =>
  Math.max(0, ...Object.values(logs).flat())

export function* createInitialRaftNodes(config: RaftConfig): Generator<[string, RaftNodeState]> {
  const { servers, clients, leader, held } = config
  for (const name of servers) yield [name, serverAtStart(name, config)]
  for (const name of clients)
    yield [
      name,
      {
        role: 'client',
        server: leader ?? (servers[0] as string),
        seq: 0,
        requests: [],
        tries: 0,
        timer: null,
        isHeld: held,
      },
    ]
}

function serverAtStart(name: string, config: RaftConfig): RaftServerState {
  const { servers, members, leader = null, logs, committed, held } = config
  const currentTerm = config.term ?? highestInitialTerm(config) + Number(leader !== null)
  const log = Object.freeze(
    (logs[name] ?? []).map((term): RaftLogEntry => Object.freeze({ term, command: { do: 'noop' as const } })),
  )
  const applied = log.slice(0, committed).map((entry) => ({ entry, inTerm: currentTerm }))
  const known = (members ?? servers).includes(name) ? leader : null
  const s: RaftServerState = {
    ...fieldsResetOnBecomingFollower(),
    currentTerm,
    votedFor: known,
    log,
    snapshot: Object.freeze({
      lastIncludedIndex: 0,
      lastIncludedTerm: 0,
      machine: EMPTY,
      configuration: members ? { members } : null,
      covers: [],
    }),
    commitIndex: applied.length,
    machine: EMPTY,
    leaderId: known,
    timer: null,
    loyalty: null,
    isHeld: held,
    isPaused: false,
    past: Object.freeze({
      ledTerms: name === leader ? [currentTerm] : [],
      applied,
      appliedOtherwise: false,
      rewroteAsLeader: false,
    }),
  }
  return name === leader ? { ...s, role: 'leader', ...initialNextAndMatchIndexes(s, name, servers) } : s
}
