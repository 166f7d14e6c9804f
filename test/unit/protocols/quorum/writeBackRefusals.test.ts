import { expect, test } from 'vitest'
import { get, put, quorumResult, quorumScenario } from './support.ts'

const NODES = ['N1', 'N2', 'N3', 'N4', 'N5']

/** The replicas that refuse reply first, so the client counts every refusal before it has W acks. */
function getWithRefusals(n: number, w: number, refusalCount: number) {
  const replicas = NODES.slice(0, n)
  const refusals = replicas.slice(0, refusalCount).map((node) => ({ do: 'refuse', node }))
  const config = { nodes: NODES, n, w, r: 1, placement: { K14: replicas }, read: 'writeBack' }
  return quorumResult(quorumScenario([put('V14'), ...refusals, get()], { config })).operations.at(-1)
}

test.each([
  [3, 1],
  [3, 2],
  [5, 3],
  [5, 4],
])('with N = %i and W = %i, a write-back tolerates N − W refusals, but no more', (n, w) => {
  expect(getWithRefusals(n, w, n - w)).toMatchObject({ do: 'get', status: 'ok', value: 'V14' })
  expect(getWithRefusals(n, w, n - w + 1)).toMatchObject({ do: 'get', status: 'failed', value: null })
})
