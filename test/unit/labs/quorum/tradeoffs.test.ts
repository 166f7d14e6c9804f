import { describe, expect, test } from 'vitest'
import {
  describeQuorumPair,
  formatReplicaNamesByIndex,
  getIntactReplicasInOverlap,
  quorumPairFromBitmasks,
  quorumPairWithLeastOverlap,
  replicasInBothQuorums,
} from '../../../../src/experiments/quorum/quorumPair.ts'
import {
  quorumCalculatorUrlCodec,
  withQuorumParameters,
} from '../../../../src/labs/quorum/pages/explore/exploreSettings.ts'
import { gridCellAfterKeyPress } from '../../../../src/labs/quorum/pages/explore/gridNavigation.ts'
import {
  formatPreciseProbability,
  QUORUM_METRICS,
  type QuorumMetricId,
  quorumMetricById,
} from '../../../../src/labs/quorum/pages/explore/metrics.ts'
import {
  scenarioForQuorumPair,
  scenarioUrlForQuorumPair,
} from '../../../../src/labs/quorum/pages/explore/pairScenario.ts'
import { formatLeastQuorumOverlapHeadline } from '../../../../src/labs/quorum/sliders/sliderText.ts'
import { computeQuorumOverlapMatrix } from '../../../../src/protocols/quorum/combinatorics.ts'
import { parseLink } from '../../../../src/store/url/link.ts'
import { read } from '../../../support/scenarios.ts'
import { quorumResult } from '../../protocols/quorum/support.ts'

const system = (n: number, w: number, r: number, lost = 0, p = 0.01) => ({ n, w, r, lost, p })
const value = (id: QuorumMetricId, of: ReturnType<typeof system>) => quorumMetricById(id).of(of)
const text = (id: QuorumMetricId, of: ReturnType<typeof system>) => quorumMetricById(id).text(value(id, of))

describe('the metrics for a choice of N, W and R', () => {
  test('P(stale) is 2/3, 1/3 and 1.88e-6 (Bailis et al. 2012, section 3.1), and 1/3, 0 and 0.1 with lost replicas', () => {
    expect(value('stale', system(3, 1, 1))).toBeCloseTo(2 / 3, 12)
    expect(value('stale', system(3, 2, 1))).toBeCloseTo(1 / 3, 12)
    expect(text('stale', system(100, 30, 30))).toBe('1.88e-6')
    expect(value('stale', system(3, 2, 2, 1))).toBeCloseTo(1 / 3, 12)
    expect(value('stale', system(5, 4, 3, 1))).toBe(0)
    expect(value('stale', system(5, 4, 3, 2))).toBeCloseTo(0.1, 12)
  })

  test('with p = 0.01, a majority of 3 has availability 0.999702, and a majority of 5 has 0.99999015', () => {
    expect(1 - value('putAvailable', system(3, 2, 1))).toBeCloseTo(0.999702, 6)
    expect(1 - value('getAvailable', system(5, 1, 3))).toBeCloseTo(0.99999015, 8)
    expect(text('getAvailable', system(3, 1, 2))).toBe('99.9702%')
    expect(text('putAvailable', system(5, 3, 1))).toBe('99.999015%')
    // The availability of both operations is that of the larger quorum.
    expect(value('bothAvailable', system(5, 4, 2))).toBe(value('putAvailable', system(5, 4, 2)))
    expect(value('bothAvailable', system(5, 2, 4))).toBe(value('getAvailable', system(5, 2, 4)))
  })

  test('availability is 1 if replicas are never down, and 0 if they are always down', () => {
    expect(text('bothAvailable', system(3, 2, 2, 0, 0))).toBe('100%')
    expect(text('bothAvailable', system(3, 2, 2, 0, 1))).toBe('0.0%')
  })

  test('the mean wait for the first, second and third of 3 replies is 0.963, 1.824 and 3.213', () => {
    expect([1, 2, 3].map((k) => text('putWaits', system(3, k, 1)))).toEqual(['0.963', '1.824', '3.213'])
    expect([1, 2, 3].map((k) => text('getWaits', system(3, 1, k)))).toEqual(['0.963', '1.824', '3.213'])
  })

  test('the tolerated failures and the load follow from the quorum sizes', () => {
    expect(value('putTolerates', system(5, 3, 2))).toBe(2)
    expect(value('getTolerates', system(5, 3, 2))).toBe(3)
    expect(value('load', system(5, 3, 2))).toBe(0.5)
  })

  test('every metric fits in a table cell', { tags: ['slow'] }, () => {
    for (const figure of QUORUM_METRICS) {
      for (const p of [0, 1e-4, 0.01, 0.5, 1]) {
        for (const [n, w, r] of [
          [1, 1, 1],
          [7, 3, 3],
          [100, 30, 30],
          [100, 99, 98],
        ] as const) {
          const of = figure.of(system(n, w, r, 0, p))
          const written = ('short' in figure ? figure.short : figure.text)(of)
          expect(written, `${figure.id} of ${n} ${w} ${r} ${p}`).toMatch(/^.{1,8}$/)
          expect(written).not.toContain('NaN')
        }
      }
    }
  })

  test('probabilities are formatted in a few characters', () => {
    expect([0, 1, 1 / 3, 0.0476, 0.00123, 1.8812e-6].map(formatPreciseProbability)).toEqual([
      '0%',
      '100%',
      '33.3%',
      '4.76%',
      '0.123%',
      '1.88e-6',
    ])
  })
})

describe('the URL state of the page', () => {
  test('contains every value and survives a round trip', () => {
    const choice = { n: 100, w: 30, r: 31, lost: 2, p: 0.013, figure: 'load' } as const
    expect(quorumCalculatorUrlCodec.format(choice)).toBe('n=100&w=30&r=31&p=0.013&lost=2&show=load')
    expect(quorumCalculatorUrlCodec.parse(quorumCalculatorUrlCodec.format(choice))).toEqual({
      state: choice,
      errors: [],
    })
    expect(quorumCalculatorUrlCodec.parse('')).toEqual({ state: quorumCalculatorUrlCodec.defaults, errors: [] })
    expect(quorumCalculatorUrlCodec.parse('n=3&w=2&r=2&p=0.01&lost=0')).toEqual({
      state: quorumCalculatorUrlCodec.defaults,
      errors: [],
    })
  })

  test('is validated: invalid values are reported, and the other values are used', () => {
    const { state: settings, errors } = quorumCalculatorUrlCodec.parse('n=5&w=6&r=x&lost=9&p=-1&show=all&size=3')
    expect(settings).toEqual({ ...quorumCalculatorUrlCodec.defaults, n: 5 })
    expect(errors).toHaveLength(6)
    expect(errors).toMatchInlineSnapshot(`
      [
        "This page has no setting named “size”. Remove it from the link.",
        "W must be a whole number from 1 to 5.",
        "R must be a whole number from 1 to 5.",
        "The number of lost disks must be a whole number from 0 to 2.",
        "The failure chance must be a number from 0 to 1.",
        "The map has no metric named “all”.",
      ]
    `)
    for (const rest of ['n=', 'n=101', 'n=1e3', 'n=2.5', 'w=0', 'p=NaN', '%%%', '/'.repeat(5)]) {
      expect(quorumCalculatorUrlCodec.read(rest), rest).toEqual(quorumCalculatorUrlCodec.defaults)
      expect(quorumCalculatorUrlCodec.parse(rest).errors, rest).toHaveLength(1)
    }
    expect(quorumCalculatorUrlCodec.read('n=1')).toMatchObject({ n: 1, w: 1, r: 1 })
  })

  test('reducing N also reduces W, R and the number of lost replicas', () => {
    const choice = { ...quorumCalculatorUrlCodec.defaults, n: 7, w: 5, r: 6, lost: 4 }
    expect(withQuorumParameters(choice, { n: 3 })).toMatchObject({ n: 3, w: 3, r: 3, lost: 3 })
    expect(withQuorumParameters(choice, { w: 2 })).toMatchObject({ n: 7, w: 2, r: 6, lost: 2 })
  })
})

describe('a pair of quorums', () => {
  test('quorums chosen from opposite ends have the minimum overlap of W + R − N replicas', () => {
    expect(quorumPairWithLeastOverlap(system(5, 4, 3, 1))).toEqual({ write: [0, 1, 2, 3], lost: [3], read: [2, 3, 4] })
    for (let n = 1; n <= 7; n++) {
      for (let w = 1; w <= n; w++) {
        for (let r = 1; r <= n; r++)
          expect(replicasInBothQuorums(quorumPairWithLeastOverlap(system(n, w, r)))).toHaveLength(
            Math.max(0, w + r - n),
          )
      }
    }
  })

  test('the text explains why the read is fresh or stale', () => {
    const pairs = [
      quorumPairFromBitmasks(0b011, 0b110, 0),
      quorumPairFromBitmasks(0b011, 0b110, 1),
      quorumPairFromBitmasks(0b001, 0b110, 0),
      quorumPairFromBitmasks(0b011, 0b011, 1),
      quorumPairFromBitmasks(0b011, 0b011, 2),
    ]
    expect(pairs.map(replicasInBothQuorums)).toEqual([[1], [1], [], [0, 1], [0, 1]])
    expect(pairs.map(getIntactReplicasInOverlap)).toEqual([[1], [], [], [0], []])
    expect(pairs.map(describeQuorumPair)).toMatchInlineSnapshot(`
      [
        "The quorums overlap in N2, so the read sees the write.",
        "The quorums overlap in N2, but that replica has lost its disk, so the read is stale.",
        "The quorums do not overlap, so the read is stale.",
        "The quorums overlap in N1 and N2. The value survives on N1, so the read sees the write.",
        "The quorums overlap in N1 and N2, but those replicas have lost their disks, so the read is stale.",
      ]
    `)
    expect([
      formatReplicaNamesByIndex([0, 1, 2, 3]),
      formatReplicaNamesByIndex([0, 1, 2, 3, 4]),
    ]).toMatchInlineSnapshot(`
      [
        "N1, N2, N3 and N4",
        "N1, N2, N3 and 2 more",
      ]
    `)
  })

  test('Q4 (slide 3): the headline states the guarantee of the quorum sizes, including lost replicas', () => {
    const systems = [system(3, 2, 2), system(3, 2, 2, 1), system(5, 4, 3, 1), system(3, 1, 1)]
    const warnsOfStaleReads = systems.map((sizes) =>
      formatLeastQuorumOverlapHeadline(sizes).some((segment) => typeof segment === 'object' && 'wrong' in segment),
    )
    expect(warnsOfStaleReads).toEqual([false, true, false, true])
  })

  for (const [maxN, tags] of [
    [3, []],
    [4, ['slow']],
  ])
    test(`the simulated get is fresh exactly when the page says so, for every pair of quorums with N ≤ ${String(maxN)}`, {
      tags,
    }, () => {
      let stale = 0
      for (let n = 1; n <= maxN; n++) {
        for (let w = 1; w <= n; w++) {
          for (let r = 1; r <= n; r++) {
            const { writeSets, readSets } = computeQuorumOverlapMatrix(n, w, r, 0)
            for (const write of writeSets) {
              for (const readBits of readSets) {
                for (const lost of w > 1 ? [0, w - 1, w] : [0, w]) {
                  const pair = quorumPairFromBitmasks(write, readBits, lost)
                  const { operations } = quorumResult(read({ ...scenarioForQuorumPair(n, pair) }))
                  const [, put, get] = operations
                  expect(put).toMatchObject({ status: 'ok', acks: pair.write.map((i) => `N${i + 1}`) })
                  expect(get?.answers.map(({ from }) => from).sort()).toEqual(pair.read.map((i) => `N${i + 1}`))
                  const isStale = getIntactReplicasInOverlap(pair).length === 0
                  // A replica that has lost its disk does not have v1 either.
                  const old = pair.read.every((i) => pair.lost.includes(i)) ? null : 'v1'
                  expect(get?.value).toBe(isStale ? old : 'v2')
                  if (isStale) stale++
                }
              }
            }
          }
        }
      }
      expect(stale).toBeGreaterThan(0)
    })

  test('the link to the simulation is valid up to the lab’s largest N', () => {
    for (const n of [1, 7, 50]) {
      const link = scenarioUrlForQuorumPair(n, quorumPairWithLeastOverlap(system(n, Math.ceil(n / 2), 1)))
      expect(parseLink(link?.slice(1) ?? '')).toMatchObject({ ok: true })
    }
    expect(scenarioUrlForQuorumPair(51, quorumPairWithLeastOverlap(system(51, 1, 1)))).toBeUndefined()
  })
})

describe('keyboard navigation in a grid', () => {
  const press = (key: string, ctrlKey = false) => gridCellAfterKeyPress({ key, ctrlKey }, { row: 1, column: 2 }, 3, 4)
  test('moves to adjacent cells and to the ends of the row or column', () => {
    expect(press('ArrowRight')).toEqual({ row: 1, column: 3 })
    expect(press('ArrowLeft')).toEqual({ row: 1, column: 1 })
    expect(press('ArrowUp')).toEqual({ row: 0, column: 2 })
    expect(press('ArrowDown')).toEqual({ row: 2, column: 2 })
    expect([press('Home'), press('End')]).toEqual([
      { row: 1, column: 0 },
      { row: 1, column: 3 },
    ])
    expect([press('Home', true), press('End', true)]).toEqual([
      { row: 0, column: 0 },
      { row: 2, column: 3 },
    ])
    expect([press('PageUp'), press('PageDown')]).toEqual([
      { row: 0, column: 2 },
      { row: 2, column: 2 },
    ])
  })
  test('stays inside the grid, and ignores other keys', () => {
    expect(gridCellAfterKeyPress({ key: 'ArrowRight', ctrlKey: false }, { row: 0, column: 3 }, 3, 4)).toEqual({
      row: 0,
      column: 3,
    })
    expect([press('a'), press('Tab'), press('toString')]).toEqual([undefined, undefined, undefined])
  })
})
