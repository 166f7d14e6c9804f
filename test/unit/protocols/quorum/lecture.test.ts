import { describe, expect, test } from 'vitest'
import type { QuorumConfig } from '../../../../src/protocols/quorum/config.ts'
import type { Document } from '../../../support/scenarios.ts'
import { publicScenario, publicScenarioNames } from '../../../support/scenarios.ts'
import { get, linesOf, narrate, put, quorumResult, quorumScenario, recordedQuorum, replicaValues } from './support.ts'

/** Returns all subsets of `names` with the given size. */
function subsets(names: readonly string[], size: number): string[][] {
  if (size === 0) return [[]]
  return names.flatMap((name, i) => subsets(names.slice(i + 1), size - 1).map((rest) => [name, ...rest]))
}

/** Runs a put that only the replicas in `writeSet` store, then a get from the replicas in `readSet`. */
function putAndGet(nodes: readonly string[], writeSet: readonly string[], readSet: readonly string[]) {
  const config = {
    nodes,
    n: nodes.length,
    w: writeSet.length,
    r: readSet.length,
    placement: { K14: nodes },
  }
  const refusing = nodes.filter((name) => !writeSet.includes(name))
  const actions: Document[] = [...refusing.map((node) => ({ do: 'refuse', node })), put('V14'), get(readSet)]
  return quorumResult(quorumScenario(actions, { config }))
}

describe('Q1 (CS162 slide 3): W + R > N', () => {
  test.each([
    [3, 2, 2],
    [4, 3, 2],
    [5, 3, 3],
    [5, 4, 2],
  ])('with N = %i, W = %i, R = %i, every write quorum overlaps every read quorum and every get is fresh', (n, w, r) => {
    const nodes = Array.from({ length: n }, (_, i) => `N${i + 1}`)
    for (const writeSet of subsets(nodes, w)) {
      for (const readSet of subsets(nodes, r)) {
        const { operations, properties } = putAndGet(nodes, writeSet, readSet)
        expect(operations[0]).toMatchObject({ status: 'ok', acks: writeSet })
        expect(operations[1]?.answers.map(({ from }) => from)).toEqual(readSet)
        expect(operations[1]).toMatchObject({ status: 'ok', value: 'V14' })
        expect(properties).toMatchObject({ SetsOverlap: 'holds', FreshReads: 'holds' })
      }
    }
  })

  test('with W + R = N, a get returns NIL exactly when its read quorum is the complement of the write quorum', {
    tags: ['slow'],
  }, () => {
    const nodes = ['N1', 'N2', 'N3', 'N4']
    for (const writeSet of subsets(nodes, 2)) {
      for (const readSet of subsets(nodes, 2)) {
        const isDisjoint = readSet.every((name) => !writeSet.includes(name))
        const { operations, properties } = putAndGet(nodes, writeSet, readSet)
        expect(operations[1]?.value).toBe(isDisjoint ? null : 'V14')
        expect(properties.SetsOverlap).toBe(isDisjoint ? 'violated' : 'holds')
        expect(properties.FreshReads).toBe(isDisjoint ? 'violated' : 'holds')
      }
    }
  })

  test('quorum-overlap combines three write quorums with three read quorums, and all nine gets are fresh', () => {
    const { operations, linearizable } = quorumResult(publicScenario('quorum-overlap'))
    const puts = operations.filter((operation) => operation.do === 'put')
    expect(puts.map(({ acks }) => acks)).toEqual([
      ['N1', 'N2'],
      ['N1', 'N3'],
      ['N2', 'N3'],
    ])
    const gets = operations.filter((operation) => operation.do === 'get')
    expect(gets.map(({ value }) => value)).toEqual(['V1', 'V1', 'V1', 'V2', 'V2', 'V2', 'V3', 'V3', 'V3'])
    expect(new Set(gets.map(({ answers }) => answers.map(({ from }) => from).join()))).toEqual(
      new Set(['N1,N2', 'N1,N3', 'N2,N3']),
    )
    expect(linearizable.verdict).toBe(true)
  })
})

describe('Q2 (CS162 slide 4): put(K14, V14) fails on N3', () => {
  const run = quorumResult(publicScenario('quorum-put-k14'))

  test('the put succeeds with the acks of N1 and N4', () => {
    expect(run.operations[0]).toEqual({
      do: 'put',
      client: 'writer',
      key: 'K14',
      value: 'V14',
      status: 'ok',
      outcome: 'stored',
      acks: ['N1', 'N4'],
      answers: [],
      invoked_us: 0,
      returned_us: 20_000,
    })
  })

  test('N3 does not store K14', () => {
    expect(replicaValues(run, 'K14')).toEqual({ N1: 'V14', N3: null, N4: 'V14' })
    expect(run.properties.ReplicasAgree).toBe('violated')
  })

  test('N2 is not a replica of K14 and receives no message', () => {
    const { steps, messages } = recordedQuorum(publicScenario('quorum-put-k14'))
    const involved = [...steps.map(({ node }) => node), ...messages.map(({ to }) => to)]
    expect(new Set(involved)).toEqual(new Set(['writer', 'reader', 'N1', 'N3', 'N4']))
  })

  test('the narration explains why the put succeeds although N3 refused it', () => {
    const steps = recordedQuorum(publicScenario('quorum-put-k14')).steps.slice(0, 8)
    expect(steps.map((step) => [step.node, linesOf(step).at(-1)])).toEqual([
      ['N3', 'write.refuse'],
      ['writer', 'put.send'],
      ['N1', 'write.ack'],
      ['N3', 'write.refuse'],
      ['N4', 'write.ack'],
      ['writer', 'put.wait'],
      ['writer', 'put.wait'],
      ['writer', 'put.ok'],
    ])
    expect(steps.map(narrate)).toMatchInlineSnapshot(`
      [
        "Replica N3 is set to refuse its next write, to simulate a storage failure.",
        "The writer calls put(K14, V14). It sends the write to N1, N3 and N4 and waits for 2 acknowledgments.",
        "Replica N1 updates key K14 from NIL to V14. It sends an ack to the writer.",
        "Replica N3 fails to store the value V14, so key K14 stays NIL. It sends a refusal to the writer.",
        "Replica N4 updates key K14 from NIL to V14. It sends an ack to the writer.",
        "The writer learns that replica N1 stored the value. It has 1 of 2 acks for put(K14, V14) and keeps waiting.",
        "The writer learns that N3 refused the write. It keeps waiting, because 2 other replicas could still form a write quorum, as far as it knows.",
        "The writer has 2 of 2 acks, from N1 and N4. The write quorum is complete, so put(K14, V14) returns ok.",
      ]
    `)
  })
})

describe('Q3 (CS162 slide 5): get(K14) from two of the three replicas', () => {
  test.each([
    [1, ['N1', 'N3']],
    [2, ['N3', 'N4']],
    [3, ['N1', 'N4']],
  ])('get %i reads from %j and returns V14', (index, asked) => {
    const { operations } = quorumResult(publicScenario('quorum-put-k14'))
    expect(operations[index]?.answers.map(({ from }) => from)).toEqual(asked)
    expect(operations[index]).toMatchObject({ do: 'get', status: 'ok', value: 'V14' })
  })

  test('with R = 1, a get from N3 returns NIL', () => {
    const { operations, properties, linearizable } = quorumResult(publicScenario('quorum-n3-alone-nil'))
    expect(operations[1]).toMatchObject({
      status: 'ok',
      value: null,
      answers: [{ from: 'N3', value: null }],
    })
    expect(properties).toMatchObject({ FreshReads: 'violated', SetsOverlap: 'violated' })
    expect(linearizable.verdict).toBe(false)
    expect(linearizable.witness).toMatchObject([
      { do: 'put', value: 'V14' },
      { do: 'get', value: null },
    ])
  })
})

describe('the built-in scenarios', () => {
  const builtInNames = publicScenarioNames.filter((name) => /^quorum-(?!new$|build$|challenge-)/.test(name))

  test.each(builtInNames)('%s meets its expectations', (name) => {
    const { expect: expected } = quorumResult(publicScenario(name))
    expect(expected.length).toBeGreaterThan(0)
    expect(expected.filter(({ met }) => !met)).toEqual([])
  })

  test('with W = R = 3, only N3 is in both quorums, and the reader returns v2', () => {
    const run = quorumResult(publicScenario('quorum-put-at-3-get-at-3'))
    expect(replicaValues(run, 'k14')).toEqual({ N1: 'v2', N2: 'v2', N3: 'v2', N4: 'v1', N5: null })
    expect(run.operations).toMatchObject([
      { do: 'put', value: 'v1', status: 'ok' },
      { do: 'put', value: 'v2', status: 'ok', acks: ['N1', 'N2', 'N3'] },
      {
        do: 'get',
        value: 'v2',
        answers: [
          { from: 'N5', value: null },
          { from: 'N4', value: 'v1' },
          { from: 'N3', value: 'v2' },
        ],
      },
    ])
  })

  test('with W = R = 1, two gets after the put still return v1, but with W + R > N no get is stale', () => {
    const scenario = publicScenario('quorum-stale-read')
    const withSizes = (w: number, r: number) =>
      quorumResult({ ...scenario, config: { ...(scenario.config as QuorumConfig), w, r } })
    const { operations } = withSizes(1, 1)
    expect(operations.slice(2).map(({ value }) => value)).toEqual(['v1', 'v1', 'v2'])
    expect(operations[1]?.returned_us).toBeLessThan(operations[2]?.invoked_us ?? 0)
    for (let w = 1; w <= 5; w++) {
      for (let r = 6 - w; r <= 5; r++) expect([w, r, withSizes(w, r).properties.FreshReads]).toEqual([w, r, 'holds'])
    }
  })
})
