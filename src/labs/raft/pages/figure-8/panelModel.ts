import { isNodeUp } from '../../../../engine/kernel/world.ts'
import { findRaftLeader, type NamedRaftServer, raftServersOf } from '../../../../protocols/raft/cluster.ts'
import { lastLogTerm, logTermAt } from '../../../../protocols/raft/log.ts'
import type { RaftMessage, RaftServerState } from '../../../../protocols/raft/state.ts'
import { getFrameOfRaftFigure8Panel, type RaftFigure8Run, type RaftFigure8RunsByEnding } from './runs.ts'
import type { RaftFigure8PanelLetter } from './urlState.ts'

/** The log entry that Figure 8 follows, which is either overwritten or committed in the end. */
export const FIGURE8_TRACKED_LOG_ENTRY = { index: 2, term: 2 } as const

const PREVIOUS_PART = { a: 'a', b: 'a', c: 'b', d: 'c', e: 'c' } as const

export type RaftFigure8ServerRow = RaftFigure8PanelModel['rows'][number]

export type RaftFigure8PanelModel = ReturnType<typeof buildRaftFigure8Panel>

export const getTermsOfLogEntries = ({ log }: Pick<RaftServerState, 'log'>): number[] => log.map(({ term }) => term)

export function buildRaftFigure8Panel(runs: RaftFigure8RunsByEnding, part: RaftFigure8PanelLetter) {
  const [frame, before] = [
    getFrameOfRaftFigure8Panel(runs, part),
    getFrameOfRaftFigure8Panel(runs, PREVIOUS_PART[part]),
  ]
  const servers = raftServersOf(frame)
  const [leader, { currentTerm }] = findRaftLeader(frame) as NamedRaftServer
  const { index, term } = FIGURE8_TRACKED_LOG_ENTRY
  const holders = servers.filter(([, s]) => logTermAt(s, index) === term).map(([name]) => name)
  const wasCommitted = servers.some(([, s]) => s.past.applied[index - 1]?.entry.term === term)
  return {
    part,
    rows: servers.map(
      ([name, s]) =>
        ({
          name,
          role: name === leader ? 'leads' : isNodeUp(frame, name) ? 'follows' : 'down',
          log: s.log,
          /** The terms of the entries that the server has deleted since the previous panel. */
          deleted: getTermsOfLogEntries(before.state(name) as RaftServerState).filter(
            (oldTerm, i) => oldTerm !== logTermAt(s, i + 1),
          ),
          commitIndex: s.commitIndex,
        }) as const,
    ),
    leader,
    term: currentTerm,
    /** The servers that store `FIGURE8_TRACKED_LOG_ENTRY`. */
    holders,
    /** Whether any server has ever treated that entry as committed. */
    wasCommitted,
    isLost: wasCommitted && holders.length === 0,
    /** Whether the client that wrote the entry has received a reply. */
    isAnswered: frame.operations[0]?.result !== undefined,
  }
}

export function findLastElection({ recording }: RaftFigure8Run) {
  const voteRequest = recording.messages.findLast(({ message }) => (message as RaftMessage).kind === 'requestVote')
  if (voteRequest === undefined) throw new Error('The run has no election')
  const frame = recording.frame(voteRequest.sentStep)
  const { role, currentTerm } = recording.stateAt(voteRequest.from, recording.length) as RaftServerState
  const supporters = recording.messages.flatMap(({ message, from, sentStep }) => {
    const answer = message as RaftMessage
    return sentStep > voteRequest.sentStep && answer.kind === 'vote' && answer.voteGranted ? from : []
  })
  return {
    candidate: voteRequest.from as string,
    term: currentTerm,
    wins: role === 'leader',
    voters: raftServersOf(frame).map(
      ([name, s]) =>
        ({
          name,
          lastTerm: lastLogTerm(s),
          says: !isNodeUp(frame, name) ? 'down' : [voteRequest.from, ...supporters].includes(name) ? 'yes' : 'no',
        }) as const,
    ),
  }
}
