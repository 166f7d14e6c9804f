import { bisectLeft } from 'd3-array'
import { secondsToMicroseconds } from '../../engine/kernel/time.ts'
import { isNodeUp } from '../../engine/kernel/world.ts'
import { ITEMS_BETWEEN_GENERATOR_YIELDS } from '../../protocols/dht/distinctIntegers.ts'
import { type DhtId, findKeyOwnerIndex } from '../../protocols/dht/identifiers.ts'
import { chartAxisFromZero, defineMetricCurve } from '../chartSpecs.ts'
import { defineExperiment } from '../defineExperiment.ts'
import type { ParameterSweep } from '../experiment.ts'
import { exceedsOtherParameterError } from '../parameterErrors.ts'
import { defineDecimalParameter, defineIntegerParameter, SEED_PARAMETER } from '../parameters.ts'
import { arithmeticMean } from '../statistics.ts'
import {
  ChordTestRing,
  createKernelWithChordNodes,
  NO_LOOKUP_ANSWERED_NOTE,
  toChordLookupOutcome,
} from './ChordTestRing.ts'
import {
  buildChordHistogramSeries,
  CHORD_METRIC_DESCRIPTIONS,
  defineChordLookupHistogram,
  SUCCESSOR_COUNT_PARAMETER,
} from './lookupMetrics.ts'
import { CHORD_SERIES_NAMES } from './seriesNames.ts'

/**
 * The means in table III of the Chord paper. `rate` is the number of joins per second, and also the number of leaves
 * per second. `failed` is the number of failed lookups per 10,000.
 */
const TABLE_III = [
  { rate: 0.05, path: 3.9, timeouts: 0.05, failed: 0 },
  { rate: 0.1, path: 3.83, timeouts: 0.11, failed: 0 },
  { rate: 0.15, path: 3.84, timeouts: 0.16, failed: 2 },
  { rate: 0.2, path: 3.81, timeouts: 0.23, failed: 5 },
  { rate: 0.25, path: 3.83, timeouts: 0.3, failed: 6 },
  { rate: 0.3, path: 3.91, timeouts: 0.34, failed: 8 },
  { rate: 0.35, path: 3.94, timeouts: 0.42, failed: 16 },
  { rate: 0.4, path: 4.06, timeouts: 0.46, failed: 15 },
] as const

/** Defines a sweep over the churn rate that compares one metric with a column of table III. */
const rateSweep = (
  title: string,
  metric: string,
  yLabel: string,
  column: 'path' | 'timeouts' | 'failed',
): ParameterSweep => ({
  title,
  parameter: 'rate',
  values: TABLE_III.map(({ rate }) => rate),
  figures: [defineMetricCurve(metric)],
  x: chartAxisFromZero('Churn rate (joins and leaves per second)'),
  y: chartAxisFromZero(yLabel),
  reference: [
    {
      name: 'table III',
      label: 'Chord paper, table III',
      source: 'Stoica et al. 2003, table III: 1,000 nodes, 20 successors per node',
      points: TABLE_III.map((row) => [row.rate, row[column]]),
    },
  ],
})

/**
 * The latency of one hop, chosen to match the simulator of the Chord paper. There, a packet travels for 50 ms on
 * average and then waits in the receiver's queue. The receiver processes its queue every 250 to 750 ms.
 */
const HOP_LATENCY_ms = { kind: 'uniform', min: 50, max: 600 } as const

/** A node refreshes one finger after every two stabilization rounds, as in the simulator of the Chord paper. */
const ROUNDS_PER_FINGER_FIX = 2

/** Measures lookups while nodes join and leave (Stoica et al. 2003, table III). */
export default defineExperiment({
  name: 'chord/churn',
  title: 'Lookups under churn',
  summary:
    'Churn means that nodes keep joining and leaving, here at equal rates. Every node stabilizes periodically. One lookup starts per second, and a hop takes 50 to 600 ms.',
  figures: {
    ...CHORD_METRIC_DESCRIPTIONS,
    failedPer10000: 'Number of lookups, out of 10,000, that got no answer or a wrong answer.',
    nodes: 'Number of live nodes at the end.',
  },
  parameters: [
    defineIntegerParameter('nodes', 'Number of nodes at the start.', 1000, 100_000, 10),
    SUCCESSOR_COUNT_PARAMETER,
    defineDecimalParameter(
      'rate',
      'Number of nodes that join per second. Nodes leave voluntarily at the same rate.',
      0.05,
      10,
    ),
    defineDecimalParameter('stabilizeMin_s', 'Shortest interval between a node’s stabilization rounds.', 15, 3600, 0.1),
    defineDecimalParameter('stabilizeMax_s', 'Longest interval between a node’s stabilization rounds.', 45, 3600, 0.1),
    defineIntegerParameter('lookups', 'Number of lookups. On average, one starts every second.', 2000, 100_000),
    SEED_PARAMETER,
  ],
  charts: [
    defineChordLookupHistogram('Hops', CHORD_SERIES_NAMES.pathLength),
    defineChordLookupHistogram('Timeouts', CHORD_SERIES_NAMES.timeouts),
  ],
  sweeps: [
    rateSweep('Path length vs. churn rate', 'meanPath', 'Mean hops', 'path'),
    rateSweep('Timeouts vs. churn rate', 'meanTimeouts', 'Mean timeouts', 'timeouts'),
    rateSweep('Failed lookups vs. churn rate', 'failedPer10000', 'Failed lookups per 10,000', 'failed'),
  ],

  validate({ stabilizeMin_s: min, stabilizeMax_s: max }) {
    return min <= max ? [] : [exceedsOtherParameterError('stabilizeMin_s', max, 'stabilizeMax_s', min)]
  },
  async run({ nodes, successors, rate, stabilizeMin_s: min, stabilizeMax_s: max, lookups, seed }, yieldControl) {
    const every = (rounds: number) => ({ min: rounds * min * 1000, max: rounds * max * 1000 })

    const kernel = await createKernelWithChordNodes(
      {
        nodes: { count: nodes, placement: 'random' },
        successors,
        maintenance: {
          stabilize_ms: every(1),
          fixFingers_ms: every(ROUNDS_PER_FINGER_FIX),
          checkPredecessor_ms: every(1),
        },
      },
      seed,
      () => yieldControl(0),
      HOP_LATENCY_ms,
    )
    const ring = new ChurningRing(kernel, seed)
    await ring.start(() => yieldControl(0))

    // The total number of events per second: 1 lookup, `rate` joins and `rate` leaves. The loop waits a random time for
    // the next event (a Poisson process), and then draws the kind of the event.
    const totalRate = 1 + 2 * rate
    let started = 0
    while (started < lookups) {
      await ring.advanceTime(-Math.log(1 - ring.random.float()) / totalRate, () => yieldControl(started / lookups))
      const draw = ring.random.float() * totalRate
      if (draw < 1) {
        ring.lookUp()
        started++
      } else if (draw < 1 + rate) ring.join()
      else ring.leave()
    }
    await ring.advanceTime(60, () => yieldControl(1))
    const { lengths, timeouts } = ring
    // An unanswered lookup counts as failed.
    const failed = lookups - ring.correct
    return {
      summary: {
        meanPath: lengths.length === 0 ? 0 : arithmeticMean(lengths),
        meanTimeouts: timeouts.length === 0 ? 0 : arithmeticMean(timeouts),
        failedPer10000: (10_000 * failed) / lookups,
        nodes: ring.live.length,
      },
      series: buildChordHistogramSeries(lengths, timeouts),
      ...(lengths.length === 0 && { note: NO_LOOKUP_ANSWERED_NOTE }),
    }
  },
})

class ChurningRing extends ChordTestRing {
  /** The number of hops of each lookup that found an owner. */
  readonly lengths: number[] = []
  readonly timeouts: number[] = []
  /** The number of lookups that returned a correct owner. */
  correct = 0
  /** The unanswered lookups, each with its operation index, its key and the key's owners when the lookup started. */
  #pending: { readonly index: number; readonly key: DhtId; readonly owners: readonly DhtId[] }[] = []
  /** The nodes that have started to join, and the members that are handing over their keys before they leave. */
  #joining: DhtId[] = []
  #leaving: DhtId[] = []

  /** Starts periodic maintenance on every node. */
  async start(yieldControl: () => Promise<void>): Promise<void> {
    for (const [i, node] of this.live.entries()) {
      this.command(node, { do: 'start' })
      if (i % ITEMS_BETWEEN_GENERATOR_YIELDS === 0) await yieldControl()
    }
  }

  /** Runs the simulation for the given number of virtual seconds. */
  async advanceTime(seconds: number, yieldControl: () => Promise<void>): Promise<void> {
    const until_us = this.kernel.now_us + secondsToMicroseconds(seconds)
    let steps = 0
    while (this.kernel.nextDue_us <= until_us) {
      this.kernel.step()
      if (this.#joining.length > 0 || this.#leaving.length > 0) this.#updateMembers()
      if (this.#pending.length > 0) this.#collectAnswers()
      if (++steps % ITEMS_BETWEEN_GENERATOR_YIELDS === 0) await yieldControl()
    }
    this.kernel.advanceTo(until_us)
    await yieldControl()
  }

  lookUp(): void {
    const key = this.randomIdentifier()
    this.#pending.push({ index: this.kernel.operations.length, key, owners: this.#ownersOf(key) })
    this.startLookup(this.randomNode(), key)
  }

  /** Adds the nodes that have finished joining to the live list, and removes the nodes that have left. */
  #updateMembers(): void {
    this.#joining = this.#joining.filter((id) => {
      if (this.stateOf(id).successor === null) return true
      this.live.splice(bisectLeft(this.live, id), 0, id)
      return false
    })
    this.#leaving = this.#leaving.filter((id) => {
      if (isNodeUp(this.kernel, id)) return true
      this.live.splice(findKeyOwnerIndex(id, this.live), 1)
      return false
    })
  }

  /** Records the results of the lookups that have been answered. */
  #collectAnswers(): void {
    const { operations } = this.kernel
    this.#pending = this.#pending.filter(({ index, key, owners }) => {
      const operation = operations[index]
      if (operation?.returned_us === undefined) return true
      const { owner, forwardings, timeouts } = toChordLookupOutcome(operation.result)
      this.timeouts.push(timeouts)
      if (owner === null) return false
      this.lengths.push(forwardings)
      if (owners.includes(owner) || this.#ownersOf(key).includes(owner)) this.correct++
      return false
    })
  }

  /**
   * Returns the nodes that count as a correct answer for a key. The first is the key's owner. If the owner has just
   * joined, its predecessor may still point to the node after the owner. A lookup then ends at that node, which is
   * accepted too.
   */
  #ownersOf(key: DhtId): DhtId[] {
    const { live } = this
    const index = findKeyOwnerIndex(key, live)
    const nodeAt = (offset: number) => live.at((index + offset) % live.length) as DhtId
    const owners = [nodeAt(0)]
    for (let i = 0; i < 5 && this.stateOf(nodeAt(i - 1)).successor !== nodeAt(i); i++) owners.push(nodeAt(i + 1))
    return owners
  }

  join(): void {
    const node = this.randomIdentifier()
    if (this.kernel.status(node) !== undefined) return
    this.command(node, { do: 'join', via: this.randomNode() })
    this.#joining.push(node)
  }

  leave(): void {
    const node = this.randomNode()
    if (this.live.length - this.#leaving.length <= 2 || this.#leaving.includes(node)) return
    this.#leaving.push(node)
    this.command(node, { do: 'leave' })
  }
}
