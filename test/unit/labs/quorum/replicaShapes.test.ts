import { expect, test } from 'vitest'
import { fitReplica } from '../../../../src/labs/quorum/layout/replicaShapes.ts'

const layOut = (values, radius, width) =>
  fitReplica(
    'N1',
    { look: 'value', values, statuses: [] },
    { radius, cell: { width }, captionYs: {}, positions: new Map() },
  )

test.each([
  [['hello'], 15, 66, ['hello']],
  [['hello world'], 32, 156, ['hello world']],
  [['book', 'pen', 'ink'], 32, 156, ['book', 'pen | ink']],
  [['hello world', 'pen', 'ink'], 15, 90, ['hello… +2']],
])('a replica with %j widens within its cell', (values, radius, cellWidth, lines) => {
  const replica = layOut(values, radius, cellWidth)
  expect(replica.lines).toEqual(lines)
  expect(replica.width).toBeLessThan(cellWidth)
})

test('a replica with a short value stays a circle', () => {
  expect(layOut(['v2'], 20, 100).width).toBe(40)
})
