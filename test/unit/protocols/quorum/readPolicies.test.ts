import { describe, expect, test } from 'vitest'
import { narratedQuorumProtocol } from '../../../../src/narration/quorum/protocol.ts'
import type { QuorumConfig } from '../../../../src/protocols/quorum/config.ts'
import type {
  QuorumClientState,
  QuorumGetState,
  QuorumReplicaState,
} from '../../../../src/protocols/quorum/messages.ts'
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

/** N3 misses the put, and the get reads from N1 and N3. */
const MISSED = [{ do: 'refuse', node: 'N3' }, put('V14'), get(['N1', 'N3'])]

const withRead = (read: string, actions = MISSED, config = {}) =>
  quorumScenario(actions, { config: { read, ...config } })

/** Returns the duration of the last operation in milliseconds. */
function duration_ms({ operations }: ReturnType<typeof quorumResult>) {
  const last = operations.at(-1)
  return ((last?.returned_us ?? Number.NaN) - (last?.invoked_us ?? 0)) / 1000
}

describe('read repair', () => {
  test.each([
    ['none', null, 20],
    ['asyncRepair', 'V14', 20],
    ['blockingRepair', 'V14', 40],
    ['writeBack', 'V14', 40],
  ])('with %s, N3 has %s afterward and the get takes %i ms', (read, value, expected_ms) => {
    const run = quorumResult(withRead(read))
    expect(replicaValues(run, 'K14').N3).toBe(value)
    expect(run.operations.at(-1)).toMatchObject({ status: 'ok', value: 'V14' })
    expect(duration_ms(run)).toBe(expected_ms)
  })

  test('blockingRepair waits only if the responses differ, and writeBack always waits', () => {
    const agreeing = [put('V14'), get(['N1', 'N4'])]
    expect(duration_ms(quorumResult(withRead('blockingRepair', agreeing)))).toBe(20)
    expect(duration_ms(quorumResult(withRead('writeBack', agreeing)))).toBe(40)
  })

  test('writeBack writes nothing if the result is NIL', () => {
    expect(duration_ms(quorumResult(withRead('writeBack', [get()])))).toBe(20)
  })

  test('asyncRepair also repairs a replica that responds late', () => {
    const run = quorumResult(withRead('asyncRepair', [{ do: 'refuse', node: 'N4' }, put('V14'), get()], { r: 1 }))
    expect(run.operations.at(-1)?.answers.map(({ from }) => from)).toEqual(['N1'])
    expect(replicaValues(run, 'K14').N4).toBe('V14')
  })

  test('asyncRepair repairs the other replicas if a late response is newer than the returned value', () => {
    const config = { r: 1, placement: { K14: ['N3', 'N1', 'N4'] } }
    const refuse = { do: 'refuse', node: 'N3' }
    const scenario = withRead('asyncRepair', [put('0'), refuse, put('1'), get(), get(), get()], config)
    const run = quorumResult(scenario)
    expect(run.operations.slice(2).map(({ value }) => value)).toEqual(['0', '1', '1'])
    expect(replicaValues(run, 'K14')).toEqual({ N3: '1', N1: '1', N4: '1' })
    const [late] = findSteps(scenario, { node: 'reader', from: 'N1', message: 'answer', line: 'get.repair' })
    expect(linesOf(late)).not.toContain('get.return')
    expect(narrate(late)).toMatchInlineSnapshot(
      `"The reader has already returned the outdated value 0, because the newer value 1 from N1 came too late for its read quorum. It sends 1 to N3 as a read repair."`,
    )
  })

  test.each([
    ['a', 3],
    ['a late', 2],
  ])('asyncRepair does not repair %s fallback node that responded with NIL', (_, r) => {
    // N2 and N5 are the fallback nodes for N3 and N4. With R = 2, one of them responds after the get has returned.
    const actions = [put('V14'), { do: 'crash', node: 'N4' }, { do: 'crash', node: 'N3' }, get()]
    const config = { nodes: ['N1', 'N2', 'N3', 'N4', 'N5'], sloppy: true, w: 2, r }
    const scenario = withRead('asyncRepair', actions, config)
    expect(quorumResult(scenario).operations.at(-1)).toMatchObject({ status: 'ok', value: 'V14' })
    const recording = recordedQuorum(scenario)
    const end = recording.frame(recording.length)
    const copies = ['N2', 'N5'].map((name) => (end.state(name) as QuorumReplicaState).copies)
    const answered = (end.state('reader') as QuorumClientState).operations.map(
      (operation) => (operation as QuorumGetState).answers,
    )
    expect(answered.at(-1)).toHaveLength(3)
    expect(copies).toEqual([{}, {}])
  })

  test('blockingRepair with W = 1 does not wait, because one replica already has the newest version', () => {
    const run = quorumResult(withRead('blockingRepair', MISSED, { w: 1 }))
    expect(duration_ms(run)).toBe(20)
    expect(replicaValues(run, 'K14').N3).toBe('V14')
  })

  test('a get is unavailable if it cannot write its result back to W replicas', () => {
    const actions = [
      put('V14'),
      { do: 'crash', node: 'N3' },
      { do: 'crash', node: 'N4' },
      get(['N1'], { client: 'reader' }),
    ]
    const scenario = withRead('writeBack', actions, { w: 2, r: 1, timeout_ms: 100 })
    expect(quorumResult(scenario).operations.at(-1)).toMatchObject({ status: 'unavailable', value: null })
    expect(narrationOf(scenario, { milestone: 'getUnavailable(K14)' })).toMatchInlineSnapshot(
      `"The reader times out before 2 replicas confirm the value V14, so get(K14) is unavailable."`,
    )
  })

  test('a get fails if more than N − W replicas refuse the write-back', () => {
    const refusals = ['N3', 'N4'].map((node) => ({ do: 'refuse', node }))
    const scenario = withRead('writeBack', [put('V14'), ...refusals, get()])
    expect(quorumResult(scenario).operations.at(-1)).toMatchObject({ status: 'failed', value: null })
    expect(narrationOf(scenario, { milestone: 'getFailed(K14)', line: 'get.acks' })).toMatchInlineSnapshot(
      `"The reader can no longer store the value V14 on 2 replicas, because too many refused it, so get(K14) fails."`,
    )
  })

  test("the client's state records the targets and acks of a repair", () => {
    const recording = recordedQuorum(withRead('blockingRepair'))
    const waiting = recording.steps.find(({ notes }) => notes.some(({ line }) => line === 'get.repair'))
    const client = waiting?.after as QuorumClientState
    const op = client.operations.at(-1) as QuorumGetState
    expect(op.repair).toMatchObject({ to: ['N3', 'N4'], acks: ['N1'], need: 2 })
  })
})

describe('the listing', () => {
  test.each(['none', 'asyncRepair', 'blockingRepair', 'writeBack'])('contains every line that runs with %s', (read) => {
    const scenario = withRead(read, [...MISSED, put('V15'), get()])
    const lines = new Set(
      narratedQuorumProtocol.listing(scenario).flatMap((procedure) => procedure.lines.map(({ id }) => id)),
    )
    const run = recordedQuorum(scenario).steps.flatMap(({ notes }) => notes.flatMap(({ line }) => line ?? []))
    expect(run).toContain('get.return')
    expect(run.filter((line) => !lines.has(line))).toEqual([])
    for (const { text } of narratedQuorumProtocol.listing(scenario).flatMap((procedure) => procedure.lines))
      expect(text.length).toBeLessThanOrEqual(38)
  })
})

describe('a new value followed by an old value: put(1) over [0,100], get → 1 over [10,30], get → NIL over [40,90]', () => {
  test('without write-back the history is not linearizable, although W + R > N', () => {
    const run = quorumResult(publicScenario('quorum-new-then-old'))
    expect(
      run.operations.map(({ value, invoked_us, returned_us }) => [value, invoked_us / 1000, (returned_us ?? 0) / 1000]),
    ).toEqual([
      ['1', 0, 100],
      ['1', 10, 30],
      [null, 40, 90],
    ])
    expect(run.linearizable.verdict).toBe(false)
    expect(run.linearizable.witness).toHaveLength(3)
    // A regular register allows this, because both gets are concurrent with the put.
    expect(run.properties).toMatchObject({
      FreshReads: 'holds',
      SetsOverlap: 'holds',
      Linearizable: 'violated',
    })
  })

  test('with write-back, the second get also returns 1', () => {
    const run = quorumResult(publicScenario('quorum-write-back'))
    expect(run.operations.map(({ value }) => value)).toEqual(['1', '1', '1'])
    expect(run.linearizable.verdict).toBe(true)
  })

  test('the same scenario is not linearizable when write-back is turned off', () => {
    const scenario = publicScenario('quorum-write-back')
    const run = quorumResult({ ...scenario, config: { ...(scenario.config as QuorumConfig), read: 'none' } })
    expect(run.operations.map(({ value }) => value)).toEqual(['1', '1', null])
    expect(run.linearizable.verdict).toBe(false)
  })

  test.each([
    ['the later put has a clock that is behind', [{ do: 'clockSkew', node: 'bob', ms: -5000 }], {}],
    ['both puts start at the same time', [], { network: { latency_ms: 0 } }],
  ])(
    'write-back is not linearizable if timestamps misorder the puts (ABD assumes one writer): %s',
    (_, before, more) => {
      // For multiple writers, Lynch and Shvartsman (1997) make a put read the newest version first. This protocol does
      // not.
      const puts = [put('1', { client: 'writer' }), put('2', { client: 'bob' })]
      const run = quorumResult(quorumScenario([...before, ...puts, get()], { config: { read: 'writeBack' }, ...more }))
      expect(run.operations.map(({ value, status }) => [value, status])).toEqual([
        ['1', 'ok'],
        ['2', 'ok'],
        ['1', 'ok'],
      ])
      expect([run.linearizable.verdict, run.properties.Linearizable]).toEqual([false, 'violated'])
    },
  )
})
