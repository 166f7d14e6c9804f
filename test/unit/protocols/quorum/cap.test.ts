import { describe, expect, test } from 'vitest'
import { publicScenario } from '../../../support/scenarios.ts'
import { findSteps, get, narrate, narrationOf, put, quorumResult, quorumScenario, valuesOf } from './support.ts'

describe('K6, CAP: the same cut, and one client on each side', () => {
  test('units in stock: bob is refused, and every answer is right', () => {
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

  test('video views: both sides are answered, bob a stale count, and both counts are kept', () => {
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

  test('both scenarios have the same cut', () => {
    const cuts = ['quorum-cap-stock', 'quorum-cap-views'].map((name) =>
      publicScenario(name).actions.find((action) => action.do === 'partition'),
    )
    expect(cuts[0]).toEqual(cuts[1])
  })
})

describe('answerLocal', () => {
  const config = { unreachable: 'answerLocal', timeout_ms: 100 }
  const crashes = (...nodes: string[]) => nodes.map((node) => ({ do: 'crash', node }))

  test('a put with fewer than W acks returns ok, and a get returns what it has reached', () => {
    const scenario = quorumScenario([...crashes('N3', 'N4'), put('V14'), get()], { config })
    expect(quorumResult(scenario).operations).toMatchObject([
      { status: 'ok', acks: ['N1'], outcome: 'stored' },
      { status: 'ok', value: 'V14', outcome: 'fresh' },
    ])
    expect(narrationOf(scenario, { milestone: 'getOk(V14)', line: 'get.local' })).toMatchInlineSnapshot(
      `"The reader reaches only N1. To stay available, get(K14) returns V14 without a quorum."`,
    )
  })

  test('a put with too few acks may come back: its outcome is unknown', () => {
    const cut = {
      do: 'partition',
      groups: [
        ['writer', 'N1'],
        ['reader', 'N3', 'N4'],
      ],
    }
    const actions = [cut, put('V14'), { do: 'heal' }, get(['N1', 'N3'])]
    expect(quorumResult(quorumScenario(actions)).operations).toMatchObject([
      { status: 'unavailable', acks: ['N1'], outcome: 'unknown' },
      { status: 'ok', value: 'V14' },
    ])
  })

  test('a client that the cut does not name is alone, or on the side that its action names', () => {
    const cut = { do: 'partition', groups: [['N1'], ['N3', 'N4']] }
    const late = { client: 'late', at_step: 1 }
    const scenario = quorumScenario([cut, { ...put('V14', late), beside: 'N4' }, get()])
    expect(quorumResult(scenario).operations).toMatchObject([
      { client: 'late', status: 'ok', acks: ['N3', 'N4'] },
      { client: 'reader', status: 'unavailable', answers: [] },
    ])
  })

  test('who reaches nobody gets no answer', () => {
    const scenario = quorumScenario([...crashes('N1', 'N3', 'N4'), put('V14'), get()], { config })
    expect(quorumResult(scenario).operations.map(({ outcome }) => outcome)).toEqual(['unknown', 'refused'])
  })
})

describe('Q4: why W + R > N + 1?', () => {
  test('N = 3, W = R = 2: with a copy lost, the get from N1 and N3 is NIL', () => {
    const { operations, properties } = quorumResult(publicScenario('quorum-lost-copy'))
    expect(operations[1]).toMatchObject({ value: null, status: 'ok' })
    expect(operations[2]).toMatchObject({ value: '1' })
    expect(properties).toMatchObject({ SetsOverlap: 'holds', FreshReads: 'violated' })
  })

  test('N = 5, W = 4, R = 3: with a copy lost, no get is stale', () => {
    const { operations, properties } = quorumResult(publicScenario('quorum-lost-copy-overlap'))
    expect(operations.slice(1).map(({ value }) => value)).toEqual(['1', '1'])
    expect(properties.FreshReads).toBe('holds')
  })

  test('wipe takes the hints, too, and the replica takes part as before', () => {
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
    expect(valuesOf(run, 'K14')).toEqual({ N1: 'V15', N3: 'V15', N4: 'V15' })
    const [wipe] = findSteps(quorumScenario(actions, { config }), { milestone: 'wipe(N2)' })
    expect([wipe.before.hints.length, wipe.after.hints.length]).toEqual([1, 0])
    expect(narrate(wipe)).toMatchInlineSnapshot(`"Replica N2 loses its disk, and with it 1 stored value."`)
  })
})
