import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { ACTION_VERBS_IN_PAST_TENSE, describeRequest } from '../../../src/app/outcome/actionPhrases.ts'

test.each([
  [{ do: 'put', key: 'balance', value: '1000' }, 'started a write of balance = 1000'],
  [{ do: 'lookup', key: 0 }, 'started a lookup of key 0'],
  [{ do: 'read', file: 'book.txt' }, 'started a read of book.txt'],
  [{ do: 'join', node: 0 }, 'added node 0'],
  [{ do: 'lookup', key: 9, names: { keys: ['banana'] } }, 'started a lookup of key 9 (“banana” hashes to 9)'],
  [{ do: 'submit', framework: 'A' }, 'submitted tasks to A'],
  [{ do: 'refuse', node: 'N1', count: 0 }, 'let N1 accept writes'],
  [{ do: 'update', key: 1 }, 'started an update of page 1'],
  [{ do: 'update', node: 8 }, undefined],
  [{ do: 'read' }, undefined],
])('the What if strip describes %j', (action, text) => expect(describeRequest(action)).toBe(text))

test('the What if strip has words for every action in the scenario format', () => {
  const verbs = new Set()
  JSON.parse(readFileSync('public/scenario.schema.json', 'utf8'), (name, value) => {
    if (name === 'do' && value.const) verbs.add(value.const)
    return value
  })
  // The loader replaces this alias with "crash".
  verbs.delete('fail')
  const fields = { node: 1, key: 2, file: 'a.txt', members: ['S1'] }
  expect(verbs).toContain('maintain')
  expect(
    [...verbs].filter((verb) => !ACTION_VERBS_IN_PAST_TENSE[verb] && !describeRequest({ do: verb, ...fields })),
  ).toEqual([])
})
