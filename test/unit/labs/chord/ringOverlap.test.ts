/** @module-tag slow */

import { describe, expect, test } from 'vitest'
import { samplePointsOnCurve } from '../../../../src/labs/chord/layout/captionPlacement.ts'
import { squareAroundRingNode } from '../../../../src/labs/chord/layout/nodeShapes.ts'
import { KEY_RANGE_BAND_WIDTH } from '../../../../src/labs/dht/ring/ringSizes.ts'
import { formatChordMessageLabel, formatShortChordMessageLabel } from '../../../../src/protocols/chord/messages.ts'
import { isPointInBounds, viewportBounds } from '../../../../src/scene/graphics/camera.ts'
import {
  distance,
  overlapArea,
  type PixelRect,
  pointOnCurve,
  rectContains,
  rectsOverlap,
} from '../../../../src/scene/graphics/geometry.ts'
import { messageRect } from '../../../../src/scene/graphics/messagePlacement.ts'
import { publicScenarioNames } from '../../../support/scenarios.ts'
import { BOXES, openChordStage } from './stage.ts'

const names = publicScenarioNames.filter((name) => /^chord-(?!4096|half)/.test(name))

const cornersOf = ({ x, y, width, height }: PixelRect) =>
  [x, x + width].flatMap((cornerX) => [y, y + height].map((cornerY) => ({ x: cornerX, y: cornerY })))

describe.each(Object.entries(BOXES))('in the %s box', (boxName, box) => {
  test.each(names)('no text of %s covers another mark, leaves the ring’s area or is under 13 px', (name) => {
    const { ring, space, recording, shapesAt } = openChordStage(name, box)
    const problems: string[] = []
    for (let step = 0; step <= recording.length; step++) {
      const { captions, messages, nodes, pointers, fingers } = shapesAt(step)
      const report = (problem: string) => problems.push(`step ${step}: ${problem}`)
      const capsules = messages
        .filter(({ small }) => !small)
        .map((message) => ({
          text: message.label,
          rect: messageRect(message, 0, pointOnCurve(message.curve, message.rest)),
        }))
      const texts = [...capsules, ...captions]
      for (const [i, { text, rect }] of texts.entries()) {
        for (const node of nodes) if (rectsOverlap(rect, squareAroundRingNode(node))) report(`${text} over ${node.id}`)
        for (const other of texts.slice(i + 1)) if (rectsOverlap(rect, other.rect)) report(`${text} over ${other.text}`)
        if (!cornersOf(rect).every((corner) => isPointInBounds(ring.bounds, corner))) report(`${text} is cut off`)
      }
      // The ring of a phone is too small to keep every message inside it.
      for (const { text, rect } of boxName === 'phone' ? [] : capsules)
        if (cornersOf(rect).some((at) => distance(at, ring.centre) > ring.radius - KEY_RANGE_BAND_WIDTH / 2))
          report(`${text} over the ring`)
      const arrows = [...messages, ...fingers].flatMap(({ curve }) => samplePointsOnCurve(curve))
      for (const { text, rect, size, isOnLine } of captions) {
        if (size * space.zoom < 13 - 1e-9) report(`${text} is too small`)
        if (!isOnLine && arrows.some((point) => rectContains(rect, point))) report(`an arrow crosses ${text}`)
      }
      for (const { name, points } of pointers)
        if (!points.every((point) => isPointInBounds(ring.bounds, point))) report(`${name} is cut off`)
    }
    expect(problems).toEqual([])
  })

  test.each(['chord-join-50', 'chord-lookup-54'])(
    'the cards or the panel of %s lie outside the ring’s area',
    (name) => {
      const { ring, space, aside, textSpace } = openChordStage(name, box)
      const { left, top, right, bottom } = ring.bounds
      const area = { x: left, y: top, width: right - left, height: bottom - top }
      const factor = space.zoom / textSpace.zoom
      const inTextSpace = Object.fromEntries(Object.entries(area).map(([name, length]) => [name, factor * length]))
      expect(overlapArea(aside, inTextSpace)).toBeCloseTo(0)
      expect(cornersOf(aside).every((corner) => isPointInBounds(viewportBounds(textSpace), corner))).toBe(true)
    },
  )

  test('a shortened message label drops its arguments but keeps its name', () => {
    const { recording, shapesAt } = openChordStage('chord-fingers-80', box)
    const [{ id, label }] = shapesAt(13).messages
    const { message } = recording.message(id)
    expect([formatChordMessageLabel(message), formatShortChordMessageLabel(message)]).toContain(label)
  })
})

test('in presenter mode, the ring fills most of the height', () => {
  const { ring, space } = openChordStage('chord-join-50', BOXES.presenter)
  expect(2 * ring.radius * space.zoom).toBeGreaterThan(0.8 * BOXES.presenter.height)
})
