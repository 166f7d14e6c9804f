import { type Sentence, sentenceToText } from '../../../engine/record/stepNote.ts'
import { ascendingBy } from '../../../engine/text/collections.ts'
import { findRaftLeader } from '../../../protocols/raft/cluster.ts'
import { changedValueInSentence, nodeInSentence, say } from '../../sentence.ts'
import type { Conclusion } from '../../story/labStory.ts'
import { stepOfFirstChange } from '../../story/storyParts.ts'
import { concludeWithoutRaftLeader, explainRaftElection, explainTermWithoutLeader } from './elections.ts'
import { type FinishedRaftRun, findRaftEvents } from './history.ts'
import {
  explainAnsweredRaftRequest,
  explainRepeatedRaftEntries,
  explainSurvivingRaftWrite,
  explainUnansweredRaftRequest,
  isRaftRequestAnswered,
} from './requests.ts'
import {
  describeRaftMechanisms,
  explainCrashedServers,
  explainEffectOfRaftChange,
  explainIsolatedServers,
  explainRaftCatchUp,
} from './sideEffects.ts'
import { findRaftViolation } from './violations.ts'

const MAX_CONCLUSION_LENGTH = 250

export function concludeRaftRun(run: FinishedRaftRun): Conclusion {
  const violation = findRaftViolation(run)
  if (violation) {
    const isInherited = run.changes.length > 0 && run.original && findRaftViolation(run.original)
    return withDetail(
      'safetyViolated',
      violation.headline,
      isInherited ? [say`Your change does not prevent this.`] : [],
    )
  }
  const leader = findRaftLeader(run.end)
  if (leader === undefined) return concludeWithoutRaftLeader(run)

  const [name, { currentTerm, isHeld }] = leader
  const requests = run.recording.operationRecords
  const changedAtStep = stepOfFirstChange(run)
  const effects = run.changes
    .toReversed()
    .slice(0, 3)
    .map((change) => explainEffectOfRaftChange(run, change, leader))
  const election = findRaftEvents(run, 'election').findLast(({ node }) => node === name)
  const elected = election && explainRaftElection(run, election)
  const isElectionNew = election !== undefined && election.index >= changedAtStep
  const unanswered = requests.filter((request) => !isRaftRequestAnswered(request))
  // With frozen timers, an old request stays open anyway, so it must not hide the effect of a later change.
  const failed =
    unanswered.find(({ invokedStep }) => invokedStep >= changedAtStep) ??
    (isHeld && run.changes.length > 0 && isElectionNew ? undefined : unanswered[0])
  if (failed) {
    const [outcome, fate] = explainUnansweredRaftRequest(run, failed, leader)
    return withDetail('requestUnanswered', outcome, [
      isHeld ? effects[0] : undefined,
      run.end.networkPartition ? explainRepeatedRaftEntries(run, failed) : undefined,
      isElectionNew && !isHeld && run.changes.at(-1)?.action.do !== 'heal' ? elected : undefined,
      fate,
      elected,
    ])
  }

  const request = requests.filter(isRaftRequestAnswered).toSorted(ascendingBy('returnedStep')).at(-1)
  const answered = request && explainAnsweredRaftRequest(run, request, leader)
  const failedTerm = explainTermWithoutLeader(run, currentTerm - 1)
  const mechanisms = describeRaftMechanisms(run, leader)
  const unreachable = explainIsolatedServers(run, leader) ?? explainCrashedServers(run, leader)
  const isRequestNew = request !== undefined && request.returnedStep >= changedAtStep
  const isRequestLatestChange = run.changes.at(-1)?.step.index === request?.invokedStep
  const latest = run.changes.at(-1)?.step
  const isAfterAllElse = latest && latest.index > Math.max(election?.index ?? 0, request?.returnedStep ?? 0)
  const catchUp = isAfterAllElse && explainRaftCatchUp(run, latest, leader)
  if (catchUp)
    return withDetail('leaderKept', catchUp, [say`${nodeInSentence(name)} stays the leader of term ${currentTerm}.`])
  if (elected && isElectionNew && !(request && isRequestLatestChange)) {
    const messageFault = run.changes.at(-1)?.action.message === undefined ? undefined : effects[0]
    return withDetail('leaderElected', elected, [
      messageFault,
      isRequestNew ? answered : undefined,
      explainSurvivingRaftWrite(run, election),
      failedTerm,
      ...effects,
      ...mechanisms,
      compareTiming(run),
    ])
  }
  if (answered && isRequestNew)
    return withDetail('requestAnswered', answered, [...effects, ...mechanisms, unreachable, compareTiming(run)])
  return withDetail(
    'leaderKept',
    say`${nodeInSentence(name)} ${changedValueInSentence(`stays the leader of term ${currentTerm}`)}, because it still reaches a majority and has seen no higher term.`,
    [...effects, ...mechanisms, unreachable, answered],
  )
}

/** Adds the first detail that fits. */
function withDetail(kind: string, outcome: Sentence, details: readonly (Sentence | undefined)[]): Conclusion {
  const says = details
    .flatMap((detail) => (detail ? [say`${outcome} ${detail}`] : []))
    .find((sentence) => sentenceToText(sentence).length <= MAX_CONCLUSION_LENGTH)
  return { kind, says: says ?? outcome }
}

/** The time of the last reply to a client, or else of the last election. */
export function findRaftCompletionMs(run: FinishedRaftRun): number | undefined {
  const time_us =
    run.recording.operationRecords.findLast(isRaftRequestAnswered)?.operation.returned_us ??
    findRaftEvents(run, 'election').at(-1)?.time_us
  return time_us === undefined ? undefined : Math.round(time_us / 1000)
}

function compareTiming(run: FinishedRaftRun): Sentence | undefined {
  if (run.changes.length > 0 || run.original === undefined) return undefined
  if (run.scenario.without?.length)
    return say`Disabling the rule does no harm here, but it can in another order of events.`
  const [now, before] = [findRaftCompletionMs(run), findRaftCompletionMs(run.original)]
  if (now === undefined || before === undefined) return undefined
  const hasFailedTerm = (one: FinishedRaftRun) =>
    findRaftEvents(one, 'candidacy').some(({ after }) => explainTermWithoutLeader(one, after.currentTerm))
  if (now < before && hasFailedTerm(run.original) && !hasFailedTerm(run))
    return say`With your change, the first election succeeds, so this takes ${now} ms instead of ${before} ms.`
  return now === before
    ? say`This takes ${now} ms, as it did before your change.`
    : say`With your change, this takes ${now} ms instead of ${before} ms.`
}
