import { isNodeUp } from '../../../engine/kernel/world.ts'
import { sentenceToText } from '../../../engine/record/stepNote.ts'
import { isNotUndefined, maxOverItems } from '../../../engine/text/collections.ts'
import { capitalize } from '../../../engine/text/plural.ts'
import { findRaftLeader, latestMembershipKnownToServer, raftServersOf } from '../../../protocols/raft/cluster.ts'
import { lastLogIndex, logTermAt } from '../../../protocols/raft/log.ts'
import { isFault } from '../../causes/faultActions.ts'
import { nodeInSentence, say } from '../../sentence.ts'
import type { RunEvent, ValueExplanation } from '../../story/labStory.ts'
import { countReading, textReading } from '../../story/outcome.ts'
import { eventAt } from '../../story/storyParts.ts'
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
      about: 'data',
      reading: textReading(violation ? 'Violated' : 'Holds'),
      fullText: violation?.title,
      isBad: violation !== undefined,
      explain: (causes) =>
        violation
          ? {
              kind: 'safetyViolated',
              outcome: `${violation.title}: ${sentenceToText(violation.event)}`,
              detail: [violation.cause],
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
        explain: () => ({
          kind: 'guaranteeLost',
          redundantAfter: 'safetyViolated',
          outcome: capitalize(gap.risk),
          detail: [gap.effect],
        }),
      }),
    },
  ]
}

/** Returns whether each member has the committed entries. A member that has caught up matters more than the others. */
function measureLogs(run: FinishedRaftRun): { caughtUp: RaftValue[]; others: RaftValue[] } {
  const { end } = run
  const values: ReturnType<typeof measureLogs> = { caughtUp: [], others: [] }
  const [, reference] = findRaftLeader(end) ?? []
  // After a violation, the leader's log may lack committed entries itself.
  if (reference === undefined || findRaftViolation(run)) return values
  const { members } = latestMembershipKnownToServer(end, reference)
  const { commitIndex } = reference
  for (const [name, server] of raftServersOf(end).filter(([one]) => members.includes(one))) {
    const isComplete =
      server.commitIndex >= commitIndex || logTermAt(server, commitIndex) === logTermAt(reference, commitIndex)
    const [mechanism] = isComplete ? explainCatchUp(run, name) : []
    const predicate = mechanism ? 'catches up' : isComplete ? 'has every committed entry' : 'lacks a committed entry'
    values[mechanism ? 'caughtUp' : 'others'].push({
      id: `log:${name}`,
      label: `Log of ${name}`,
      reading: textReading(isComplete ? 'Has all committed entries' : 'Lacks a committed entry'),
      isDetail: true,
      explain: () => ({
        kind: isComplete ? 'logComplete' : 'logBehind',
        outcome: `${name} ${predicate}`,
        mechanisms: mechanism && [mechanism],
      }),
    })
  }
  return values
}

/** Says how a follower got the entries that others had at its last recovery. Returns nothing if it had not fallen behind. */
function explainCatchUp(run: FinishedRaftRun, name: string): RunEvent[] {
  const { recording } = run
  const recovery = recording.steps.findLast(({ kind, node }) => kind === 'recover' && node === name)
  if (recovery?.after?.role !== 'follower' || run.end.state(name)?.role !== 'follower') return []
  const find = (kind: 'snapshotInstall' | 'truncation') =>
    findRaftEvents(run, kind).find(({ node, index }) => node === name && index > recovery.index)
  const [installation, repair] = [find('snapshotInstall'), find('truncation')]
  if (installation?.from)
    return eventAt(
      installation.index,
      say`leader ${nodeInSentence(installation.from)} sent it a snapshot in place of the discarded entries`,
    )
  if (repair?.from)
    return eventAt(
      repair.index,
      say`leader ${nodeInSentence(repair.from)} replaced its conflicting entries through AppendEntries`,
    )
  const first = lastLogIndex(recovery.after) + 1
  const last = maxOverItems(raftServersOf(recording.frame(recovery.index)), ([, server]) => server.commitIndex)
  const arrival = recording
    .stateChangingSteps(name)
    .find(({ index, after }) => index > recovery.index && after?.role === 'follower' && lastLogIndex(after) >= last)
  return first > last
    ? []
    : eventAt(
        arrival?.index,
        say`the leader sent it the missing ${formatLogEntryRange(first, last)} through AppendEntries`,
      )
}
