import { describe, expect, test } from 'vitest'
import { withFallbackArrows } from '../../../../src/labs/chord/layout/bestSuccessors.ts'
import { rectsAlongCurve } from '../../../../src/labs/chord/layout/captionPlacement.ts'
import type { ChordRingShapes } from '../../../../src/labs/chord/layout/ringShapes.ts'
import {
  distance,
  isRectClearOfObstacles,
  rectCenter,
  rectCenteredAt,
} from '../../../../src/scene/graphics/geometry.ts'
import { getMessageRectBetweenSteps } from '../../../../src/scene/graphics/messagePlacement.ts'
import { changeLesson } from '../../../support/changedRuns.ts'
import { BOXES, openChordStage } from './stage.ts'

const textsOf = ({ captions }: ChordRingShapes) =>
  captions.map(({ heading, text }) => (heading ? `${heading} ${text}` : text))

describe('C3: the figure of join(50)', () => {
  const { ring, shapesAt } = openChordStage('chord-join-50')

  test('has a ring that is at least 480 px wide in a window of 1366 x 768, also beside a panel', () => {
    expect(2 * ring.radius).toBeGreaterThanOrEqual(480)
    expect(2 * openChordStage('chord-join-50', BOXES.sidePanel).ring.radius).toBeGreaterThanOrEqual(480)
  })

  test('shades the interval that each step tests, and says whether the test succeeds', () => {
    const tests = [2, 6, 7, 10, 11, 15].map((step) => {
      const { interval } = shapesAt(step)
      return interval && `${interval.heading} ${interval.notation}`
    })
    expect(tests).toEqual([
      'identifier 50 is not in (15, 20]',
      'identifier 50 is in (44, 58]',
      'identifier 50 is in (44, 58]',
      'node 44 is not in (50, 58)',
      'node 50 is in (44, 58)',
      'node 50 is in (44, 58)',
    ])
  })

  test('draws only the pointer that the step uses, and labels each kind of mark once', () => {
    const shapes = shapesAt(6)
    expect(shapes.pointers.map(({ kind, from, to }) => `${kind} ${from} ${to}`)).toEqual(['successor 44 58'])
    expect(textsOf(shapes).sort()).toEqual(
      ['identifier 50 is in (44, 58]', 'successor', 'key 55', '53', '48', '46', '0'].sort(),
    )
  })

  test('highlights no keys while the join is forwarded or a pointer is read, and highlights the keys that arrive', () => {
    const litKeys = (step: number) => shapesAt(step).keys.flatMap(({ key, tone }) => (tone === 'plain' ? key : []))
    expect([3, 9, 12].map(litKeys)).toEqual([[], [], [46, 48]])
  })

  test('hides the predecessor of a node that asks for the predecessor of its successor', () => {
    const predecessors = (step: number) =>
      shapesAt(step).pointers.flatMap(({ kind, from }) => (kind === 'predecessor' ? from : []))
    expect([13, 14].map(predecessors)).toEqual([[], [58]])
  })

  test('labels a short successor arrow beside it, and a changed one in its color', () => {
    const captionAt = (step: number) => shapesAt(step).captions.find(({ text }) => text.endsWith('successor'))
    expect(captionAt(2)).toMatchObject({ text: 'successor', isOnLine: false })
    expect(captionAt(15)).toMatchObject({ tone: 'changed' })
  })

  test('keeps the path of the reply that has arrived', () => {
    expect(shapesAt(7).route.map(({ name }) => name)).toEqual(['arrived 44 50'])
    expect(textsOf(shapesAt(7))).toContain('succ = 58')
  })

  test.each(['desktop', 'phone'])('keeps the two arrowheads at node 58 apart on a %s', (box) => {
    const { space, shapesAt } = openChordStage('chord-join-50', BOXES[box])
    const { pointers } = shapesAt(7)
    const [a, b] = pointers.filter(({ to }) => to === 58).map(({ points }) => points.at(-1))
    expect(distance(a, b) * space.zoom).toBeGreaterThan(16)
  })

  test('draws no casing around a message in a narrow sector', () => {
    expect(shapesAt(5).messages.map(({ hasCasing }) => hasCasing)).toEqual([false])
  })

  test('marks the transferred keys while they are in flight, and animates their arrival', () => {
    expect(shapesAt(11).keys.flatMap(({ key, tone }) => (tone === 'inFlight' ? key : []))).toEqual([46, 48])
    expect(shapesAt(12).keyTransfer).toEqual({ to: 50, keys: ['46', '48'] })
  })
})

describe('the figure of lookup(54)', () => {
  const { shapesAt } = openChordStage('chord-lookup-54')

  test('shows the shrinking distance, numbers the hops, and dims the unused fingers', () => {
    const shapes = shapesAt(2)
    expect(textsOf(shapes)).toEqual(
      expect.arrayContaining([
        'key 54',
        'distance 46',
        'distance 12',
        'distance 3',
        'hop 1',
        'hop 2: finger 3',
        'finger 4: past the key',
      ]),
    )
    expect(shapes.fingers.map(({ to, tone }) => `${to} ${tone}`)).toEqual(['48 faint', '1 faint', '14 faint'])
  })

  test('shows the key of a lookup that takes 0 hops', () => {
    const own = openChordStage('chord-lookup-54', BOXES.desktop, {}, { actions: [{ do: 'lookup', from: 8, key: 5 }] })
    expect(own.recording.messages).toHaveLength(0)
    expect(textsOf(own.shapesAt(1))).toContain('key 5')
  })

  test('shows the key and its distance before the first step', () => {
    expect(textsOf(shapesAt(0))).toEqual(expect.arrayContaining(['key 54', 'distance 46', 'finger 5']))
  })

  test('moves a long hop along the curve that then shows it', () => {
    expect(shapesAt(1).messages[0].curve).toEqual(shapesAt(2).route[0].curve)
  })

  test('has no distance for the owner, which lies past the key', () => {
    expect(shapesAt(4).measurements.arcs.map(({ from }) => from)).toEqual([8, 42, 51])
  })
})

test('every hop of a walk along the successors of a large ring is a scallop', () => {
  const { recording, shapesAt } = openChordStage('chord-64-nodes')
  expect(shapesAt(recording.length).route.map(({ isScallop }) => isScallop)).toEqual(Array(37).fill(true))
})

test('a ring that is colored by machine shows only the key of the request', () => {
  const { keys } = openChordStage('chord-virtual-nodes').shapesAt(2)
  expect(keys.map(({ key }) => key)).toEqual([8])
})

test('D3: before the first read, the figure shows the key in the range of its owner', () => {
  const shapes = openChordStage('chord-key-mapping').shapesAt(0)
  expect(textsOf(shapes)).toEqual(expect.arrayContaining(['key 14', 'node 15 owns (8, 15]']))
})

test('C5: after a crash, the figure shows the successor list that bridges the gap', () => {
  const { fingers } = openChordStage('chord-successor-lists', BOXES.desktop, { lists: true }).shapesAt(1)
  expect(fingers.map(({ from, to, tone }) => `${from} ${to} ${tone}`)).toEqual([
    '15 20 wrong',
    '15 32 plain',
    '15 35 plain',
  ])
})

test('C4: the start of the changed finger is marked with its calculation', () => {
  const { shapesAt } = openChordStage('chord-fingers-80')
  expect(textsOf(shapesAt(17))).toEqual(
    expect.arrayContaining(['80 + 64 start 16', '+32', '+16', '+8', '+2', '+1', 'finger 6', 'fingers 0 to 4']),
  )
})

test('the ruler ends at the last finger that the node has set', () => {
  const { shapesAt, recording } = openChordStage('chord-fingers-80')
  let step = 0
  while (recording.frame(step).state(80)?.fingers.length !== 5) step++
  expect(shapesAt(step).measurements.markers.map(({ id }) => id)).toEqual([96, 88, 84, 82, 81])
})

test('on a phone, the figure of join(50) labels the successor, and the interval inside its sector', () => {
  const { ring, shapesAt } = openChordStage('chord-join-50', { ...BOXES.phone, height: 470 })
  const shapes = shapesAt(6)
  expect(textsOf(shapes)).toContain('successor')
  const { rect } = shapes.captions.find(({ text }) => text === '(44, 58]')
  expect(rect.x + rect.width).toBeLessThan(ring.centre.x)
})

test.each([
  ['interval', 'chord-join-50', 6, 'interval'],
  ['neighbors', 'chord-join-50', 6, 'pointers'],
  ['keys', 'chord-join-50', 6, 'keys'],
  ['messages', 'chord-join-50', 6, 'messages'],
  ['route', 'chord-lookup-54', 2, 'route'],
  ['distances', 'chord-lookup-54', 2, 'measurements'],
  ['starts', 'chord-fingers-80', 17, 'measurements'],
])('the show key "%s" hides its marks', (key, name, step, marks) => {
  const count = (isOn: boolean) =>
    [openChordStage(name, BOXES.desktop, { [key]: isOn }).shapesAt(step)[marks] ?? []].flat().length
  expect(count(true)).toBeGreaterThan(0)
  expect(count(false)).toBe(0)
})

test('the show key "predecessors" draws the predecessor of every node that has one', () => {
  const { pointers } = openChordStage('chord-join-50', BOXES.desktop, { predecessors: true }).shapesAt(12)
  const targets = pointers.filter(({ kind }) => kind === 'predecessor').map(({ from, to }) => [from, to])
  expect(Object.fromEntries(targets)).toEqual({ 4: 58, 8: 4, 15: 8, 20: 15, 32: 20, 35: 32, 44: 35, 58: 50 })
})

test('the show key "acks" hides the acknowledgment, but not the forwarded request', () => {
  const receivers = (acks: boolean) =>
    openChordStage('chord-replicas-15', BOXES.desktop, { acks })
      .shapesAt(3)
      .messages.map(({ to }) => to)
  expect(new Set(receivers(true))).toEqual(new Set([4, 15]))
  expect(receivers(false)).toEqual([15])
})

describe.each(Object.entries(BOXES))('in the %s box', (_, box) => {
  test('the label of a short hop leaves its arrowhead visible', () => {
    const { shapesAt } = openChordStage('chord-lookup-54', box)
    const [message] = shapesAt(3).messages
    expect(message.to).toBe(56)
    const arrowhead = rectCenteredAt(message.curve.to, 10)
    expect(isRectClearOfObstacles(arrowhead, [getMessageRectBetweenSteps(message)])).toBe(true)
  })

  test('C1: the key of a lookup has its number beside it', () => {
    const { shapesAt } = openChordStage('chord-lookup-37', box)
    const { captions, keys } = shapesAt(1)
    const { rect } = captions.find(({ text }) => text.endsWith('37'))
    expect(distance(rectCenter(rect), keys.find(({ key }) => key === 37).at)).toBeLessThan(60)
  })

  test('the tested interval of join(50) has a caption', () => {
    expect(textsOf(openChordStage('chord-join-50', box).shapesAt(6)).join()).toContain('(44, 58]')
  })
})

test('the label of a short hop stays off the hop that brought the lookup', () => {
  const { route, messages } = openChordStage('chord-lookup-42').shapesAt(2)
  expect([...route, ...messages].map(({ hop }) => hop)).toEqual([1, 2])
  const label = getMessageRectBetweenSteps(messages[0])
  expect(isRectClearOfObstacles(label, rectsAlongCurve(route[0].curve, 4))).toBe(true)
})

test('on a wide stage, the cards move toward the ring, and leave space for the summary', () => {
  const { aside, summaryWidth } = openChordStage('chord-join-50')
  expect(aside.x).toBeGreaterThan(120)
  expect(summaryWidth).toBeCloseTo(264)
})

test('the arcs of the fingers are nested, with the shortest outermost', () => {
  const { arcs } = openChordStage('chord-fingers-80', BOXES.desktop).shapesAt(17).measurements
  const offsets = arcs.map(({ offset }) => offset)
  expect(arcs.map(({ from, to }) => (to - from + 128) % 128).slice(-3)).toEqual([4, 2, 1])
  expect(offsets).toEqual([...new Set(offsets)].sort((a, b) => a - b))
})

test.each([
  ['chord-key-mapping', 'key 62 is not in (44, 58]'],
  ['chord-lookup-37', 'key 37 is not in (20, 32]'],
])('a wide sector of %s still says whether it contains the key', (name, caption) => {
  expect(textsOf(openChordStage(name).shapesAt(4))).toContain(caption)
})

test('a finger lookup draws no key except its target', () => {
  expect(
    openChordStage('chord-lookup-54')
      .shapesAt(2)
      .keys.map(({ key }) => key),
  ).toEqual([54])
})

test('a fallback arrow bypasses the crashed node 20, until stabilization has replaced that successor', () => {
  const { recording } = changeLesson('chord-successor-lists').run
  const { shapesAt } = openChordStage('chord-successor-lists')
  const arrowsAt = (step) => withFallbackArrows(shapesAt(step), recording.frame(step)).fingers
  expect(arrowsAt(1)).toMatchObject([{ from: 15, to: 32, label: 'fallback' }])
  const { nodes } = withFallbackArrows(shapesAt(1), recording.frame(1))
  expect(nodes.filter(({ id }) => id === 15 || id === 32).map(({ active }) => active)).toEqual([true, true])
  expect(arrowsAt(recording.length)).toEqual([])
})

test('a round of maintenance labels only the messages that the sentence mentions', { tags: ['slow'] }, () => {
  const actions = [{ do: 'maintain', rounds: 1, at_step: 0 }]
  const { recording, shapesAt } = openChordStage('chord-join-50', BOXES.desktop, {}, { actions })
  const crowded = recording.steps.map(({ index }) => shapesAt(index).messages).filter(({ length }) => length > 5)
  expect(crowded.length).toBeGreaterThan(0)
  for (const messages of crowded) {
    expect(messages.at(-1).small).toBe(false)
    expect(messages.slice(0, -1).filter(({ small, tone }) => !small && tone !== 'told')).toEqual([])
  }
})
