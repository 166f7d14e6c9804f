import { describe, expect, it } from 'vitest'
import type { MessageRecord } from '../../../src/engine/record/step.ts'
import { rectCenteredAt, rectsOverlap } from '../../../src/scene/graphics/geometry.ts'
import {
  candidatePositionsAlongPaths,
  getMessageRectBetweenSteps,
  type MessageWithCandidatePositions,
  placeMessages,
} from '../../../src/scene/graphics/messagePlacement.ts'
import type { MessageEmphasis } from '../../../src/scene/visibleMessages.ts'

const LINE = { from: { x: 0, y: 0 }, control: { x: 200, y: 0 }, to: { x: 400, y: 0 } }
const WALL = rectCenteredAt({ x: 200, y: 0 }, 400)

const route = (
  id: number,
  tone: MessageEmphasis,
  changes: Partial<MessageWithCandidatePositions> = {},
): MessageWithCandidatePositions => ({
  record: { id } as MessageRecord,
  look: { tone, arrives: false, sentNow: false, lostAtReceiver: false },
  label: 'ping',
  candidates: () => candidatePositionsAlongPaths([LINE]),
  ...changes,
})

describe('placeMessages', () => {
  it('gives the most important message the middle of the path and draws it last', () => {
    const messages = placeMessages([route(1, 'waiting'), route(2, 'told')])
    expect(messages).toMatchObject([
      { id: 1, rest: 0.34, small: false },
      { id: 2, rest: 0.5, small: false },
    ])
  })

  it('draws messages beyond the label limit as dots beside the capsules', () => {
    const messages = placeMessages([route(1, 'told'), route(2, 'next')], { maxLabels: 1 })
    expect(messages.map(({ small }) => small)).toEqual([true, false])
    const [dot, capsule] = messages.map((message) => getMessageRectBetweenSteps(message))
    expect(dot && capsule && rectsOverlap(dot, capsule)).toBe(false)
  })

  it('turns a blocked capsule into a dot, unless it may overlap or the obstacle has a weight', () => {
    expect(placeMessages([route(1, 'told')], { obstacles: [WALL] })).toMatchObject([{ small: true }])
    expect(placeMessages([route(1, 'told', { mayOverlap: true })], { obstacles: [WALL] })).toMatchObject([
      { small: false },
    ])
    expect(placeMessages([route(1, 'told')], { obstacles: [{ ...WALL, weight: 1 }] })).toMatchObject([{ small: false }])
  })

  it('keeps capsules inside the area, and truncates long labels', () => {
    const messages = placeMessages([route(1, 'told', { label: 'heartbeat' })], {
      area: { right: 190 },
      maxLabelLength: 5,
    })
    expect(messages).toMatchObject([{ label: 'hear…', rest: 0.34 }])
  })
})
