import { expect, test } from 'vitest'
import { findFreeYPositionInsideRing } from '../../../../src/labs/chord/layout/placeRingNote.ts'
import type { ChordRingShapes } from '../../../../src/labs/chord/layout/ringShapes.ts'

const scene = { layout: { centre: { x: 0, y: 0 }, radius: 150, zoom: 1 } }
const placeAmong = (messages: readonly object[]) =>
  findFreeYPositionInsideRing({ scene, pointers: [], route: [], fingers: [], messages } as unknown as ChordRingShapes)

test('the note avoids the label of a message whose arrow does not cross it', () => {
  const curve = { from: { x: -100, y: -20 }, control: { x: -100, y: 15 }, to: { x: -100, y: 50 } }
  expect(placeAmong([{ curve, rest: 0.5, width: 20 }])).toBe(0)
  expect(placeAmong([{ curve, rest: 0.5, width: 112 }])).toBe(-45)
})
