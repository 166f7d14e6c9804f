import { range, sum } from 'd3-array'
import { expect, test } from 'vitest'
import {
  calculateBlockLossRisk,
  DISK_RUN_CHOICES,
  simulateDiskFailures,
} from '../../../../src/page-models/hdfs/diskFailures.ts'

const countLostBlocksByRun = (settings) =>
  DISK_RUN_CHOICES.map((run) => simulateDiskFailures({ ...settings, run }).lost)

test.each([1, 2, 3])('without repair, a block with %i replicas is lost when all its disks have failed', (replicas) => {
  const { lost, failed } = simulateDiskFailures({ days: 365, replicas, repair: 'never' })
  const expected = 1000 * (failed / 1000) ** replicas
  expect(Math.abs(lost - expected)).toBeLessThan(3 * Math.sqrt(expected))
})

test('daily repair saves blocks with three replicas, but cannot restore the only replica', () => {
  const lostOf = (replicas: number, repair: 'never' | 'daily') =>
    simulateDiskFailures({ days: 1000, replicas, repair }).lost
  expect(lostOf(3, 'daily')).toBe(0)
  // The first run is lucky with two replicas and repair, but no number of replicas is enough without repair.
  expect(lostOf(2, 'daily')).toBe(0)
  expect(lostOf(5, 'never')).toBeGreaterThan(0)
  expect(lostOf(1, 'daily')).toBe(lostOf(1, 'never'))
})

test.each([
  ['monthly', 30],
  ['weekly', 7],
  ['daily', 1],
] as const)('with %s repair, two replicas are lost when both disks fail within %i days', (repair, period) => {
  const lostByRun = countLostBlocksByRun({ days: 1000, replicas: 2, repair })
  // Ten runs have 10,000 blocks, and each block lives through 1000 / period repairs.
  const expected = 10_000 * (1000 / period) * (period / 1000) ** 2
  expect(Math.abs(sum(lostByRun) - expected)).toBeLessThan(3 * Math.sqrt(expected))
  expect(new Set(lostByRun).size).toBeGreaterThan(1)
})

test('automatic repair meets as many failures as daily repair, but loses fewer blocks', () => {
  const [daily, automatic] = (['daily', 'automatic'] as const).map((repair) => ({ days: 1000, replicas: 2, repair }))
  expect(simulateDiskFailures(automatic).failed / simulateDiskFailures(daily).failed).toBeCloseTo(1, 1)
  expect(sum(countLostBlocksByRun(automatic))).toBeLessThan(sum(countLostBlocksByRun(daily)) / 3)
})

test.each([
  [2, 'automatic', 0.041],
  [3, 'weekly', 0.047],
  [3, 'daily', 0.001],
  [4, 'monthly', 0.025],
  [5, 'never', 1],
] as const)('%i replicas with the repair "%s" lose a block with a risk of %f', (replicas, repair, risk) => {
  expect(calculateBlockLossRisk({ days: 1000, replicas, repair })).toBeCloseTo(risk, 3)
})

test('the calculated risk agrees with the share of simulated runs that lose a block', { tags: ['slow'] }, () => {
  const settings = { days: 365, replicas: 2, repair: 'daily' } as const
  const losses = range(200).filter((run) => simulateDiskFailures({ ...settings, run }).lost > 0)
  // Three standard deviations of the share are 0.1.
  expect(Math.abs(losses.length / 200 - calculateBlockLossRisk(settings))).toBeLessThan(0.1)
})
