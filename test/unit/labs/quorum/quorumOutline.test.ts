import fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { findConsecutiveIndexRanges, layOutQuorumOutline } from '../../../../src/labs/quorum/layout/quorumOutline.ts'
import { layOutQuorumStage } from '../../../../src/labs/quorum/layout/stageLayout.ts'

const names = ['a', 'b', 'c', 'd', 'e']
const layout = layOutQuorumStage(
  { replicas: names, order: names, others: [], top: [], bottom: [], hasNotes: false, sides: [], isPartitioned: false },
  1008,
  390,
  1,
)
const row = [...layout.positions.values()]

/** Returns the corners of an outline, which are the control points of its path. */
function corners(path: string): [number, number][] {
  return [...path.matchAll(/Q([\d.-]+) ([\d.-]+)/g)].map(([, x, y]) => [Number(x), Number(y)])
}

/** Returns whether a point is inside a polygon. */
function isInside([x, y]: [number, number], polygon: readonly [number, number][]): boolean {
  let inside = false
  polygon.forEach(([x1, y1], i) => {
    const [x2, y2] = polygon[(i + 1) % polygon.length] as [number, number]
    if (y1 > y !== y2 > y && x < ((x2 - x1) * (y - y1)) / (y2 - y1) + x1) inside = !inside
  })
  return inside
}

describe('the outline of a quorum', () => {
  test('encloses exactly its members, for any set of members', () => {
    fc.assert(
      fc.property(fc.constantFrom('write', 'read'), fc.integer({ min: 1, max: 31 }), (kind, bits) => {
        const isMember = (i: number) => ((bits >> i) & 1) === 1
        const outline = layOutQuorumOutline(kind, row, isMember, layout)
        const polygon = corners(outline?.path ?? '')
        row.forEach(({ x, y }, i) => {
          // Check the whole circle: its center, top and bottom.
          for (const dy of [0, -layout.radius, layout.radius])
            expect(isInside([x, y + dy], polygon), `${kind} ${bits} at ${i}`).toBe(isMember(i))
        })
      }),
    )
  })

  test('is absent for an empty quorum', () => {
    expect(layOutQuorumOutline('write', row, () => false, layout)).toBeUndefined()
  })

  test('the write and read outlines of the same replicas do not coincide', () => {
    const [write, read] = (['write', 'read'] as const).map((kind) => layOutQuorumOutline(kind, row, () => true, layout))
    expect(write?.top).not.toBe(read?.top)
    expect(write?.bottom).not.toBe(read?.bottom)
    expect(write?.left).not.toBe(read?.left)
  })

  test('adjacent members are grouped into ranges', () => {
    expect(findConsecutiveIndexRanges(6, (i) => [0, 1, 3, 5].includes(i))).toEqual([
      [0, 1],
      [3, 3],
      [5, 5],
    ])
  })
})
