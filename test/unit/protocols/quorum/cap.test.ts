import { describe, expect, test } from 'vitest'
import { publicScenario } from '../../../support/scenarios.ts'
import { findSteps, get, narrate, narrationOf, put, quorumResult, quorumScenario, replicaValues } from './support.ts'

describe('K6, CAP: the same network partition with one client on each side', () => {
  test('stock count: the read by bob is refused, and every returned value is correct', () => {
    const { operations, linearizable, properties } = quorumResult(publicScenario('quorum-cap-stock'))
    expect(operations.map(({ client, do: verb, value, outcome }) => [client, verb, value, outcome])).toEqual([
      ['alice', 'put', '5', 'stored'],
      ['alice', 'put', '4', 'stored'],
      ['bob', 'get', null, 'refused'],
      ['bob', 'get', '4', 'fresh'],
      ['bob', 'put', '3', 'stored'],
      ['alice', 'get', '3', 'fresh'],
    ])
    expect([linearizable.verdict, properties.Linearizable]).toEqual([true, 'holds'])
  })

  test('video views: both sides get replies, bob reads a stale count, and both counts are kept as siblings', () => {
    const { operations, linearizable, properties } = quorumResult(publicScenario('quorum-cap-views'))
    expect(operations.map(({ client, do: verb, value, outcome }) => [client, verb, value, outcome])).toEqual([
      ['alice', 'put', '100', 'stored'],
      ['bob', 'get', '100', 'fresh'],
      ['alice', 'put', '107', 'stored'],
      ['bob', 'get', '100', 'stale'],
      ['bob', 'put', '102', 'stored'],
      ['alice', 'get', '102', 'fresh'],
      ['alice', 'put', '109', 'stored'],
      ['bob', 'get', '109', 'fresh'],
    ])
    expect(operations[5]?.siblings).toEqual(['102', '107'])
    expect(linearizable.verdict).toBe(false)
    expect(properties).toMatchObject({ FreshReads: 'violated', ReplicasAgree: 'holds' })
  })

  test('both scenarios have the same network partition', () => {
    const partitions = ['quorum-cap-stock', 'quorum-cap-views'].map((name) =>
      publicScenario(name).actions.find((action) => action.do === 'partition'),
    )
    expect(partitions[0]).toEqual(partitions[1])
  })
})

describe('answerLocal', () => {
  const config = { unreachable: 'answerLocal', timeout_ms: 100 }
  const crashes = (...nodes: string[]) => nodes.map((node) => ({ do: 'crash', node }))

  test('a put with fewer than W acks returns ok, and a get returns the value of the reachable replicas', () => {
    const scenario = quorumScenario([...crashes('N3', 'N4'), put('V14'), get()], { config })
    expect(quorumResult(scenario).operations).toMatchObject([
      { status: 'ok', acks: ['N1'], outcome: 'stored' },
      { status: 'ok', value: 'V14', outcome: 'fresh' },
    ])
    expect(narrationOf(scenario, { milestone: 'getOk(V14)', line: 'get.local' })).toMatchInlineSnapshot(
      `"The reader has a response only from N1. To stay available, get(K14) returns V14 without a quorum."`,
    )
  })

  test('a put with too few acks has an unknown outcome, and its value may be read later', () => {
    const partition = {
      do: 'partition',
      groups: [
        ['writer', 'N1'],
        ['reader', 'N3', 'N4'],
      ],
    }
    const actions = [partition, put('V14'), { do: 'heal' }, get(['N1', 'N3'])]
    expect(quorumResult(quorumScenario(actions)).operations).toMatchObject([
      { status: 'unavailable', acks: ['N1'], outcome: 'unknown' },
      { status: 'ok', value: 'V14' },
    ])
  })

  test('a client that the partition does not list is isolated, unless its action names a side', () => {
    const partition = { do: 'partition', groups: [['N1'], ['N3', 'N4']] }
    const late = { client: 'late', at_step: 1 }
    const scenario = quorumScenario([partition, { ...put('V14', late), beside: 'N4' }, get()])
    expect(quorumResult(scenario).operations).toMatchObject([
      { client: 'late', status: 'ok', acks: ['N3', 'N4'] },
      { client: 'reader', status: 'unavailable', answers: [] },
    ])
  })

  test('a client that reaches no replica gets no result', () => {
    const scenario = quorumScenario([...crashes('N1', 'N3', 'N4'), put('V14'), get()], { config })
    expect(quorumResult(scenario).operations.map(({ outcome }) => outcome)).toEqual(['unknown', 'refused'])
  })
})

describe('Q4: why W + R > N + 1?', () => {
  test('with N = 3, W = R = 2 and one lost replica, the get from N1 and N3 returns NIL', () => {
    const { operations, properties } = quorumResult(publicScenario('quorum-lost-copy'))
    expect(operations[1]).toMatchObject({ value: null, status: 'ok' })
    expect(operations[2]).toMatchObject({ value: '1' })
    expect(properties).toMatchObject({ SetsOverlap: 'holds', FreshReads: 'violated' })
  })

  test('with N = 5, W = 4, R = 3 and one lost replica, no get is stale', () => {
    const { operations, properties } = quorumResult(publicScenario('quorum-lost-copy-overlap'))
    expect(operations.slice(1).map(({ value }) => value)).toEqual(['1', '1'])
    expect(properties.FreshReads).toBe('holds')
  })

  test('wipe also deletes the hints, and the replica keeps serving requests', () => {
    const actions = [
      { do: 'crash', node: 'N3' },
      put('V14'),
      { do: 'wipe', node: 'N2' },
      { do: 'recover', node: 'N3' },
      put('V15'),
    ]
    const config = { sloppy: true, standIn_ms: 50, hintedHandoff: true, w: 3 }
    const run = quorumResult(quorumScenario(actions, { config }))
    expect(run.hints).toEqual([])
    expect(replicaValues(run, 'K14')).toEqual({ N1: 'V15', N3: 'V15', N4: 'V15' })
    const [wipe] = findSteps(quorumScenario(actions, { config }), { milestone: 'wipe(N2)' })
    expect([wipe.before.hints.length, wipe.after.hints.length]).toEqual([1, 0])
    expect(narrate(wipe)).toMatchInlineSnapshot(`"Replica N2 loses its disk, and with it 1 stored value."`)
  })
})
