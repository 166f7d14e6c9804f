import { analyzeChordRing } from '../../../protocols/chord/checks/ringSurvey.ts'
import type { DhtId } from '../../../protocols/dht/identifiers.ts'
import { areRingNodesDrawnAsDots } from '../../dht/ring/ringNodes.ts'
import { curveAcrossRing, smoothPathThrough, successorPointerPoints } from '../../dht/ring/ringPointers.ts'
import type { ChordFrame } from '../typedRun.ts'
import type { FingerArrow } from './fingerArrows.ts'
import { createRingNodeRadiusGetter } from './nodeShapes.ts'
import type { RingPointerArrow } from './pointerArrows.ts'
import type { ChordRingShapes } from './ringShapes.ts'

/**
 * Adjusts the successor arrows so that they show which rings the nodes form. A ring is a cycle in which each node leads
 * to its first live successor (the "best successor" in Zave 2017).
 *
 * If a node's successor is down, the arrow to it gets the `old` style, and a second arrow points to the first live
 * successor. Pale background arrows get the normal color if they form a ring of few nodes. Without any ring, the gap
 * matters more than the intact pointers.
 */
export function withFirstLiveSuccessorArrows(shapes: ChordRingShapes, frame: ChordFrame): ChordRingShapes {
  const dense = areRingNodesDrawnAsDots(shapes.nodes.length)
  const { best, cycles } = analyzeChordRing(frame)
  const arrow = createSuccessorArrowBuilder(shapes)
  const pointers = shapes.pointers.flatMap((pointer): RingPointerArrow[] => {
    const { kind, from, to } = pointer
    const tone = pointer.tone === 'background' && !dense ? (cycles.length > 0 ? 'plain' : 'faint') : pointer.tone
    const next = best.get(from)
    if (kind !== 'successor' || tone === 'old' || next == null || next === to) return [{ ...pointer, tone }]
    const oldPointer = tone === 'new' ? pointer : { ...pointer, tone: 'old' as const }
    return [oldPointer, arrow(`best ${from}`, 'plain', from, next)]
  })
  return { ...shapes, pointers }
}

/** Adds an arrow from each node whose successor is down to the first live entry of its successor list. */
export function withFallbackArrows(shapes: ChordRingShapes, frame: ChordFrame): ChordRingShapes {
  // The arrows would cover the hops of a request.
  if (areRingNodesDrawnAsDots(frame.addresses.length) || shapes.route.length > 0) return shapes
  const { layout } = shapes.viewport
  const radiusOf = createRingNodeRadiusGetter(shapes.nodes)
  const fallbacks = listFallbacks(frame).filter(([from, to]) => from !== to)
  const arrows = fallbacks.map(([from, to]): FingerArrow => {
    const curve = curveAcrossRing(layout, from, to, radiusOf(from), radiusOf(to))
    // Two nodes that fall back on each other share one line, which needs only one label.
    const isReverse = from > to && fallbacks.some(([a, b]) => a === to && b === from)
    return { from, to, curve, range: undefined, label: isReverse ? '' : 'fallback', tone: 'selected' }
  })
  const ends = new Set(fallbacks.flat())
  const nodes = shapes.nodes.map((node) => ({ ...node, active: node.active || ends.has(node.id) }))
  return { ...shapes, nodes, fingers: [...shapes.fingers, ...arrows] }
}

function listFallbacks(frame: ChordFrame): [id: DhtId, next: DhtId][] {
  const { best, states } = analyzeChordRing(frame)
  return [...best].flatMap(([id, next]) => (next === null || next === states.get(id)?.successor ? [] : [[id, next]]))
}

/** Describes the nodes whose successor is down: "Node 60’s first live successor is node 25". */
export function describeFirstLiveSuccessors(frame: ChordFrame): string {
  return listFallbacks(frame)
    .map(([id, next]) => `Node ${id}’s first live successor is node ${next}`)
    .join('; ')
}

/** Returns a function that lays out an additional successor pointer between two nodes of the ring. */
export function createSuccessorArrowBuilder({ nodes, viewport: { layout } }: ChordRingShapes) {
  const radiusOf = createRingNodeRadiusGetter(nodes)
  return (name: string, tone: RingPointerArrow['tone'], from: DhtId, to: DhtId): RingPointerArrow => {
    const points = successorPointerPoints(layout, from, to, radiusOf(from), radiusOf(to))
    return { name, kind: 'successor', tone, from, to, points, path: smoothPathThrough(points) }
  }
}
