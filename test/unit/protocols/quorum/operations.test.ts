import { describe, expect, test } from 'vitest'
import { narratedQuorumProtocol } from '../../../../src/narration/quorum/protocol.ts'
import { publicScenario } from '../../../support/scenarios.ts'
import {
  findSteps,
  get,
  linesOf,
  narrate,
  narrationOf,
  put,
  quorumResult,
  quorumScenario,
  recordedQuorum,
  replicaValues,
} from './support.ts'

const ALL_5 = {
  nodes: ['N1', 'N2', 'N3', 'N4', 'N5'],
  n: 5,
  w: 3,
  r: 3,
  placement: { K14: ['N1', 'N2', 'N3', 'N4', 'N5'] },
}

describe('put', () => {
  test('fails as soon as more than N − W replicas have refused, and may leave the value on some replicas', () => {
    const refusals = ['N3', 'N4'].map((node) => ({ do: 'refuse', node }))
    const scenario = quorumScenario([...refusals, put('V14')])
    const run = quorumResult(scenario)
    expect(run.operations[0]).toMatchObject({ status: 'failed', acks: ['N1'], returned_us: 20_000 })
    expect(replicaValues(run, 'K14')).toEqual({ N1: 'V14', N3: null, N4: null })
    expect(narrationOf(scenario, { milestone: 'putFailed(V14)' })).toMatchInlineSnapshot(
      `"The writer can no longer get 2 acknowledgments, so put(K14, V14) fails. Still, N1 stored the value."`,
    )
  })

  test('keeps waiting after N − W refusals, because enough replicas remain', () => {
    const run = quorumResult(quorumScenario([{ do: 'refuse', node: 'N1' }, put('V14')]))
    expect(run.operations[0]).toMatchObject({ status: 'ok', acks: ['N3', 'N4'] })
  })

  test('is unavailable if the timeout fires before W acks arrive', () => {
    const crashes = ['N3', 'N4'].map((node) => ({ do: 'crash', node }))
    const scenario = quorumScenario([...crashes, put('V14')], { config: { timeout_ms: 250 } })
    const run = quorumResult(scenario)
    expect(run.operations[0]).toMatchObject({ status: 'unavailable', acks: ['N1'], returned_us: 250_000 })
    expect(narrationOf(scenario, { milestone: 'putUnavailable(V14)' })).toMatchInlineSnapshot(
      `"The writer times out with only 1 of 2 acks, so put(K14, V14) is unavailable. Still, N1 stored the value, and N3 and N4 may have stored it too."`,
    )
  })

  test('an ack that arrives after the return is narrated but not included in the result', () => {
    const scenario = quorumScenario([put('V14')], { config: { w: 1 } })
    expect(quorumResult(scenario).operations[0]?.acks).toEqual(['N1'])
    const lateAcks = findSteps(scenario, { message: 'ack' }).slice(1)
    expect(lateAcks.map(({ from }) => from)).toEqual(['N3', 'N4'])
    expect(lateAcks.map(narrate)).toMatchInlineSnapshot(`
      [
        "The writer has already completed put(K14, V14), so the late acknowledgment from replica N3 changes nothing.",
        "The writer has already completed put(K14, V14), so the late acknowledgment from replica N4 changes nothing.",
      ]
    `)
  })

  test('refuse with a count of 2 rejects two writes, and the third is stored', () => {
    const puts = ['a', 'b', 'c'].map((value) => put(value))
    const run = quorumResult(quorumScenario([{ do: 'refuse', node: 'N3', count: 2 }, ...puts]))
    expect(run.operations.map(({ acks }) => acks.includes('N3'))).toEqual([false, false, true])
    expect(replicaValues(run, 'K14').N3).toBe('c')
  })

  test('an older write that arrives late is acknowledged but changes nothing', () => {
    // The first write to N1 is delayed by 100 ms, so the second write overtakes it.
    const scenario = quorumScenario([
      put('old'),
      { do: 'delay', message: 1, ms: 100, at_step: 1 },
      put('new', { client: 'another', at_ms: 50 }),
    ])
    expect(replicaValues(quorumResult(scenario), 'K14').N1).toBe('new')
    const [late] = findSteps(scenario, { node: 'N1', from: 'writer', line: 'write.ack' })
    expect(linesOf(late)).not.toContain('write.store')
    expect(narrate(late)).toMatchInlineSnapshot(
      `"Replica N1 keeps the value new for key K14, because the incoming value old has an older version. It sends an ack to the writer."`,
    )
  })

  test('the ack of an older write reports a newer version instead of a stored value', () => {
    const behind = { do: 'clockSkew', node: 'bob', ms: -500 }
    const late = put('old', { client: 'bob' })
    const scenario = quorumScenario([behind, put('new'), late])
    const acks = findSteps(scenario, { node: 'bob', message: 'ack' })
    expect(acks.map(({ input }) => input.hasNewer)).toEqual([true, true, true])
    expect(acks.map(narrate)).toMatchInlineSnapshot(`
      [
        "Client bob learns that replica N1 has a newer version. It has 1 of 2 acks for put(K14, old) and keeps waiting.",
        "Client bob has 2 of 2 acks, from N1 and N3. The write quorum is complete, so put(K14, old) returns ok.",
        "Client bob has already completed put(K14, old), so the late acknowledgment from N4, which keeps a newer version, changes nothing.",
      ]
    `)
    const refused = ['N3', 'N4'].map((node) => ({ do: 'refuse', node }))
    const [failure] = findSteps(quorumScenario([behind, put('new'), ...refused, late]), {
      milestone: 'putFailed(old)',
    })
    expect(failure.after.operations[0]).toMatchObject({ acks: ['N1'], newerAt: ['N1'] })
    expect(narrate(failure)).toMatchInlineSnapshot(
      `"Client bob can no longer get 2 acknowledgments, so put(K14, old) fails."`,
    )
  })

  test('puts with the same timestamp are ordered by writer, so all replicas end with the same value', () => {
    const actions = ['x', 'y'].map((client) => put(`from ${client}`, { client, at_ms: 0 }))
    for (const order of [actions, actions.toReversed()]) {
      const run = quorumResult(quorumScenario(order))
      expect(replicaValues(run, 'K14')).toEqual({ N1: 'from y', N3: 'from y', N4: 'from y' })
      expect(run.properties.ReplicasAgree).toBe('holds')
    }
  })

  test('a duplicated message counts only once', () => {
    const twice = { network: { latency_ms: 10, loss: 0, duplication: 1 } }
    const run = quorumResult(
      quorumScenario([{ do: 'crash', node: 'N1' }, put('V14')], {
        ...twice,
        config: { w: 3, timeout_ms: 100 },
      }),
    )
    expect(run.operations[0]).toMatchObject({ status: 'unavailable' })
    expect([...(run.operations[0]?.acks ?? [])].sort()).toEqual(['N3', 'N4'])
  })

  test('a refused write is stored when its duplicate arrives, but the put still fails', () => {
    const scenario = quorumScenario([{ do: 'refuse', node: 'N3' }, put('V14')], {
      network: { latency_ms: 10, loss: 0, duplication: 1 },
      config: { w: 3 },
    })
    const run = quorumResult(scenario)
    expect(replicaValues(run, 'K14').N3).toBe('V14')
    expect(run.operations[0].status).toBe('failed')
    expect(run.properties.EveryPutOnWReplicas).toBe('undecided')
  })
})

describe('get', () => {
  test('returns the newest version among R responses, in any order of arrival', () => {
    const run = quorumResult(quorumScenario([put('old'), { do: 'refuse', node: 'N3' }, put('new'), get(['N3', 'N4'])]))
    expect(run.operations[2]).toMatchObject({
      value: 'new',
      answers: [
        { from: 'N3', value: 'old' },
        { from: 'N4', value: 'new' },
      ],
    })
  })

  test('returns NIL for a key that was never written', () => {
    const run = quorumResult(quorumScenario([get(undefined, { key: 'K99' })]))
    expect(run.operations[0]).toMatchObject({ status: 'ok', value: null })
    expect(Object.keys(run.replicas.K99 ?? {})).toHaveLength(3)
  })

  test('adds replicas in placement order if the request names fewer than R', () => {
    const { operations } = quorumResult(quorumScenario([get(['N4'])]))
    expect(operations[0]?.answers.map(({ from }) => from)).toEqual(['N4', 'N1'])
  })

  test('contacts the other replicas if the first ones do not respond', () => {
    const scenario = quorumScenario([put('V14'), { do: 'crash', node: 'N1' }, get(['N1', 'N3'])], {
      config: { timeout_ms: 200 },
    })
    const { operations } = quorumResult(scenario)
    expect(operations[1]).toMatchObject({ status: 'ok', value: 'V14', returned_us: 20_000 + 220_000 })
    expect(operations[1]?.answers.map(({ from }) => from)).toEqual(['N3', 'N4'])
    expect(narrationOf(scenario, { milestone: 'getRetry()' })).toMatchInlineSnapshot(
      `"The reader times out with only 1 of 2 responses. It sends the read request to the rest of the replica set: N4."`,
    )
  })

  test('is unavailable if the other replicas do not respond either', () => {
    const crashes = ['N1', 'N4'].map((node) => ({ do: 'crash', node }))
    const { operations } = quorumResult(
      quorumScenario([...crashes, get(['N1', 'N3'])], { config: { timeout_ms: 200 } }),
    )
    expect(operations[0]).toMatchObject({ status: 'unavailable', value: null, returned_us: 400_000 })
    expect(operations[0]?.answers).toEqual([{ from: 'N3', value: null }])
  })

  test.each(['strict', 'everyone'] as const)(
    '%s: the first timeout runs get.timeout, and the second runs get.unavailable',
    (kind) => {
      const crashes = ['N1', 'N4'].map((node) => ({ do: 'crash', node }))
      const scenario = quorumScenario([...crashes, get(['N1', 'N3'])], {
        config: { timeout_ms: 200, ...(kind === 'everyone' ? { scheme: kind } : {}) },
      })
      const lines = recordedQuorum(scenario)
        .steps.filter(({ kind: what }) => what === 'timer')
        .map(({ notes }) => notes.flatMap(({ line }) => line ?? []))
      expect(lines).toEqual([['get.timeout'], ['get.unavailable']])
      const listed = narratedQuorumProtocol
        .listing(scenario)
        .flatMap((procedure) => procedure.lines.map(({ id }) => id))
      expect(listed).toEqual(expect.arrayContaining(lines.flat()))
    },
  )
})

describe('crashes', () => {
  test("a replica's stored values survive its crash", () => {
    const run = quorumResult(
      quorumScenario([put('V14'), { do: 'crash', node: 'N1' }, { do: 'recover', node: 'N1' }, get(['N1', 'N3'])]),
    )
    expect(run.operations[1]?.answers[0]).toEqual({ from: 'N1', value: 'V14' })
  })

  test('a write to a crashed replica is lost, so the replica still has its old value after recovery', () => {
    const run = quorumResult(publicScenario('quorum-put-at-3-get-at-3'))
    expect(replicaValues(run, 'k14').N5).toBeNull()
  })

  test('an operation whose client crashes stays pending, and the run ends', () => {
    const run = quorumResult(quorumScenario([put('V14'), { do: 'crash', node: 'writer', at_step: 2 }]))
    expect(run.operations[0]).toMatchObject({ status: 'pending', returned_us: null })
    expect(replicaValues(run, 'K14')).toEqual({ N1: 'V14', N3: 'V14', N4: 'V14' })
  })

  test('a recovered client has forgotten its pending operations', () => {
    const scenario = quorumScenario([
      put('V14'),
      { do: 'crash', node: 'writer', at_step: 1 },
      { do: 'recover', node: 'writer', at_step: 2 },
    ])
    expect(quorumResult(scenario).operations[0]?.status).toBe('pending')
    const [recovery] = findSteps(scenario, { kind: 'recover' })
    expect([recovery.before.operations.length, recovery.after.operations.length]).toEqual([1, 0])
    expect(narrate(recovery)).toMatchInlineSnapshot(
      `"The writer recovers, but it has lost track of 1 pending operation."`,
    )
    expect(narrationOf(scenario, { from: 'N4', message: 'ack' })).toMatchInlineSnapshot(
      `"The writer ignores the message ack from N4, because it no longer tracks that operation."`,
    )
  })

  test('a run ends when every node has crashed', () => {
    const everyone = ['N1', 'N2', 'N3', 'N4', 'writer'].map((node) => ({ do: 'crash', node, at_step: 1 }))
    const { operations, time_us } = quorumResult(quorumScenario([put('V14'), ...everyone]))
    expect([operations[0]?.status, time_us]).toEqual(['pending', 10_000])
  })
})

describe('time', () => {
  test('each message leg has the latency that the scenario specifies', () => {
    const legs = { W: 3, A: 4, R: 5, S: 6 }
    const { operations } = quorumResult(quorumScenario([put('V14'), get()], { config: { legs } }))
    expect(operations.map(({ invoked_us, returned_us }) => [invoked_us, returned_us])).toEqual([
      [0, 7000],
      [7000, 18_000],
    ])
  })

  test("a leg without its own latency uses the network's latency", () => {
    const { operations } = quorumResult(quorumScenario([put('V14')], { config: { legs: { A: 1 } } }))
    expect(operations[0]?.returned_us).toBe(11_000)
  })

  test('a put from a writer whose clock is behind loses to an earlier put', () => {
    const scenario = quorumScenario([
      put('first'),
      { do: 'clockSkew', node: 'slow', ms: -500 },
      put('second', { client: 'slow' }),
      get(),
    ])
    const { operations, properties, linearizable } = quorumResult(scenario)
    expect(operations[1]).toMatchObject({ status: 'ok', value: 'second' })
    expect(operations[2]).toMatchObject({ value: 'first' })
    expect(linearizable.verdict).toBe(false)
    // The version order is respected, but in real time the get has missed a put.
    expect(properties.FreshReads).toBe('violated')
    expect(narrationOf(scenario, { milestone: 'clockSkew(slow, behind)' })).toMatchInlineSnapshot(
      `"The clock of client slow is now 500 ms behind. The timestamps of its writes come from this clock."`,
    )
  })
})

describe('properties', () => {
  test('a get that is concurrent with a put may return either value', () => {
    const { properties, operations } = quorumResult(quorumScenario([put('V14'), get(undefined, { at_ms: 5 })]))
    expect(operations[1]?.invoked_us).toBeLessThan(operations[0]?.returned_us ?? 0)
    expect(properties.FreshReads).toBe('holds')
  })

  test('replicas agree again once the replica that missed a put receives a newer put', () => {
    const missed = [{ do: 'refuse', node: 'N3' }, put('a')]
    expect(quorumResult(quorumScenario(missed)).properties.ReplicasAgree).toBe('violated')
    expect(quorumResult(quorumScenario([...missed, put('b')])).properties.ReplicasAgree).toBe('holds')
  })

  test('a crashed replica does not violate ReplicasAgree', () => {
    const actions = [{ do: 'crash', node: 'N3' }, put('a')]
    expect(quorumResult(quorumScenario(actions)).properties.ReplicasAgree).toBe('holds')
  })

  test('with N = 5, W = 4 and R = 1, a get from the replica that missed the put is stale', () => {
    const run = quorumResult(
      quorumScenario([{ do: 'refuse', node: 'N5' }, put('V14'), get(['N5'])], {
        config: { ...ALL_5, w: 4, r: 1 },
      }),
    )
    expect(run.properties).toMatchObject({
      SetsOverlap: 'violated',
      FreshReads: 'violated',
      EveryPutOnWReplicas: 'holds',
    })
  })
})
