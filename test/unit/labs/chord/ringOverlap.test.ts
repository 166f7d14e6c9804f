/** @module-tag slow */
import { describe, expect, test } from 'vitest'
import { layOutChordRing } from '../../../../src/labs/chord/layout/ringShapes.ts'
import {
  hasNodeCardsOnBothSides,
  layOutRingWithCards,
  summaryCardWidthBesideRing,
} from '../../../../src/labs/chord/layout/stageLayout.ts'
import { KEY_RANGE_BAND_WIDTH, type RingLayout } from '../../../../src/labs/dht/ring/ringGeometry.ts'
import type { ChordConfig } from '../../../../src/protocols/chord/config.ts'
import { formatChordMessageLabel, formatShortChordMessageLabel } from '../../../../src/protocols/chord/messages.ts'
import { getDisplayedStepDetails } from '../../../../src/scene/frameFocus.ts'
import { distance, pointOnCurve } from '../../../../src/scene/graphics/geometry.ts'
import { MESSAGE_LABEL_DIMENSIONS } from '../../../../src/scene/graphics/messagePlacement.ts'
import { publicScenario, publicScenarioNames, recordedChord } from '../../../support/scenarios.ts'

/** The stage sizes for windows of 1366 x 768 and 1280 x 720. */
const STAGE = { width: 966, height: 456 }
const SMALL_STAGE = { width: 880, height: 408 }
const CARDS_RIGHT_EDGE = 32 + 204
/** The stage size and zoom in presenter mode without the code, at 1920 x 1080 and 1280 x 720. */
const PRESENTER_STAGES = [
  { width: 1871, height: 781, zoom: 2.078 },
  { width: 1279, height: 512, zoom: 1.385 },
]
const CARD_WIDTH = 204
/** The stage in presenter mode at 1920 x 1080, with the code beside the figure. */
const WITH_CODE = { width: 1229, height: 781, zoom: 1.45 }
const TOGGLES = { keys: true, ownership: true, pointers: false, route: true, fingers: false } as const

const names = publicScenarioNames.filter((name) => /^chord-(?!4096|half|64)/.test(name))

describe.each(names)('%s', (name) => {
  const scenario = publicScenario(name)
  const recording = recordedChord(scenario)
  const size = 2 ** (scenario.config as ChordConfig).bits
  const layoutOf = (stage: typeof STAGE) =>
    layOutRingWithCards(stage, size, 1, false, summaryCardWidthBesideRing(stage, size))

  test.each([STAGE, SMALL_STAGE])(
    'no message capsule covers a node, another capsule or the ring, at $width px',
    (stage) => {
      const layout = layoutOf(stage)
      const covered = []
      for (let cursor = 0; cursor <= recording.length; cursor++) {
        const frame = recording.frame(cursor)
        const { messages, nodes } = layOutChordRing(frame, getDisplayedStepDetails(frame), layout, undefined, TOGGLES)
        const boxes = messages
          .filter(({ small }) => !small)
          .map(({ curve, rest, width, label }) => ({
            ...pointOnCurve(curve, rest),
            width,
            label,
          }))
        for (const [i, box] of boxes.entries()) {
          const [w, h] = [box.width / 2, MESSAGE_LABEL_DIMENSIONS.height / 2]
          const isOver = (x: number, y: number, halfWidth: number, halfHeight: number) =>
            Math.abs(x - box.x) < w + halfWidth && Math.abs(y - box.y) < h + halfHeight
          for (const { id, at, radius } of nodes)
            if (isOver(at.x, at.y, radius, radius)) covered.push(`${box.label} over ${id} at step ${cursor}`)
          for (const other of boxes.slice(i + 1))
            if (isOver(other.x, other.y, other.width / 2, h))
              covered.push(`${box.label} over ${other.label} at step ${cursor}`)
          const corners = [-w, w].flatMap((dx) => [-h, h].map((dy) => ({ x: box.x + dx, y: box.y + dy })))
          if (corners.some((corner) => distance(corner, layout.centre) > layout.radius - KEY_RANGE_BAND_WIDTH / 2))
            covered.push(`${box.label} over the ring at step ${cursor}`)
        }
      }
      expect(covered).toEqual([])
    },
  )

  /** Returns the leftmost and rightmost x of all nodes and pointers, for each step. */
  const horizontalExtents = (layout: RingLayout) =>
    Array.from({ length: recording.length + 1 }, (_, cursor) => {
      const frame = recording.frame(cursor)
      const { pointers, nodes } = layOutChordRing(frame, getDisplayedStepDetails(frame), layout, undefined, {
        ...TOGGLES,
        pointers: true,
      })
      const xs = pointers.flatMap(({ path }) =>
        [...(path ?? '').matchAll(/(-?[\d.]+)[ ,](-?[\d.]+)/g)].map(([, x]) => Number(x)),
      )
      const ends = nodes.flatMap(({ at, radius }) => [at.x - radius, at.x + radius])
      return { left: Math.min(...xs, ...ends), right: Math.max(...xs, ...ends) }
    })

  test('the cards cover no pointer or node', () => {
    for (const [cursor, { left }] of horizontalExtents(layoutOf(STAGE)).entries())
      expect(left, `step ${cursor}`).toBeGreaterThan(CARDS_RIGHT_EDGE)
  })

  test.each(PRESENTER_STAGES)(
    'in presenter mode, the cards on both sides cover no pointer or node, at $width px',
    (stage) => {
      const layout = layOutRingWithCards(stage, 2 ** (scenario.config as ChordConfig).bits, stage.zoom, true)
      for (const [cursor, { left, right }] of horizontalExtents(layout).entries()) {
        expect(left, `step ${cursor}`).toBeGreaterThan(32 + CARD_WIDTH * stage.zoom)
        expect(right, `step ${cursor}`).toBeLessThan(stage.width - 64 - CARD_WIDTH * stage.zoom)
      }
    },
  )
})

test('in presenter mode, a shortened message label drops its arguments but keeps its name', () => {
  const recording = recordedChord(publicScenario('chord-fingers-80'))
  const frame = recording.frame(13)
  for (const stage of PRESENTER_STAGES) {
    const layout = layOutRingWithCards(stage, 128, stage.zoom, true)
    const { messages } = layOutChordRing(frame, getDisplayedStepDetails(frame), layout, undefined, TOGGLES)
    expect(messages).toHaveLength(1)
    const { message } = recording.message(messages[0].id)
    expect([formatChordMessageLabel(message), formatShortChordMessageLabel(message)]).toContain(messages[0].label)
    expect(formatChordMessageLabel(message).startsWith(formatShortChordMessageLabel(message))).toBe(true)
  }
})

test('in presenter mode, the ring fills the height between two columns of cards, unless the code is shown', () => {
  for (const stage of PRESENTER_STAGES) {
    expect(hasNodeCardsOnBothSides(stage, stage.zoom, true)).toBe(true)
    expect(hasNodeCardsOnBothSides(stage, stage.zoom, false)).toBe(false)
    const { centre, radius } = layOutRingWithCards(stage, 64, stage.zoom, true)
    expect(centre).toEqual({ x: (stage.width - 32) / 2, y: stage.height / 2 })
    expect(2 * radius).toBeGreaterThan(0.73 * stage.height)
  }
  expect(hasNodeCardsOnBothSides(WITH_CODE, WITH_CODE.zoom, true)).toBe(false)
})
