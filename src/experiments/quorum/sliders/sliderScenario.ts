import { range } from 'd3-array'
import { formatErrorLines } from '../../../engine/scenario/createExpectedGotError.ts'
import { validateScenario } from '../../../engine/scenario/parse.ts'
import type { Scenario } from '../../../engine/scenario/scenario.ts'
import { SCENARIO_SCHEMA_VERSION, type ScenarioKeyStep } from '../../../engine/scenario/scenario.ts'
import { withoutItems } from '../../../engine/text/collections.ts'
import { formatCount } from '../../../engine/text/plural.ts'
import type { QuorumAction, QuorumScenario } from '../../../protocols/quorum/config.ts'
import { quorumScenarioFormat } from '../../../protocols/quorum/format.ts'
import { formatReplicaNamesByIndex, replicaIndexToName, type WriteAndReadQuorumPair } from '../quorumPair.ts'
import type { ReplicaCountAndQuorumSizes } from '../wars.ts'
import {
  findLeastOverlappingQuorums,
  QUORUM_SLIDER_DEMO_KEY,
  QUORUM_SLIDER_DEMO_NEW_VALUE,
  QUORUM_SLIDER_DEMO_OLD_VALUE,
  withOverlapAndResult,
} from './worstCase.ts'

/**
 * The built-in scenario that opens on the sliders. Its file equals `buildQuorumSliderScenario` for N = 3, W = 2 and R = 2.
 */
export const QUORUM_SLIDER_SCENARIO_NAME = 'quorum-sliders'

/** Returns the step in which the write of the old value ends. It takes one call, N writes and N acknowledgments. */
export const lastStepOfInitialWrite = (n: number): number => 2 * n + 1

/**
 * Builds the run of the sliders: every replica has the old value, the new value reaches only the write quorum, and the
 * reader asks the read quorum. By default, the quorums overlap as little as possible.
 */
export function buildQuorumSliderScenario(
  sizes: ReplicaCountAndQuorumSizes,
  pair: WriteAndReadQuorumPair = findLeastOverlappingQuorums(sizes),
): Scenario {
  const checked = validateScenario(createQuorumSliderDocument(sizes, pair), { quorum: quorumScenarioFormat })
  if (!checked.ok) throw new RangeError(formatErrorLines(checked.errors).join('\n'))
  return checked.scenario
}

/** Returns the run of the sliders as the contents of a scenario file. */
export function createQuorumSliderDocument(
  sizes: ReplicaCountAndQuorumSizes,
  pair: WriteAndReadQuorumPair,
): Readonly<Record<string, unknown>> {
  const { n, w, r } = sizes
  const nodes = range(n).map(replicaIndexToName)
  return {
    schema: SCENARIO_SCHEMA_VERSION,
    lab: 'quorum',
    title: 'Choose the quorums',
    summary: 'Set N, W and R, and click replicas to choose the quorums. Can a read miss the latest write?',
    network: { latency_ms: 10 },
    config: { nodes, n, w, r, placement: { [QUORUM_SLIDER_DEMO_KEY]: nodes } },
    actions: actionsFor(n, pair),
    beats: keyStepsFor(sizes, pair),
  }
}

/**
 * The id of the message that takes the new value to a replica. Messages and timers share one sequence of ids, and the
 * first put uses 2N + 1 of them: N writes, one timer and N acknowledgments.
 */
const idOfNewWrite = (n: number, replica: number): number => 2 * n + 2 + replica

/** Returns the quorums that the actions of a slider scenario choose. */
export function findChosenQuorums({ config: { n }, actions }: QuorumScenario): WriteAndReadQuorumPair {
  const dropped = actions.flatMap((action) => (action.do === 'drop' ? action.message : []))
  const asked = actions.flatMap((action) => (action.do === 'get' && action.from) || [])
  return {
    write: range(n).filter((replica) => !dropped.includes(idOfNewWrite(n, replica))),
    read: range(n).filter((replica) => asked.includes(replicaIndexToName(replica))),
    lost: [],
  }
}

function actionsFor(n: number, { write, read }: WriteAndReadQuorumPair): QuorumAction[] {
  const writeStep = lastStepOfInitialWrite(n) + 1
  return [
    { do: 'put', client: 'writer', key: QUORUM_SLIDER_DEMO_KEY, value: QUORUM_SLIDER_DEMO_OLD_VALUE },
    { do: 'put', client: 'writer', key: QUORUM_SLIDER_DEMO_KEY, value: QUORUM_SLIDER_DEMO_NEW_VALUE },
    ...withoutItems(range(n), write).map(
      (replica): QuorumAction => ({ do: 'drop', message: idOfNewWrite(n, replica), at_step: writeStep }),
    ),
    {
      do: 'get',
      client: 'reader',
      key: QUORUM_SLIDER_DEMO_KEY,
      from: read.map(replicaIndexToName),
    },
  ]
}

function keyStepsFor(sizes: ReplicaCountAndQuorumSizes, pair: WriteAndReadQuorumPair): ScenarioKeyStep[] {
  const { n, w, r } = sizes
  const { write, read, overlap, isStale, result } = withOverlapAndResult(pair)
  const worstCase =
    overlap.length > Math.max(0, w + r - n)
      ? ''
      : ` This is the worst case: no choice has fewer replicas with ${QUORUM_SLIDER_DEMO_NEW_VALUE}.`
  const stores = (index: number, equals: string) => ({
    path: `replicas.${QUORUM_SLIDER_DEMO_KEY}.${replicaIndexToName(index)}.value`,
    equals,
  })
  return [
    {
      at: 'start',
      label: 'Sliders',
      claim: `Key ${QUORUM_SLIDER_DEMO_KEY} has N = ${formatCount(n, 'replica')}. A write needs a *quorum* of W = ${w}, and a read needs a quorum of R = ${r}.`,
      check: [{ path: 'operations.length', equals: 0 }],
      question: 'Which W and R would you choose for data that is rarely written?',
    },
    {
      at: `ack ${replicaIndexToName(n - 1)}>writer`,
      label: 'Old value',
      claim: `Before the next write, every replica stores the *old value ${QUORUM_SLIDER_DEMO_OLD_VALUE}*.`,
      check: [stores(0, QUORUM_SLIDER_DEMO_OLD_VALUE), stores(n - 1, QUORUM_SLIDER_DEMO_OLD_VALUE)],
    },
    {
      at: `putSent(${QUORUM_SLIDER_DEMO_NEW_VALUE})`,
      label: 'Write begins',
      claim: `The writer sends the *new value ${QUORUM_SLIDER_DEMO_NEW_VALUE}* to every replica. It will wait for W = ${formatCount(w, 'acknowledgment')}.`,
      check: [{ path: 'operations.1.status', equals: 'pending' }],
    },
    {
      at: `putOk(${QUORUM_SLIDER_DEMO_NEW_VALUE}, ${w})`,
      label: 'Write succeeds',
      claim: `The write succeeds, because the *write quorum* (${formatReplicaNamesByIndex(write)}) has stored ${QUORUM_SLIDER_DEMO_NEW_VALUE}.`,
      check: [{ path: 'operations.1.acks', equals: write.map(replicaIndexToName) }],
      notes: 'The writer cannot tell whether the replicas outside the write quorum have the new value.',
    },
    {
      at: 'get @reader',
      label: 'Read begins',
      claim: `The reader asks the *read quorum* (${formatReplicaNamesByIndex(read)}).${worstCase}`,
      check: [{ path: 'operations.2.status', equals: 'pending' }],
      question: 'Which value will the read return?',
    },
    {
      at: 'end',
      label: isStale ? 'Stale read' : 'Fresh read',
      claim: isStale
        ? `A *stale read*: the quorums do not overlap, so the read returns ${result} although the write of ${QUORUM_SLIDER_DEMO_NEW_VALUE} has completed.`
        : `The read returns the new value ${result}, because the *quorums overlap* in ${formatReplicaNamesByIndex(overlap)}.`,
      check: [{ path: 'operations.2.value', equals: result }],
      question: `Which is the smallest R that guarantees an overlap with W = ${w}?`,
      notes: `The smallest value is R = N − W + 1 = ${n - w + 1}.`,
    },
  ]
}
