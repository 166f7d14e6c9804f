import { expect, test } from 'vitest'
import { formatFieldName, formatFieldPath } from '../../../src/scene/fieldNames.ts'

test('a field has the label that its protocol gives it', () => {
  expect(formatFieldName('pred', { pred: 'predecessor' })).toBe('predecessor')
})

test.each([
  ['votedFor', 'voted for'],
  ['lastLogIndex', 'last log index'],
  ['free_memory', 'free memory'],
])('without a label, %s is split into lower-case words', (name, words) => {
  expect(formatFieldName(name)).toBe(words)
})

test.each(['K14', 'blk_1', 'w1', 'MPI', 'Hadoop', 'constructor'])('the key %s stays as it is', (key) => {
  expect(formatFieldName(key, {})).toBe(key)
})

test('a path names each level and gives list entries as ordinals', () => {
  const [list, item, field] = formatFieldPath(['succs', 2, 'nodeId'], { succs: 'successors' }).split(' › ')
  expect([list, field]).toEqual(['successors', 'node id'])
  expect(item).toMatch(/^3rd /)
})
