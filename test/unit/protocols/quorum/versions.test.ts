import { describe, expect, test } from 'vitest'
import {
  formatVectorClock,
  hasNewerVersion,
  hasVersionOrNewer,
  haveSameVersions,
  listVersions,
  mergeNewestVersions,
  type ReplicaValue,
  type WriteVersion,
} from '../../../../src/protocols/quorum/versions.ts'
import { publicScenario } from '../../../support/scenarios.ts'
import { findSteps, get, narrate, put, quorumResult, quorumScenario, recordedQuorum, replicaValues } from './support.ts'

const version = (writer: string, timestamp_us: number, clock?: Record<string, number>): WriteVersion => ({
  timestamp_us,
  writer,
  seq: clock?.[writer] ?? 1,
  clock,
})
const copy = (value: string, of: WriteVersion): ReplicaValue => ({ value, version: of })

const alice = copy('a', version('alice', 5, { alice: 1 }))
const bob = copy('b', version('bob', 9, { bob: 1 }))
const both = copy('ab', version('carol', 2, { alice: 1, bob: 1, carol: 1 }))

describe('vector clocks (Dynamo 2007, section 4.4)', () => {
  test('concurrent versions are kept as siblings, with the latest timestamp first', () => {
    const found = mergeNewestVersions([alice, bob, alice])
    expect(listVersions(found).map(({ value }) => value)).toEqual(['b', 'a'])
    expect(haveSameVersions(found, mergeNewestVersions([bob, alice]))).toBe(true)
  })

  test('a version that descends from both siblings replaces them, regardless of its timestamp', () => {
    expect(mergeNewestVersions([alice, both, bob])).toEqual(both)
    expect(hasNewerVersion(both, mergeNewestVersions([alice, bob]))).toBe(true)
    expect(hasNewerVersion(alice, both)).toBe(false)
    expect(hasVersionOrNewer(both, alice.version)).toBe(true)
  })

  test('any version is newer than NIL, and the newest of several NILs is NIL', () => {
    expect(hasNewerVersion(alice, null)).toBe(true)
    expect(mergeNewestVersions([null, undefined])).toBeNull()
    expect(haveSameVersions(null, undefined)).toBe(true)
  })

  test('without vector clocks, versions are ordered by timestamp and then by writer', () => {
    const [x, y] = [copy('x', version('x', 7)), copy('y', version('y', 7))]
    expect(mergeNewestVersions([y, x])).toEqual(y)
    expect(mergeNewestVersions([y, copy('late', version('a', 8))])?.value).toBe('late')
  })

  test('a vector clock is formatted as in the paper, sorted by writer', () => {
    expect(formatVectorClock({ bob: 2, alice: 1 })).toBe('[alice 1, bob 2]')
  })
})

describe('puts and gets with vector clocks', () => {
  const vector = { config: { versions: 'vectorClock' } }

  test('two concurrent shopping carts become siblings, and a merged cart replaces both', () => {
    const { operations, replicas, properties } = quorumResult(publicScenario('quorum-siblings'))
    expect(operations[2]).toMatchObject({ do: 'get', value: 'pen', siblings: ['pen', 'book'] })
    expect(operations[4]).toMatchObject({ client: 'alice', value: 'book+pen' })
    expect(operations[4]).not.toHaveProperty('siblings')
    expect(replicas.cart?.N2).toMatchObject({ version: { clock: { alice: 1, bob: 1, carol: 1 } } })
    expect(properties.FreshReads).toBe('holds')
  })

  test('a put descends from the version that its client last read, so it creates no siblings', () => {
    const run = quorumResult(
      quorumScenario(
        [put('a', { client: 'alice' }), get(undefined, { client: 'bob' }), put('b', { client: 'bob' }), get()],
        vector,
      ),
    )
    expect(run.operations[3]).toMatchObject({ value: 'b' })
    expect(replicaValues(run, 'K14')).toEqual({ N1: 'b', N3: 'b', N4: 'b' })
  })

  test('clock skew loses no update, because both versions are kept', () => {
    const run = quorumResult(
      quorumScenario(
        [{ do: 'clockSkew', node: 'bob', ms: -500 }, put('a', { client: 'alice' }), put('b', { client: 'bob' }), get()],
        vector,
      ),
    )
    expect(run.operations[2]).toMatchObject({ siblings: ['a', 'b'], outcome: 'fresh' })
    expect(run.properties).toMatchObject({ EveryPutOnWReplicas: 'holds', FreshReads: 'holds' })
    // The get has seen the later put, although the earlier put has the later timestamp.
    expect(run.linearizable.verdict).toBe(true)
  })

  test('a get that misses one of two concurrent puts is stale', () => {
    const scenario = quorumScenario(
      [{ do: 'refuse', node: 'N1' }, put('a', { client: 'alice' }), put('b', { client: 'bob' }), get(['N1'])],
      { config: { versions: 'vectorClock', r: 1 } },
    )
    const run = quorumResult(scenario)
    expect(run.operations[2]).toMatchObject({ value: 'b', outcome: 'stale' })
    expect(run.properties.FreshReads).toBe('violated')
  })

  test('a client keeps the context of each key, even across a crash', () => {
    const recording = recordedQuorum(
      quorumScenario(
        [put('a', { client: 'alice' }), { do: 'crash', node: 'alice' }, { do: 'recover', node: 'alice' }],
        vector,
      ),
    )
    const state = recording.frame(recording.length).state('alice')
    expect(state).toMatchObject({ contexts: { K14: { alice: 1 } } })
  })

  test("the narration shows a put's vector clock and explains why both versions are kept", () => {
    const scenario = publicScenario('quorum-siblings')
    const [put] = findSteps(scenario, { node: 'bob', line: 'put.send' })
    expect(put.after.operations[0].version.clock).toEqual({ bob: 1 })
    expect(narrate(put)).toMatchInlineSnapshot(
      `"Client bob calls put(cart, pen) with vector clock [bob 1]. It sends the write to N1, N2 and N3 and waits for 2 acks."`,
    )
    const [write] = findSteps(scenario, { node: 'N1', from: 'bob', line: 'write.store' })
    expect(write.after.copies.cart).toMatchObject({ value: 'pen', siblings: [{ value: 'book' }] })
    expect(narrate(write)).toMatchInlineSnapshot(
      `"Replica N1 keeps pen | book as siblings for key cart, because the writes are concurrent. It sends an ack to client bob."`,
    )
  })
})

describe('timestamps', () => {
  test('clock skew loses an update that returned ok', () => {
    const { operations, linearizable, properties } = quorumResult(publicScenario('quorum-lost-update'))
    expect(operations[1]).toMatchObject({ client: 'bob', value: 'book+pen', status: 'ok' })
    expect(operations[2]).toMatchObject({ client: 'bob', value: 'book' })
    expect([linearizable.verdict, properties.Linearizable]).toEqual([false, 'violated'])
    // A regular register also forbids this, regardless of the timestamps.
    expect([operations[2]?.outcome, properties.FreshReads]).toEqual(['stale', 'violated'])
  })
})
