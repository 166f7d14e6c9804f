// States the outcome that a run is about, and chooses a second sentence that adds to it.

import { type Sentence, sentenceToText } from '../../../engine/record/stepNote.ts'
import { isMessageAction } from '../../../engine/run/commonActions.ts'
import { findById } from '../../../engine/text/collections.ts'
import { fieldsOf } from '../../../engine/text/fields.ts'
import { capitalize } from '../../../engine/text/plural.ts'
import type { QuorumGetResult } from '../../../protocols/quorum/messages.ts'
import { includesAllVersions } from '../../../protocols/quorum/versions.ts'
import { totalReplicaVotes } from '../../../protocols/quorum/votes.ts'
import { claimOf } from '../../causes/causeSentences.ts'
import { listAffectedSteps } from '../../causes/experimentEvidence.ts'
import { say } from '../../sentence.ts'
import type { CausalClaim, Conclusion } from '../../story/labStory.ts'
import { isShortEnoughForConclusion } from '../../story/storyParts.ts'
import { replicasInSentence } from '../phrases.ts'
import { explainUndeliveredHints } from '../stuckWork.ts'
import { explainFinalReplicas } from './finalState.ts'
import { type FinishedQuorumRun, type QuorumFinding, type ReplicaObstacle, stateQuorumOutcome } from './finding.ts'
import { listQuorumFindings } from './findings.ts'
import {
  affectsQuorumOutcome,
  chooseQuorumLead,
  doQuorumsOverlap,
  type QuorumExperiment,
  type QuorumLead,
} from './lead.ts'
import { listNewQuorumRisks } from './risks.ts'

/** A second sentence, with the finding that it states. */
type FollowUp = readonly [says: Sentence | false | undefined, finding?: QuorumLead | undefined]

export function concludeQuorumRun(run: FinishedQuorumRun): Conclusion {
  const lead = chooseQuorumLead(run)
  const first = stateQuorumOutcome(lead)
  const [second, other] =
    listFollowUps(run, lead).find(([says]) => says && isShortEnoughForConclusion(say`${first} ${says}`)) ?? []
  if (!isShortEnoughForConclusion(first)) return { kind: lead.kind, says: [...first.slice(0, 1), '.'] }
  const says = second ? say`${first} ${second}` : first
  // If the second sentence is about a read of the lead's write, the figure must show that read and not the last one.
  const moment = findMoment(run, lead) ?? (other && findMoment(run, other))
  const claims = run.experiments.flatMap((one) => findClaim(run, one, other ? [lead, other] : [lead], says) ?? [])
  return { kind: lead.kind, says, moment, claims }
}

/** Returns a claim if the sentences name the change: as a request, as a setting or as the source of an obstacle. */
function findClaim(
  run: FinishedQuorumRun,
  experiment: QuorumExperiment,
  told: QuorumLead[],
  says: Sentence,
): CausalClaim | undefined {
  const { action, step, settings } = experiment.change
  if (told.some((one) => one.experiment === experiment)) return claimOf(experiment)
  if (!experiment.matters) return undefined
  if (settings) {
    const isRuleStated = /W \+ R/.test(sentenceToText(says)) && settings.every((path) => /^config\.[nwr]$/.test(path))
    const isRiskStated = told.some(
      ({ kind }) => /guaranteeLost|noSpare/.test(kind) && affectsQuorumOutcome(experiment, kind),
    )
    return isRuleStated || isRiskStated ? claimOf(experiment) : undefined
  }
  const request = run.recording.operationRecords.find(({ invokedStep }) => invokedStep === step?.index)
  const isMissedWrite = action?.do === 'put' && sentenceToText(says).includes(`instead of ${String(action.value)},`)
  if (isMissedWrite || (request && told.some(({ operation }) => operation === request.operation.id)))
    return claimOf(experiment)
  if (action?.do === 'antiEntropy' && told.some(({ id = '' }) => affectsQuorumOutcome(experiment, id)))
    return claimOf(experiment)
  const obstacle = told
    .flatMap(({ obstacles = [] }) => obstacles)
    .find((one) => {
      if (one === undefined || one.fault !== action?.do || (one.message?.endStep ?? Infinity) < (step?.index ?? 0))
        return false
      return isMessageAction(action) ? action.message === one.message?.id : (action?.node ?? one.node) === one.node
    })
  const mechanism =
    obstacle && listAffectedSteps(run, experiment).find(({ index }) => index === obstacle.message?.endStep)
  return obstacle && claimOf(experiment, mechanism)
}

/** Finds the next read of a write's key. After a failed write, a successful retry takes the place of later reads. */
function findRequestAfterWrite(
  run: FinishedQuorumRun,
  { verb, isBad, key, step = 0 }: QuorumLead,
): QuorumFinding | undefined {
  if (verb !== 'put') return undefined
  return listQuorumFindings(run).find(
    (one) => (one.verb === 'get' || (isBad && !one.isBad)) && one.key === key && one.step > step,
  )
}

/** A later request replaces the lead's request in the figure. Only a write stays beside the reads of its key. */
function findMoment(
  run: FinishedQuorumRun,
  { step, subject, verb, key, operation = Infinity }: QuorumLead,
): Conclusion['moment'] {
  if (step === undefined || subject === undefined) return undefined
  const isReplaced = listQuorumFindings(run).some((other) =>
    other.step > step
      ? !(verb === 'put' && other.verb === 'get' && other.key === key)
      : verb === 'put' && other.verb === 'put' && (other.operation ?? 0) > operation,
  )
  return isReplaced && step < run.recording.length ? { step, subject } : undefined
}

/** Returns the sentences that could follow the lead, the best first. */
function listFollowUps(run: FinishedQuorumRun, lead: QuorumLead): FollowUp[] {
  const { kind } = lead
  const { config } = run.scenario
  const tell = (finding: QuorumLead | false | undefined): FollowUp =>
    finding && finding.kind !== kind ? [stateQuorumOutcome(finding, false), finding] : [undefined]
  const state = explainFinalReplicas(run)
  const isTold = (one: ReplicaObstacle | undefined) =>
    lead.obstacles?.some((other) => other?.node === one?.node && other?.fault === one?.fault)
  const isNews = ({ obstacles = [] }: QuorumLead) => obstacles.length === 0 || !obstacles.every(isTold)
  const risk = listNewQuorumRisks(run).find(isNews)
  const [hint] = explainUndeliveredHints(run.end, config)
  const isAfterLead = (run.changes.at(-1)?.step.index ?? 0) > (lead.step ?? Infinity) && kind !== 'noEffect'
  const isRuleRelevant =
    /staleRead|newThenOld/.test(kind) || (kind === 'freshRead' && (run.changes.length === 0 || !doQuorumsOverlap(run)))
  const isRepairFutile =
    kind === 'staleRead' && config.r === 1 && config.read !== (run.original?.scenario.config.read ?? config.read)
  const unrepaired = state?.kind === 'replicasDiffer' && {
    ...state,
    cause: say`no later write or repair has brought it there`,
  }
  const isEnding = /guaranteeLost|staleQuorum|noSpare|replicasDiffer|repaired/.test(kind)
  return [
    isEnding ? describeLastRequest(run, lead) : [undefined],
    // The figure never goes back before the user's last change, so the text must cover the end of the run too.
    tell(isAfterLead && (risk ?? (state && isNews(state) ? state : unrepaired))),
    [isRepairFutile && say`With R = 1, a read uses only one response, so read repair cannot correct its result.`],
    [kind === 'unconfirmedWriteMissed' && say`NIL is allowed, because no write had succeeded when this read began.`],
    tell(findRequestAfterWrite(run, lead)),
    [hint && say`${hint.says}.`],
    [isRuleRelevant && describeGuarantee(run, kind, lead.isDuringWrite)],
    tell(risk),
    tell(state && isNews(state) && state),
  ]
}

/** Follows a sentence about the end of the run with the result of a request, which may have been only lucky. */
function describeLastRequest(run: FinishedQuorumRun, { kind, obstacles = [] }: QuorumLead): FollowUp {
  const findings = listQuorumFindings(run)
  const last =
    findings.find(({ isBad }) => isBad) ??
    findings.findLast(({ verb }) => verb === 'get') ??
    findings.findLast(({ verb }) => verb === 'put')
  if (last === undefined) return [undefined]
  const { answers = [], copy } = (findById(run.end.operations, last.operation)?.result ??
    {}) as Partial<QuorumGetResult>
  const sources = answers.flatMap((answer) => (copy && includesAllVersions(answer.copy, copy) ? answer.from : []))
  const isErased = (name: string) => obstacles.some((one) => one?.node === name && one.fault === 'wipe')
  if (last.kind === 'freshRead' && kind === 'staleQuorum' && sources.every(isErased)) {
    const disks = sources.length > 1 ? 'their disks were' : 'its disk was'
    return [
      say`${capitalize(last.outcome)} only because ${replicasInSentence(sources)} answered before ${disks} erased.`,
    ]
  }
  const isLucky = last.verb === 'get' && !last.isBad && kind === 'guaranteeLost'
  return [
    stateQuorumOutcome({ ...last, outcome: `${isLucky ? 'this run was only lucky: ' : ''}${last.outcome}` }, false),
    last,
  ]
}

/** Says why the settings allow or prevent the result of a read. */
function describeGuarantee(
  { scenario, end }: FinishedQuorumRun,
  kind: string,
  isDuringWrite = false,
): Sentence | undefined {
  const { config } = scenario
  const { w, r, scheme, ackAfter, sloppy, unreachable, read } = config
  const isFresh = kind === 'freshRead'
  if (scheme === 'leader')
    return ackAfter === 0
      ? say`With F = 0, the leader acknowledges a write before any follower has it, so a failover can lose it.`
      : undefined
  const hasOwnRules = scenario.instead || end.operations.some(({ description }) => 'level' in fieldsOf(description))
  if (scheme === 'everyone' || hasOwnRules) return undefined
  if (kind === 'newThenOld')
    return /none|async/.test(read) ? say`The earlier read did not wait until a write quorum had its value.` : undefined
  const n = totalReplicaVotes(config)
  if (w + r <= n) return say`W + R = ${w} + ${r} does not exceed N = ${n}, so a read quorum can miss the write quorum.`
  if (sloppy) return say`A sloppy quorum counts fallback nodes, so W + R > N no longer guarantees a fresh read.`
  if (unreachable === 'answerLocal') return say`The store favors availability, so it responds even without a quorum.`
  if (isDuringWrite) return say`W + R > N guarantees the new value only after the write has completed.`
  if (
    isFresh &&
    w + r - n > 1 &&
    !config.votes &&
    scenario.actions.some((action) => action.do === 'wipe' && !action.omitted)
  )
    return say`The quorums share at least W + R − N = ${w + r - n} replicas, so the overlap survives one lost disk.`
  if (isFresh && w === n && n > 1 && !config.votes)
    return say`With W = N, all quorums overlap, but a write fails if one replica does not acknowledge it.`
  return isFresh
    ? say`W + R = ${w} + ${r} exceeds N = ${n}, so every read quorum overlaps every write quorum.`
    : say`W + R > N helps only if the replicas keep the values that they acknowledged.`
}
