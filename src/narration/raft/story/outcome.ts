import { isNodeUp } from '../../../engine/kernel/world.ts'
import { type Sentence, sentenceToText } from '../../../engine/record/stepNote.ts'
import { isNotUndefined } from '../../../engine/text/collections.ts'
import { capitalize } from '../../../engine/text/plural.ts'
import { findRaftLeader, latestMembershipKnownToServer, raftServersOf } from '../../../protocols/raft/cluster.ts'
import { lastLogIndex, logTermAt } from '../../../protocols/raft/log.ts'
import { isFault } from '../../causes/faultActions.ts'
import { nodeInSentence, say } from '../../sentence.ts'
import type { ValueExplanation } from '../../story/labStory.ts'
import { countReading, textReading } from '../../story/outcome.ts'
import { formatLogEntryRange } from '../phrases.ts'
import { measureRaftLeadership } from './elections.ts'
import { type FinishedRaftRun, findRaftEvents, type RaftValue } from './history.ts'
import { measureRaftRequests } from './requests.ts'
import { measureRaftFaultTolerance } from './risks.ts'
import { findRaftViolation, listRaftSafetyGaps } from './violations.ts'

export function measureRaftOutcome(run: FinishedRaftRun, invariants: readonly RaftValue[]): RaftValue[] {
  const { end } = run
  const safety = measureSafety(run)
  const isSafetyInDoubt = safety.some(({ isBad }) => isBad)
  const [leader, electionTime] = measureRaftLeadership(run)
  const { unanswered, answered, durations } = measureRaftRequests(run)
  const logs = measureLogs(run)
  const leaders = raftServersOf(end).filter(([name, { role }]) => role === 'leader' && isNodeUp(end, name))
  return [
    ...(isSafetyInDoubt ? safety : []),
    ...(findRaftLeader(end) ? [...unanswered, ...answered.toReversed(), leader] : [leader, ...unanswered, ...answered]),
    ...logs.caughtUp,
    measureRaftFaultTolerance(run),
    ...durations,
    electionTime,
    ...logs.others,
    { id: 'leaders', label: 'Servers acting as leader', reading: countReading(leaders.length), isDetail: true },
    ...(isSafetyInDoubt ? [] : safety),
    // The value `safety` tells a violation, so a violated invariant is only a row of the table.
    ...invariants.map(({ explain: _explain, ...row }) =>
      row.id === 'invariant:ElectionSafety' && invariants.every(({ isBad }) => !isBad)
        ? { ...row, explain: explainSingleLeaders }
        : row,
    ),
  ].filter(isNotUndefined)
}

const explainSingleLeaders = (): ValueExplanation => ({ kind: 'safetyHolds', outcome: 'No term has two leaders' })

function measureSafety(run: FinishedRaftRun): RaftValue[] {
  const violation = findRaftViolation(run)
  const gaps = listRaftSafetyGaps(run)
  const [gap] = gaps
  return [
    {
      id: 'safety',
      label: 'Safety',
      reading: textReading(violation ? 'Violated' : 'Holds'),
      isBad: violation !== undefined,
      explain: (causes) =>
        violation
          ? {
              kind: 'safetyViolated',
              outcome: `${violation.title}: ${sentenceToText(violation.event)}`,
              mechanism: [violation.cause],
            }
          : {
              kind: 'safetyHolds',
              outcome: causes.some(({ change }) => isFault(change))
                ? 'This run does not reach the safety violation'
                : 'Safety holds in this run',
            },
    },
    {
      id: 'safetyRules',
      label: 'Missing safety rules',
      reading: countReading(gaps.length),
      isBad: gap !== undefined,
      isDetail: true,
      ...(gap && {
        explain: () => ({ kind: 'guaranteeLost', outcome: capitalize(gap.risk), mechanism: [gap.effect] }),
      }),
    },
  ]
}

/** Returns whether each member has the committed entries. A member that has caught up matters more than the others. */
function measureLogs(run: FinishedRaftRun): { caughtUp: RaftValue[]; others: RaftValue[] } {
  const { end } = run
  const values: ReturnType<typeof measureLogs> = { caughtUp: [], others: [] }
  const [, reference] = findRaftLeader(end) ?? []
  if (reference === undefined) return values
  const { members } = latestMembershipKnownToServer(end, reference)
  const { commitIndex } = reference
  for (const [name, server] of raftServersOf(end).filter(([one]) => members.includes(one))) {
    const isComplete =
      server.commitIndex >= commitIndex || logTermAt(server, commitIndex) === logTermAt(reference, commitIndex)
    const mechanism = isComplete ? explainCatchUp(run, name) : undefined
    const predicate = mechanism ? 'catches up' : isComplete ? 'has every committed entry' : 'lacks a committed entry'
    values[mechanism ? 'caughtUp' : 'others'].push({
      id: `log:${name}`,
      label: `Log of ${name}`,
      reading: textReading(isComplete ? 'Up to date' : 'Behind'),
      isDetail: true,
      explain: () => ({ kind: isComplete ? 'logComplete' : 'logBehind', outcome: `${name} ${predicate}`, mechanism }),
    })
  }
  return values
}

/** Says how a follower got the entries that it lacked at its last recovery. Returns undefined if it got none. */
function explainCatchUp(run: FinishedRaftRun, name: string): Sentence | undefined {
  const recovery = run.recording.steps.findLast(({ kind, node }) => kind === 'recover' && node === name)
  const now = run.end.state(name)
  if (recovery?.after?.role !== 'follower' || now?.role !== 'follower') return undefined
  const find = (kind: 'snapshotInstall' | 'truncation') =>
    findRaftEvents(run, kind).find(({ node, index }) => node === name && index > recovery.index)?.from
  const [installer, repairer] = [find('snapshotInstall'), find('truncation')]
  if (installer) return say`leader ${nodeInSentence(installer)} sent it a snapshot in place of the discarded entries`
  if (repairer) return say`leader ${nodeInSentence(repairer)} replaced its conflicting entries through AppendEntries`
  const [first, last] = [lastLogIndex(recovery.after) + 1, lastLogIndex(now)]
  return first > last ? undefined : say`the leader sent it ${formatLogEntryRange(first, last)} through AppendEntries`
}
