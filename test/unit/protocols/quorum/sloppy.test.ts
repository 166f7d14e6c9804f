import { describe, expect, test } from 'vitest'
import type { QuorumPutState, QuorumReplicaState } from '../../../../src/protocols/quorum/messages.ts'
import { createFallbackPlacement } from '../../../../src/protocols/quorum/placement.ts'
import { publicScenario } from '../../../support/scenarios.ts'
import {
  get,
  narrate,
  narrationOf,
  put,
  quorumResult,
  quorumScenario,
  recordedQuorum,
  replicaValues,
} from './support.ts'

const SLOPPY = { sloppy: true, standIn_ms: 100, hintedHandoff: true, handoff_ms: 300 }
const crashes = (...nodes: string[]) => nodes.map((node) => ({ do: 'crash', node }))
const recoveries = (...nodes: string[]) => nodes.map((node) => ({ do: 'recover', node }))

describe('with home replicas a, b and c, a put acked by b and a hint on d is missed by a get from a and c, although 2 + 2 > 3', () => {
  const run = quorumResult(publicScenario('quorum-sloppy'))

  test('the put returns with acks from replica b and fallback node d', () => {
    expect(run.operations[0]).toMatchObject({ status: 'ok', acks: ['b', 'd'] })
  })

  test('the get from a and c returns NIL, so the history is not linearizable', () => {
    expect(run.operations[1]).toMatchObject({ status: 'ok', value: null, outcome: 'NIL' })
    expect(run.operations[1]?.answers.map(({ from }) => from)).toEqual(['a', 'c'])
    expect(run.linearizable.verdict).toBe(false)
    expect(run.properties).toMatchObject({ SetsOverlap: 'violated', Linearizable: 'violated' })
  })

  test('node d delivers the value to replica a and deletes the hint, and the same get then returns the value', () => {
    expect(run.operations[2]).toMatchObject({ value: '1' })
    expect(run.hints).toEqual([])
    expect(replicaValues(run, 'x')).toEqual({ a: '1', b: '1', c: null })
    const milestones = ['putSloppy()', 'standIn(d, a)', 'startHandoff(d)', 'handoffDone(a)']
    expect(
      milestones.map((milestone) => narrationOf(publicScenario('quorum-sloppy'), { milestone })),
    ).toMatchInlineSnapshot(`
      [
        "The writer gets no reply from a in time. It sends the write to d as a fallback, with a hint (sloppy quorum).",
        "Fallback node d stores x = 1 as a hint, to deliver it to replica a later. It sends an ack to the writer.",
        "Node d tries to deliver its hints (hinted handoff). It sends the stored value 1 to replica a.",
        "Node d deletes the hint, because replica a has acknowledged the value 1. The hinted handoff is complete.",
      ]
    `)
  })
})

describe('sloppy quorum (Dynamo 2007, section 4.6)', () => {
  test("N2 is the fallback for a crashed home replica of K14, and the put's state records this", () => {
    const scenario = quorumScenario([...crashes('N3'), put('V14')], { config: { ...SLOPPY, w: 3 } })
    expect(quorumResult(scenario).operations[0]).toMatchObject({ status: 'ok', acks: ['N1', 'N4', 'N2'] })
    const recording = recordedQuorum(scenario)
    const end = recording.frame(recording.length)
    expect((end.state('writer') as { operations: QuorumPutState[] }).operations[0]?.standIns).toEqual([
      { home: 'N3', node: 'N2' },
    ])
    expect((end.state('N2') as QuorumReplicaState).hints).toMatchObject([
      { home: 'N3', key: 'K14', copy: { value: 'V14' } },
    ])
    expect((end.state('N2') as QuorumReplicaState).copies).toEqual({})
  })

  test('a home replica or fallback node that refuses a write is replaced immediately', () => {
    const refuse = (...nodes: string[]) => nodes.map((node) => ({ do: 'refuse', node }))
    const config = { nodes: ['N1', 'N2', 'N3', 'N4', 'N5'], ...SLOPPY, w: 3 }
    const one = quorumScenario([...refuse('N3'), put('V14')], { config })
    expect(quorumResult(one).operations[0]).toMatchObject({ status: 'ok', acks: ['N1', 'N4', 'N2'] })
    expect(narrationOf(one, { milestone: 'putSloppy()', from: 'N3', message: 'refused' })).toMatchInlineSnapshot(
      `"The writer learns that node N3 refused the write. It sends the write to N2 as a fallback, with a hint (sloppy quorum)."`,
    )
    // N3 is up, so it accepts the value by hinted handoff.
    expect(replicaValues(quorumResult(one), 'K14').N3).toBe('V14')
    const two = quorumResult(quorumScenario([...refuse('N3', 'N2'), put('V14')], { config }))
    expect(two.operations[0]).toMatchObject({ status: 'ok', acks: ['N1', 'N4', 'N5'], returned_us: 60_000 })
    const all = quorumResult(quorumScenario([...refuse('N3', 'N2', 'N5'), put('V14')], { config }))
    expect(all.operations[0]).toMatchObject({ status: 'failed', acks: ['N1', 'N4'] })
  })

  test('a strict quorum uses no fallback node', () => {
    const run = quorumResult(quorumScenario([...crashes('N3'), put('V14')], { config: { w: 3 } }))
    expect(run.operations[0]).toMatchObject({ status: 'unavailable', acks: ['N1', 'N4'] })
  })

  test('a fallback node that does not reply is replaced too, until no node is left', () => {
    const five = { nodes: ['N1', 'N2', 'N3', 'N4', 'N5'], ...SLOPPY, w: 3 }
    const next = quorumResult(quorumScenario([...crashes('N3', 'N2'), put('V14')], { config: five }))
    expect(next.operations[0]).toMatchObject({ status: 'ok', acks: ['N1', 'N4', 'N5'], returned_us: 220_000 })
    const none = quorumResult(quorumScenario([...crashes('N3', 'N2', 'N5'), put('V14')], { config: five }))
    expect(none.operations[0]).toMatchObject({ status: 'unavailable', returned_us: 1_000_000 })
  })

  test('a get also reads from a fallback node, which responds with the value in its hint', () => {
    const actions = [...crashes('N3'), put('V14'), get(['N1', 'N3'])]
    const { operations } = quorumResult(quorumScenario(actions, { config: { ...SLOPPY, w: 3, r: 2 } }))
    expect(operations[1]?.answers).toEqual([
      { from: 'N1', value: 'V14' },
      { from: 'N2', value: 'V14' },
    ])
  })

  test('the run continues only until a recovered home replica has received its value', () => {
    const actions = [...crashes('N3'), put('V14'), ...recoveries('N3')]
    const run = quorumResult(quorumScenario(actions, { config: { ...SLOPPY, w: 3 } }))
    expect(run.hints).toEqual([])
    expect(replicaValues(run, 'K14').N3).toBe('V14')
    const away = quorumResult(quorumScenario(actions.slice(0, -1), { config: { ...SLOPPY, w: 3 } }))
    expect(away.hints).toEqual([{ node: 'N2', home: 'N3', key: 'K14', value: 'V14' }])
    expect(away.time_us).toBe(120_000)
  })

  test('hints survive a crash of the fallback node, which delivers them after recovery', () => {
    const actions = [...crashes('N3'), put('V14'), ...crashes('N2'), ...recoveries('N3'), ...recoveries('N2')]
    const run = quorumResult(quorumScenario(actions, { config: { ...SLOPPY, w: 3 } }))
    expect(replicaValues(run, 'K14').N3).toBe('V14')
  })

  test('without hinted handoff, the hint stays on the fallback node', () => {
    const actions = [...crashes('N3'), put('V14'), ...recoveries('N3'), { do: 'advance', seconds: 60 }]
    const run = quorumResult(quorumScenario(actions, { config: { sloppy: true, standIn_ms: 100, w: 3 } }))
    expect(run.hints).toHaveLength(1)
    expect(replicaValues(run, 'K14').N3).toBeNull()
  })

  test('delivery attempts to a crashed home replica back off exponentially and eventually stop', () => {
    const actions = [...crashes('N3'), put('V14'), { do: 'advance', seconds: 1e6 }]
    const { steps } = recordedQuorum(quorumScenario(actions, { config: { ...SLOPPY, w: 3 } }))
    const offers = steps.filter(({ kind, node }) => kind === 'timer' && node === 'N2')
    expect(offers).toHaveLength(12)
    const pauses = offers.slice(1).map((step, i) => step.time_us - (offers[i]?.time_us ?? 0))
    expect(pauses).toEqual(pauses.map((_, i) => 300_000 * 2 ** (i + 1)))
  })

  test('the last delivery attempt is narrated as the last, and a restarted fallback node retries abandoned hints', () => {
    const away = [...crashes('N3'), put('V14'), { do: 'advance', seconds: 1e6 }]
    const { steps } = recordedQuorum(quorumScenario(away, { config: { ...SLOPPY, w: 3 } }))
    const offers = steps.filter(({ kind, node }) => kind === 'timer' && node === 'N2')
    expect(offers.map(({ notes }) => notes.some(({ routine }) => routine))).toEqual(
      offers.map((_, i) => i > 0 && i < 11),
    )
    expect(offers[11].milestone?.id).toBe('abandonHints(N2, 1)')
    expect(narrate(offers[11])).toMatchInlineSnapshot(
      `"Node N2 makes the last of 12 attempts to reach N3. It sends the stored value V14 to replica N3."`,
    )
    const restarted = [...away, ...crashes('N2'), ...recoveries('N2', 'N3')]
    const run = quorumResult(quorumScenario(restarted, { config: { ...SLOPPY, w: 3 } }))
    expect([run.hints, replicaValues(run, 'K14').N3]).toEqual([[], 'V14'])
  })

  test('the run ends even if the network loses every message', () => {
    const actions = [...crashes('N3'), put('V14'), ...recoveries('N3'), get()]
    const scenario = quorumScenario(actions, {
      config: { ...SLOPPY, w: 3 },
      network: { latency_ms: 10, loss: 1, duplication: 0 },
    })
    expect(quorumResult(scenario).operations.map(({ status }) => status)).toEqual(['unavailable', 'unavailable'])
  })
})

describe('the order of fallback nodes', () => {
  test("follows the ring after the home replicas, or the scenario's node order if the placement is explicit", () => {
    const nodes = ['N1', 'N2', 'N3', 'N4', 'N5']
    expect(createFallbackPlacement({ nodes, n: 2, placement: { K: ['N4', 'N2'] } })('K')).toEqual(['N1', 'N3', 'N5'])
    const standIns = createFallbackPlacement({ nodes, n: 2, placement: {} })
    expect(new Set(standIns('K')).size).toBe(3)
  })
})
