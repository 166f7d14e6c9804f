import { describe, expect, test } from 'vitest'
import { narratedQuorumProtocol } from '../../../../src/narration/quorum/protocol.ts'
import type { QuorumReplicaState } from '../../../../src/protocols/quorum/messages.ts'
import { type Document, publicScenario } from '../../../support/scenarios.ts'
import {
  findSteps,
  get,
  narrate,
  narrationOf,
  put,
  quorumDocument,
  quorumResult,
  quorumScenario,
  recordedQuorum,
  replicaValues,
} from './support.ts'
import { expectErrors, scenarioErrors } from './validationErrors.ts'

const leaderScenario = (actions: readonly Document[], config: Document = {}) =>
  quorumScenario(actions, { config: { scheme: 'leader', timeout_ms: 100, ...config } })

describe('K5: what if the leader replies to the user and then crashes?', () => {
  test('the put that returned ok is lost, and the history is not linearizable', () => {
    const { operations, linearizable, properties } = quorumResult(publicScenario('quorum-leader-lost'))
    expect(operations).toMatchObject([
      { do: 'put', status: 'ok', acks: ['N1'] },
      { do: 'get', status: 'ok', value: null, answers: [{ from: 'N2', value: null }] },
    ])
    expect([linearizable.verdict, properties.FreshReads]).toEqual([false, 'violated'])
  })

  test('after the old leader recovers, its forwarded write is rejected and it steps down', () => {
    const scenario = publicScenario('quorum-leader-lost')
    const [forward] = findSteps(scenario, { node: 'N2', message: 'forward' })
    expect(forward.after.copies).toEqual({})
    expect(narrate(forward)).toMatchInlineSnapshot(
      `"Replica N2 rejects the value 1, because it comes from the leader of an old term. It tells N1 that the current term is 2."`,
    )
    expect(narrationOf(scenario, { milestone: 'stepDown(N1)', from: 'N2' })).toMatchInlineSnapshot(
      `"Replica N1 learns from N2 that term 2 has begun with a new leader, so it steps down."`,
    )
  })

  test('the put survives if one follower has stored it', () => {
    const { operations, linearizable } = quorumResult(publicScenario('quorum-leader-kept'))
    expect(operations).toMatchObject([
      { status: 'ok', acks: ['N1', 'N2'] },
      { status: 'ok', value: '1', outcome: 'fresh' },
    ])
    expect(linearizable.verdict).toBe(true)
  })

  test('the new leader finds a put that only another follower has stored', () => {
    // The write forwarded to N3, the next leader, is lost. Only N4 has stored the put when the leader replies.
    const actions = [put('V14'), { do: 'drop', message: 3, at_step: 2 }, { do: 'crash', node: 'N1' }, get()]
    const { operations } = quorumResult(leaderScenario(actions, { ackAfter: 1 }))
    expect(operations).toMatchObject([{ acks: ['N1', 'N4'] }, { value: 'V14' }])
    expect(operations[1]?.answers.map(({ from }) => from)).toEqual(['N3'])
  })
})

describe('a leader', () => {
  test('replies either before forwarding or after ackAfter followers have stored the put', () => {
    const duration_us = (ackAfter: number) =>
      quorumResult(leaderScenario([put('V14')], { ackAfter })).operations[0]?.returned_us
    expect([0, 1, 2].map(duration_us)).toEqual([20_000, 40_000, 40_000])
  })

  test('forwards every acknowledged put, so all replicas end with the last value', () => {
    const run = quorumResult(leaderScenario([put('a', { client: 'x', at_ms: 0 }), put('b', { client: 'y', at_ms: 0 })]))
    expect(replicaValues(run, 'K14')).toEqual({ N1: 'b', N3: 'b', N4: 'b' })
    expect(run.replicas.K14?.N4).toMatchObject({ version: { term: 1, index: 2, writer: 'y' } })
    expect(run.properties).toMatchObject({ ReplicasAgree: 'holds', Linearizable: 'holds' })
  })

  test("orders the puts itself, so a client's clock skew does not matter", () => {
    const actions = [
      { do: 'clockSkew', node: 'bob', ms: -500 },
      put('a', { client: 'alice' }),
      put('b', { client: 'bob' }),
      get(),
    ]
    expect(quorumResult(leaderScenario(actions)).operations[2]).toMatchObject({ value: 'b' })
  })

  test('makes a put fail by refusing it', () => {
    const { operations } = quorumResult(leaderScenario([{ do: 'refuse', node: 'N1' }, put('V14')]))
    expect(operations[0]).toMatchObject({ status: 'failed' })
  })

  test('that does not reply makes a put unavailable, because it may have been applied, and the next put goes to a new leader', () => {
    const actions = [{ do: 'crash', node: 'N1' }, put('a'), put('b'), get(undefined, { client: 'writer' })]
    const { operations } = quorumResult(leaderScenario(actions))
    expect(operations.map(({ status }) => status)).toEqual(['unavailable', 'ok', 'ok'])
    expect(operations[2]).toMatchObject({ value: 'b' })
  })

  test('from an old term redirects a client to the current leader', () => {
    const actions = [
      { do: 'crash', node: 'N1' },
      get(),
      { do: 'recover', node: 'N1' },
      put('b', { client: 'reader' }),
      get(undefined, { client: 'late' }),
    ]
    const scenario = leaderScenario(actions, { ackAfter: 1 })
    expect(quorumResult(scenario).operations.at(-1)).toMatchObject({ value: 'b' })
    const [redirect] = findSteps(scenario, { node: 'late', from: 'N1', line: 'ask.deposed' })
    expect(redirect.after.terms).toEqual({ K14: 2 })
    expect(narrate(redirect)).toMatchInlineSnapshot(
      `"Client late learns from N1 that N3 is the leader of term 2. It resends get(K14) to N3."`,
    )
  })

  test('does not apply a duplicated request twice', () => {
    const scenario = quorumScenario([put('a'), put('b', { client: 'other' }), get()], {
      config: { scheme: 'leader', ackAfter: 1 },
      network: { latency_ms: { kind: 'uniform', min: 1, max: 40 }, loss: 0, duplication: 1 },
    })
    const recording = recordedQuorum(scenario)
    const { orders } = recording.frame(recording.length).state('N1') as QuorumReplicaState
    expect(orders.K14).toMatchObject({ index: 2, seen: ['writer 1', 'other 1'] })
  })

  test('that takes over during a partition retries on each request, and serves requests after the partition heals', () => {
    const partition = {
      do: 'partition',
      groups: [
        ['N1', 'alice'],
        ['N3', 'N4', 'bob'],
      ],
    }
    const by = (client: string) => ({ client })
    const scenario = leaderScenario(
      [
        put('1', by('alice')),
        partition,
        put('2', by('bob')),
        put('3', by('bob')),
        get(undefined, by('bob')),
        { do: 'heal' },
        put('4', by('bob')),
        get(undefined, by('alice')),
        get(undefined, by('bob')),
      ],
      { ackAfter: 2 },
    )
    const { operations, linearizable } = quorumResult(scenario)
    expect(operations.slice(-3)).toMatchObject([{ status: 'ok' }, { value: '4' }, { value: '4' }])
    expect(linearizable.verdict).toBe(true)
  })

  test("requests the followers' values again if a partition blocked its first request", () => {
    const scenario = leaderScenario(
      [
        put('1'),
        { do: 'crash', node: 'N1' },
        { do: 'partition', groups: [['N3', 'writer'], ['N4']] },
        put('2'),
        put('3'),
        { do: 'heal' },
        get(),
      ],
      { ackAfter: 1 },
    )
    const [request] = findSteps(scenario, { node: 'N3', from: 'reader', line: 'take.collect' })
    expect(request.sent).toHaveLength(2)
    expect(narrate(request)).toMatchInlineSnapshot(
      `"Replica N3 queues the request from the reader until the failover is complete. It asks N1 and N4 for the latest value again."`,
    )
    expect(quorumResult(scenario).operations.at(-1)).toMatchObject({ status: 'ok', value: '1' })
  })

  test('that loses its disk does not forward the lost values', () => {
    const actions = [put('V14', { at_ms: 0 }), { do: 'wipe', node: 'N1', at_ms: 60 }, get(undefined, { at_ms: 300 })]
    const run = quorumResult(leaderScenario(actions, { forward_ms: 100 }))
    expect(run.operations).toMatchObject([{ status: 'ok', acks: ['N1'] }, { value: null }])
    expect(replicaValues(run, 'K14')).toEqual({ N1: null, N3: null, N4: null })
  })

  test('is unavailable when all replicas are down', () => {
    const crashes = ['N1', 'N3', 'N4'].map((node) => ({ do: 'crash', node }))
    const { operations } = quorumResult(leaderScenario([...crashes, get()]))
    expect(operations[0]).toMatchObject({ status: 'unavailable', returned_us: 300_000 })
  })
})

describe('K5: are all replicas applying updates in the same order?', () => {
  test('without versions, the replicas diverge permanently and the history is not linearizable', () => {
    const run = quorumResult(publicScenario('quorum-order-lost'))
    expect(replicaValues(run, 'x')).toEqual({ N1: 'a', N2: 'b', N3: 'b' })
    expect(run.operations.slice(2).map(({ value }) => value)).toEqual(['a', 'b'])
    expect(run.properties).toMatchObject({ ReplicasAgree: 'violated', Linearizable: 'violated' })
  })

  test('with versions, all replicas end with the same value', () => {
    const run = quorumResult(publicScenario('quorum-order-kept'))
    expect(replicaValues(run, 'x')).toEqual({ N1: 'b', N2: 'b', N3: 'b' })
    expect(run.linearizable.verdict).toBe(true)
  })

  test('without versions, a get returns the first response, because it cannot tell which is newer', () => {
    const config = { scheme: 'everyone', w: 1, legs: { S: 10 } }
    const actions = [{ do: 'refuse', node: 'N1' }, put('V14'), get(['N1', 'N3'])]
    const run = quorumResult(quorumScenario(actions, { config }))
    expect(run.operations[1]).toMatchObject({ value: null, outcome: 'NIL' })
    expect(run.properties.FreshReads).toBe('violated')
  })

  test('either of two concurrent puts may count as the latest', () => {
    const { operations } = quorumResult(publicScenario('quorum-order-lost'))
    expect(operations.slice(2).map(({ outcome }) => outcome)).toEqual(['fresh', 'fresh'])
  })
})

describe('the listing of a scheme', () => {
  test.each([
    ['quorum-leader-lost'],
    ['quorum-leader-kept'],
    ['quorum-order-lost'],
    ['quorum-sloppy'],
    ['quorum-cap-views'],
    ['quorum-siblings'],
  ])('%s: the listing contains every line that runs, and no line is too long', (name) => {
    const scenario = publicScenario(name)
    const lines = narratedQuorumProtocol.listing(scenario).flatMap((procedure) => procedure.lines)
    const ids = new Set(lines.map(({ id }) => id))
    const run = recordedQuorum(scenario).steps.flatMap(({ notes }) => notes.flatMap(({ line }) => line ?? []))
    expect(run).not.toEqual([])
    expect(run.filter((line) => !ids.has(line))).toEqual([])
    expect(lines.filter(({ text }) => text.length > 38)).toEqual([])
  })
})

describe('validation', () => {
  const errorsFor = (config: Document, actions: readonly Document[] = []) =>
    scenarioErrors(quorumDocument(actions, { config }))

  test('rejects quorum-only options in other schemes', () => {
    expectErrors(errorsFor({ scheme: 'leader', read: 'writeBack', versions: 'vectorClock' }), [
      ['config.read', 'writeBack'],
      ['config.versions', 'vectorClock'],
    ])
    expectErrors(errorsFor({ scheme: 'everyone', sloppy: true }), ['config.sloppy'])
    expectErrors(errorsFor({ scheme: 'leader' }, [{ do: 'antiEntropy', node: 'N1', with: 'N3' }]), ['actions[0].do'])
    expectErrors(errorsFor({ scheme: 'leader' }, [get(['N1'])]), ['actions[0].from'])
  })

  test('rejects ackAfter without a leader', () => {
    expectErrors(errorsFor({ ackAfter: 1 }), [['config.ackAfter', 0, 1]])
  })

  test('waits for all followers if ackAfter exceeds their number', () => {
    const { operations } = quorumResult(leaderScenario([put('V14')], { ackAfter: 7 }))
    expect(operations[0]).toMatchObject({ status: 'ok', acks: ['N1', 'N3', 'N4'] })
  })
})
