/** @module-tag slow */
import { describe, expect, test } from 'vitest'
import { DRAG_ARROW_REACH } from '../../../../src/labs/quorum/layout/quorumRegions.ts'
import type { QuorumShapes } from '../../../../src/labs/quorum/layout/quorumShapes.ts'
import { divideQuorumStage } from '../../../../src/labs/quorum/layout/stageAreas.ts'
import { layOutQuorumStage, replicaCellOf } from '../../../../src/labs/quorum/layout/stageLayout.ts'
import {
  displayedOperationsAt,
  latestVersionsOfKey,
  replicaFreshnessOf,
} from '../../../../src/labs/quorum/model/displayedOperations.ts'
import { estimateTextWidth } from '../../../../src/scene/graphics/fitText.ts'
import { ORIGIN_POINT, overlapArea, type PixelRect, rectCenteredAt } from '../../../../src/scene/graphics/geometry.ts'
import { messageRect } from '../../../../src/scene/graphics/messagePlacement.ts'
import { pointOnTravelPath } from '../../../../src/scene/graphics/travelPath.ts'
import { publicScenario, publicScenarioNames } from '../../../support/scenarios.ts'
import { get, put, quorumScenario, recordedQuorum } from '../../protocols/quorum/support.ts'
import {
  isInsideRegion,
  layOutQuorumFrame,
  participantsNamed,
  QUORUM_FIGURE_SIZES,
  recordQuorumRun,
} from './support.ts'

const quorumNames = publicScenarioNames.filter((name) => name.startsWith('quorum-'))

const at = (name: string, cursor: number) => {
  const scenario = publicScenario(name)
  return { scenario, frame: recordedQuorum(scenario).frame(cursor) }
}

describe('the put and the get in the figure', () => {
  test('with W = R = 3, after the second reply, the figure shows the quorums, replica ages and arrows', () => {
    const shapes = recordQuorumRun('quorum-put-at-3-get-at-3').draw(28)
    expect(shapes.regions).toMatchObject([
      { kind: 'write', members: ['N1', 'N2', 'N3'], label: 'Write quorum, W = 3' },
      { kind: 'read', members: ['N5', 'N4', 'N3'], label: 'Read quorum, R = 3' },
    ])
    expect(shapes.overlaps).toMatchObject([{ names: ['N3'] }])
    expect(shapes.replicas.map(({ name, lines, look, age, status }) => [name, ...lines, look, age, status])).toEqual([
      ['N1', 'v2', 'value', 'current', 'new value'],
      ['N2', 'v2', 'down', 'current', 'crashed after write'],
      ['N3', 'v2', 'value', 'current', 'in both quorums'],
      ['N4', 'v1', 'value', 'old', 'old value'],
      ['N5', 'NIL', 'nil', 'missing', 'no value'],
    ])
    expect(shapes.pastMessages.map(({ name, tone, label }) => [name, tone, label?.text])).toEqual([
      ['write N1', 'plain', undefined],
      ['write N2', 'plain', undefined],
      ['write N3', 'plain', undefined],
      ['write N4', 'lost', 'message lost'],
      ['write N5', 'lost', undefined],
      ['read N4', 'response', 'v1'],
      ['read N5', 'response', 'NIL'],
    ])
    // The get is pending, and the response with the new value has not arrived yet.
    expect(shapes.pastMessages.filter(({ isResult }) => isResult)).toEqual([])
    expect(shapes.messages.map(({ label, tone }) => [label, tone])).toEqual([['v2', 'next']])
    expect(shapes.cards.map(({ name, call, status, active }) => [name, call, status, active])).toEqual([
      ['writer', 'put(k14, v2)', '→ ok', false],
      ['reader', 'get(k14)', '2 of 3 responses', true],
    ])
  })

  test('once the get returns, the response with the new value says why it was chosen', () => {
    const { draw, recording } = recordQuorumRun('quorum-put-at-3-get-at-3')
    const notesAt = (step) => draw(step).pastMessages.flatMap(({ name, note }) => (note ? `${name}: ${note.text}` : []))
    expect([28, recording.length].map(notesAt)).toEqual([[], ['read N3: newest wins']])
  })

  test('on request, the acks that have arrived stay visible, with or without their latency', () => {
    const { scenario, recording } = recordQuorumRun('quorum-put-k14')
    const labelsWith = (toggles) =>
      layOutQuorumFrame(scenario, recording.frame(8), undefined, toggles).pastMessages.map(({ label }) => label?.text)
    expect(labelsWith({ acks: true })).toEqual(['✓ ack', 'write refused', '✓ ack'])
    expect(labelsWith({ latency: true })).toEqual(['20 ms', 'write refused', '20 ms'])
  })

  test.each([
    ['quorum-cap-stock', 'Not available'],
    ['quorum-cap-views', 'Not consistent'],
  ])('on request, a read of %s is labeled “%s”', (name, label) => {
    const { scenario, recording } = recordQuorumRun(name)
    const labelsWith = (cap: boolean) =>
      recording.steps.flatMap(({ index }) =>
        layOutQuorumFrame(scenario, recording.frame(index), undefined, { cap }).cards.flatMap(
          ({ sacrifice }) => sacrifice ?? [],
        ),
      )
    expect([...new Set(labelsWith(true))]).toEqual([label])
    expect(labelsWith(false)).toEqual([])
  })

  test('the step that changes a replica shows the old and the new value', () => {
    const changed = recordQuorumRun('quorum-put-k14')
      .draw(3)
      .replicas.filter(({ changed }) => changed)
    expect(changed.map(({ name, before, lines }) => [name, before, ...lines])).toEqual([['N1', 'NIL', 'V14']])
  })

  test.each([12, 13, 18])('at step %i, only the response with the new value is emphasized', (step) => {
    const { pastMessages } = recordQuorumRun('quorum-put-k14').draw(step)
    expect(pastMessages.filter(({ isResult }) => isResult).map(({ label }) => label?.text)).toEqual(['V14'])
  })

  test('a refusal is shown first at the replica and later on its arrow', () => {
    const { draw } = recordQuorumRun('quorum-put-k14')
    expect(draw(1).replicas.filter(({ statusTone }) => statusTone === 'failed')).toMatchObject([{ name: 'N3' }])
    expect(draw(8).pastMessages.map(({ tone, label }) => [tone, label?.text])).toEqual([
      ['plain', undefined],
      ['refused', 'write refused'],
      ['plain', undefined],
    ])
  })

  test('the write quorum grows by one replica for each acknowledgment', () => {
    const { draw } = recordQuorumRun('quorum-put-k14')
    const members = [2, 3, 4, 5, 6, 7, 8].map((cursor) => draw(cursor).regions[0].members.join())
    expect([...new Set(members)]).toEqual(['', 'N1', 'N1,N4'])
    const { regions, layout } = draw(8)
    expect(layout.row.filter((name) => isInsideRegion(layout.positions.get(name), regions[0].earlierPath))).toEqual([
      'N1',
    ])
  })

  test('a node that does not store the key is drawn only on request, or if it takes part in the run', () => {
    const { scenario, frame } = at('quorum-put-k14', 8)
    expect(layOutQuorumFrame(scenario, frame).layout.row).toEqual(['N1', 'N3', 'N4'])
    expect(layOutQuorumFrame(scenario, frame, undefined, { others: true }).layout.row).toContain('N2')
    expect(recordQuorumRun('quorum-sloppy').draw(0).layout.row).toContain('d')
  })

  test('a client that puts and gets has one card for each operation', () => {
    const own = quorumScenario([put('V14'), get(undefined, { client: 'writer', at_ms: 100 })])
    const recording = recordedQuorum(own)
    const { cards, regions } = layOutQuorumFrame(own, recording.frame(recording.length))
    expect(cards).toMatchObject([
      { name: 'writer', kind: 'write', outcome: 'ok', isSecondary: true },
      { name: 'writer', kind: 'read', outcome: 'V14', isSecondary: false },
    ])
    expect(regions).toHaveLength(2)
  })

  test.each([
    ['sets', ({ regions, overlaps }) => regions.length + overlaps.length],
    ['overlap', ({ overlaps }) => overlaps.length],
    ['messages', ({ messages }) => messages.length],
    ['ways', ({ pastMessages }) => pastMessages.length],
    ['status', ({ replicas }) => replicas.filter(({ status }) => status).length],
    ['results', ({ cards }) => cards.filter(({ status }) => status).length],
    ['captions', ({ rowCaption }) => (rowCaption ? 1 : 0)],
  ] as [string, (shapes: QuorumShapes) => number][])('the toggle %s hides its marks', (name, count) => {
    const { scenario, frame } = at('quorum-put-at-3-get-at-3', 28)
    const isDrawn = (on: boolean) => count(layOutQuorumFrame(scenario, frame, undefined, { [name]: on })) > 0
    expect([isDrawn(true), isDrawn(false)]).toEqual([true, false])
  })

  test('an idle client tells what it needs if it is alone in its row, and otherwise only that it is idle', () => {
    expect(recordQuorumRun('quorum-put-k14').draw(0).cards).toMatchObject([
      { call: 'put()', status: 'needs 2 acks' },
      { call: 'get()', status: 'needs 2 responses' },
    ])
    const { cards } = recordQuorumRun('quorum-siblings').draw(0)
    expect(cards.map(({ name }) => name)).toEqual(['alice', 'bob', 'carol'])
    expect(cards.map(({ call, status }) => call + status)).toEqual(['idle', 'idle', 'idle'])
  })

  test('with clock skew, the timestamps show why the replicas discard a write', () => {
    const { scenario, recording, draw } = recordQuorumRun('quorum-lost-update')
    const { cards, replicas } = draw(recording.length)
    expect(cards.map(({ detail }) => detail)).toEqual([
      'timestamp −480 ms, clock is 500 ms behind',
      'timestamp 0 ms',
      '',
    ])
    expect(replicas[0]).toMatchObject({ status: 'discarded the write', note: { text: 'timestamp 0 ms' } })
    const hidden = layOutQuorumFrame(scenario, recording.frame(recording.length), undefined, { versions: false })
    expect([hidden.cards[0].detail, hidden.replicas[0].note]).toEqual(['', undefined])
  })

  test('a fallback node shows its hint, and later the path on which it delivered the hint', () => {
    const { recording, draw } = recordQuorumRun('quorum-sloppy')
    const handedOff = recording.messages.find(({ message }) => message.kind === 'handedOff').endStep
    expect(draw(handedOff - 1).replicas.at(-1)).toMatchObject({ look: 'hinted', lines: ['1'], hint: '1 for a' })
    expect(draw(handedOff).replicas.at(-1).look).toBe('other')
    expect(draw(handedOff).pastMessages).toMatchObject([{ tone: 'handoff' }])
  })

  test('a get from before the put is not shown beside the put', () => {
    const scenario = quorumScenario([get(), put('V14')])
    const recording = recordedQuorum(scenario)
    expect(displayedOperationsAt(recording.frame(recording.length)).get).toBeUndefined()
    expect(displayedOperationsAt(recording.frame(1)).get?.client).toBe('reader')
  })

  test('a late acknowledgment is shown with its own put, even if another put has begun', () => {
    const scenario = quorumScenario([put('old'), put('new', { at_ms: 15 })], { config: { w: 1 } })
    const recording = recordedQuorum(scenario)
    const values = recording.steps.map((step) => [
      step.time_us,
      displayedOperationsAt(recording.frame(step.index)).put?.value,
    ])
    expect(values).toContainEqual([20_000, 'old'])
    expect(values.at(-1)).toEqual([35_000, 'new'])
  })

  test('a replica without a value is missing only if the key has been written', () => {
    const { frame } = at('quorum-put-at-3-get-at-3', 28)
    const latest = latestVersionsOfKey(frame, 'k14')
    expect(latest).toMatchObject([{ seq: 2 }])
    expect(replicaFreshnessOf(undefined, latest)).toEqual({ kind: 'missing' })
    expect(replicaFreshnessOf(undefined, [])).toBeUndefined()
  })
})

/** Returns everything that must not overlap anything else: the cards, the circles, the labels and the captions. */
function listOccupiedAreas({ layout, regions, pastMessages, partitionLines, messages, cards, replicas }: QuorumShapes) {
  const { radius, cell } = layout
  return [
    ...cards.map(({ name, at, width, height }) => [name, rectCenteredAt(at, width, height)]),
    ...replicas.flatMap(({ name, at }) => [
      [name, rectCenteredAt(at, 2 * radius)],
      [`text of ${name}`, { ...replicaCellOf(name, layout), y: at.y + radius, height: cell.y + cell.height - radius }],
    ]),
    ...regions.map(({ label, labelBounds }) => [label, labelBounds]),
    ...[...pastMessages.flatMap(({ label }) => label ?? []), ...partitionLines.flatMap(({ labels }) => labels)].map(
      ({ text, bounds }) => [text, bounds],
    ),
    ...messages
      .filter(({ small }) => !small)
      .map((message) => [message.label, messageRect(message, 0, pointOnTravelPath(message.curve, message.rest))]),
  ] as [string, PixelRect][]
}

function listLayoutProblems(shapes: QuorumShapes): string[] {
  const areas = listOccupiedAreas(shapes)
  const box = { ...ORIGIN_POINT, width: shapes.layout.width, height: shapes.layout.height }
  const overfull = shapes.cards.filter(({ width, padding, callOffset, call, fontSize, statusWidth, hasTwoLines }) => {
    return callOffset + estimateTextWidth(call, fontSize, 'code') + (hasTwoLines ? 0 : statusWidth) > width - padding
  })
  return [
    ...overfull.map(({ name }) => `the text of ${name} is too wide`),
    ...areas.flatMap(([name, rect], i) => [
      ...(overlapArea(rect, box) < rect.width * rect.height - 0.01 ? [`${name} is cut off`] : []),
      ...areas.slice(i + 1).flatMap(([other, next]) => (overlapArea(rect, next) > 0.01 ? `${name} on ${other}` : [])),
    ]),
  ]
}

describe('layout', () => {
  test('on a phone, a narrow card shows its call on a second line', () => {
    const { scenario, frame } = at('quorum-cap-stock', 22)
    const bob = layOutQuorumFrame(scenario, frame, { width: 390, height: 400 }).cards.at(-1)
    expect(bob.width).toBeLessThan(140)
    expect(bob).toMatchObject({ name: 'bob', call: 'get(stock)', hasTwoLines: true })
  })

  test.each(QUORUM_FIGURE_SIZES.slice(0, 5))('at $width x $height, six crossing messages keep their labels', (size) => {
    const { scenario, frame } = at('quorum-order-lost', 3)
    expect(layOutQuorumFrame(scenario, frame, size).messages.map(({ small }) => small)).toEqual(Array(6).fill(false))
  })

  test.each(quorumNames)('%s: at every size and step, nothing overlaps or is cut off', (name) => {
    const { scenario, recording } = recordQuorumRun(name)
    const problems = QUORUM_FIGURE_SIZES.flatMap((size) =>
      Array.from({ length: recording.length + 1 }, (_, cursor) =>
        listLayoutProblems(layOutQuorumFrame(scenario, recording.frame(cursor), size)).map(
          (problem) => `${size.width} x ${size.height}, step ${cursor}: ${problem}`,
        ),
      ).flat(),
    )
    expect(problems.slice(0, 5)).toEqual([])
  })

  test.each(quorumNames)('%s: on a laptop, every message in flight is drawn, and the next one has a label', (name) => {
    const { recording, draw } = recordQuorumRun(name)
    for (let cursor = 0; cursor <= recording.length; cursor++) {
      const { inFlight, lostNow } = recording.frame(cursor)
      const { messages } = draw(cursor)
      expect(messages).toHaveLength(inFlight.length + lostNow.length)
      expect(
        messages.filter(({ arrives, small }) => arrives && small),
        `step ${cursor}`,
      ).toEqual([])
    }
  })

  test.each(quorumNames)('%s: no node moves between steps, except a lone reader to its next replicas', (name) => {
    const { recording, draw } = recordQuorumRun(name)
    const layouts = Array.from({ length: recording.length + 1 }, (_, cursor) => draw(cursor).layout)
    const countDistinct = (values: unknown[]) => new Set(values.map((value) => JSON.stringify(value))).size
    const fixedPlaces = layouts.map(({ positions, cards, radius }) => [
      ...positions,
      ...cards.map((card) => (card.centeredBelow ? card.at.y : card)),
      radius,
    ])
    expect(countDistinct(fixedPlaces)).toBe(1)
    const readers = layouts.flatMap(({ cards }) => cards.filter(({ centeredBelow }) => centeredBelow))
    expect(countDistinct(readers)).toBe(countDistinct(readers.map(({ centeredBelow }) => centeredBelow)))
  })

  test('the reader is centered below each read quorum, and the caption says why the quorums overlap', () => {
    const { recording, draw } = recordQuorumRun('quorum-put-k14')
    const { layout, regions, overlapNote } = draw(recording.length)
    const [left, right] = regions[1].members.map((name) => layout.positions.get(name).x)
    expect(layout.cards.at(-1).at.x).toBeCloseTo((left + right) / 2)
    expect(overlapNote.text).toBe('Overlap: W + R > N (2 + 2 > 3)')
  })

  test.each(['quorum-sliders', 'quorum-stale-read', 'quorum-put-k14'])(
    '%s: on any phone, the note about the overlap is clear of the arrows beside the read quorum’s label',
    (name) => {
      const { scenario, recording } = recordQuorumRun(name)
      const covered = [300, 320, 340, 360, 390].flatMap((width) =>
        Array.from({ length: recording.length + 1 }, (_, cursor) => {
          const { regions, overlapNote } = layOutQuorumFrame(scenario, recording.frame(cursor), { width, height: 300 })
          if (overlapNote === undefined) return []
          const label = regions[1].labelBounds
          const withArrows = { ...label, x: label.x - DRAG_ARROW_REACH, width: label.width + 2 * DRAG_ARROW_REACH }
          return overlapArea(overlapNote.bounds, withArrows)
        }).flat(),
      )
      expect(new Set(covered)).toEqual(new Set([0]))
    },
  )

  test.each(QUORUM_FIGURE_SIZES)('disjoint quorums have a note that covers nothing at $width × $height', (size) => {
    const { scenario, recording, draw } = recordQuorumRun('quorum-stale-read')
    const cursor = Array.from({ length: recording.length }, (_, i) => draw(i)).findIndex(
      ({ overlapNote }) => overlapNote,
    )
    const { regions, cards, overlapNote } = layOutQuorumFrame(scenario, recording.frame(cursor), size)
    expect(overlapNote).toMatchObject({ tone: 'failed', text: expect.stringMatching(/^No overlap/) })
    const others = [regions[1].labelBounds, ...cards.map(({ at, width, height }) => rectCenteredAt(at, width, height))]
    for (const other of others) expect(overlapArea(overlapNote.bounds, other)).toBe(0)
  })

  test.each([
    ['quorum-stale-read', 'No overlap: W + R ≤ N (1 + 1 ≤ 5)'],
    ['quorum-sloppy', 'No overlap: d is not a replica'],
    ['quorum-cap-views', 'No overlap: only 2 of R = 3 replied'],
  ])('in %s, the note gives the real reason why the quorums do not overlap', (name, text) => {
    const { recording, draw } = recordQuorumRun(name)
    const notes = Array.from({ length: recording.length + 1 }, (_, i) => draw(i).overlapNote)
    const texts = notes.filter((note) => note?.tone === 'failed').map((note) => note.text)
    expect(texts[0]).toBe(text)
    expect(texts.filter((other) => other.includes('>'))).toEqual([])
  })

  test.each([
    ['quorum-stale-read', 'No overlap, but replica N4 got the value before it responded'],
    ['quorum-sloppy', 'No overlap, but replica a got the value before it responded'],
    ['quorum-new-then-old', 'The write had not completed when this read began'],
  ])('at the end of %s, the note says that the overlap did not decide the result', (name, text) => {
    const { recording, draw } = recordQuorumRun(name)
    expect(draw(recording.length).overlapNote).toMatchObject({ text, tone: 'neutral' })
  })

  test('a read that is stale although the quorums overlap names the replica that lost the value', () => {
    const { recording, draw } = recordQuorumRun('quorum-lost-copy')
    const notes = recording.steps.map(({ index }) => draw(index).overlapNote)
    expect(notes.find(Boolean).text).toBe('The quorums overlap, but replica N1 lost the value')
  })

  test('a write that returned without a quorum is never credited with W + R > N', () => {
    const { recording, draw } = recordQuorumRun('quorum-cap-views')
    const frames = recording.steps.map(({ index }) => draw(index))
    const partial = frames.filter(({ cards }) => cards.some(({ status }) => status.includes('102 | 107 (fresh)')))
    expect(partial[0].overlapNote).toBeUndefined()
  })

  const noteAtEnd = (scenario) => {
    const recording = recordedQuorum(scenario)
    return layOutQuorumFrame(scenario, recording.frame(recording.length)).overlapNote?.text
  }

  test('sloppy quorums that happen to overlap are not credited with W + R > N', () => {
    const sloppy = publicScenario('quorum-sloppy')
    const actions = [...sloppy.actions.slice(0, 3), { do: 'get', client: 'reader', key: 'x' }]
    expect(noteAtEnd({ ...sloppy, actions })).toBeUndefined()
  })

  test('a replica with another client’s newer value is not said to have received the write', () => {
    const lesson = publicScenario('quorum-lost-update')
    const actions = [
      lesson.actions[0],
      {
        do: 'partition',
        groups: [
          ['N1', 'bob'],
          ['N2', 'N3', 'alice', 'reader'],
        ],
      },
      { do: 'put', client: 'alice', key: 'cart', value: 'a', at_ms: 100 },
      { do: 'put', client: 'bob', key: 'cart', value: 'b', at_ms: 101 },
      { do: 'get', client: 'reader', key: 'cart', from: ['N3'] },
    ]
    expect(noteAtEnd({ ...lesson, config: { ...lesson.config, w: 1, r: 1 }, actions })).toBe(
      'No overlap, but replica N3 has a value with a newer version',
    )
  })

  test('an earlier read of a value that has been replaced is no longer called fresh', () => {
    const { recording, draw } = recordQuorumRun('quorum-cap-stock')
    expect(draw(recording.length).cards.filter(({ kind }) => kind === 'read')).toMatchObject([
      { status: '→ 3 (fresh)', tone: 'plain' },
      { status: '→ 4 (earlier)', tone: 'superseded' },
    ])
  })

  test('a write that no replica has stored yet makes no value old', () => {
    const { replicas } = recordQuorumRun('quorum-order-kept').draw(4)
    expect(replicas[1]).toMatchObject({ lines: ['a'], status: 'new value', isNewest: true })
  })

  test.each(['quorum-stale-read', 'quorum-order-lost'])(
    '%s: every message travels horizontally or vertically',
    (name) => {
      const { scenario, recording } = recordQuorumRun(name)
      const slanted = QUORUM_FIGURE_SIZES.flatMap((size) =>
        recording.steps.flatMap(({ index }) => layOutQuorumFrame(scenario, recording.frame(index), size).messages),
      ).filter(({ curve: { corners } }) =>
        corners.slice(1).some(({ x, y }, i) => Math.min(Math.abs(x - corners[i].x), Math.abs(y - corners[i].y)) > 0.02),
      )
      expect(slanted).toEqual([])
    },
  )

  test('on request, a bracket counts the replicas outside the write quorum, in place of the arrows of the put', () => {
    const { scenario, frame } = at('quorum-put-at-3-get-at-3', 28)
    const { outsideBracket, pastMessages } = layOutQuorumFrame(scenario, frame, undefined, { outside: true })
    expect(outsideBracket.text).toBe('N − W = 2 can miss the write')
    expect(pastMessages.map(({ name }) => name)).toEqual(['read N4', 'read N5'])
  })

  test('only the arrows into the write quorum are bold', () => {
    const { recording, draw } = recordQuorumRun('quorum-stale-read')
    const { regions, pastMessages } = draw(recording.length)
    const bold = pastMessages.filter(({ isInWriteQuorum }) => isInWriteQuorum)
    expect(bold.map(({ name }) => name)).toEqual(regions[0].members.map((name) => `write ${name}`))
    expect(pastMessages.filter(({ name }) => name.startsWith('write'))).toHaveLength(5)
  })

  test('during a read, the newest replicas stand out, and only the delivered writes fade', () => {
    const { replicas, pastMessages } = recordQuorumRun('quorum-put-at-3-get-at-3').draw(28)
    expect(replicas.filter(({ isNewest }) => isNewest).map(({ name }) => name)).toEqual(['N1', 'N2', 'N3'])
    expect(pastMessages.filter(({ isFaded }) => isFaded).map(({ name }) => name)).toEqual([
      'write N1',
      'write N2',
      'write N3',
    ])
  })

  test('only the read that returns an older value than an earlier read is marked', () => {
    const { recording, draw } = recordQuorumRun('quorum-new-then-old')
    const reads = draw(recording.length).cards.filter(({ kind }) => kind === 'read')
    expect(reads.map(({ tone, status }) => [tone, status.endsWith('(older)')])).toEqual([
      ['plain', false],
      ['failed', true],
    ])
  })

  test('a read that writes a value back completes the quorum of a failed write', () => {
    const actions = [
      ...['N1', 'N3'].map((node) => ({ do: 'refuse', node, count: 1 })),
      put('V14'),
      { ...get(), from: ['N1', 'N4'] },
    ]
    const scenario = quorumScenario(actions, { config: { read: 'writeBack' } })
    const recording = recordedQuorum(scenario)
    const { regions, cards } = layOutQuorumFrame(scenario, recording.frame(recording.length))
    const [{ label, members, pathAt }] = regions
    expect([label, members.length]).toEqual(['Write-back by reader, W = 2', 2])
    expect(isInsideRegion(cards[0].at, pathAt(1))).toBe(false)
  })

  test.each([7, 12, 25, 50])('with %i replicas, nothing overlaps, and the region covers exactly its members', (n) => {
    const nodes = Array.from({ length: n }, (_, i) => `N${i + 1}`)
    const w = Math.ceil(0.4 * n)
    const scenario = quorumScenario([put('V14'), get()], { config: { nodes, n, w, r: w, placement: {} } })
    const recording = recordedQuorum(scenario)
    for (const size of QUORUM_FIGURE_SIZES) {
      for (const cursor of [1, n, recording.length])
        expect(listLayoutProblems(layOutQuorumFrame(scenario, recording.frame(cursor), size))).toEqual([])
      const { replicas, regions } = layOutQuorumFrame(scenario, recording.frame(recording.length), size)
      const covered = replicas.filter(({ at }) => isInsideRegion(at, regions[0].pathAt(1))).map(({ name }) => name)
      expect(covered.sort()).toEqual(regions[0].members.toSorted())
      expect(covered).toHaveLength(w)
    }
  })

  test.each(QUORUM_FIGURE_SIZES)('at $width x $height, fifty replicas are laid out in several rows', (size) => {
    const { positions } = layOutQuorumStage(participantsNamed(Array.from({ length: 50 }, (_, i) => `N${i + 1}`)), size)
    expect(new Set(Array.from(positions.values(), ({ y }) => y)).size).toBeGreaterThan(1)
  })

  test.each(QUORUM_FIGURE_SIZES)(
    'at $width x $height, trees and explanations stay beside or below the figure',
    (size) => {
      for (const content of ['trees', 'explanation'] as const) {
        const { figure, aside } = divideQuorumStage(size, content)
        expect(figure.height).toBeGreaterThanOrEqual(236)
        // Only the trees are omitted, and only on a short phone screen.
        expect(aside === undefined).toBe(content === 'trees' && size.width === 390 && size.height < 400)
        if (aside === undefined) continue
        expect(overlapArea(aside, { ...ORIGIN_POINT, ...figure })).toBe(0)
        expect(overlapArea(aside, { ...ORIGIN_POINT, ...size })).toBeCloseTo(aside.width * aside.height)
      }
    },
  )
})
