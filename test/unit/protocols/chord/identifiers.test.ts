import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { findKeyOwner, inHalfOpenInterval, inOpenInterval } from '../../../../src/protocols/dht/identifiers.ts'

const SIZE = 16

/** Returns the identifiers from `a` (exclusive) clockwise to `b` (inclusive). */
function walkClockwise(a: number, b: number): number[] {
  const visited: number[] = []
  for (let at = (a + 1) % SIZE; ; at = (at + 1) % SIZE) {
    visited.push(at)
    if (at === b) return visited
  }
}

const circle = Array.from({ length: SIZE }, (_, i) => i)
const triples = circle.flatMap((x) => circle.flatMap((a) => circle.map((b) => [x, a, b] as const)))

describe('intervals of the identifier circle', () => {
  test(`(a, b) contains the identifiers clockwise from a to b without both ends, for all ${SIZE}³ triples`, () => {
    for (const [x, a, b] of triples) {
      expect(inOpenInterval(x, a, b), `${x} in (${a}, ${b})`).toBe(walkClockwise(a, b).slice(0, -1).includes(x))
    }
  })

  test(`(a, b] contains the identifiers clockwise after a up to and including b, for all ${SIZE}³ triples`, () => {
    for (const [x, a, b] of triples) {
      expect(inHalfOpenInterval(x, a, b), `${x} in (${a}, ${b}]`).toBe(walkClockwise(a, b).includes(x))
    }
  })

  test('the intervals match the slides: 44 ∉ (50, 58), 50 ∈ (44, 58), 37 ∈ (35, 44], 62 ∈ (58, 4]', () => {
    expect([
      inOpenInterval(44, 50, 58),
      inOpenInterval(50, 44, 58),
      inHalfOpenInterval(37, 35, 44),
      inHalfOpenInterval(62, 58, 4),
    ]).toEqual([false, true, true, true])
  })
})

describe('the owner of a key (D2, CS162 slide 9)', () => {
  test('is the first node at or after the key, going clockwise', async () => {
    const rings = fc.uniqueArray(fc.nat({ max: SIZE - 1 }), { minLength: 1, maxLength: SIZE })
    await fc.assert(
      fc.property(rings, (nodes) => {
        const sorted = [...nodes].sort((a, b) => a - b)
        for (const key of circle) {
          const first = [key, ...walkClockwise(key, (key + SIZE - 1) % SIZE)].find((at) => nodes.includes(at))
          expect(findKeyOwner(key, sorted)).toBe(first)
        }
      }),
    )
  })

  test('is undefined in an empty ring', () => {
    expect(findKeyOwner(3, [])).toBeUndefined()
  })

  test('is correct at both ends of the largest circle, which has 2³² identifiers', () => {
    const top = 2 ** 32 - 1
    expect([findKeyOwner(top, [5, top]), findKeyOwner(top, [5, 10]), findKeyOwner(0, [5, top])]).toEqual([top, 5, 5])
    expect([inOpenInterval(0, top, 1), inOpenInterval(top, 5, 0), inHalfOpenInterval(top, top - 1, 3)]).toEqual([
      true,
      true,
      true,
    ])
  })
})
