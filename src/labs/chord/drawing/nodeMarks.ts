import type { DhtId } from '../../../protocols/dht/identifiers.ts'
import type { Point } from '../../../scene/geometry.ts'
import { type RingLayout, ringPointOf } from '../../../scene/ring.ts'
import { ringLabelPosition, ringLabelsOverlap } from '../../../scene/ringLabels.ts'
import { idFitsInsideNode, isRingDense, ringNodeRadius } from '../../../scene/ringNodes.ts'
import { indexOf, type Standing } from '../picture/ground.ts'
import type { RingScene } from './ringScene.ts'

/** A node that is drawn as its own SVG element. */
export interface NodeMark {
  readonly id: DhtId
  readonly at: Point
  readonly radius: number
  readonly status: Standing
  /**
   * The position of the label beside a node that is too small to contain it. Undefined if the label is inside or
   * hidden.
   */
  readonly labelAt: Point | undefined
  /** Whether the identifier fits inside the node's circle. */
  readonly hasLabelInside: boolean
  /** Whether the node takes part in the current event. */
  readonly active: boolean
  readonly selected: boolean
}

/** The label of a node that is not in the current event. */
export interface NameMark {
  readonly id: DhtId
  readonly at: Point
}

/**
 * Lays out all visible nodes. If a canvas draws the ring, returns only the nodes in the event, the nodes on its route,
 * and the selected node with its finger targets.
 */
export function nodeMarks(
  { snapshot, layout, visible, usesCanvas }: RingScene,
  selected: DhtId | undefined,
  inFocus: ReadonlySet<DhtId>,
  passed: ReadonlySet<DhtId>,
  fingers: readonly DhtId[],
  hovered: DhtId | undefined,
): NodeMark[] {
  const count = snapshot.ids.length
  const dense = isRingDense(count)
  const rank = (id: DhtId) => (id === selected || id === hovered ? 0 : inFocus.has(id) ? 1 : 2)
  const special = [...new Set([selected, hovered, ...inFocus, ...passed, ...fingers])].filter(
    (id): id is DhtId => id !== undefined,
  )
  const drawn = new Set(usesCanvas ? special : [...visible.map((i) => snapshot.ids[i] as DhtId), ...special])
  const labels: NameMark[] = []
  const marks = [...drawn]
    .sort((a, b) => rank(a) - rank(b))
    .flatMap((id): NodeMark[] => {
      const index = indexOf(snapshot, id)
      if (index === undefined) return []
      const grown = inFocus.has(id) || id === selected
      const plain = ringNodeRadius(layout, snapshot.ids, index)
      const radius = grown ? grownRadius(plain, dense, layout.zoom) : plain
      // Labels grow with the zoom, but do not shrink below their readable size on a small page.
      const zoom = Math.max(1, layout.zoom)
      const holds = idFitsInsideNode({ ...layout, zoom: layout.zoom / zoom }, plain / zoom, count)
      const named = grown || id === hovered || (usesCanvas && passed.has(id))
      const labelAt =
        !holds && named ? freePlace(layout, id, grownRadius(plain, dense, layout.zoom), labels) : undefined
      return [
        {
          id,
          at: ringPointOf(layout, id),
          radius,
          status: snapshot.statuses[index] as Standing,
          labelAt,
          hasLabelInside: holds,
          active: inFocus.has(id),
          selected: id === selected,
        },
      ]
    })
  // Dots may overlap, so draw the active and selected nodes on top.
  const above = ({ active, selected }: NodeMark) => (dense && (active || selected) ? 1 : 0)
  return marks.sort((a, b) => above(a) - above(b) || a.id - b.id)
}

/**
 * Returns the radius of a node in the current event. A circle grows slightly. A dot grows by half and has a minimum
 * size, so that it is easy to find.
 */
function grownRadius(radius: number, dense: boolean, zoom: number): number {
  if (!dense) return radius * (21 / 18)
  return radius > 9 * zoom ? radius * (21 / 18) : Math.min(9 * zoom, Math.max(6 * zoom, radius * 1.5))
}

/**
 * Places a label beside a node, using the node's enlarged radius so that the label never moves. Returns undefined if
 * another label is there.
 */
function freePlace(layout: RingLayout, id: DhtId, radius: number, taken: NameMark[]): Point | undefined {
  const label = { id, at: ringLabelPosition(layout, id, radius) }
  if (taken.some((other) => ringLabelsOverlap(label, other, layout.zoom))) return undefined
  taken.push(label)
  return label.at
}

/** A node that is about to join, drawn at its future position on the ring. */
export type NewcomerMark = Pick<NodeMark, 'id' | 'at' | 'radius'> & { readonly nameAt: Point }

/** The node gets the size that it will have after joining. */
export function newcomerMark({ snapshot, layout }: RingScene, id: DhtId): NewcomerMark {
  const ids = [...snapshot.ids, id].sort((a, b) => a - b)
  const radius = ringNodeRadius(layout, ids, ids.indexOf(id))
  const at = ringPointOf(layout, id)
  const holds = idFitsInsideNode(layout, radius, ids.length)
  return { id, at, radius, nameAt: holds ? at : ringLabelPosition(layout, id, radius) }
}

/** Returns all labels that are drawn beside their nodes. */
export function namesBeside({
  nodes,
  names,
}: {
  readonly nodes: readonly NodeMark[]
  readonly names: readonly NameMark[]
}): NameMark[] {
  const own = nodes.flatMap(({ id, labelAt }) => (labelAt === undefined ? [] : [{ id, at: labelAt }]))
  return [...own, ...names]
}

/** Places the labels of the remaining nodes where there is space. */
export function nameMarks({ snapshot, layout, labeled }: RingScene, nodes: readonly NodeMark[]): NameMark[] {
  const labels = namesBeside({ nodes, names: [] })
  const dense = isRingDense(snapshot.ids.length)
  return labeled.flatMap((index) => {
    const id = snapshot.ids[index] as DhtId
    const radius = grownRadius(ringNodeRadius(layout, snapshot.ids, index), dense, layout.zoom)
    const mark = { id, at: ringLabelPosition(layout, id, radius) }
    return labels.some((label) => ringLabelsOverlap(label, mark, layout.zoom)) ? [] : [mark]
  })
}
