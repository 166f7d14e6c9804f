import { expect, test } from 'vitest'
import { selectNodesForRingTable } from '../../../../src/labs/dht/selectNodesForRingTable.ts'

const ring = (count: number) => Array.from({ length: count }, (_, i) => 10 * i)

test('a small ring has a row for every node', () => {
  const ids = ring(200)
  expect(selectNodesForRingTable(ids, [30], undefined)).toBe(ids)
})

test('a large ring has one row each for the event’s nodes, the selected node and their neighbors', () => {
  expect(selectNodesForRingTable(ring(4096), [500, 510], 2000)).toEqual([490, 500, 510, 520, 1990, 2000, 2010])
})

test('neighbors are found across identifier 0, and for a node that has left', () => {
  expect(selectNodesForRingTable(ring(1000), [0], undefined)).toEqual([0, 10, 9990])
  expect(selectNodesForRingTable(ring(1000), [55], undefined)).toEqual([50, 60])
})
