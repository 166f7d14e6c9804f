import type { Step } from '../../../engine/record/step.ts'
import { distinctItems } from '../../../engine/text/collections.ts'
import { formatCount } from '../../../engine/text/plural.ts'
import { quorumRequestOf } from '../../../protocols/quorum/invariants/checkOperation.ts'
import type { QuorumCommand, QuorumNodeState } from '../../../protocols/quorum/messages.ts'
import { nodeInSentence, say } from '../../sentence.ts'
import type { StoryStep } from '../../story/labStory.ts'
import { createStartStep, stepOfFirstChange } from '../../story/storyParts.ts'
import { clientAtSentenceStart, replicasInSentence } from '../phrases.ts'
import { explainFinalReplicas } from './finalState.ts'
import { type FinishedQuorumRun, formatShortReplicaValue, stateQuorumOutcome } from './finding.ts'
import { listChangedQuorumFindings, listQuorumFindings } from './findings.ts'

const MAX_FINDINGS = 3
const MAX_FAULTS = 2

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
  const state = explainFinalReplicas(run)
  return [
    ...introduceRun(run),
    ...faults.slice(0, MAX_FAULTS),
    ...describeRecoveries(run, faults.slice(0, MAX_FAULTS)),
    ...distinctItems([...told, ...missedWrites.slice(-1)]).map((one) => ({
      step: one.step,
      label: one.label,
      headline: stateQuorumOutcome(one),
    })),
    ...(state?.step
      ? [
          {
            step: state.step,
            label: 'Replicas agree',
            headline: stateQuorumOutcome({ ...state, outcome: state.outcome.replace('in the end,', 'now') }),
          },
        ]
      : []),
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
  if (kind === 'partition')
    return [
      {
        step,
        label: 'Partition',
        headline: say`The network is partitioned, so a client can reach only the replicas on its own side.`,
      },
    ]
  if (node === null) return []
  const name = nodeInSentence(node)
  if (kind === 'crash')
    return [
      {
        step,
        label: `${node} crashes`,
        headline: say`Node ${name} crashes, so it sends nothing and loses every message until it recovers.`,
      },
    ]
  if (kind === 'command' && after && (input as QuorumCommand).do === 'wipe')
    return [
      {
        step,
        label: 'Disk lost',
        headline: say`Replica ${name} loses its disk, so it forgets even the writes that it has acknowledged.`,
      },
    ]
  return []
}
