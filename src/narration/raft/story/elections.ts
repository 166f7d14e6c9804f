import { greatest } from 'd3-array'
import { isNodeUp } from '../../../engine/kernel/world.ts'
import type { Sentence } from '../../../engine/record/stepNote.ts'
import { maxOverItems } from '../../../engine/text/collections.ts'
import { formatCount } from '../../../engine/text/plural.ts'
import {
  findRaftLeader,
  hasLiveRaftNodeWithFrozenTimers,
  latestMembershipKnownToServer,
  type NamedRaftServer,
  raftServersOf,
  serversConnectedToMajority,
} from '../../../protocols/raft/cluster.ts'
import { formatInsteadOf } from '../../causes/findCauses.ts'
import { nodesInSentence } from '../../nodesInSentence.ts'
import { nodeInSentence, say } from '../../sentence.ts'
import type { Cause, ValueExplanation } from '../../story/labStory.ts'
import { formatOutcomeTime, textReading, timeReading } from '../../story/outcome.ts'
import { eventAt } from '../../story/storyParts.ts'
import {
  type FinishedRaftRun,
  findRaftEvents,
  listVotersReachedBy,
  type RaftServerStep,
  type RaftValue,
} from './history.ts'

/** With fewer candidacies, a run without a leader has only ended early. */
const MIN_CANDIDACIES_OF_LIVELOCK = 10

/** Returns the leader at the end of the run, and the time of its election if the run includes it. */
export function measureRaftLeadership(run: FinishedRaftRun): [leader: RaftValue, electionTime: RaftValue | undefined] {
  const { held, preVote } = run.scenario.config
  const leader = findRaftLeader(run.end)
  const election = leader && findRaftEvents(run, 'election').findLast(({ node }) => node === leader[0])
  return [
    {
      id: 'leader',
      label: 'Leader with a majority',
      reading: textReading(leader ? `${leader[0]} in term ${leader[1].currentTerm}` : 'None'),
      // With frozen timers, a connected majority is only waiting for the user to start an election.
      isBad: !leader && !(hasLiveRaftNodeWithFrozenTimers(run.end) && serversConnectedToMajority(run.end).length > 0),
      evidence: leader && [leader[0]],
      about: 'stuckWork',
      settledStep: election?.index,
      explain: () =>
        election ? explainElection(run, election) : leader ? explainKeptLeader(run, leader) : explainMissingLeader(run),
    },
    election && {
      id: 'electionTime',
      label: 'Leader elected at',
      reading: timeReading(election.time_us),
      isDetail: true,
      settledStep: election.index,
      // With frozen timers, only pre-vote changes this time by more than the pace of the scenario's script.
      ...((!held || preVote) && {
        explain: (causes) => ({
          kind: 'leaderElected',
          outcome: `${election.node} is elected at ${formatOutcomeTime(election.time_us)}${formatInsteadOf(causes)}`,
          mechanisms: eventAt(election.index, explainElectionTime(run, causes), true),
        }),
      }),
    },
  ]
}

function explainElection(run: FinishedRaftRun, election: RaftServerStep): ValueExplanation {
  const { node, index, after } = election
  const term = after.currentTerm
  const previous = findRaftEvents(run, 'election').findLast((step) => step.index < index)
  const candidacy = findRaftEvents(run, 'candidacy').findLast((step) => step.node === node && step.index < index)
  const failure = explainTermWithoutLeader(run, term - 1)
  // A leader that only learns of the winner's term has not caused the election by stepping down.
  const stepDown = findRaftEvents(run, 'stepDown').findLast(
    (step) => step.index < index && step.index > (previous?.index ?? 0) && (failure || step.after.currentTerm < term),
  )
  const winner = nodeInSentence(node)
  const start = candidacy?.action === undefined ? 'timed out' : 'was made to time out'
  const victory = run.scenario.config.preVote ? 'won both the pre-vote and the election' : 'won a majority of the votes'
  const mechanism = stepDown?.from
    ? say`the higher term of ${nodeInSentence(stepDown.from)} made leader ${nodeInSentence(stepDown.node)} step down, and ${winner} then ${victory}`
    : failure
      ? say`${failure} in term ${term - 1}, and ${winner} then ${victory}`
      : say`${winner} ${start} and ${victory}`
  return {
    kind: 'leaderElected',
    outcome: `${node} becomes the leader of term ${term}`,
    mechanisms: eventAt(index, mechanism),
  }
}

function explainElectionTime(run: FinishedRaftRun, [cause]: readonly Cause<FinishedRaftRun>[]): Sentence | undefined {
  if (cause === undefined) return undefined
  const countTerms = (one: FinishedRaftRun) =>
    new Set(findRaftEvents(one, 'candidacy').map(({ after }) => after.currentTerm)).size
  const [terms, otherTerms] = [countTerms(run), countTerms(cause.repeated)]
  const time_us = (one: FinishedRaftRun) => findRaftEvents(one, 'election').at(-1)?.time_us ?? 0
  const isLater = time_us(run) > time_us(cause.repeated)
  if (terms !== otherTerms && terms > otherTerms === isLater)
    return say`the servers held ${formatCount(terms, 'election')} instead of ${otherTerms}`
  return isLater && run.scenario.config.preVote && !cause.repeated.scenario.config.preVote
    ? say`pre-vote added a round trip before each election`
    : undefined
}

function explainKeptLeader(run: FinishedRaftRun, [name, { currentTerm }]: NamedRaftServer): ValueExplanation {
  const refusal = run.facts('preVoteDecided')?.findLast(({ fact }) => fact.hasLiveLeader)
  return {
    kind: 'leaderKept',
    outcome: `${name} stays the leader of term ${currentTerm}`,
    mechanisms: eventAt(
      refusal?.step.index,
      refusal &&
        say`the pre-vote of ${nodeInSentence(refusal.fact.candidateId)} was refused while the leader was alive`,
    ),
  }
}

function explainMissingLeader(run: FinishedRaftRun): ValueExplanation {
  const { end, scenario } = run
  const live = raftServersOf(end).filter(([name]) => isNodeUp(end, name))
  const oldLeader = live.find(([, { role }]) => role === 'leader')
  const outcome = oldLeader ? 'No leader can commit entries' : 'The cluster has no leader'
  if (serversConnectedToMajority(end).length === 0) {
    const server = oldLeader ?? greatest(live, (one) => listVotersReachedBy(end, one).length)
    return {
      kind: 'noMajority',
      outcome: `${oldLeader ? outcome : 'No leader can be elected'}: no server reaches a majority`,
      detail: server && describeRaftReach(run, server),
    }
  }
  const term = maxOverItems(live, ([, s]) => s.currentTerm)
  if (hasLiveRaftNodeWithFrozenTimers(end)) {
    const detail = explainTermWithoutLeader(run, term) ?? say`the election timers are frozen, so no new election starts`
    return { kind: 'timersFrozen', outcome: `${outcome} yet`, detail }
  }
  const failure = explainTermWithoutLeader(run, term - 1)
  const { timeout_ms, spread_ms } = scenario.config
  const timeouts = spread_ms === 0 ? `exactly ${timeout_ms}` : `${timeout_ms} to ${timeout_ms + spread_ms}`
  const detail =
    findRaftEvents(run, 'candidacy').length < MIN_CANDIDACIES_OF_LIVELOCK
      ? say`the run ends before a candidate wins`
      : say`elections keep failing with timeouts of ${timeouts} ms${failure ? say`: ${failure}` : ''}`
  return { kind: 'noElection', outcome, detail }
}

/** Compares the voters that a server reaches at the end of the run with the majority that it needs. */
export function describeRaftReach({ end }: FinishedRaftRun, server: NamedRaftServer): Sentence {
  const [name, state] = server
  const { members, old } = latestMembershipKnownToServer(end, state)
  const subject = say`${state.role === 'leader' ? 'leader ' : ''}${nodeInSentence(name)}`
  if (old) return say`${subject} needs majorities of both the old and the new members`
  const others = listVotersReachedBy(end, server).filter((voter) => voter !== name)
  const reached =
    others.length > 3
      ? `${others.length} other servers`
      : others.length > 0
        ? nodesInSentence(others)
        : 'no other member'
  const majority = Math.floor(members.length / 2) + 1
  const isLimited = others.length > 0 && others.length < Math.min(majority, members.length - 1)
  return say`a majority needs ${majority} of ${formatCount(members.length, 'server')}, and ${subject} reaches ${isLimited ? 'only ' : ''}${reached}`
}

/** Returns the reason why the candidates of a term lost, or undefined if the term had a leader or no candidate. */
export function explainTermWithoutLeader(run: FinishedRaftRun, term: number): Sentence | undefined {
  const { recording, end } = run
  const candidacies = findRaftEvents(run, 'candidacy').filter(({ after }) => after.currentTerm === term)
  if (candidacies.length === 0 || raftServersOf(end).some(([, s]) => s.past.ledTerms.includes(term))) return undefined
  const connected = candidacies
    .filter(({ index, node }) => serversConnectedToMajority(recording.frame(index)).some(([name]) => name === node))
    .map(({ node }) => node)
    .sort()
  if (connected.length === 0)
    return say`${nodesInSentence(candidacies.map(({ node }) => node))} could not reach a majority`
  const refusal = run.facts('voteDecided')?.find(({ fact }) => fact.term === term && fact.refusal === 'logBehind')
  if (refusal) return say`candidate ${nodeInSentence(refusal.fact.candidateId)} was refused for its outdated log`
  if (connected.length > 1)
    return say`${connected.length > 3 ? `${connected.length} candidates` : say`candidates ${nodesInSentence(connected)}`} split the vote`
  return say`${nodesInSentence(connected)} received too few votes`
}
