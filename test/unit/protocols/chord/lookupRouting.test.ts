import { describe, expect, test } from 'vitest'
import { narratedChordProtocol } from '../../../../src/narration/chord/protocol.ts'
import { narrateStepAsText } from '../../../../src/narration/stepSentence.ts'
import { createChordPseudocode } from '../../../../src/protocols/chord/listing.ts'
import { chordSettingsOf } from '../../../../src/protocols/chord/settings.ts'
import { chordResult, chordScenario, publicScenario, recordedChord } from '../../../support/scenarios.ts'

describe('C4 (CS162 slide 29): looking up key 42 from node 80, with fingers and with successors only', () => {
  const scenario = publicScenario('chord-lookup-42')
  const recording = recordedChord(scenario)

  test('the path is 80 → 20 → 32 → 45 with fingers, and 80 → 96 → 112 → 20 → 32 → 45 with successors only', () => {
    const { operations } = chordResult(scenario)
    expect(operations).toMatchObject([
      { routing: 'finger', owner: 45, path: [80, 20, 32, 45], hops: 3, ok: true },
      { routing: 'successor', owner: 45, path: [80, 96, 112, 20, 32, 45], hops: 5, ok: true },
    ])
  })

  test('the milestones name both lookups, the owner and the hop counts', () => {
    expect(recording.milestones).toMatchObject([
      { kind: 'mark' },
      { id: 'findOwner(45, 3)' },
      { kind: 'mark' },
      { id: 'findOwner(45, 5)' },
    ])
    expect(recording.milestones.map(({ label }) => label)).toMatchInlineSnapshot(`
      [
        "Lookup with fingers",
        "Owner is node 45 (3 hops)",
        "Lookup with successors",
        "Owner is node 45 (5 hops)",
      ]
    `)
  })

  test('node 80 checks finger 6 first and stops, because node 20 lies between 80 and 42', () => {
    const notes = recording.step(1)?.notes.filter(({ line }) => line?.startsWith('closest.'))
    expect(notes).toMatchObject([
      { line: 'closest.if', outcome: true },
      { line: 'closest.for' },
      { line: 'closest.return', value: '20' },
    ])
    expect(recording.step(1)?.facts.at(-1)).toMatchObject({
      kind: 'hopChosen',
      hop: { key: 42, tested: [{ node: 20, result: 'yes' }], passedIndex: 6 },
    })
    expect(notes?.map(({ value }) => value).join('; ')).toMatchInlineSnapshot(`"20 ∈ (80, 42); i = 6; 20"`)
  })

  test('node 20 rejects nodes 96, 80 and 45, checking each once, and then chooses node 32', () => {
    const notes = recording.step(2)?.notes.filter(({ line }) => line === 'closest.if')
    expect(notes?.map(({ value, outcome }) => [value, outcome])).toEqual([
      ['96 ∈ (20, 42)', false],
      ['80 ∈ (20, 42)', false],
      ['45 ∈ (20, 42)', false],
      ['32 ∈ (20, 42)', true],
    ])
  })

  test('the narration names the finger', () => {
    const step = recording.step(1)
    expect(step && narrateStepAsText(step, narratedChordProtocol)).toMatchInlineSnapshot(
      `"Node 80 sends the lookup to node 20, its closest preceding finger for key 42. The distance to the key shrinks from 90 to 22."`,
    )
  })

  test('a successor-only lookup shows the next node beside its pseudocode line', () => {
    const note = recording.step(6)?.notes.find(({ line }) => line === 'lookup.successor')
    expect(note?.value).toContain('96')
    expect(note?.value).toMatchInlineSnapshot(`"n′ = 96"`)
  })

  test('the listing contains every line that a successor-only lookup runs', () => {
    const lines = createChordPseudocode(chordSettingsOf(scenario), scenario.actions).flatMap((item) => item.lines)
    const run = recording.steps.flatMap(({ notes }) => notes.flatMap(({ line }) => (line ? [line] : [])))
    expect(run).toContain('lookup.successor')
    expect(run.filter((line) => !lines.some(({ id }) => id === line))).toEqual([])
  })
})

test("a lookup that specifies no routing uses the ring's routing", () => {
  const [own, other] = chordResult(
    chordScenario([
      { do: 'lookup', from: 4, key: 37 },
      { do: 'lookup', from: 4, key: 37, routing: 'finger' },
    ]),
  ).operations
  expect(own).not.toHaveProperty('routing')
  expect(own).toMatchObject({ hops: 6 })
  expect(other).toMatchObject({ routing: 'finger', hops: 4, path: [4, 20, 32, 35, 44] })
})

test('the narration of an iterative lookup with fingers explains how each node chose the next hop', () => {
  const recording = recordedChord(
    chordScenario([{ do: 'lookup', from: 80, key: 42 }], {
      config: { bits: 7, nodes: [20, 32, 45, 80, 96, 112], routing: 'finger', mode: 'iterative' },
    }),
  )
  const narration = recording.steps.map((step) => narrateStepAsText(step, narratedChordProtocol))
  expect(recording.messages.slice(0, 2)).toMatchObject([
    { from: 80, to: 20, message: { kind: 'ask' } },
    { from: 20, to: 80, message: { kind: 'next', next: 32 } },
  ])
  expect(narration[0]).toMatchInlineSnapshot(
    `"Node 80 finds that its closest preceding node for key 42 is node 20 (finger 6). It asks node 20 for the next hop."`,
  )
  expect(narration[1]).toMatchInlineSnapshot(
    `"Node 20 finds that its closest preceding node for key 42 is node 32 (its successor). It replies to node 80 with next = 32."`,
  )
  expect(recording.step(2)?.notes.some(({ line }) => line === 'closest.if')).toBe(true)
})

test('after a timeout, the lookup skips the finger that did not reply, and the narration continues with "It"', () => {
  const recording = recordedChord(
    chordScenario(
      [
        { do: 'crash', node: 20 },
        { do: 'lookup', from: 80, key: 42 },
      ],
      { config: { bits: 7, nodes: [20, 32, 45, 80, 96, 112], routing: 'finger', successors: 2 } },
    ),
  )
  const step = recording.steps.find(({ kind }) => kind === 'timer')
  expect(step && narrateStepAsText(step, narratedChordProtocol)).toMatchInlineSnapshot(
    `"Node 80 gets no reply from node 20 within 31 ms. It tries the next closest preceding node. It sends lookup(42) to node 112."`,
  )
  expect(step?.notes.filter(({ line }) => line === 'closest.if')).toMatchObject([{ outcome: false }, { outcome: true }])
  expect(step?.facts.at(-1)).toMatchObject({
    kind: 'hopChosen',
    hop: {
      key: 42,
      tested: [
        { node: 20, result: 'dead' },
        { node: 112, result: 'yes' },
      ],
    },
  })
  expect(step?.notes.find(({ line }) => line === 'closest.if')?.value).toMatchInlineSnapshot(`"20 is alive"`)
})

test('an unknown routing is a validation error of the routing field', () => {
  expect(() => chordScenario([{ do: 'lookup', from: 4, key: 37, routing: 'telepathy' }])).toThrow(/routing/)
})
