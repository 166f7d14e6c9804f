import { describe, expect, test } from 'vitest'
import { findRingNodeAtPoint, layOutChordRing } from '../../../../src/labs/chord/layout/ringShapes.ts'
import { computeRingViewport } from '../../../../src/labs/chord/layout/ringViewport.ts'
import {
  buildRingSnapshot,
  findRingNodeIndex,
  getKeyRangeStart,
  isSameRingSnapshot,
  listStoredRingKeys,
} from '../../../../src/labs/chord/model/ringSnapshot.ts'
import { getRingMarkSizes } from '../../../../src/labs/dht/ring/ringSizes.ts'
import { getLoadedProtocol } from '../../../../src/narration/registry.ts'
import { getDisplayedStepDetails } from '../../../../src/scene/frameFocus.ts'
import { distance } from '../../../../src/scene/graphics/geometry.ts'
import { ringPointAtId } from '../../../../src/scene/graphics/ringGeometry.ts'
import { publicScenario, recorded } from '../../../support/scenarios.ts'

const TOGGLES = { keys: true, ownership: true, pointers: false, route: true, fingers: true, table: false }
const stage = { width: 1000, height: 560 }

function recordingOf(name: string) {
  const scenario = publicScenario(name)
  const recording = recorded(getLoadedProtocol('chord'), scenario)
  const size = 2 ** (scenario.config as { bits: number }).bits
  const layout = { centre: { x: 600, y: 290 }, radius: 230, size, sizes: getRingMarkSizes({ zoom: 1 }) }
  const backgroundAt = (step: number) => {
    const frame = recording.frame(step)
    return buildRingSnapshot(frame, getDisplayedStepDetails(frame))
  }
  return { recording, layout, ground: backgroundAt }
}

describe('a ring of 4,096 nodes', () => {
  const { recording, layout, ground } = recordingOf('chord-4096-nodes')
  const crash = recording.steps.find(({ kind }) => kind === 'crash')?.index as number
  const marksAt = (step: number, camera = { k: 1, x: 0, y: 0 }, selected?: number) => {
    const frame = recording.frame(step)
    const scene = computeRingViewport(ground(step), layout, camera, stage, true)
    return layOutChordRing(frame, getDisplayedStepDetails(frame), layout, selected, TOGGLES, scene)
  }

  test('a lookup does not change the background layer, but the crash does', { tags: ['slow'] }, () => {
    const changed = recording.steps
      .map(({ index }) => index)
      .filter((index) => !isSameRingSnapshot(ground(index - 1), ground(index)))
    expect(changed).toEqual([crash])
    expect(ground(crash).statuses[findRingNodeIndex(ground(crash), 852989) as number]).toBe('down')
  })

  test('only the event, its route and the selected node’s fingers are drawn above the canvas', {
    tags: ['slow'],
  }, () => {
    for (const { index } of recording.steps) {
      const marks = marksAt(index, undefined, 297)
      expect(marks.nodes.length).toBeLessThan(40)
      expect(marks.arcs.length).toBeLessThanOrEqual(2)
      expect(marks.keys.length).toBeLessThanOrEqual(1)
    }
    expect(ground(0).ids).toHaveLength(4096)
    expect(listStoredRingKeys(ground(0))).toHaveLength(24)
  })

  test('the lookup’s route is drawn and labeled up to its last hop', { tags: ['slow'] }, () => {
    const hops = recording.steps
      .map(({ index }) => marksAt(index).route.map(({ name }) => name))
      .reduce((longest, route) => (route.length > longest.length ? route : longest))
    expect(hops[0]).toBe('0 297 524710')
    expect(hops.length).toBeGreaterThanOrEqual(6)
  })

  test('when zoomed in, nodes are labeled, and the event’s node is not labeled twice', { tags: ['slow'] }, () => {
    const selected = 524710
    const at = ringPointAtId(layout, selected)
    const k = 200
    const marks = marksAt(2, { k, x: 500 - at.x * k, y: 280 - at.y * k }, selected)
    expect(marks.names.length).toBeGreaterThan(2)
    expect(marks.names.map(({ id }) => id)).not.toContain(selected)
    expect(marks.nodes.find(({ id }) => id === selected)?.label).toBeDefined()
    for (const { curve } of marks.messages) {
      for (const { x, y } of [curve.from, curve.to]) expect(x >= -41 && x <= 1041 && y >= -41 && y <= 601).toBe(true)
    }
  })

  test('where nodes overlap, the pointer selects the event’s node, and otherwise the nearest node', () => {
    const marks = marksAt(2, undefined, 524710)
    const here = ringPointAtId(layout, 524710)
    expect(findRingNodeAtPoint(marks, { x: here.x + 3, y: here.y })).toBe(524710)
    const other = ground(2).ids[1000] as number
    expect(findRingNodeAtPoint(marks, ringPointAtId(layout, other))).toBe(other)
    expect(findRingNodeAtPoint(marks, layout.centre)).toBeUndefined()
  })
})

describe('the background layer of a small ring', () => {
  const { recording, ground } = recordingOf('chord-join-50')

  test('lists the nodes in ascending order, although the new node was added last', () => {
    const { ids } = ground(recording.length)
    expect(ids).toEqual([...ids].sort((a, b) => a - b))
    expect(ids).toContain(50)
  })

  test('gives the start of each node’s key range', () => {
    const last = ground(recording.length)
    const index = findRingNodeIndex(last, 50) as number
    expect(getKeyRangeStart(last, index)).toBe(last.ids[index - 1])
    expect(findRingNodeIndex(last, 51)).toBeUndefined()
  })
})

test('the start of a finger is drawn differently from a key', () => {
  const { recording, layout, ground } = recordingOf('chord-fingers-80')
  const keysAt = (step: number) => {
    const frame = recording.frame(step)
    const scene = computeRingViewport(ground(step), layout, { k: 1, x: 0, y: 0 }, stage, false)
    return layOutChordRing(frame, getDisplayedStepDetails(frame), layout, undefined, TOGGLES, scene).keys
  }
  expect(keysAt(15)).toMatchObject([{ key: 16, tone: 'identifier' }])
  const lookup = recordingOf('chord-lookup-42')
  const frame = lookup.recording.frame(1)
  const scene = computeRingViewport(lookup.ground(1), lookup.layout, { k: 1, x: 0, y: 0 }, stage, false)
  const { keys } = layOutChordRing(frame, getDisplayedStepDetails(frame), lookup.layout, undefined, TOGGLES, scene)
  expect(keys).toMatchObject([{ key: 42, tone: 'target' }])
})

describe('the figure shows the subject of a claim', () => {
  const marksOf = (name: string, step: number, revealsFuture = true) => {
    const { recording, layout } = recordingOf(name)
    const frame = recording.frame(step, revealsFuture)
    return layOutChordRing(frame, getDisplayedStepDetails(frame), layout, undefined, TOGGLES)
  }

  test('the node that joins next is shown, except while the user is predicting', () => {
    for (const [name, id] of [
      ['chord-join-50', 50],
      ['chord-lost-notify', 50],
      ['chord-fingers-80', 80],
    ] as const) {
      const marks = marksOf(name, 0)
      expect(marks.newcomer?.id).toBe(id)
      expect(marks.nodes.map((node) => node.id)).not.toContain(id)
      expect(marksOf(name, 0, false).newcomer).toBeUndefined()
      expect(marksOf(name, 1).newcomer).toBeUndefined()
    }
  })

  test('a key that a node’s circle would hide is drawn just outside that node', () => {
    const { keys, nodes } = marksOf('chord-lookup-54', 0)
    const node = nodes.find(({ id }) => id === 38)
    expect(distance(keys.find(({ key }) => key === 38).at, node.at)).toBeCloseTo(node.radius + 6)
  })
})
