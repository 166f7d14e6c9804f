import { describe, expect, test } from 'vitest'
import type { World } from '../../../../src/engine/kernel/world.ts'
import type { Recording } from '../../../../src/engine/record/recording.ts'
import { describeChordRoutingSettings } from '../../../../src/labs/chord/components/LookupSuccessRateNotice.tsx'
import { layOutKeysBesideNodes } from '../../../../src/labs/chord/layout/replicaShapes.ts'
import { layOutChordRing } from '../../../../src/labs/chord/layout/ringShapes.ts'
import {
  formatMachineKeyCount,
  layOutMachineLabels,
  listPhysicalMachinesOnRing,
} from '../../../../src/labs/chord/layout/virtualNodeMachines.ts'
import { formatOwnedKeyRange } from '../../../../src/labs/chord/model/nodeText.ts'
import { findPartsOfNewSuccessorList } from '../../../../src/labs/chord/model/successorListSource.ts'
import { layOutRingNodeLabel } from '../../../../src/labs/dht/ring/ringLabels.ts'
import { ringNodeRadius } from '../../../../src/labs/dht/ring/ringNodes.ts'
import { getRingMarkSizes } from '../../../../src/labs/dht/ring/ringSizes.ts'
import { formatLookupSuccessRate } from '../../../../src/protocols/chord/checks/lookupStatistics.ts'
import type { ChordState } from '../../../../src/protocols/chord/messages.ts'
import { mapVirtualNodesToMachines } from '../../../../src/protocols/chord/virtualNodes.ts'
import { pickRandomNodesToCrash } from '../../../../src/protocols/dht/liveNodes.ts'
import { formatMachineLabel } from '../../../../src/protocols/dht/machineLabel.ts'
import { getDisplayedStepDetails } from '../../../../src/scene/frameFocus.ts'
import { distance, rectCenter } from '../../../../src/scene/graphics/geometry.ts'
import { ringPointAtId } from '../../../../src/scene/graphics/ringGeometry.ts'
import { chordScenario, LECTURE_NODES, publicScenario, recordedChord } from '../../../support/scenarios.ts'

const layout = { centre: { x: 400, y: 300 }, radius: 220, size: 64, sizes: getRingMarkSizes({ zoom: 1 }) }
const ringOf = (ids: readonly number[]) => ({
  viewport: { layout },
  nodes: ids.map((id) => ({ id, at: ringPointAtId(layout, id), radius: 18 })),
  names: [],
  messages: [],
})
const stores = (recording: Recording<ChordState>, step: number) => {
  const frame = recording.frame(step)
  return layOutKeysBesideNodes(frame, getDisplayedStepDetails(frame), ringOf([...LECTURE_NODES, 50])).map(
    ({ node, key, kind, tone }) => `${key} on ${node}: ${kind} ${tone}`,
  )
}

describe('keys beside the nodes that store them', () => {
  test('C6 and C7 (CS162 slides 31 and 32): key 14 is on nodes 15, 20 and 32, and is replicated to node 35 after node 15 fails', () => {
    const recording = recordedChord(publicScenario('chord-replicas-15'))
    expect(stores(recording, 0)).toEqual(['14 on 15: own plain', '14 on 20: copy plain', '14 on 32: copy plain'])
    expect(stores(recording, 1)).toEqual(['14 on 20: copy plain', '14 on 32: copy plain'])
    expect(stores(recording, 20)).toEqual(['14 on 20: own plain', '14 on 32: copy plain', '14 on 35: copy come'])
  })

  test('D2, C3: during a join, the transferred keys are marked at their old and their new owner', () => {
    const recording = recordedChord(publicScenario('chord-join-50'))
    const moving = recording.steps.map((_, i) => stores(recording, i + 1).filter((mark) => !mark.endsWith('plain')))
    expect(moving).toContainEqual(['46 on 58: own gone', '48 on 58: own gone'])
    expect(moving).toContainEqual(['46 on 50: own come', '48 on 50: own come'])
  })

  test('at the side of the ring, the keys are stacked vertically', () => {
    const frame = recordedChord(publicScenario('chord-join-50')).frame(12)
    const marks = layOutKeysBesideNodes(frame, getDisplayedStepDetails(frame), ringOf([50]))
    const [one, other] = marks.map(({ at }) => at)
    expect(marks.map(({ key, side }) => `${key} ${side}`)).toEqual(['46 left', '48 left'])
    expect(other?.x).toBe(one?.x)
    expect((other?.y ?? 0) - (one?.y ?? 0)).toBeGreaterThanOrEqual(16)
  })

  test('during a leave, the transferred keys are marked at their new owner', () => {
    const recording = recordedChord(
      chordScenario([{ do: 'leave', node: 15 }], { config: { keys: { 10: 'A', 14: 'B' } } }),
    )
    const moving = recording.steps.flatMap((_, i) => stores(recording, i + 1))
    expect(moving).toContain('10 on 20: own come')
  })
})

describe('C5 (CS162 slide 30): building the successor list from the reply to stabilize', () => {
  const recording = recordedChord(publicScenario('chord-replicas-15'))

  test('when the reply arrives, the list is shown as the successor followed by the successor’s list', () => {
    const frame = recording.frame(17)
    expect(findPartsOfNewSuccessorList(getDisplayedStepDetails(frame), 8, [20, 32, 35])).toEqual({
      own: [20],
      from: 20,
      list: [32, 35],
    })
    expect(findPartsOfNewSuccessorList(getDisplayedStepDetails(frame), 20, [32, 35, 44])).toBeUndefined()
    const other = recording.frame(18)
    expect(findPartsOfNewSuccessorList(getDisplayedStepDetails(other), 8, [20, 32, 35])).toBeUndefined()
  })
})

test('a replaced finger’s old line is still drawn during the step that replaces it', { tags: ['slow'] }, () => {
  const recording = recordedChord(
    chordScenario(
      [
        { do: 'join', node: 53, via: 15 },
        { do: 'maintain', rounds: 2 },
      ],
      { config: { routing: 'finger' } },
    ),
  )
  const toggles = { keys: false, ownership: false, pointers: false, route: false, fingers: true }
  const replaced = recording.steps.flatMap(({ node }, i) => {
    const frame = recording.frame(i + 1)
    const { fingers } = layOutChordRing(frame, getDisplayedStepDetails(frame), layout, node as number, toggles)
    return fingers.filter(({ tone }) => tone === 'old').map(({ from, to, label }) => [from, to, label])
  })
  // The fingers 44 + 1 to 44 + 8 pointed to node 58 until node 53 joined. The finger 44 + 16 points to node 4.
  expect(replaced).toContainEqual([44, 58, ''])
})

describe('machines of a ring with virtual nodes', () => {
  const scenario = publicScenario('chord-virtual-nodes')
  const recording = recordedChord(scenario)
  const of = mapVirtualNodesToMachines(scenario)

  test('every key is counted once, for the machine of its owner', () => {
    const all = listPhysicalMachinesOnRing(recording.frame(0) as World<ChordState>, of)
    expect(all.map(({ letter, ids }) => `${letter} ${ids.length}`)).toEqual(['A 4', 'B 4', 'C 4', 'D 4', 'E 4'])
    expect(all.reduce((sum, { keys }) => sum + keys, 0)).toBe(200)
    expect(all.reduce((sum, { share }) => sum + share, 0)).toBeCloseTo(1)
    const [a] = all
    const stored = a?.ids.flatMap((id) => Object.keys(recording.frame(0).state(id)?.keys ?? {}))
    expect(a?.keys).toBe(stored?.length)
    expect(a?.keys).toBe(72)
    expect(a && formatMachineKeyCount(a)).toMatchInlineSnapshot(`"72 keys, 36%"`)
  })

  test('a replicated key is counted once, even after a node fails', () => {
    const copied = chordScenario([{ do: 'crash', node: 411 }], {
      config: { ...(scenario.config as object), successors: 2, replicas: 2 },
      seed: 3,
    })
    const run = recordedChord(copied)
    const total = (step: number) =>
      listPhysicalMachinesOnRing(run.frame(step) as World<ChordState>, of).reduce((sum, { keys }) => sum + keys, 0)
    expect([total(0), total(run.length)]).toEqual([200, 200])
  })

  test('machine letters continue after Z and do not overlap', () => {
    expect([0, 25, 26, 51, 52].map(formatMachineLabel)).toEqual(['A', 'Z', 'AA', 'AZ', 'BA'])
    const ids = [...of.keys()].sort((x, y) => x - y)
    const ring = { ...layout, radius: 204, size: 1024, lettered: true }
    const positions = layOutMachineLabels(ids, of, ring).map(({ at }) => at)
    const gaps = positions.flatMap((at, i) => positions.slice(i + 1).map((other) => distance(at, other)))
    expect(Math.min(...gaps)).toBeGreaterThan(12)
    // Identifiers are outside all the letters, and the node circles are inside.
    const apart = ids.map((id) =>
      Math.min(...positions.map((at) => distance(at, rectCenter(layOutRingNodeLabel(ring, id, 6))))),
    )
    expect(Math.min(...apart)).toBeGreaterThan(16)
    expect(Math.max(...ids.map((_, i) => ringNodeRadius(ring, ids, i)))).toBeLessThan(12)
  })
})

describe('half of a ring fails', () => {
  const world = recordedChord(chordScenario([], { config: { bits: 10, nodes: { count: 64 } } })).frame(0)

  test('the seed determines which nodes fail, and the requested fraction fails', () => {
    expect(pickRandomNodesToCrash(world, 50, 1)).toHaveLength(32)
    expect(pickRandomNodesToCrash(world, 50, 1)).toEqual(pickRandomNodesToCrash(world, 50, 1))
    expect(pickRandomNodesToCrash(world, 50, 1)).not.toEqual(pickRandomNodesToCrash(world, 50, 2))
    expect(pickRandomNodesToCrash(world, 25, 1)).toHaveLength(16)
  })

  test('only live nodes are chosen to fail', () => {
    const failed = chordScenario([{ do: 'crash', node: 15 }])
    const recording = recordedChord(failed)
    expect(pickRandomNodesToCrash(recording.frame(recording.length), 99, 1)).not.toContain(15)
  })

  test('only exact values are shown as 100 or 0 percent', () => {
    const texts = [1, 0.9999, 0.973, 0.0001, 0].map(formatLookupSuccessRate)
    expect(texts.map(Number.parseFloat)).toEqual([100, 99.9, 97.3, 0.1, 0])
    expect(texts.join('; ')).toMatchInlineSnapshot(`"100%; 99.9%; 97.3%; 0.1%; 0.0%"`)
  })
})

test('the success rate of lookups names its conditions: routing, successor list length and timeouts', () => {
  expect(describeChordRoutingSettings({ routing: 'successor', successors: 1, waits: false })).toMatchInlineSnapshot(
    `"successors only, successor list of 1, no timeouts"`,
  )
  expect(describeChordRoutingSettings({ routing: 'finger', successors: 4, waits: true })).toMatchInlineSnapshot(
    `"finger tables, successor list of 4, with timeouts"`,
  )
})

test('D3 (CS162 slide 10): a node owns the keys after its predecessor, up to its own identifier', () => {
  const frame = recordedChord(publicScenario('chord-key-mapping')).frame(0)
  const texts = [8, 15, 20, 4].map((id) => formatOwnedKeyRange(id, frame.state(id), 64))
  expect(texts.map((text) => text.match(/\d+/g)?.map(Number))).toEqual([
    [5, 8],
    [9, 15],
    [16, 20],
    [59, 4],
  ])
  expect(texts[0]).toMatchInlineSnapshot(`"5 to 8"`)
})
