import { describe, expect, test } from 'vitest'
import { sentenceToText } from '../../../../src/engine/record/stepNote.ts'
import { narratedChordProtocol } from '../../../../src/narration/chord/protocol.ts'
import { type ChordMessage, formatChordMessageLabel } from '../../../../src/protocols/chord/messages.ts'
import { findKeyOwner } from '../../../../src/protocols/dht/identifiers.ts'
import { narrationForFrame } from '../../../../src/scene/caption.ts'
import {
  chordResult,
  chordScenario,
  LECTURE_NODES,
  pointers,
  publicScenario,
  recordedChord,
} from '../../../support/scenarios.ts'

const everyId = Array.from({ length: 64 }, (_, id) => id)

describe('D2, D3 (CS162 slides 9 and 10): mapping keys to nodes', () => {
  // The first and last key of each node, continuing the list on the slide.
  const intervals: readonly [node: number, first: number, last: number][] = [
    [4, 59, 4],
    [8, 5, 8],
    [15, 9, 15],
    [20, 16, 20],
    [32, 21, 32],
    [35, 33, 35],
    [44, 36, 44],
    [58, 45, 58],
  ]

  test.each(intervals)('node %i owns the range [%i, %i]', (node, first, last) => {
    const keys = everyId.filter((key) => findKeyOwner(key, LECTURE_NODES) === node)
    const expected = everyId.filter((key) =>
      first <= last ? first <= key && key <= last : key >= first || key <= last,
    )
    expect(keys).toEqual(expected)
  })

  test('a ring that starts with all 64 keys stores each key on its owner', () => {
    const keys = Object.fromEntries(everyId.map((key) => [key, `V${key}`]))
    const { nodes } = chordResult(chordScenario([], { config: { keys } }))
    expect(nodes.map(({ id }) => id)).toEqual([...LECTURE_NODES])
    for (const { id, keys: stored } of nodes) {
      expect(Object.keys(stored).map(Number)).toEqual(everyId.filter((key) => findKeyOwner(key, LECTURE_NODES) === id))
    }
  })

  test('get(14) from node 8 finds V14 on node 15 (slide 10)', () => {
    const { node, operations } = chordResult(publicScenario('chord-key-mapping'))
    expect(node(15).keys).toEqual({ 14: 'V14' })
    expect(operations[0]).toEqual({
      do: 'get',
      key: 14,
      from: 8,
      owner: 15,
      path: [8, 15],
      hops: 1,
      value: 'V14',
      ok: true,
    })
  })

  test('a put of key 62 wraps around to node 4, and a get finds it (slide 10: node 4 owns [59, 4])', () => {
    const { node, operations } = chordResult(publicScenario('chord-key-mapping'))
    expect(node(4).keys).toEqual({ 62: 'V62' })
    expect(operations.slice(1)).toMatchObject([
      { do: 'put', key: 62, from: 44, owner: 4, path: [44, 58, 4], hops: 2, value: 'V62', ok: true },
      { do: 'get', key: 62, from: 58, owner: 4, path: [58, 4], hops: 1, value: 'V62', ok: true },
    ])
  })

  test("a lookup of any key from any node finds the key's owner", () => {
    const actions = LECTURE_NODES.flatMap((from) => everyId.map((key) => ({ do: 'lookup', from, key })))
    const { operations } = chordResult(chordScenario(actions))
    expect(operations).toHaveLength(8 * 64)
    for (const { key, owner, ok } of operations) {
      expect([owner, ok]).toEqual([findKeyOwner(key, LECTURE_NODES), true])
    }
  })
})

describe('C1 (CS162 slide 13): lookup(37) using successor pointers', () => {
  test('goes 4 → 8 → 15 → 20 → 32 → 35 → 44, and node 44 is responsible', () => {
    const { operations } = chordResult(publicScenario('chord-lookup-37'))
    expect(operations).toEqual([
      {
        do: 'lookup',
        key: 37,
        from: 4,
        owner: 44,
        path: [4, 8, 15, 20, 32, 35, 44],
        hops: 6,
        value: 'V37',
        ok: true,
      },
    ])
  })

  test('each hop is one message to the successor, and the last message is the reply to node 4', () => {
    const recording = recordedChord(publicScenario('chord-lookup-37'))
    expect(recording.messages.map(({ from, to, message }) => [from, to, (message as ChordMessage).kind])).toEqual([
      [4, 8, 'query'],
      [8, 15, 'query'],
      [15, 20, 'query'],
      [20, 32, 'query'],
      [32, 35, 'query'],
      [35, 44, 'query'],
      [44, 4, 'answer'],
    ])
    const labels = recording.messages.map(({ message }) => formatChordMessageLabel(message as ChordMessage))
    expect([...new Set(labels)].join('; ')).toMatchInlineSnapshot(`"lookup(37); owner = 44"`)
  })

  test('a node answers a lookup of its own key immediately, without a message', () => {
    const { operations, steps } = chordResult(chordScenario([{ do: 'lookup', from: 44, key: 37 }]))
    expect([steps, operations[0]?.path, operations[0]?.hops]).toEqual([1, [44], 0])
  })

  test("the longest path starts at the owner's successor and goes once around the ring", () => {
    const { operations } = chordResult(chordScenario([{ do: 'lookup', from: 58, key: 37 }]))
    expect(operations[0]).toMatchObject({ path: [58, 4, 8, 15, 20, 32, 35, 44], hops: 7 })
  })
})

describe('C3 (CS162 slides 15-28): join(50)', () => {
  const scenario = publicScenario('chord-join-50')
  const recording = recordedChord(scenario)
  const at = (step: number) => {
    const frame = recording.frame(step)
    return Object.fromEntries([50, 58, 44].map((id) => [id, pointers((address) => frame.state(address), id)]))
  }
  const message = (step: number) => formatChordMessageLabel(recording.step(step)?.input as ChordMessage)

  // For each slide, the step that leads to it and the pointers that it shows.
  const slides: readonly [
    slide: number,
    step: number,
    of50: [succ: number | null, pred: number | null],
    of58: [number, number],
    of44: [number, number],
  ][] = [
    [15, 1, [null, null], [4, 44], [58, 35]],
    [16, 7, [58, null], [4, 44], [58, 35]],
    [17, 9, [58, null], [4, 44], [58, 35]],
    [18, 10, [58, null], [4, 44], [58, 35]],
    [19, 10, [58, null], [4, 44], [58, 35]],
    [20, 10, [58, null], [4, 44], [58, 35]],
    [21, 11, [58, null], [4, 50], [58, 35]],
    [22, 14, [58, null], [4, 50], [58, 35]],
    [23, 14, [58, null], [4, 50], [58, 35]],
    [24, 15, [58, null], [4, 50], [50, 35]],
    [25, 15, [58, null], [4, 50], [50, 35]],
    [26, 15, [58, null], [4, 50], [50, 35]],
    [27, 16, [58, 44], [4, 50], [50, 35]],
    [28, 16, [58, 44], [4, 50], [50, 35]],
  ]

  test.each(slides)(
    'slide %i, after step %i: node 50 has %j, node 58 has %j, node 44 has %j',
    (_, step, of50, of58, of44) => {
      const [show50, show58, show44] = [of50, of58, of44].map(([succ, pred]) => ({ succ, pred }))
      expect(at(step)).toEqual({ 50: show50, 58: show58, 44: show44 })
    },
  )

  test('the run passes through exactly the states on the slides, in order', () => {
    const seen = Array.from({ length: recording.length }, (_, i) => JSON.stringify(at(i + 1)))
    const distinct = seen.filter((state, i) => state !== seen[i - 1])
    const shown = slides.map(([, step]) => JSON.stringify(at(step)))
    expect(distinct).toEqual(shown.filter((state, i) => state !== shown[i - 1]))
    expect(distinct).toHaveLength(5)
  })

  test('before slide 15, node 50 does not exist and the ring matches slide 10', () => {
    const start = recording.frame(0)
    expect(start.state(50)).toBeUndefined()
    LECTURE_NODES.forEach((id, i) => {
      expect(pointers((address) => start.state(address), id)).toEqual({
        succ: LECTURE_NODES[(i + 1) % 8],
        pred: LECTURE_NODES[(i + 7) % 8],
      })
    })
  })

  test('slide 16: join(50) goes to node 15 and is routed to node 44, which returns node 58', () => {
    const route = [1, 2, 3, 4, 5].map((id) => recording.message(id))
    expect(route.map((record) => [record?.from, record?.to])).toEqual([
      [50, 15],
      [15, 20],
      [20, 32],
      [32, 35],
      [35, 44],
    ])
    for (const record of route) expect(record?.message).toEqual({ kind: 'join', node: 50 })
    expect(message(2)).toMatchInlineSnapshot(`"join(50)"`)
    expect(recording.step(7)).toMatchObject({ node: 50, from: 44, input: { kind: 'joined', successor: 58 } })
  })

  test('slides 17 and 18: node 50 stabilizes and keeps successor 58, because x = 44 is not in (50, 58)', () => {
    expect(recording.step(8)).toMatchObject({ kind: 'command', node: 50, input: { do: 'stabilize' } })
    expect(recording.step(9)).toMatchObject({ node: 58, input: { kind: 'askPredecessor' } })
    expect(message(9)).toMatchInlineSnapshot(`"pred?"`)
    expect(recording.step(10)).toMatchObject({ node: 50, input: { kind: 'predecessor', predecessor: 44 } })
    expect(message(10)).toMatchInlineSnapshot(`"pred = 44"`)
    expect(recording.step(10)?.notes.find((note) => note.line === 'stabilize.if')).toMatchObject({
      value: '44 ∈ (50, 58)',
      outcome: false,
    })
  })

  test('slides 19 to 21: node 58 receives notify(50) and sets its predecessor to 50, because 50 is in (44, 58)', () => {
    expect(recording.frame(10).inFlight).toMatchObject([{ from: 50, to: 58, message: { kind: 'notify', node: 50 } }])
    expect(recording.step(11)?.notes.find((note) => note.line === 'notify.if')).toMatchObject({
      value: '50 ∈ (44, 58)',
      outcome: true,
    })
  })

  test('the narration at slide 19 explains why node 50 sends notify(50)', () => {
    expect(sentenceToText(narrationForFrame(recording.frame(10), narratedChordProtocol, ''))).toMatchInlineSnapshot(
      `"Node 50 keeps node 58 as its successor, because node 44 does not lie between them. It sends notify(50) to announce itself to node 58."`,
    )
  })

  test('slides 22 to 24: node 44 stabilizes and sets its successor to 50, because x = 50 is in (44, 58)', () => {
    expect(recording.step(13)).toMatchObject({ kind: 'command', node: 44, input: { do: 'stabilize' } })
    expect(recording.step(15)).toMatchObject({ node: 44, input: { kind: 'predecessor', predecessor: 50 } })
    expect(recording.step(15)?.notes.find((note) => note.line === 'stabilize.if')).toMatchObject({
      value: '50 ∈ (44, 58)',
      outcome: true,
    })
  })

  test('slides 25 to 27: node 50 receives notify(44) and changes its predecessor from nil to 44', () => {
    expect(recording.frame(15).inFlight).toMatchObject([{ from: 44, to: 50, message: { kind: 'notify', node: 44 } }])
    expect(recording.step(16)?.notes.find((note) => note.line === 'notify.if')).toMatchObject({
      value: 'pred = nil',
      outcome: true,
    })
  })

  test('slide 28: the join is complete, and the ring is ideal', () => {
    const result = chordResult(scenario)
    expect(result.steps).toBe(16)
    // The slides introduce fingers later, so node 50 has not built its table.
    const { FingersCorrect, ...others } = result.properties
    expect(FingersCorrect).toBe('violated')
    expect(new Set(Object.values(others))).toEqual(new Set(['holds']))
    expect(result.expect.map(({ met }) => met)).toEqual(result.expect.map(() => true))
    expect(recording.milestones.at(-1)).toMatchObject({ step: 16, id: 'ringRepaired()' })
    expect(recording.milestones.at(-1)?.label).toMatchInlineSnapshot(`"Join complete"`)
  })

  test('the ring is not ideal while node 50 joins, and is ideal again at the last step', () => {
    const index = narratedChordProtocol.suite.properties.findIndex(({ name }) => name === 'Ideal')
    const ideal = Array.from({ length: 17 }, (_, cursor) => {
      const verdict = recording.frame(cursor).verdicts[index]
      return verdict?.holds
    })
    expect(ideal).toEqual([true, ...Array.from({ length: 15 }, () => false), true])
  })

  test('node 58 transfers keys 46 and 48 to node 50 and keeps keys 53 and 55 (slide 9)', () => {
    const { node } = chordResult(scenario)
    expect([node(50).keys, node(58).keys]).toEqual([
      { 46: 'V46', 48: 'V48' },
      { 53: 'V53', 55: 'V55' },
    ])
  })
})

describe('a lost notify message (slide 19)', () => {
  test('node 58 keeps predecessor 44 when notify(50) is dropped, and the second stabilize(50) repairs it', () => {
    const recording = recordedChord(publicScenario('chord-lost-notify'))
    const dropped = recording.steps.find((step) => step.kind === 'drop')
    expect(dropped).toMatchObject({ input: { kind: 'notify', node: 50 }, milestone: { kind: 'mark' } })
    const predOf58 = (cursor: number) => recording.frame(cursor).state(58)?.predecessor
    const second = recording.steps.findLast(({ kind, node }) => kind === 'command' && node === 50)?.index as number
    expect([predOf58(second - 1), predOf58(second + 2), predOf58(second + 3)]).toEqual([44, 44, 50])
    const { properties, node } = chordResult(publicScenario('chord-lost-notify'))
    expect(properties.Ideal).toBe('holds')
    expect(node(58)).toMatchObject({ predecessor: 50, successor: 4 })
  })

  test('without a second stabilize, node 44 never learns about node 50 and the ring bypasses it', () => {
    const { node, properties } = chordResult(
      chordScenario([
        { do: 'join', node: 50, via: 15 },
        { do: 'stabilize', node: 50 },
        { do: 'drop', message: 9, at_step: 10 },
        { do: 'stabilize', node: 44 },
      ]),
    )
    expect([node(58).predecessor, node(44).successor, node(50).successor]).toEqual([44, 58, 58])
    expect(properties).toMatchObject({
      AtMostOneRing: 'holds',
      ConnectedAppendages: 'holds',
      Ideal: 'violated',
    })
  })
})
