import type { StepNote } from '../../../engine/kernel/role.ts'
import { findRaftLeader, type NamedRaftServer, raftServersOf } from '../../../protocols/raft/cluster.ts'
import { lastLogTerm, logTermAt } from '../../../protocols/raft/log.ts'
import type { RaftMessage, RaftServerState } from '../../../protocols/raft/state.ts'
import type { Part } from './address.ts'
import { countingStep, frameOf, type Run, type Story } from './runs.ts'

/** The log entry that Figure 8 follows, which is either overwritten or committed in the end. */
export const DISPUTED = { index: 2, term: 2 } as const

const BEFORE = { a: 'a', b: 'a', c: 'b', d: 'c', e: 'c' } as const

export interface Row {
  readonly name: string
  readonly role: 'leads' | 'down' | 'follows'
  readonly log: RaftServerState['log']
  /** The terms of the entries that the server has deleted since the previous panel. */
  readonly deleted: readonly number[]
  readonly commitIndex: number
}

export interface Panel {
  readonly part: Part
  readonly rows: readonly Row[]
  readonly leader: string
  readonly term: number
  /**
   * The servers that store `FIGURE8_ENTRY`. `wasCommitted` is true if any server has ever treated that entry as
   * committed.
   */
  readonly holders: readonly string[]
  readonly wasCommitted: boolean
  readonly isLost: boolean
  /** Whether the client that wrote the entry has received a reply. */
  readonly isAnswered: boolean
}

export const termsOf = ({ log }: Pick<RaftServerState, 'log'>): number[] => log.map(({ term }) => term)

export function panelOf(story: Story, part: Part): Panel {
  const [frame, before] = [frameOf(story, part), frameOf(story, BEFORE[part])]
  const servers = raftServersOf(frame)
  const [leader, { currentTerm }] = findRaftLeader(frame) as NamedRaftServer
  const holders = servers.filter(([, s]) => logTermAt(s, DISPUTED.index) === DISPUTED.term).map(([name]) => name)
  const wasCommitted = servers.some(([, s]) => s.past.applied[DISPUTED.index - 1]?.entry.term === DISPUTED.term)
  return {
    part,
    rows: servers.map(([name, s]) => ({
      name,
      role: name === leader ? 'leads' : frame.status(name) === 'up' ? 'follows' : 'down',
      log: s.log,
      deleted: termsOf(before.state(name) as RaftServerState).filter((term, i) => term !== logTermAt(s, i + 1)),
      commitIndex: s.commitIndex,
    })),
    leader,
    term: currentTerm,
    holders,
    wasCommitted,
    isLost: wasCommitted && holders.length === 0,
    isAnswered: frame.operations[0]?.result !== undefined,
  }
}

export interface Ballot {
  readonly candidate: string
  readonly term: number
  readonly wins: boolean
  readonly voters: readonly {
    readonly name: string
    readonly lastTerm: number
    readonly says: 'yes' | 'no' | 'down'
  }[]
}

export function ballotOf({ recording }: Run): Ballot {
  const asked = recording.messages.findLast(({ message }) => (message as RaftMessage).kind === 'requestVote')
  if (asked === undefined) throw new Error('The run has no election')
  const frame = recording.frame(asked.sentStep)
  const { role, currentTerm } = recording.stateAt(asked.from, recording.length) as RaftServerState
  const backers = recording.messages.flatMap(({ message, from, sentStep }) => {
    const answer = message as RaftMessage
    return sentStep > asked.sentStep && answer.kind === 'vote' && answer.voteGranted ? from : []
  })
  return {
    candidate: asked.from as string,
    term: currentTerm,
    wins: role === 'leader',
    voters: raftServersOf(frame).map(([name, s]) => ({
      name,
      lastTerm: lastLogTerm(s),
      says: frame.status(name) !== 'up' ? 'down' : [asked.from, ...backers].includes(name) ? 'yes' : 'no',
    })),
  }
}

/** Returns the pseudocode notes from the leader's last replica count, up to the end of the given part. */
export const countingIn = ({ recording }: Run, part: Part): readonly StepNote[] =>
  countingStep(recording, part)?.notes ?? []
