import { describe, expect, test } from 'vitest'
import { sentenceToText } from '../../../../src/engine/record/stepNote.ts'
import {
  keyDistanceFromRingCenter,
  layOutHashRing,
  layOutHashRingKeys,
  placeHashRingKeyLabels,
} from '../../../../src/labs/chord/pages/directory/keys/hashRingLayout.ts'
import {
  layOutModuloHashingBoxes,
  MODULO_BOX_HEADER_HEIGHT,
} from '../../../../src/labs/chord/pages/directory/keys/moduloLayout.ts'
import {
  LOOKUP_METHOD_TOUR_STEPS,
  narrateLookupMethod,
} from '../../../../src/labs/chord/pages/directory/queries/designSteps.ts'
import {
  canApplyMembershipChange,
  DEFAULT_DIRECTORY_PAGE_STATE,
  DIRECTORY_PAGE_EXAMPLE_NODE_IDS,
  directoryPageUrlCodec,
  type InjectedLookupFault,
  type LookupMethod,
  nodesAfterJoinsAndLeaves,
} from '../../../../src/page-models/chord/directory/directoryState.ts'
import {
  compareHashingSchemes,
  generateExampleKeys,
  narrateHashingSchemeComparison,
  pickRandomMembershipChange,
} from '../../../../src/page-models/chord/directory/keyPlacement.ts'
import {
  buildLookupSystem,
  LOOKUP_SYSTEM_ID_BITS,
  runLookupQuery,
} from '../../../../src/page-models/chord/directory/lookupSystem.ts'
import {
  type LookupMeasurement,
  measureLookupSystem,
} from '../../../../src/page-models/chord/directory/measureLookupSystem.ts'
import { nodeByModuloHashing } from '../../../../src/protocols/chord/keyAssignment.ts'
import { findKeyOwner } from '../../../../src/protocols/dht/identifiers.ts'
import { chordResult, read } from '../../../support/scenarios.ts'

describe('the keys that move (CS162 slides 8 to 10)', () => {
  const nodesIn = (sentence) => sentence.flatMap((segment) => segment.node ?? [])
  const at = (cursor: number) => compareHashingSchemes({ ...DEFAULT_DIRECTORY_PAGE_STATE.keys, keys: 64, cursor })

  test('when node 50 joins as the ninth node, modulo hashing moves 56 of 64 keys, and the ring moves 6 from node 58', () => {
    const { modulo, hashing } = at(1)
    expect([modulo.moved.size, modulo.expected]).toEqual([56, [8, 9]])
    expect([[...hashing.moved], hashing.expected]).toEqual([
      [45, 46, 47, 48, 49, 50],
      [1, 9],
    ])
    expect(nodesIn(narrateHashingSchemeComparison(at(1), 14))).toEqual([50, 58])
    expect(sentenceToText(narrateHashingSchemeComparison(at(1), 14)).replaceAll('\u00a0', ' ')).toMatchInlineSnapshot(
      `"Node 50 joins. Modulo hashing moves 56 of 64 keys; consistent hashing moves 6. Node 50 takes over identifiers [45, 50] from node 58."`,
    )
  })

  test('when node 15 leaves, modulo hashing again moves 56 keys, and the ring moves only the keys of node 15', () => {
    const { modulo, hashing } = at(2)
    expect([modulo.moved.size, [...hashing.moved]]).toEqual([56, [9, 10, 11, 12, 13, 14, 15]])
    expect(nodesIn(narrateHashingSchemeComparison(at(2), 14))).toEqual([15, 20])
    expect(sentenceToText(narrateHashingSchemeComparison(at(2), 14)).replaceAll('\u00a0', ' ')).toMatchInlineSnapshot(
      `"Node 15 leaves. Modulo hashing moves 56 of 64 keys; consistent hashing moves 7. Node 20 takes over identifiers [9, 15] from node 15."`,
    )
  })

  test('no key has moved at the start', () => {
    const { change, modulo, hashing } = at(0)
    expect([change, modulo.moved.size, hashing.moved.size]).toEqual([undefined, 0, 0])
    expect(nodesIn(narrateHashingSchemeComparison(at(0), 14))).toEqual([7, 15])
    expect(sentenceToText(narrateHashingSchemeComparison(at(0), 14))).toMatchInlineSnapshot(
      `"Modulo hashing puts key 14 on node 7. Consistent hashing puts it on node 15, the first node at or after identifier 14."`,
    )
  })

  test.each([12, 32, 64])(
    '%i generated keys are distinct, include the slide’s key, and depend on the seed',
    (count) => {
      const keys = generateExampleKeys(count, 3)
      expect(new Set(keys).size).toBe(count)
      expect(keys).toContain(14)
      expect(keys).toEqual([...keys].sort((a, b) => a - b))
      expect(generateExampleKeys(count, 3)).toEqual(keys)
      if (count < 64) expect(generateExampleKeys(count, 4)).not.toEqual(keys)
    },
  )

  test('a random node can join or leave, unless there are too many or too few nodes', () => {
    const added = pickRandomMembershipChange({ ...DEFAULT_DIRECTORY_PAGE_STATE.keys, cursor: 1 }, 'add')
    expect(
      added && canApplyMembershipChange(nodesAfterJoinsAndLeaves(DEFAULT_DIRECTORY_PAGE_STATE.keys.changes, 1), added),
    ).toBe(true)
    expect(pickRandomMembershipChange({ ...DEFAULT_DIRECTORY_PAGE_STATE.keys, cursor: 1 }, 'add')).toEqual(added)
    const eight = [1, 2, 3, 5, 6, 7, 9, 10].map((id) => ({ do: 'add' as const, id }))
    expect(
      pickRandomMembershipChange({ ...DEFAULT_DIRECTORY_PAGE_STATE.keys, changes: eight, cursor: 8 }, 'add'),
    ).toBeUndefined()
    const six = DIRECTORY_PAGE_EXAMPLE_NODE_IDS.slice(0, 6).map((id) => ({ do: 'remove' as const, id }))
    expect(
      pickRandomMembershipChange({ ...DEFAULT_DIRECTORY_PAGE_STATE.keys, changes: six, cursor: 6 }, 'remove'),
    ).toBeUndefined()
  })
})

describe('the layout of the keys', () => {
  const sizes = [
    { width: 640, height: 560 },
    { width: 576, height: 416 },
    { width: 350, height: 330 },
    { width: 900, height: 720 },
  ]

  test.each([2, 8, 9, 16])(
    'with %i nodes, each key is in its node’s box, and no two keys have the same position',
    (nodes) => {
      for (const size of sizes) {
        for (const count of [12, 32, 64]) {
          const keys = generateExampleKeys(count, 1)
          const { boxes, at, cell } = layOutModuloHashingBoxes(size, keys, nodes, [8, nodes])
          for (const key of keys) {
            const { x, y } = at.get(key) as { x: number; y: number }
            const box = boxes[nodeByModuloHashing(key, nodes) - 1]
            if (box === undefined) throw new Error('There is no box')
            expect(x - cell.width / 2).toBeGreaterThanOrEqual(box.x)
            expect(x + cell.width / 2).toBeLessThanOrEqual(box.x + box.width)
            expect(y - cell.height / 2).toBeGreaterThanOrEqual(box.y + MODULO_BOX_HEADER_HEIGHT - 1)
            expect(y + cell.height / 2).toBeLessThanOrEqual(box.y + box.height)
          }
          expect(new Set([...at.values()].map(({ x, y }) => `${x} ${y}`)).size).toBe(count)
        }
      }
    },
  )

  test('the boxes do not move between steps', () => {
    const keys = generateExampleKeys(32, 1)
    const [before, after] = [8, 9].map((nodes) =>
      layOutModuloHashingBoxes({ width: 640, height: 560 }, keys, nodes, [8, 9, 8]),
    )
    expect(after?.boxes).toEqual(before?.boxes)
    expect(after?.cell).toEqual(before?.cell)
  })

  test('a key’s marker is between the key and its owner, and never moves backward when a node leaves', () => {
    const keys = generateExampleKeys(64, 1)
    const angleOf = (nodes: readonly number[]) =>
      new Map(layOutHashRingKeys(keys, nodes).map(({ key, angle }) => [key, angle]))
    const before = angleOf(DIRECTORY_PAGE_EXAMPLE_NODE_IDS)
    for (const key of keys) {
      const angle = before.get(key) as number
      const own = key * (360 / 64)
      const angleToOwner =
        ((((findKeyOwner(key, DIRECTORY_PAGE_EXAMPLE_NODE_IDS) as number) - key + 64) % 64) * 360) / 64
      expect(angle).toBeGreaterThanOrEqual(own - 1e-9)
      expect(angle).toBeLessThanOrEqual(own + angleToOwner + 1e-9)
    }
    for (const gone of DIRECTORY_PAGE_EXAMPLE_NODE_IDS) {
      const after = angleOf(DIRECTORY_PAGE_EXAMPLE_NODE_IDS.filter((id) => id !== gone))
      for (const key of keys) {
        expect(after.get(key)).toBeGreaterThanOrEqual((before.get(key) as number) - 1e-9)
      }
    }
  })
})

describe('D4 (CS162 slides 11 and 12): measurements from a central directory to a distributed lookup', () => {
  const now = (
    design: LookupMethod,
    nodes: number,
    trouble: InjectedLookupFault = 'none',
  ): Promise<LookupMeasurement> =>
    measureLookupSystem({ design, nodes, trouble }, { progress: () => {}, cancelled: () => false })

  test('a central directory has one entry per node, takes two steps, handles every query, and is a single point of failure', async () => {
    const healthy = await now('directory', 256)
    expect(healthy).toMatchObject({
      entries: { mean: 256 },
      steps: { mean: 2, max: 2 },
      load: { max: 1 },
      answered: 1,
      right: 1,
      directoryLoad: 1,
    })
    const crashed = await now('directory', 256, 'crashed')
    expect(crashed).toMatchObject({ crashed: 'directory', answered: 0, right: 0 })
  })

  test.each(LOOKUP_METHOD_TOUR_STEPS)(
    'the narration for the design $design with the fault $trouble',
    { tags: ['slow'] },
    async ({ design, trouble }) => {
      const [measured, base] = [await now(design, 16, trouble), await now(design, 16)]
      const isDirectoryDown = design === 'directory' && trouble === 'crashed'
      expect(measured.right).toBe(isDirectoryDown ? 0 : 1)
      expect(sentenceToText(narrateLookupMethod({ power: 4, design, trouble }, measured, base))).toMatchSnapshot()
    },
  )

  test('with successors only, there is no directory and a lookup visits half of the nodes', {
    tags: ['slow'],
  }, async () => {
    const { entries, steps, load, right } = await now('successors', 32)
    expect(entries).toEqual({ mean: 2, max: 2 })
    expect(Math.abs(steps.mean - 16) / 16).toBeLessThan(0.05)
    expect(Math.abs(load.mean - 0.5)).toBeLessThan(0.04)
    expect(right).toBe(1)
  })

  test.each([64, 256, 1024, 4096])(
    'with fingers and M = %i, entries and steps are O(log M) and there is no hot spot',
    { tags: ['slow'] },
    async (nodes) => {
      const { entries, steps, load, right } = await now('fingers', nodes)
      const log = Math.log2(nodes)
      expect(entries.mean).toBeLessThan(log + 2)
      // A lookup takes (log2 M) / 2 hops to the key's predecessor, and one more hop to its owner.
      expect(Math.abs(steps.mean - (log / 2 + 1)) / (log / 2 + 1)).toBeLessThan(0.1)
      expect(load.mean).toBeCloseTo(steps.mean / nodes, 9)
      expect(load.max).toBeLessThan(0.2)
      expect(right).toBe(1)
    },
  )

  test('there is no single point of failure: every query is still answered correctly after a crash', {
    tags: ['slow'],
  }, async () => {
    for (const design of ['successors', 'fingers'] as const) {
      const { crashed, right, example } = await now(design, 16, 'crashed')
      expect(crashed).toEqual(expect.any(Number))
      expect(right).toBe(1)
      expect(example).not.toContain(crashed)
    }
  })

  test('correctness is decoupled from efficiency: wrong fingers cost more steps, but the answers stay correct', {
    tags: ['slow'],
  }, async () => {
    const [healthy, wrecked] = await Promise.all([now('fingers', 1024), now('fingers', 1024, 'wrecked')])
    expect(wrecked.right).toBe(1)
    expect(wrecked.steps.mean).toBeGreaterThan(1.5 * healthy.steps.mean)
  })

  test.each([
    ['successors', 'successor'],
    ['fingers', 'finger'],
  ] as const)('%s: the measured steps equal the hops of the same lookups in a scenario', (design, routing) => {
    const built = buildLookupSystem({ design, nodes: 24, trouble: 'none' })
    const questions = built.ids.map((from, i) => ({ from, key: (i * 7919) % 2 ** LOOKUP_SYSTEM_ID_BITS }))
    const scenario = read({
      schema: 'clusterscope/1',
      lab: 'chord',
      title: 'the same lookups',
      seed: 1,
      config: {
        bits: LOOKUP_SYSTEM_ID_BITS,
        nodes: { count: 24, placement: 'random' },
        successors: 2,
        variant: 'paper',
        routing,
      },
      actions: questions.map((question) => ({ do: 'lookup', ...question })),
    })
    const { operations } = chordResult(scenario)
    const steps = questions.map(({ from, key }) => runLookupQuery(built, from, key, built.ids).path.length)
    expect(steps).toEqual(operations.map(({ hops }) => hops))
  })
})

describe('the URL state', () => {
  test.each([
    ['elsewhere', 1, 'keys/32/1/14/0/+50-15'],
    ['keys/1000/1/14/0/', 1, 'keys/32/1/14/0/'],
    ['keys/32/1/14/3/+50-15', 1, 'keys/32/1/14/0/+50-15'],
    ['keys/32/1/14/0/+50x', 1, 'keys/32/1/14/0/'],
    ['keys/32/1/14/1/+50+50-15', 1, 'keys/32/1/14/1/+50'],
    ['keys/32/1/14/0/-99', 1, 'keys/32/1/14/0/'],
    ['queries/13/fingers', 1, 'queries/8/fingers/none'],
    ['queries/6/pastry/none/more', 2, 'queries/6/directory/none'],
  ])('the invalid state %s is reported and repaired', (rest, errorCount, repaired) => {
    const { state: place, errors } = directoryPageUrlCodec.parse(rest)
    expect([errors.length, directoryPageUrlCodec.format(place)]).toEqual([errorCount, repaired])
    expect(errors).toMatchSnapshot()
  })

  test('the changes before an invalid change are kept', () => {
    const place = directoryPageUrlCodec.read('keys/32/1/14/1/+50+50-15')
    expect(place.keys.changes).toEqual([{ do: 'add', id: 50 }])
    expect(place.keys.cursor).toBe(1)
  })
})

test('with nodes 31 and 32 adjacent in the ring of slide 10, the labels of the moved keys do not overlap', () => {
  const nodes = [4, 8, 15, 20, 31, 32, 35, 58]
  const moved = [21, 22, 23, 24, 26, 27, 30]
  const { layout } = layOutHashRing({ width: 640, height: 600 })
  const beads = layOutHashRingKeys(moved, nodes)
  const depths = placeHashRingKeyLabels(beads, layout)
  const positions = beads.flatMap(({ key, angle }) => {
    const depth = depths.get(key)
    if (depth === undefined) return []
    const [radius, turn] = [keyDistanceFromRingCenter(layout) - depth, (angle * Math.PI) / 180]
    return [{ key, x: radius * Math.sin(turn), y: -radius * Math.cos(turn) }]
  })
  expect(positions.map(({ key }) => key).sort((a, b) => a - b)).toEqual(moved)
  for (const a of positions)
    for (const b of positions)
      if (a.key < b.key) expect(Math.abs(a.x - b.x) >= 17 || Math.abs(a.y - b.y) >= 13).toBe(true)
})
