import { describe, expect, test } from 'vitest'
import type { Recording } from '../../../../src/engine/record/recording.ts'
import type { Scenario } from '../../../../src/engine/scenario/scenario.ts'
import { layOutLookupPaths } from '../../../../src/labs/chord/layout/lookupPathShapes.ts'
import { buildFingerRows } from '../../../../src/labs/chord/model/fingerRows.ts'
import {
  describeFingerPosition,
  getFingerCheckResults,
  getFingersTriedForNextHop,
} from '../../../../src/labs/chord/model/fingerSearch.ts'
import { findSameKeyLookupPair, formatLookupProgress } from '../../../../src/labs/chord/model/lookupComparison.ts'
import { getRingMarkSizes } from '../../../../src/labs/dht/ring/ringSizes.ts'
import type { ChordConfig } from '../../../../src/protocols/chord/config.ts'
import type { ChordState } from '../../../../src/protocols/chord/messages.ts'
import { getDisplayedStepDetails } from '../../../../src/scene/frameFocus.ts'
import { distance } from '../../../../src/scene/graphics/geometry.ts'
import { ringPointAtId } from '../../../../src/scene/graphics/ringGeometry.ts'
import { chordScenario, type Document, publicScenario, recordedChord } from '../../../support/scenarios.ts'

const C4 = { bits: 7, nodes: [20, 32, 45, 80, 96, 112], routing: 'finger' }
const layout = { centre: { x: 400, y: 300 }, radius: 220, size: 128, sizes: getRingMarkSizes({ zoom: 1 }) }

function opened(scenario: Scenario) {
  const recording: Recording<ChordState> = recordedChord(scenario)
  const config = scenario.config as ChordConfig
  const comparison = (step: number) => findSameKeyLookupPair(recording.frame(step), config)
  const progress = (step: number) =>
    comparison(step)?.lookups.map((lookup) => [lookup.routing, lookup.state, lookup.hops, lookup.path.join(' ')])
  const texts = (step: number) => comparison(step)?.lookups.map(formatLookupProgress)
  return { recording, config, comparison, progress, texts }
}
const lookups = (actions: readonly Document[], config: Document = {}) =>
  opened(chordScenario(actions, { config: { ...C4, ...config } }))

describe('C4 (CS162 slide 29): comparing a lookup by fingers with a lookup by successors', () => {
  const { progress, texts, comparison, config, recording } = opened(publicScenario('chord-lookup-42'))

  test('each lookup shows its progress at the current step', () => {
    expect(progress(0)).toBeUndefined()
    expect(progress(1)).toEqual([['finger', 'pending', 0, '80']])
    expect(progress(3)).toEqual([['finger', 'pending', 2, '80 20 32']])
    expect(progress(5)).toEqual([['finger', 'found', 3, '80 20 32 45']])
    expect(progress(8)).toEqual([
      ['finger', 'found', 3, '80 20 32 45'],
      ['successor', 'pending', 2, '80 96 112'],
    ])
    expect(progress(recording.length)).toEqual([
      ['finger', 'found', 3, '80 20 32 45'],
      ['successor', 'found', 5, '80 96 112 20 32 45'],
    ])
    expect(texts(8)).toMatchInlineSnapshot(`
      [
        "Fingers: 3 hops",
        "Successors only: 2 hops so far",
      ]
    `)
  })

  test('two lookups with the same routing have distinct labels, which name the events between them', () => {
    const look = { do: 'lookup', from: 80, key: 42, routing: 'finger' }
    const twice = lookups([look, look])
    expect(
      twice.comparison(twice.recording.length)?.lookups.map(({ hops, repeatNote }) => [hops, repeatNote !== undefined]),
    ).toEqual([
      [3, false],
      [3, true],
    ])
    expect(twice.texts(twice.recording.length)).toMatchInlineSnapshot(`
      [
        "Fingers: 3 hops",
        "Fingers again: 3 hops",
      ]
    `)
    const after = lookups([look, { do: 'crash', node: 20 }, look])
    expect(after.comparison(after.recording.length)?.lookups[1]?.repeatNote).toContain('20')
    expect(after.texts(after.recording.length)?.[1]).toMatchInlineSnapshot(
      `"Fingers again, after node 20 crashed: lost after 0 hops"`,
    )
  })

  test('the finger route is inside the ring and the successor route is outside, with numbered hops', () => {
    const both = layOutLookupPaths(comparison(12) as never, layout, () => 18, config.mode, 'both')
    expect(both.map(({ side, number }) => `${side} ${number}`)).toEqual([
      'inside 1',
      'inside 2',
      'inside 3',
      ...[1, 2, 3, 4, 5].map((number) => `outside ${number}`),
    ])
    const radii = both.map(({ numberAt }) => Math.hypot(numberAt.x - 400, numberAt.y - 300))
    expect(radii.slice(0, 3).every((radius) => radius < 220)).toBe(true)
    expect(radii.slice(3).every((radius) => radius > 220)).toBe(true)
  })

  test('the number of a hop below the ring stays inside the figure', () => {
    const low = { ...layout, bounds: { left: 0, top: 0, right: 800, bottom: layout.centre.y + layout.radius + 44 } }
    const {
      comparison: at,
      config: plain,
      recording: run,
    } = lookups([{ do: 'lookup', from: 45, key: 90, routing: 'successor' }])
    const marks = layOutLookupPaths(at(run.length) as never, low, () => 18, plain.mode, 'both')
    expect(marks.map(({ side }) => side)).toEqual(['outside', 'outside'])
    for (const { numberAt } of marks) expect(numberAt.y + 10).toBeLessThan(low.bounds.bottom)
  })

  test('each route keeps its style, whichever lookup the step belongs to', () => {
    for (const step of [3, 12]) {
      const marks = layOutLookupPaths(comparison(step) as never, layout, () => 18, config.mode, 'both')
      expect(marks.map(({ side, routing }) => `${side} ${routing}`)).toEqual(
        marks.map(({ side }) => (side === 'inside' ? 'inside finger' : 'outside successor')),
      )
    }
  })

  test.each([
    ['first', 'inside', 3],
    ['second', 'outside', 5],
  ] as const)('the switch can show only the %s route', (shown, side, hops) => {
    const marks = layOutLookupPaths(comparison(12) as never, layout, () => 18, config.mode, shown)
    expect(marks.map((mark) => mark.side)).toEqual(Array.from({ length: hops }, () => side))
  })

  test('in an iterative lookup, every request starts at the first node', () => {
    const {
      comparison: at,
      config: iterative,
      recording: run,
    } = lookups([{ do: 'lookup', from: 80, key: 42, routing: 'finger' }], { mode: 'iterative' })
    const marks = layOutLookupPaths(at(run.length) as never, layout, () => 18, iterative.mode, 'both')
    expect(marks.map(({ side }) => side)).toEqual(['inside', 'inside', 'inside'])
    const asker = ringPointAtId(layout, 80)
    for (const { path } of marks) {
      const [x, y] = (path.match(/[\d.]+/g) ?? []).map(Number) as [number, number]
      expect(distance({ x, y }, asker)).toBeLessThan(25)
    }
  })
})

describe('choosing the lookups to compare', () => {
  const lookup = { do: 'lookup', from: 80, key: 42 }

  test('a single lookup with the ring’s default routing is not compared', () => {
    const { progress, recording } = lookups([lookup])
    expect(progress(recording.length)).toBeUndefined()
  })

  test('two lookups of the same key from the same node are compared, in any order and with any routing', () => {
    const twice = lookups([lookup, lookup])
    expect(twice.progress(twice.recording.length)).toHaveLength(2)
    const reversed = lookups([{ ...lookup, routing: 'successor' }, lookup])
    expect(reversed.comparison(reversed.recording.length)?.lookups).toMatchObject([
      { routing: 'finger', hops: 3 },
      { routing: 'successor', hops: 5 },
    ])
  })

  test('lookups of different keys or from different nodes are not compared', () => {
    const { progress, recording } = lookups([lookup, { ...lookup, key: 100 }, { ...lookup, from: 20 }])
    expect(progress(recording.length)).toBeUndefined()
  })

  test('a failed lookup reports its number of hops', () => {
    const everyOther = [20, 32, 45, 112].map((node) => ({ do: 'crash', node }))
    const { progress, texts, recording } = lookups([...everyOther, { ...lookup, routing: 'successor' }], {
      successors: 2,
    })
    expect(progress(recording.length)).toEqual([['successor', 'failed', 1, '80 96']])
    expect(texts(recording.length)?.[0]).toMatchInlineSnapshot(`"Successors only: failed after 1 hop"`)
  })

  test('the lookup stays visible while a node waits for a reply that never arrives', () => {
    const { progress, recording } = lookups(
      [
        { do: 'crash', node: 20 },
        { ...lookup, routing: 'finger' },
      ],
      { successors: 2 },
    )
    const steps = recording.steps.slice(1).map(({ index }) => progress(index)?.[0]?.[1])
    expect(steps.filter((state) => state === undefined)).toEqual([])
    expect(steps.at(-1)).toBe('found')
  })
})

describe('the explanation of the chosen finger', () => {
  const { recording } = opened(publicScenario('chord-lookup-42'))
  const tried = (step: number, id: number) => {
    const frame = recording.frame(step)
    const decision = getFingersTriedForNextHop(frame, id)
    const rows = buildFingerRows(id, frame.state(id) as ChordState, getDisplayedStepDetails(frame), 7)
    return decision && [decision.key, ...[...getFingerCheckResults(rows, decision)].map(String)]
  }

  test('C4: node 80 picks finger 6 and does not try the others', () => {
    const others = [5, 4, 3, 2, 1, 0].map((i) => `${i},untried`)
    expect(tried(1, 80)).toEqual([42, '6,yes', ...others])
  })

  test('node 20 rejects fingers 6, 5 and 4, and picks the highest finger that points to node 32', () => {
    expect(tried(2, 20)).toEqual([42, '6,no', '5,no', '4,no', '3,yes', '2,untried', '1,untried', '0,untried'])
  })

  test('a node that chooses no finger in this step has no decision column', () => {
    expect(tried(1, 20)).toBeUndefined()
    expect(tried(3, 32)).toBeUndefined()
  })

  test('each finger of node 20 is described by its position relative to key 42', () => {
    const described = [
      [32, 'untried'],
      [32, 'yes'],
      [32, 'dead'],
      [42, 'no'],
      [45, 'no'],
      [undefined, 'untried'],
    ] as const
    expect(described.map(([finger, result]) => describeFingerPosition(finger, result, 20, 42))).toEqual([
      'before the key',
      'closest before the key',
      'no reply',
      'at the key',
      'past the key',
      '',
    ])
  })
})

test('a lookup whose message is lost keeps the hops that it has made', () => {
  const look = { do: 'lookup', key: 42, from: 80, routing: 'successor' }
  const { recording, progress } = lookups([{ do: 'crash', node: 20 }, look])
  expect(progress(recording.length - 1)).toEqual([['successor', 'pending', 2, '80 96 112']])
  expect(progress(recording.length)).toEqual([['successor', 'lost', 2, '80 96 112']])
})
