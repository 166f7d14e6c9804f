import { isNodeUp } from '../../../engine/kernel/world.ts'
import { areSeparatedByPartition } from '../../../engine/network/partition.ts'
import type { Step } from '../../../engine/record/step.ts'
import type { Sentence } from '../../../engine/record/stepNote.ts'
import { formatCount } from '../../../engine/text/plural.ts'
import {
  latestMembershipKnownToServer,
  type NamedRaftServer,
  raftServersOf,
  serversConnectedToMajority,
} from '../../../protocols/raft/cluster.ts'
import { lastLogIndex, logIncludingSnapshot, votersInConfiguration } from '../../../protocols/raft/log.ts'
import { nodesInSentence } from '../../nodesInSentence.ts'
import { nodeInSentence, say, wrongValueInSentence } from '../../sentence.ts'
import type { StoryStep } from '../../story/labStory.ts'
import { createStartStep, stepOfFirstChange } from '../../story/storyParts.ts'
import { explainTermWithoutLeader } from './elections.ts'
import {
  type FinishedRaftRun,
  findLogIndicesOfRequest,
  findRaftEvents,
  formatVotesOfElection,
  type RaftEventKind,
  type RaftServerStep,
} from './history.ts'
import { findRaftViolation } from './violations.ts'

const MAX_EVENT_STEPS = 4

type EventText = (step: RaftServerStep, run: FinishedRaftRun) => readonly [label: string, predicate: Sentence]

/** In the order of their importance. */
const EVENT_TEXTS: Readonly<Record<RaftEventKind, EventText>> = {
  election: (step, run) => [
    `${step.node} is elected`,
    say`becomes the leader of term ${step.after.currentTerm}, because ${formatVotesOfElection(run, step)} voted for it.${explainUncountedServers(step, run)}`,
  ],
  candidacy: (step, run) => [
    `${step.node} times out`,
    say`becomes a candidate in term ${step.after.currentTerm}, because ${explainCandidacy(step, run)}.`,
  ],
  commit: ({ after }) => [
    'Commit',
    say`commits its log up to entry ${after.commitIndex}${logIncludingSnapshot(after)[after.commitIndex - 1]?.command.do === 'noop' ? ' (a no-op)' : ''}, because a majority stores that entry.`,
  ],
  snapshotInstall: () => [
    'Snapshot',
    say`installs the leader’s snapshot, because the leader has discarded entries that it lacks.`,
  ],
  truncation: () => ['Log repair', say`deletes entries from its log, because they conflict with the leader’s log.`],
  stepDown: ({ node, after }) => [
    `${node} steps down`,
    say`becomes a follower, because a message shows it the higher term ${after.currentTerm}.`,
  ],
  append({ after }) {
    const index = lastLogIndex(after)
    const { command } = after.log.at(-1) ?? {}
    if (command?.do === 'configure')
      return [
        'New members',
        command.old
          ? say`appends a joint configuration as entry ${index}. It now needs a majority of the old members and a majority of the new members.`
          : say`appends a new configuration as entry ${index}, and counts majorities among its members at once.`,
      ]
    const id = after.log.at(-1)?.serial
    const [first = index] = findLogIndicesOfRequest(after, id)
    return id && first < index
      ? [
          'Client retries',
          say`appends the request of entry ${first} again as entry ${index}, because client ${nodeInSentence(id.client)} got no reply and resent it with the same sequence number.`,
        ]
      : ['Append', say`appends entry ${index} for a client, but cannot reply until a majority stores it.`]
  },
}

/** Returns the reason why a server became a candidate. */
function explainCandidacy({ index, node, action, before }: RaftServerStep, run: FinishedRaftRun): Sentence {
  if (before.role === 'candidate')
    return say`its timer expired before it had a majority of the votes in term ${before.currentTerm}`
  const frame = run.recording.frame(index)
  const previous =
    findRaftEvents(run, 'election').findLast((step) => step.index < index)?.node ?? run.scenario.config.leader
  if (previous === undefined || previous === node) return say`the cluster had no leader`
  const leader = say`leader ${nodeInSentence(previous)}`
  // An action starts an election whether or not the leader has failed.
  const forced = action === undefined ? '' : 'its election timer was made to expire'
  const after = (event: Sentence) => (forced ? say`${forced} after ${event}` : event)
  if (!isNodeUp(frame, previous))
    return after(say`${leader} ${(frame.state(previous) as NamedRaftServer[1]).isPaused ? 'was paused' : 'crashed'}`)
  if (areSeparatedByPartition(frame.networkPartition, previous, node))
    return after(say`the partition separated it from ${leader}`)
  if (frame.state(previous)?.role !== 'leader') {
    const last = run.recording
      .stateChangingSteps(previous)
      .findLast((step) => step.index < index && step.before?.role === 'leader')
    return after(say`${leader} ${last?.kind === 'recover' ? 'had crashed' : 'had stepped down'}`)
  }
  const termOf = (name: string) => (frame.state(name) as NamedRaftServer[1]).currentTerm
  if (forced && termOf(node) > termOf(previous) + 1) return say`its higher term forced ${leader} to step down`
  return forced ? [forced] : say`no heartbeat of ${leader} reached it in time`
}

/** Without this step, a minority would seem to win the next election. */
function describeRestoredMajority({ recording }: FinishedRaftRun): StoryStep[] {
  const hasMajority = (step: number) => serversConnectedToMajority(recording.frame(step)).length > 0
  const step = recording.steps.findLast(
    ({ kind, index }) => kind === 'recover' && hasMajority(index) && !hasMajority(index - 1),
  )
  if (!step?.node) return []
  const headline = say`${nodeInSentence(step.node)} recovers, so a majority of the servers can communicate again.`
  return [{ step: step.index, label: `${step.node} recovers`, headline }]
}

/** The figure draws every server, so a majority of fewer servers would look like a minority. */
function explainUncountedServers({ after }: RaftServerStep, { end, scenario }: FinishedRaftRun): Sentence {
  const voters = votersInConfiguration(latestMembershipKnownToServer(end, after))
  const others = scenario.config.servers.filter((name) => !voters.includes(name))
  return others.length === 0 ? [] : say` The configuration that it knows does not include ${nodesInSentence(others)}.`
}

export function chooseRaftKeySteps(run: FinishedRaftRun): StoryStep[] {
  const { leader, servers, members = servers } = run.scenario.config
  const changedAtStep = stepOfFirstChange(run)
  const majority = `a majority of ${Math.floor(members.length / 2) + 1}`
  const cluster = formatCount(members.length, 'server')
  const start = leader
    ? say`${nodeInSentence(leader)} leads a cluster of ${cluster}. It needs ${majority} to commit an entry.`
    : say`The cluster of ${cluster} has no leader yet. A candidate needs ${majority} to win an election.`
  const events = Object.entries(EVENT_TEXTS).flatMap(([kind, describe]) => {
    const steps = findRaftEvents(run, kind as RaftEventKind).filter(({ index }) => index >= changedAtStep)
    const step = kind === 'election' || kind === 'commit' ? steps.at(-1) : steps[0]
    if (step === undefined) return []
    const [label, predicate] = describe(step, run)
    return { step: step.index, label, headline: say`${nodeInSentence(step.node)} ${predicate}` }
  })
  const violation = findRaftViolation(run)
  // The lesson's own crash still happens after the user's change, and must not go unmentioned.
  const lastCrash = run.recording.steps.findLast(({ kind }) => kind === 'crash')
  const faults = [run.recording.steps.find(isFault), lastCrash, ...run.changes.slice(-2).map(({ step }) => step)]
  return [
    createStartStep(start),
    ...(violation
      ? [
          {
            step: violation.step,
            label: 'Violation',
            headline: say`${wrongValueInSentence(violation.title)}: ${violation.event}, because ${violation.cause}.`,
          },
        ]
      : []),
    ...faults.flatMap((step) => (step && isFault(step) ? describeFault(run, step) : [])),
    ...(run.facts('removedFromCluster') ?? []).slice(-1).map(({ step: { index, node } }) => ({
      step: index,
      label: `${node} steps down`,
      headline: say`Leader ${nodeInSentence(node as string)} steps down, because the committed configuration does not include it.`,
    })),
    ...describeRestoredMajority(run),
    ...describeRepeatedElection(run, changedAtStep),
    ...events.slice(0, MAX_EVENT_STEPS),
  ]
}

/** Explains why the last election needed another term. */
function describeRepeatedElection(run: FinishedRaftRun, from: number): StoryStep[] {
  const term = findRaftEvents(run, 'election').at(-1)?.after.currentTerm ?? 0
  const step = findRaftEvents(run, 'candidacy').find(({ after }) => after.currentTerm === term)
  const failure = explainTermWithoutLeader(run, term - 1)
  if (!step || !failure || step.index < from) return []
  const headline = say`Term ${term - 1} had no leader, because ${failure}. ${nodeInSentence(step.node)} starts a new election in term ${term}.`
  return [{ step: step.index, label: 'New election', headline }]
}

const isFault = ({ kind }: Step): boolean => kind === 'crash' || kind === 'partition'

function describeFault({ recording, changes }: FinishedRaftRun, { index, node, action }: Step): StoryStep {
  if (node === null) {
    const headline = say`The network is partitioned. Only a side with a majority of the servers can elect a leader or commit.`
    return { step: index, label: 'Partition', headline }
  }
  const state = recording.stateAt(node, index)
  const role = state?.role
  const [successor] = raftServersOf(recording.frame(index)).flatMap(([name, other]) =>
    state?.role === 'leader' && other.role === 'leader' && other.currentTerm > state.currentTerm ? name : [],
  )
  if (successor !== undefined) {
    const headline = say`The old leader ${nodeInSentence(node)} goes down. ${nodeInSentence(successor)} has already replaced it in a later term.`
    return { step: index, label: `${node} is down`, headline }
  }
  const isPlanned = changes.length > 0 && changes.every(({ step }) => step.action !== action)
  const consequence =
    role === 'client'
      ? 'it can receive no reply'
      : role === 'leader'
        ? 'its heartbeats stop. The other servers can notice this only by a timeout'
        : 'it can neither vote nor store entries'
  const headline = say`${nodeInSentence(node)} goes down${isPlanned ? ', as planned in this scenario' : ''}, so ${consequence}.`
  return { step: index, label: `${node} is down`, headline }
}
