import type { Step } from '../../../engine/record/step.ts'
import type { Sentence } from '../../../engine/record/stepNote.ts'
import { distinctItems } from '../../../engine/text/collections.ts'
import { capitalize, formatCount } from '../../../engine/text/plural.ts'
import { quorumRequestOf } from '../../../protocols/quorum/invariants/checkOperation.ts'
import type { QuorumCommand, QuorumNodeState } from '../../../protocols/quorum/messages.ts'
import { changedValueInSentence, nodeInSentence, say, wrongValueInSentence } from '../../sentence.ts'
import type { StoryStep } from '../../story/labStory.ts'
import { createStartStep, stepOfFirstChange } from '../../story/storyParts.ts'
import { clientAtSentenceStart, replicasInSentence } from '../phrases.ts'
import { explainReplicaRepair } from './finalState.ts'
import { type FinishedQuorumRun, formatShortReplicaValue, type QuorumFinding } from './finding.ts'
import { listChangedQuorumFindings, listQuorumFindings } from './findings.ts'

const MAX_FINDINGS = 3
const MAX_FAULTS = 2

const LABELS: Readonly<Record<string, string>> = {
  neverReturns: 'No result',
  writeFails: 'Write fails',
  readFails: 'Read fails',
  belowQuorum: 'No quorum',
  sloppyWrite: 'Sloppy quorum',
  writeSucceeds: 'Write succeeds',
  staleRead: 'Stale read',
  lostUpdate: 'Lost update',
  newThenOld: 'Older value',
  siblings: 'Siblings',
  compared: 'Anti-entropy',
  comparisonStops: 'Anti-entropy',
  repaired: 'Replicas agree',
}

const stateFinding = ({ outcome, cause, isBad }: QuorumFinding): Sentence =>
  say`${(isBad ? wrongValueInSentence : changedValueInSentence)(capitalize(outcome))}, because ${cause}.`

export function chooseQuorumKeySteps(run: FinishedQuorumRun): StoryStep[] {
  const { recording, changes } = run
  const findings = listQuorumFindings(run)
  const ranked = new Set([
    ...listChangedQuorumFindings(run).slice(0, 2),
    ...findings.filter(({ isBad }) => isBad).slice(0, 1),
    ...findings.filter(({ step }) => step > stepOfFirstChange(run)),
  ])
  const told = [...ranked].slice(0, MAX_FINDINGS)
  // A stale read makes sense only after the write that it has missed.
  const badRead = told.find(({ verb, isBad }) => verb === 'get' && isBad)
  const missedWrites = findings.filter(
    ({ verb, key, step }) => badRead && verb === 'put' && key === badRead.key && step < badRead.step,
  )
  const faults = distinctItems([
    ...changes.slice(-MAX_FAULTS).map(({ step }) => step),
    ...recording.steps.slice(Math.max(0, stepOfFirstChange(run) - 1)),
  ]).flatMap(describeFault)
  return [
    ...introduceRun(run),
    ...faults.slice(0, MAX_FAULTS),
    ...describeRecoveries(run, faults.slice(0, MAX_FAULTS)),
    ...distinctItems([...told, ...missedWrites.slice(-1), ...explainReplicaRepair(run)]).map((one) => ({
      step: one.step,
      label: LABELS[one.kind] ?? 'Read returns',
      headline: stateFinding(one),
    })),
  ]
}

/** Without this step, the nodes whose crashes the story has told would seem to respond while they are down. */
function describeRecoveries({ recording }: FinishedQuorumRun, faults: readonly StoryStep[]): StoryStep[] {
  const recoveries = faults.flatMap(({ step }) => {
    const crash = recording.step(step)
    if (crash?.kind !== 'crash' || recording.stateAt(crash.node ?? '', step)?.role !== 'replica') return []
    return recording.steps.slice(step).find(({ kind, node }) => kind === 'recover' && node === crash.node) ?? []
  })
  if (recoveries.length === 0) return []
  const step = Math.max(...recoveries.map(({ index }) => index))
  const names = distinctItems(recoveries.map(({ node }) => String(node))).filter(
    (name) => recording.statusAt(name, step) === 'up',
  )
  const [noun, verb] = names.length === 1 ? ['Replica', 'has'] : ['Replicas', 'have']
  const headline = say`${noun} ${replicasInSentence(names)} ${verb} recovered. A replica keeps its disk through a crash, but misses every write that arrives while it is down.`
  return [{ step, label: 'Recovery', headline }]
}

function introduceRun({ scenario, recording }: FinishedQuorumRun): StoryStep[] {
  const { n, w, r, scheme, ackAfter } = scenario.config
  const isLeaderBased = scheme === 'leader'
  const followers = Math.min(ackAfter, n - 1)
  const when =
    followers === 0
      ? 'before any follower has it (F = 0)'
      : `when F = ${formatCount(followers, 'follower')} ${followers === 1 ? 'has' : 'have'} it`
  const rule = isLeaderBased
    ? `The leader acknowledges a write ${when}, and serves every read.`
    : `A write needs a quorum of W = ${w}, and a read needs a quorum of R = ${r}.`
  const start = createStartStep(say`Each key has N = ${formatCount(n, 'replica')}. ${rule}`)
  const [first] = recording.operationRecords
  const request = first && quorumRequestOf(first.operation)
  if (!first || request?.do !== 'put') return [start]
  const target = isLeaderBased
    ? say`the leader ${replicasInSentence(request.replicas.slice(0, 1))}, because the leader orders all writes`
    : say`${replicasInSentence(request.replicas)}, because every replica of the key should store it`
  const headline = say`${clientAtSentenceStart(first.operation.node)} sends the value ${formatShortReplicaValue(request)} to ${target}.`
  return [start, { step: first.invokedStep, label: 'Write begins', headline }]
}

function describeFault({ index: step, kind, node, input, after }: Step<QuorumNodeState>): StoryStep[] {
  const at = (label: string, headline: Sentence) => [{ step, label, headline }]
  if (kind === 'partition')
    return at('Partition', say`The network is partitioned, so a client can reach only the replicas on its own side.`)
  if (node === null) return []
  const name = nodeInSentence(node)
  if (kind === 'crash')
    return at(
      `${node} crashes`,
      say`Node ${name} crashes, so it sends nothing and loses every message until it recovers.`,
    )
  if (kind === 'command' && after && (input as QuorumCommand).do === 'wipe')
    return at('Disk lost', say`Replica ${name} loses its disk, so it forgets even the writes that it has acknowledged.`)
  return []
}
