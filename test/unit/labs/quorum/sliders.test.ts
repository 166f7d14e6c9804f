import { describe, expect, test } from 'vitest'
import { sentenceToText } from '../../../../src/engine/record/stepNote.ts'
import { doAllResultChecksPass, resultSnapshotOfFrame } from '../../../../src/engine/run/resultSnapshot.ts'
import { replicaIndexToName } from '../../../../src/experiments/quorum/quorumPair.ts'
import {
  buildQuorumSliderScenario,
  lastStepOfInitialWrite,
} from '../../../../src/experiments/quorum/sliders/sliderScenario.ts'
import {
  findLeastOverlappingQuorums,
  findSizesWithOppositeOverlapResult,
} from '../../../../src/experiments/quorum/sliders/worstCase.ts'
import { MAX_REPLICAS_ON_SLIDER } from '../../../../src/labs/quorum/actions/scenarioEdits.ts'
import { layOutQuorumPair, withSlidingOutlines } from '../../../../src/labs/quorum/layout/pairShapes.ts'
import {
  describeSizesWithOppositeOverlapResult,
  formatCountOfQuorumsThatMissWrite,
  formatLeastQuorumOverlapHeadline,
} from '../../../../src/labs/quorum/sliders/sliderText.ts'
import { computeQuorumTradeoffs } from '../../../../src/labs/quorum/sliders/tradeoffs.ts'
import { getLoadedProtocol } from '../../../../src/narration/registry.ts'
import { locateKeySteps } from '../../../../src/narration/story/keyStepClaims.ts'
import { publicScenario, recorded } from '../../../support/scenarios.ts'
import { isInsideRegion } from './support.ts'

const upTo = (count: number) => Array.from({ length: count }, (_, i) => i + 1)
const sizesFor = (n: number) => upTo(n).flatMap((w) => upTo(n).map((r) => ({ n, w, r })))
const ALL_SIZES = upTo(MAX_REPLICAS_ON_SLIDER).flatMap(sizesFor)

function expectDrawnCases(n: number) {
  const protocol = getLoadedProtocol('quorum')
  for (const sizes of sizesFor(n)) {
    const scenario = buildQuorumSliderScenario(sizes)
    const recording = recorded(protocol, scenario)
    const factsAt = (step: number) => resultSnapshotOfFrame(protocol, recording.frame(step))
    const valuesAt = (step: number) => Object.values(factsAt(step).replicas.k14).map(({ value }) => value)
    const { write, read, isStale, result } = findLeastOverlappingQuorums(sizes)
    const [, put, get] = factsAt(recording.length).operations
    const keySteps = locateKeySteps(recording, scenario.beats, true)
    expect({
      sizes,
      before: valuesAt(lastStepOfInitialWrite(n)),
      after: valuesAt(recording.length),
      put: [put.status, put.acks],
      get: [get.outcome, get.value, get.answers.map(({ from }) => from)],
      trueKeySteps: keySteps.filter(({ definition, step }) => doAllResultChecksPass(definition, factsAt(step))).length,
    }).toEqual({
      sizes,
      before: upTo(n).map(() => 'v1'),
      after: upTo(n).map((_, i) => (write.includes(i) ? 'v2' : 'v1')),
      put: ['ok', write.map(replicaIndexToName)],
      get: [isStale ? 'stale' : 'fresh', result, read.map(replicaIndexToName)],
      trueKeySteps: scenario.beats.length,
    })
    expect(isStale).toBe(sizes.w + sizes.r <= n)
    const countSent = (kind: string) =>
      recording.messages.filter(
        ({ message, sentStep }) => message.kind === kind && sentStep > lastStepOfInitialWrite(n),
      ).length
    expect(computeQuorumTradeoffs({ ...sizes, lost: 0 })).toMatchObject({
      askedReplicas: { write: countSent('write'), read: countSent('read') },
      awaitedReply: { write: put.acks.length, read: get.answers.length },
    })
  }
}

describe('the simulation matches the case that is drawn', () => {
  test.each(upTo(4))('for N = %i and every W and R', { tags: ['slow'] }, expectDrawnCases)
  test.each(upTo(MAX_REPLICAS_ON_SLIDER).slice(4))('for N = %i and every W and R', { tags: ['slow'] }, expectDrawnCases)
})

test('the built-in file is the generated scenario for N = 3, W = 2 and R = 2', () => {
  const { config, network, actions, beats } = buildQuorumSliderScenario({ n: 3, w: 2, r: 2 })
  expect(publicScenario('quorum-sliders')).toMatchObject({ config, network, actions, beats })
})

test('the suggested sizes are valid and have the opposite outcome', () => {
  const wrong = ALL_SIZES.filter((sizes) => {
    const { n, w, r } = findSizesWithOppositeOverlapResult(sizes)
    const isValid = Math.min(w, r) >= 1 && Math.max(w, r) <= n
    return !isValid || findLeastOverlappingQuorums({ n, w, r }).isStale === findLeastOverlappingQuorums(sizes).isStale
  })
  expect(wrong).toEqual([])
})

test.each([
  { width: 902, height: 280 },
  { width: 358, height: 226 },
])('in $width x $height px, each region holds its replicas and stays inside the figure', { tags: ['slow'] }, (size) => {
  for (const sizes of ALL_SIZES) {
    const pair = findLeastOverlappingQuorums(sizes)
    const { regions, replicas, cards } = layOutQuorumPair(sizes.n, pair, 'Read quorum', size)
    const paths = regions.map(({ pathAt }) => pathAt(1))
    const inside = (path: string) => replicas.flatMap(({ at }, i) => (isInsideRegion(at, path) ? [i] : []))
    const overflowing = [...paths.join().matchAll(/Q([\d.-]+) ([\d.-]+)/g)].filter(
      ([, x, y]) => Math.min(Number(x), Number(y), size.width - Number(x), size.height - Number(y)) < 0,
    )
    expect([...paths.map(inside), overflowing]).toEqual([pair.write, pair.read, []])
    expect(cards[1].tone === 'failed').toBe(pair.isStale)
  }
})

test('while R slides from 3 to 4, the read quorum grows toward the write quorum, and the overlap grows with it', () => {
  const pair = findLeastOverlappingQuorums({ n: 5, w: 2, r: 4 })
  const shapes = layOutQuorumPair(5, pair, 'Read quorum', { width: 900, height: 400 })
  const slides = [3, 3.4, 3.8, 4].map((read) => withSlidingOutlines(shapes, { write: 2, read }))
  const coversN2 = slides.map(({ regions }) => isInsideRegion(shapes.replicas[1].at, regions[1].earlierPath))
  expect(coversN2).toEqual([false, false, true, true])
  const [none, narrow, wide, whole] = slides.map(({ overlaps }) => overlaps[0]?.width)
  expect([none, narrow < wide, wide < whole]).toEqual([undefined, true, true])
})

test('the texts follow the sizes', () => {
  const texts = [
    [3, 2, 2],
    [3, 2, 1],
    [5, 3, 2],
    [5, 1, 2],
    [3, 3, 3],
    [1, 1, 1],
    [3, 2, 2, 1],
    [5, 4, 3, 1],
    [5, 4, 3, 2],
    [3, 2, 2, 2],
    [100, 30, 30],
  ].map(([n, w, r, lost = 0]) => {
    const sizes = { n, w, r, lost }
    return [
      sentenceToText(formatLeastQuorumOverlapHeadline(sizes)),
      describeSizesWithOppositeOverlapResult(sizes),
      formatCountOfQuorumsThatMissWrite(computeQuorumTradeoffs(sizes).readQuorums),
    ]
  })
  expect(texts).toMatchSnapshot()
})

test.each([440, 460, 480, 500, 520, 540, 560])(
  'a figure %i px high names the read quorum and its request',
  (height) => {
    const pair = { write: [0, 1], read: [1, 2], lost: [] }
    const { regions, cards } = layOutQuorumPair(3, pair, 'Read quorum (worst case)', { width: 1366, height })
    expect(regions[1].label).toMatch(/^Read quorum.*R = 2$/)
    expect(cards[1].call).toBe('get(k14)')
  },
)
