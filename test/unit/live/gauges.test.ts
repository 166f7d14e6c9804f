/**
 * Compares the long-run gauges with values that do not come from the live systems.
 *
 * @module-tag slow
 */
import { mean, range, sum } from 'd3-array'
import { describe, expect, test } from 'vitest'
import { computeExactFreshnessAndLatency } from '../../../src/experiments/quorum/exactWars.ts'
import { probabilityUnavailable } from '../../../src/experiments/quorum/probability.ts'
import { MeasurementWindow } from '../../../src/page-models/live/MeasurementWindow.ts'
import { LIVE_CHORD_NODE_COUNT, LIVE_CHORD_SUCCESSOR_COUNT } from '../../../src/page-models/live/systems/LiveChord.ts'
import { LIVE_QUORUM_DELAYS, LiveQuorum } from '../../../src/page-models/live/systems/LiveQuorum.ts'
import { liveQuorumTopic } from '../../../src/page-models/live/topics/quorum.ts'
import { startLive } from '../../support/liveSystems.ts'

const [staleGauge, writeGauge, readGauge, failedGauge] = liveQuorumTopic.gauges
const relativeError = (actual, expected) => Math.abs(actual / expected - 1)

function measureQuorum(sizes, seconds, { down = [], workload } = {}) {
  const system = new LiveQuorum(sizes, 1, workload)
  for (const { id } of system.nodes()) system.setCondition(id, down.includes(id) ? 'down' : 'up')
  // A request fails only at its timeout, so the first second has too few failures.
  system.advanceTo(1)
  system.takeSample()
  system.advanceTo(1 + seconds)
  return new MeasurementWindow([system.takeSample()], seconds)
}

describe('quorums, against the WARS model of the experiment quorum/pbs (Bailis et al. 2012, section 4)', () => {
  const rates = Object.fromEntries(Object.entries(LIVE_QUORUM_DELAYS).map(([leg, delay]) => [leg, 1 / delay.mean]))

  test.each([
    { n: 3, w: 1, r: 1 },
    { n: 5, w: 2, r: 1 },
  ])('stale reads and median latencies for %o', (sizes) => {
    // The model has a single write, so writes must rarely overlap.
    const workload = { writes: 1, reads: 40 }
    const window = measureQuorum(sizes, 5000, { workload })
    const exact = computeExactFreshnessAndLatency(sizes, rates)
    const staleAfterEachWrite_ms = sum(range(0.5, 500), (t_ms) => 1 - exact.fresh(t_ms))
    expect(relativeError(staleGauge.measure(window), (workload.writes * staleAfterEachWrite_ms) / 10)).toBeLessThan(0.1)
    expect(exact.write(writeGauge.measure(window))).toBeCloseTo(0.5, 1)
    expect(exact.read(readGauge.measure(window))).toBeCloseTo(0.5, 1)
  })

  test('no read is stale if W + R > N', () => {
    expect(staleGauge.measure(measureQuorum({ n: 3, w: 2, r: 2 }, 300))).toBe(0)
  })
})

test('failed requests equal the unavailability in the experiment quorum/availability', () => {
  const [n, w, r, p] = [4, 3, 2, 0.2]
  const failed = sum(range(2 ** n), (bits) => {
    const down = range(n).flatMap((i) => (bits & (1 << i) ? `N${i + 1}` : []))
    const probability = p ** down.length * (1 - p) ** (n - down.length)
    return probability * failedGauge.measure(measureQuorum({ n, w, r }, 60, { down }))
  })
  // One request in five is a write.
  const expected = 20 * probabilityUnavailable(n, w, p) + 80 * probabilityUnavailable(n, r, p)
  expect(relativeError(failed, expected)).toBeLessThan(0.05)
})

test('a stable ring needs about ½ log₂ N hops to find the predecessor (Stoica et al. 2003, section V-D)', async () => {
  const { series } = (await startLive('chord', 'churn=0')).snapshot()
  // The gauge also counts the last hop, from the predecessor to the key's owner.
  const hops = mean(series.hops) - 1
  const plain = Math.log2(LIVE_CHORD_NODE_COUNT) / 2
  // A list of r successors replaces the last ½ log₂ r hops with a single hop.
  expect(relativeError(hops, plain - Math.log2(LIVE_CHORD_SUCCESSOR_COUNT) / 2 + 1)).toBeLessThan(0.12)
  expect(relativeError(hops, plain)).toBeLessThan(0.25)
  expect(new Set(series.correct)).toEqual(new Set([100]))
})

test('an overloaded Mesos cluster has equal dominant shares (Ghodsi et al. 2011, section 4)', async () => {
  const session = await startLive('mesos', 'burst=1&task=15')
  session.advance(600)
  const { series } = session.snapshot()
  // With h Hadoop tasks (1 CPU, 1 GB) and s Pregel tasks (1 CPU, 3 GB), h / 24 = 3s / 48 and h + s = 24 give 60% each.
  expect(relativeError(mean(series.hadoopShare), 60)).toBeLessThan(0.08)
  expect(relativeError(mean(series.pregelShare), 60)).toBeLessThan(0.08)
})
