import { type Sentence, sentenceToText } from '../../../engine/record/stepNote.ts'
import { distinctItems } from '../../../engine/text/collections.ts'
import { formatCount } from '../../../engine/text/plural.ts'
import { NAMENODE } from '../../../protocols/mapreduce/state.ts'
import { claimOf } from '../../causes/causeSentences.ts'
import { listCauses } from '../../causes/experimentEvidence.ts'
import { doesChangeDisconnect, doesChangeHitMessage, findOutcomeDifference } from '../../causes/requestEvidence.ts'
import { say, wrongValueInSentence } from '../../sentence.ts'
import type { CausalClaim, Conclusion } from '../../story/labStory.ts'
import { isShortEnoughForConclusion } from '../../story/storyParts.ts'
import { describeAbsorbedHdfsFault } from './absorbedFaults.ts'
import { describeDisturbedHdfsMaintenance, describeSlowHdfsRequest } from './delays.ts'
import type { FinishedHdfsRun, HdfsExperiment, HdfsFinding } from './hdfsRun.ts'
import {
  describeFailedHdfsRequest,
  describeSuccessfulHdfsRequest,
  type HdfsFileRequest,
  listHdfsFileRequests,
} from './requestOutcomes.ts'
import {
  describeHdfsBalancing,
  describeHdfsReplication,
  describeUnavailableHdfsData,
  findEndedBlockOutage,
} from './storageOutcomes.ts'

/** The sentence after a failed request, for each kind of unavailable data. */
const CONSEQUENCES: Readonly<Record<string, string>> = {
  namenodeUnavailable: 'The datanodes keep their blocks, but the client cannot find them.',
  blockUnavailable:
    'A block without a live replica cannot be re-replicated, so it is unavailable, and lost if its disks are destroyed.',
}

const claimWhere = (run: FinishedHdfsRun, isNamed: (cause: HdfsExperiment) => unknown): CausalClaim[] =>
  listCauses(run)
    .filter(isNamed)
    .map((cause) => claimOf(cause))

const claimReplication = (run: FinishedHdfsRun): CausalClaim[] =>
  claimWhere(run, ({ change }) => change.settings?.join() === 'config.replication')

/** Says what can now go wrong, if the user has lowered the replication factor and all data has stayed available. */
export function describeLostHdfsGuarantee(run: FinishedHdfsRun): HdfsFinding | undefined {
  const { replication } = run.scenario.config
  const before = run.originalScenario?.config.replication ?? 0
  const hasFailure = listHdfsFileRequests(run).some(({ hasSucceeded }) => !hasSucceeded)
  if (replication >= before || hasFailure || describeUnavailableHdfsData(run) || findEndedBlockOutage(run))
    return undefined
  return {
    kind: 'guaranteeLost',
    claims: claimReplication(run),
    says: say`With ${formatCount(replication, 'replica')} per block instead of ${before}, ${wrongValueInSentence(`${replication > 1 ? `${replication} crashes` : 'a single crash'} can now make a file unreadable`)}, although no request failed in this run.`,
  }
}

function describeRequest(run: FinishedHdfsRun, request: HdfsFileRequest): HdfsFinding | undefined {
  const { id, firstStep, lastStep, command, operation, hasSucceeded } = request
  const isByUser = run.changes.some(({ step }) => step.index === firstStep && step.kind === 'command')
  const finding: HdfsFinding | undefined = hasSucceeded
    ? (describeSlowHdfsRequest(run, request) ?? (isByUser ? describeSuccessfulHdfsRequest(run, request) : undefined))
    : describeFailedHdfsRequest(run, request)
  if (finding === undefined) return undefined
  const lostMessage = hasSucceeded && finding.fault?.lost === 'dropped' ? finding.fault.id : undefined
  // The client's card shows only the latest request, so the figure must go back to an earlier failure or user request.
  const isHidden = operation && listHdfsFileRequests(run).some((later) => later.operation && later.lastStep > lastStep)
  const subject = `${isByUser ? 'your' : hasSucceeded ? 'the delayed' : 'the failed'} ${command.do} request`
  return {
    parts: [id],
    ...finding,
    lostMessage,
    moment:
      isHidden && (isByUser || !hasSucceeded || lostMessage !== undefined) ? { step: lastStep, subject } : undefined,
    claims: [
      ...(finding.claims ?? []),
      ...claimWhere(run, ({ change }) => isByUser && change.step?.index === firstStep),
    ],
  }
}

/** Returns the sentences that are true of a run, the most serious first. The answer to the user's request leads. */
function listFindings(run: FinishedHdfsRun): HdfsFinding[] {
  const requests = listHdfsFileRequests(run)
  const last = run.changes.at(-1)?.step
  const asked = requests.find(({ firstStep, operation }) => operation && firstStep === last?.index)
  const describeAll = (haveSucceeded: boolean) =>
    requests.flatMap((request) =>
      request !== asked && request.hasSucceeded === haveSucceeded ? (describeRequest(run, request) ?? []) : [],
    )
  const unavailable = describeUnavailableHdfsData(run)
  const outage = findEndedBlockOutage(run)
  const replication = unavailable ? undefined : describeHdfsReplication(run)
  const isRepaired = replication?.kind === 'reReplicated' || replication?.kind === 'replicated'
  const balancing = describeHdfsBalancing(run)
  const disturbed = isRepaired ? describeDisturbedHdfsMaintenance(run) : undefined
  const others = [
    ...describeAll(false),
    unavailable,
    outage && { ...outage, claims: claimWhere(run, ({ change }) => change.step === outage.recovery) },
    ...describeAll(true),
    !isRepaired && replication,
    disturbed,
    balancing &&
      !disturbed?.parts?.[0]?.startsWith('balancer') && {
        ...balancing,
        claims: claimWhere(run, ({ change }) => change.action?.do === 'rebalance'),
      },
    isRepaired && { ...replication, claims: replication.kind === 'replicated' ? claimReplication(run) : [] },
  ].flatMap((finding): HdfsFinding[] => (finding ? [finding] : []))
  const isDueToUser = (finding: HdfsFinding) =>
    listCauses(run).some((cause) => cause.change.isByUser && doesAffect(cause, finding))
  const answer = asked && describeRequest(run, asked)
  const leading = [answer?.kind === 'requestFailed' ? undefined : describeLostHdfsGuarantee(run), answer]
  return distinctItems([...leading.flatMap((finding) => finding ?? []), ...others.filter(isDueToUser), ...others])
}

const doesAffect = (cause: HdfsExperiment, { parts = [] }: HdfsFinding): boolean =>
  parts.some((id) => findOutcomeDifference(cause, id))

/** Returns the claims for the faults that a sentence names, if they change the part of the outcome that it explains. */
function listClaims(run: FinishedHdfsRun, finding: HdfsFinding): CausalClaim[] {
  const { claims = [], fault, failedNodes = [], says } = finding
  const isNamed = ({ change }: HdfsExperiment) =>
    (fault && doesChangeHitMessage(run, change, fault)) ||
    failedNodes.some(
      (node) =>
        doesChangeDisconnect(run, change, node, NAMENODE) &&
        // A partition is named only by the word, and a long list of datanodes is only counted.
        new RegExp(change.step?.kind === 'crash' ? `\\b${node}\\b` : 'partition|unreachable').test(
          sentenceToText(says),
        ),
    )
  // A datanode that was marked dead may have done more harm than the repair shows.
  const hidesEffect = ({ change, differences }: HdfsExperiment) =>
    finding.kind === 'reReplicated' && change.isByUser && differences[0]?.now?.id !== 'repair'
  return [...claims, ...claimWhere(run, (cause) => doesAffect(cause, finding) && isNamed(cause) && !hidesEffect(cause))]
}

/** Returns the candidates for the second sentence. A sentence that names a further change of the user comes first. */
function listSecondFindings(run: FinishedHdfsRun, first: HdfsFinding, others: readonly HdfsFinding[]): HdfsFinding[] {
  const named = listClaims(run, first).map(({ change }) => change)
  const namesFurtherChange = (finding: HdfsFinding) =>
    listClaims(run, finding).some(({ change }) => change.isByUser && !named.includes(change))
  const hasSameReason = ({ fault, failedNodes }: HdfsFinding) =>
    first.kind === 'requestFailed' && String(failedNodes ?? fault?.to) === String(first.failedNodes ?? first.fault?.to)
  const rest = others.flatMap((finding): HdfsFinding[] => {
    const text = sentenceToText(finding.says)
    if (text === sentenceToText(first.says) || finding.kind === 'replicated') return []
    if (first.kind === 'maintenanceDisturbed' && finding.kind === 'reReplicated')
      return [{ ...finding, says: finding.brief ?? finding.says }]
    if (!hasSameReason(finding)) return [finding]
    const shortened =
      finding.kind === 'requestFailed' ? text.replace(/, because.*/, ' too.') : CONSEQUENCES[finding.kind]
    return [
      shortened ? { kind: 'consequence', says: [shortened] } : { ...finding, says: finding.brief ?? finding.says },
    ]
  })
  return [
    ...rest.filter(namesFurtherChange),
    first.sequel ?? [],
    describeAbsorbedHdfsFault(run) ?? [],
    ...rest.slice(0, 1),
  ].flat()
}

export function concludeHdfsRun(run: FinishedHdfsRun): Conclusion {
  const [first, ...others] = listFindings(run) as [HdfsFinding, ...HdfsFinding[]]
  const conclude = (says: Sentence, ...findings: HdfsFinding[]): Conclusion => {
    const { kind, moment, lostMessage } = first
    return { kind, says, moment, lostMessage, claims: findings.flatMap((finding) => listClaims(run, finding)) }
  }
  for (const second of listSecondFindings(run, first, others)) {
    const isAboutEnd = first.moment && /eplicated|Unavailable|rebalanced/.test(second.kind)
    const subject = /^The \w+ (of|to) \S+/.exec(sentenceToText(first.says))?.[0] ?? ''
    const toText = (part: Sentence[number]) =>
      sentenceToText([part]).replace(subject, subject.replace('The', 'Another'))
    // Only the first sentence keeps its highlight.
    const join = (start: Sentence, rest: Sentence) =>
      say`${start} ${isAboutEnd ? 'End of the run: ' : ''}${rest.map((part) => (typeof part === 'object' && 'node' in part ? part : toText(part)))}`
    const { brief = second.says } = second
    const forms = [join(first.says, second.says), join(first.says, brief), join(first.brief ?? first.says, brief)]
    const says = forms.find(isShortEnoughForConclusion)
    if (says) return conclude(says, first, second)
  }
  return conclude(first.says, first)
}
