import { describe, expect, test } from 'vitest'
import type { Recording } from '../../../src/engine/record/recording.ts'
import { listDhtNodesForTimeline } from '../../../src/labs/dht/lanes.ts'
import { getLoadedProtocol } from '../../../src/narration/registry.ts'
import { chooseVisibleLanes } from '../../../src/scene/timeline/laneFolding.ts'
import {
  classifyMessageAsPastNowOrFuture,
  findDiagramHoverTarget,
  laneYPositions,
  layOutSpaceTimeDiagram,
  messagesInStepRange,
  pointOnMessageArrow,
} from '../../../src/scene/timeline/spaceTimeLayout.ts'
import { createStepAxis } from '../../../src/scene/timeline/stepAxis.ts'
import { layOutTimelineRows } from '../../../src/scene/timeline/timelineRows.ts'
import { findViolationRanges } from '../../../src/scene/timeline/violationRanges.ts'
import { chordScenario, type Document, publicText, read, recorded, recordedChord } from '../../support/scenarios.ts'

const LANES = [15, 20, 32, 35, 44, 50, 58]
const LANE_SPACE = { lanes: 7, hideIdle: false }
const BAND = { top: 18, bottom: 106 }
const MEMBERS = { laneState: () => 'member' as const }

/** Records a built-in scenario to its end, with extra actions. */
function record(name: string, ...actions: Document[]): Recording<unknown> {
  const document = JSON.parse(publicText(name)) as { actions: Document[] }
  return recorded(getLoadedProtocol('chord'), read({ ...document, actions: [...document.actions, ...actions] }))
}

function layOut(recording: Recording<unknown>, first = 0, last = recording.length, lanes = LANES) {
  const axis = createStepAxis({ first, last }, 1064)
  const extent = { recorded: recording.length, isRecording: false }
  return layOutSpaceTimeDiagram(recording, extent, lanes, axis, BAND, MEMBERS)
}

const join = record('chord-join-50')

describe('the lanes', () => {
  test('are inside their band and aligned to half pixels', () => {
    for (let count = 1; count <= 7; count++) {
      const heights = laneYPositions(count, BAND)
      expect(heights).toHaveLength(count)
      for (const y of heights) {
        expect(y % 1).toBe(0.5)
        expect(y).toBeGreaterThanOrEqual(BAND.top)
        expect(y).toBeLessThanOrEqual(BAND.bottom + 0.5)
      }
    }
  })

  test('five lanes have the positions given in the design', () => {
    expect(laneYPositions(5, { top: 18, bottom: 109 })).toEqual([25.5, 44.5, 63.5, 82.5, 101.5])
  })

  test('a node is marked as down from its crash to its recovery', () => {
    const recording = record('chord-join-50', { do: 'crash', node: 8 }, { do: 'recover', node: 8 })
    const [crash, recovery] = recording.steps.filter(({ kind }) => kind === 'crash' || kind === 'recover')
    const axis = createStepAxis({ first: 0, last: recording.length }, 1064)
    const { lanes, events } = layOutSpaceTimeDiagram(
      recording,
      { recorded: recording.length, isRecording: false },
      [8, ...LANES],
      axis,
      BAND,
      { laneState: (frame, address) => (frame.status(address) === 'crashed' ? 'down' : 'member') },
    )
    expect(lanes[0]?.stretches).toMatchObject([{ state: 'down', from: crash?.index, to: recovery?.index }])
    expect(lanes[1]?.stretches).toEqual([])
    expect(events.find(({ step }) => step === crash?.index)?.glyph).toBe('cross')
  })
})

describe('collapsing lanes', () => {
  const window = { first: 0, last: join.length }

  test('keeps all lanes if there is enough space', () => {
    const shown = chooseVisibleLanes(undefined, LANES, join, window, 8, LANE_SPACE)
    expect(shown).toEqual({ addresses: LANES, folded: 0, foldedAreIdle: true })
  })

  test('keeps the receiver of a dropped message, so that the loss is drawn', () => {
    const [{ id }] = join.inFlightAt(3)
    const run = record('chord-join-50', { do: 'drop', message: id, at_step: 3 })
    const all = listDhtNodesForTimeline(run, run.length)
    const whole = { first: 0, last: run.length }
    const { addresses } = chooseVisibleLanes(undefined, all, run, whole, 4, { ...LANE_SPACE, hideIdle: true })
    const { messages } = layOut(run, 0, run.length, [...addresses] as number[])
    expect(messages.filter(({ lost }) => lost)).toMatchObject([{ id }])
  })

  test('collapses idle nodes first', () => {
    const all = [4, 8, ...LANES]
    const shown = chooseVisibleLanes(undefined, all, join, window, 8, LANE_SPACE)
    expect(shown).toEqual({ addresses: LANES, folded: 2, foldedAreIdle: true })
  })

  test('keeps the nodes that are active nearest to the cursor, in their original order', () => {
    const shown = chooseVisibleLanes(undefined, LANES, join, window, 14, { ...LANE_SPACE, lanes: 3 })
    expect(shown).toEqual({ addresses: [44, 50, 58], folded: 4, foldedAreIdle: false })
  })

  test('keeps the same lanes as long as they show the current steps', () => {
    const space = { ...LANE_SPACE, lanes: 4 }
    let shown = chooseVisibleLanes(undefined, LANES, join, window, 0, space)
    let changes = 0
    for (let cursor = 1; cursor <= join.length; cursor++) {
      const next = chooseVisibleLanes(shown, LANES, join, window, cursor, space)
      const present = join.step(cursor)?.node
      expect(next.addresses).toContain(present)
      expect(chooseVisibleLanes(next, LANES, join, window, cursor, space)).toBe(next)
      if (next !== shown) changes++
      shown = next
    }
    expect(changes).toBeLessThan(join.length / 3)
  })

  test('keeps the same lanes throughout if only a few nodes have relevant events', () => {
    const space = { lanes: 3, hideIdle: false, nodesWithContent: new Set([44, 58]) }
    const first = chooseVisibleLanes(undefined, LANES, join, window, 0, space)
    expect(first.addresses).toEqual(expect.arrayContaining([44, 58]))
    for (let cursor = 1; cursor <= join.length; cursor++)
      expect(chooseVisibleLanes(first, LANES, join, window, cursor, space)).toBe(first)
  })

  test('hides idle nodes if there is little height', () => {
    const shown = chooseVisibleLanes(undefined, [4, 8, 44, 50, 58], join, { first: 8, last: 16 }, 8, {
      lanes: 5,
      hideIdle: true,
    })
    expect(shown.addresses).toEqual([44, 50, 58])
  })
})

describe('the markers', () => {
  const layout = layOut(join)

  test('every event is on the lane of its node', () => {
    expect(layout.events).toHaveLength(16)
    for (const event of layout.events) {
      const lane = layout.lanes.find(({ address }) => address === join.step(event.step)?.node)
      expect(event.y).toBe(lane?.y)
    }
  })

  test('an event’s symbol shows its kind and whether it changed the state', () => {
    const glyphs = layout.events.map(({ glyph, changed }) => (changed ? `${glyph}!` : glyph))
    expect(glyphs.slice(0, 8)).toEqual(['ring', 'dot', 'dot', 'dot', 'dot', 'dot', 'dot!', 'ring'])
  })

  test('a pending request does not count as a state change', () => {
    const config = { variant: 'paper', successors: 3, routing: 'finger' }
    const lookup = recordedChord(chordScenario([{ do: 'lookup', from: 4, key: 37 }], { config }))
    const nodes = lookup.addressesAt(0)
    const { events } = layOut(lookup, 0, lookup.length, nodes as number[])
    expect(lookup.steps.some((step) => step.before !== step.after)).toBe(true)
    expect(events.filter(({ changed }) => changed)).toEqual([])
  })

  test('a message’s line goes from its send event to its arrival', () => {
    const mark = layout.messages.find(({ id }) => id === 1)
    if (mark === undefined) throw new Error('the first message is not drawn')
    expect(mark.from).toEqual({ x: 66.5, y: layout.lanes[5]?.y })
    expect(mark.to).toEqual({ x: 133, y: layout.lanes[0]?.y })
    expect(pointOnMessageArrow(mark, 99.75).y).toBeCloseTo((mark.from.y + mark.to.y) / 2)
  })

  test('a message is in the future, in flight or in the past, depending on the cursor', () => {
    const mark = layout.messages.find(({ sentStep }) => sentStep === 10)
    expect([9, 10, 11].map((cursor) => mark && classifyMessageAsPastNowOrFuture(mark, cursor))).toEqual([
      'future',
      'now',
      'past',
    ])
  })

  test('all messages are within the axis', () => {
    for (const { from, to } of layout.messages) {
      for (const { x } of [from, to]) {
        expect(x).toBeGreaterThanOrEqual(0)
        expect(x).toBeLessThanOrEqual(1064)
      }
    }
  })

  test('messages between hidden lanes are omitted', () => {
    const some = layOut(join, 0, 16, [50, 58])
    expect(some.messages.map(({ sentStep }) => sentStep)).toEqual([8, 9, 10, 11])
  })

  test('closely spaced steps are drawn smaller', () => {
    expect(layout.scale).toBe(1)
    const axis = createStepAxis({ first: 0, last: 100 }, 600)
    const extent = { recorded: join.length, isRecording: false }
    expect(layOutSpaceTimeDiagram(join, extent, LANES, axis, BAND, MEMBERS).scale).toBeLessThan(1)
  })
})

describe('a message that does not arrive', () => {
  test('ends in a cross at the step that drops it', () => {
    const lost = record('chord-lost-notify')
    const drop = lost.steps.find(({ kind }) => kind === 'drop')
    const { messages } = layOut(lost)
    const mark = messages.find(({ id }) => id === 9)
    expect(mark).toMatchObject({ lost: true, endStep: drop?.index })
    expect(mark?.to.x).toBeCloseTo(((drop?.index ?? 0) * 1064) / lost.length)
  })

  test('is not shown as lost until the recording reaches that step', () => {
    const lost = record('chord-lost-notify')
    const axis = createStepAxis({ first: 0, last: 10 }, 1064)
    const layout = layOutSpaceTimeDiagram(lost, { recorded: 10, isRecording: true }, LANES, axis, BAND, MEMBERS)
    expect(layout.messages.find(({ id }) => id === 9)).toMatchObject({ lost: false, endStep: Infinity })
  })
})

describe('a window of a trace', () => {
  test('includes the messages that were in flight at its start', () => {
    expect(messagesInStepRange(join, { first: 3, last: 5 }).map(({ sentStep }) => sentStep)).toEqual([3, 4, 5])
    const long = record('chord-join-50', { do: 'maintain', rounds: 1 })
    for (let first = 0; first < long.length; first++) {
      const expected = long.messages.filter(
        ({ sentStep, endStep }) => sentStep <= first + 2 && (endStep > first || sentStep >= first),
      )
      expect(messagesInStepRange(long, { first, last: first + 2 })).toEqual(expected)
    }
  })
})

describe('the marker under the pointer', () => {
  const layout = layOut(join)

  test('is an event in preference to a message line', () => {
    const event = layout.events[4] ?? { x: 0, y: 0, step: 0 }
    expect(findDiagramHoverTarget(layout, { x: event.x + 2, y: event.y + 2 }, 9)).toEqual({ event: event.step })
  })

  test('is the nearest message line if no event is near', () => {
    const mark = layout.messages[0]
    if (mark === undefined) throw new Error('there is no message')
    const middle = pointOnMessageArrow(mark, (mark.from.x + mark.to.x) / 2)
    expect(findDiagramHoverTarget(layout, { ...middle, y: middle.y + 3 }, 9)).toEqual({ message: mark.id })
  })

  test('is undefined in an empty area', () => {
    expect(findDiagramHoverTarget(layout, { x: 1000, y: 25 }, 9)).toBeUndefined()
  })
})

test('an invariant is marked at the steps where it is violated', () => {
  const recording = record('chord-join-50', { do: 'crash', node: 35 })
  const { properties } = getLoadedProtocol('chord').suite
  const crash = recording.steps.find(({ kind }) => kind === 'crash')?.index ?? 0
  expect(findViolationRanges(join, properties, { first: 0, last: join.length }, {})).toEqual([])
  expect(findViolationRanges(recording, properties, { first: 0, last: recording.length }, {})).toEqual([
    { from: crash, to: recording.length },
  ])
})

/** The offset at which the scrubber places its labels. */
const LABELS_BELOW_TRACK = 11

describe('the rows of the timeline', () => {
  test('are stacked without overlap in every configuration', () => {
    for (const height of [128, 176, 240]) {
      for (const overview of [false, true]) {
        const { lanes, overviewY, trackY, dragAreaTop } = layOutTimelineRows({
          height,
          overview,
          hint: height > 150,
          scrubberOnly: false,
          touch: false,
        })
        expect(lanes.top).toBeLessThan(lanes.bottom)
        expect(lanes.bottom).toBeLessThan(dragAreaTop)
        // Both rows have labels that are 13 px high.
        if (overview) expect(lanes.bottom + 12).toBeLessThan(overviewY)
        expect(overviewY).toBeLessThan(trackY)
        expect(trackY + 38).toBeLessThan(height)
      }
    }
  })

  test('leave space for touch-sized labels below the track, even in a short timeline', () => {
    for (const height of [136, 160, 176]) {
      const { trackY } = layOutTimelineRows({ height, overview: false, hint: false, scrubberOnly: false, touch: true })
      expect(height - (trackY + LABELS_BELOW_TRACK)).toBeGreaterThanOrEqual(38)
    }
  })
})
