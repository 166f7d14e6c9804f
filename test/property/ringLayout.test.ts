// Draws the key steps of Chord's lessons on random rings with close nodes, and measures the marks of each scene.
import { pairs, sum } from 'd3-array'
import { describe, expect, test } from 'vitest'
import { RandomStream } from '../../src/engine/kernel/random.ts'
import { samplePointsOnCurve } from '../../src/labs/chord/layout/captionPlacement.ts'
import { findIdNearPoint, layOutKeyHandle } from '../../src/labs/chord/layout/gestureShapes.ts'
import type { ChordRingShapes } from '../../src/labs/chord/layout/ringShapes.ts'
import { listChordToggles } from '../../src/labs/chord/model/ringToggles.ts'
import { buildChordScene } from '../../src/labs/chord/scene.ts'
import { narratedChordProtocol } from '../../src/narration/chord/protocol.ts'
import { fillFields, type ProblemFieldTexts, readForm } from '../../src/problems/definition.ts'
import { readProblemScenario } from '../../src/problems/observedRun.ts'
import { loadSystemLessonForm, SYSTEM_LESSONS } from '../../src/problems/systemLessons.ts'
import { estimateTextWidth } from '../../src/scene/graphics/fitText.ts'
import {
  distance,
  distanceToRect,
  type PixelRect,
  pointOnCurve,
  rectCenteredAt,
  rectContains,
  rectsOverlap,
} from '../../src/scene/graphics/geometry.ts'
import { messageRect } from '../../src/scene/graphics/messagePlacement.ts'
import { clockwiseAngle, ringPointAtId } from '../../src/scene/graphics/ringGeometry.ts'
import { AREAS, listSceneInputs } from '../support/scenes.ts'

const SIZES = {
  ...AREAS,
  halfLaptop: { ...AREAS.desktop, box: { width: 690, height: 520 } },
  smallProjector: { box: { width: 1366, height: 490 }, textScale: 1.48, maxTextScale: 1.5 },
}
const RANDOM_RINGS = 28
/** An arrowhead and a piece of its line. */
const MIN_POINTER_LENGTH = 20
const MAX_SIZE_WITH_ALL_LABELS = 128

const REPORTED_RINGS: ProblemFieldTexts[] = [
  { m: '7', nodes: '16, 32, 40, 45, 80, 96, 112', keys: '34, 38, 42', joins: '42' },
  { m: '7', nodes: 'N10, N37, N41, N70, N93, N118', keys: 'K39, K100' },
]

/** Half of the nodes follow another node within three identifiers. Every third ring has 16 nodes after a join. */
function drawRing(seed: number): ProblemFieldTexts {
  const random = new RandomStream(seed, 'workload')
  const below = (limit: number) => Math.floor(random.float() * limit)
  const bits = [7, 7, 6, 10, 7, 16, 32][seed % 7]
  const count = seed % 3 === 0 ? 15 : 4 + below(11)
  const nodes = new Set<number>()
  for (let id = 0; nodes.size < count; nodes.add(id)) id = below(2) ? (id + 1 + below(3)) % 2 ** bits : below(2 ** bits)
  const keys = new Set(Array.from({ length: 1 + below(8) }, () => below(2 ** bits)))
  const write = (ids: Set<number>, prefix: string) => [...ids].map((id) => (seed % 2 ? prefix : '') + id).join(', ')
  return { m: `${bits}`, nodes: write(nodes, 'N'), keys: write(keys, 'K') }
}

function listTexts(shapes: ChordRingShapes): { text: string; rect: PixelRect }[] {
  const { nodes, newcomer, names, messages, captions = [], replicas = [], replicaScale = 1 } = shapes
  const { smallText } = shapes.viewport.layout.sizes
  return [
    ...captions,
    ...[...names, ...[...nodes, newcomer].flatMap((node) => node?.label ?? [])].map((rect) => ({
      text: `name ${rect.id}`,
      rect,
    })),
    ...messages
      .filter(({ small }) => !small)
      .map((message) => ({
        text: message.label,
        rect: messageRect(message, 0, pointOnCurve(message.curve, message.rest)),
      })),
    ...replicas.map(({ node, label, at, side }) => {
      const width = replicaScale * (14 + estimateTextWidth(label, smallText))
      const x = at.x + (side === 'left' ? -1 : 1) * (width / 2 - 5.5 * replicaScale)
      return {
        text: `replica ${label} of ${node}`,
        rect: rectCenteredAt({ x, y: at.y }, width, replicaScale * smallText),
      }
    }),
  ]
}

function* listFaults(shapes: ChordRingShapes): Generator<string> {
  const { layout } = shapes.viewport
  const nodes = shapes.newcomer ? [...shapes.nodes, shapes.newcomer] : shapes.nodes
  for (const [i, a] of nodes.entries())
    for (const b of nodes.slice(i + 1))
      if (distance(a.at, b.at) < a.radius + b.radius + 2) yield `node ${a.id} touches node ${b.id}`
  for (const { id, radius, hasLabelInside } of shapes.nodes)
    if (
      hasLabelInside &&
      estimateTextWidth(layout.notation?.formatNode(id) ?? `${id}`, layout.sizes.smallText) > 2 * radius
    )
      yield `node ${id} is narrower than its label`
  // Leaving a label out must not be the way to avoid an overlap.
  if (layout.size <= MAX_SIZE_WITH_ALL_LABELS) {
    const { ids, stores, statuses } = shapes.viewport.snapshot
    for (const { id, hasLabelInside } of shapes.nodes) if (!hasLabelInside) yield `node ${id} has no label inside`
    for (const [i, id] of shapes.replicas?.length ? ids.entries() : [])
      if (
        statuses[i] === 'member' &&
        Object.keys(stores[i]).length > 0 &&
        !shapes.replicas.some(({ node }) => node === id)
      )
        yield `node ${id} shows none of its keys`
  }
  const texts = listTexts(shapes)
  for (const [i, { text, rect }] of texts.entries()) {
    for (const { id, at, radius } of nodes) if (distanceToRect(at, rect) < radius) yield `${text} covers node ${id}`
    for (const other of texts.slice(i + 1)) if (rectsOverlap(rect, other.rect)) yield `${text} covers ${other.text}`
  }
  for (const { name, points } of shapes.pointers) {
    const visible = points.filter((point) => nodes.every(({ at, radius }) => distance(at, point) >= radius))
    if (sum(pairs(visible, distance)) < MIN_POINTER_LENGTH) yield `${name} is too short`
    if (visible.at(-1) !== points.at(-1)) yield `a node hides the arrowhead of ${name}`
  }
  const ids = [...new Set([...nodes.map(({ id }) => id), ...shapes.keys.map(({ key }) => key)])].sort((a, b) => a - b)
  for (const [a, b] of pairs(ids)) if (clockwiseAngle(layout, a, b) <= 0) yield `${b} is drawn before ${a}`
  for (const id of ids) if (findIdNearPoint(layout, ringPointAtId(layout, id), 1) !== id) yield `a drag misses ${id}`
}

async function listScenes(lesson: string, ring: ProblemFieldTexts) {
  const form = await loadSystemLessonForm(SYSTEM_LESSONS[lesson])
  const { value, error } = readForm(form, fillFields(form, ring))
  expect(error).toBeUndefined()
  // The lesson on replicas stores only one key, but a user's ring stores many.
  const keys = { ...Object.fromEntries(ring.keys.match(/\d+/g).map((key) => [key, 'V'])), ...value.config.keys }
  const scenario = readProblemScenario(narratedChordProtocol, { ...value, config: { ...value.config, keys } })
  const inputs = listSceneInputs(scenario, listChordToggles(scenario.config))
  return Object.entries(SIZES).flatMap(([size, area]) =>
    inputs.map((input, step) => ({
      name: `${ring.nodes} (m = ${ring.m}), ${size}, key step ${step}`,
      ...buildChordScene({ ...input, ...area, canInspect: area.maxTextScale === 1 }),
    })),
  )
}

describe.each(['chord-join-50', 'chord-lookup-54', 'chord-replicas-15'])('%s', { tags: ['slow'] }, (lesson) => {
  test('no nodes or labels overlap, every pointer is visible, and nodes move only with their ring', async () => {
    const faults: string[] = []
    for (const ring of [...REPORTED_RINGS, ...Array.from({ length: RANDOM_RINGS }, (_, seed) => drawRing(seed))]) {
      const positions = new Map<string, string>()
      for (const { name, shapes, ring: layout, space } of await listScenes(lesson, ring)) {
        faults.push(...listFaults(shapes).map((fault) => `${name}: ${fault}`))
        for (const { id, at } of shapes.nodes) {
          const [key, position] = [JSON.stringify([id, layout.centre, layout.radius, space.zoom]), JSON.stringify(at)]
          if (positions.getOrInsert(key, position) !== position) faults.push(`${name}: node ${id} jumps`)
        }
      }
    }
    expect(faults).toEqual([])
  })
})

test('no arc or arrow crosses the hint of a key’s handle, and only a hint says “Drag”', {
  tags: ['slow'],
}, async () => {
  const crossed: string[] = []
  const hints = new Set<string>()
  for (let seed = 0; seed < RANDOM_RINGS; seed++)
    for (const { name, shapes } of await listScenes('chord-lookup-54', drawRing(seed))) {
      const key = shapes.keys.find(({ tone }) => tone === 'target')?.key
      if (key === undefined) continue
      const { layout } = shapes.viewport
      const points = [
        ...[...shapes.route, ...shapes.messages, ...shapes.fingers].flatMap(({ curve }) => samplePointsOnCurve(curve)),
        ...(shapes.measurements?.arcs ?? []).flatMap(({ from, to, offset }) =>
          Array.from({ length: 50 }, (_, i) =>
            ringPointAtId(layout, from + (((to - from + layout.size) % layout.size) * i) / 49, offset),
          ),
        ),
      ]
      for (const { text, rect } of layOutKeyHandle(shapes, key, 'hint').captions) {
        hints.add(text)
        if (points.some((point) => rectContains(rect, point))) crossed.push(name)
      }
      expect(layOutKeyHandle(shapes, key, 'name').captions).toEqual([])
    }
  expect(hints).toContain('Drag the key')
  expect(crossed).toEqual([])
})
