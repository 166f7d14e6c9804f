import { describe, expect, test } from 'vitest'
import { get, put, quorumResult, quorumScenario } from './support.ts'

const verdictsOf = (actions: Parameters<typeof quorumScenario>[0]) => quorumResult(quorumScenario(actions))

describe('properties are undecided without relevant operations', () => {
  test('without operations, all properties are undecided', () => {
    const { properties, linearizable } = verdictsOf([])
    expect(new Set(Object.values(properties))).toEqual(new Set(['undecided']))
    expect(linearizable.verdict).toBeNull()
  })

  test('without gets, the properties about reads are undecided', () => {
    expect(verdictsOf([put('V14')]).properties).toEqual({
      EveryPutOnWReplicas: 'holds',
      SetsOverlap: 'undecided',
      FreshReads: 'undecided',
      Linearizable: 'holds',
      NoInventedValues: 'undecided',
      ReplicasAgree: 'holds',
    })
  })

  test('a get that received no result does not count', () => {
    const crashes = ['N1', 'N3'].map((node) => ({ do: 'crash', node }))
    const { properties, linearizable } = verdictsOf([...crashes, get()])
    expect(properties.FreshReads).toBe('undecided')
    expect(properties.Linearizable).toBe('undecided')
    expect(linearizable.verdict).toBeNull()
  })

  test('ReplicasAgree is undecided if no replica is up', () => {
    const crashes = ['N1', 'N3', 'N4'].map((node) => ({ do: 'crash', node }))
    expect(verdictsOf([put('V14'), ...crashes]).properties.ReplicasAgree).toBe('undecided')
  })
})
