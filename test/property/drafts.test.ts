/** @module-tag slow */
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { isStateDraftProxy, produceNextState } from '../../src/engine/record/draft.ts'

type Tree = Record<string, unknown>

const names = ['a', 'b', 'c', '0', '1']
const name = fc.constantFrom(...names)
const tree = fc.letrec((tie) => ({
  value: fc.oneof(
    { maxDepth: 4, depthSize: 'medium' },
    fc.constantFrom(0, 1, 'x', null, undefined),
    fc.array(tie('value'), { maxLength: 4 }),
    fc.dictionary(name, tie('value'), { maxKeys: 4, noNullPrototype: true }),
  ),
}))
const state = fc.dictionary(name, tree.value, {
  minKeys: 1,
  maxKeys: 5,
  noNullPrototype: true,
}) as fc.Arbitrary<Tree>

/** One change that a handler makes: a path into the state, and the operation to apply there. */
const mutation = fc.record({
  path: fc.array(name, { maxLength: 3 }),
  to: fc.array(name, { maxLength: 3 }),
  verb: fc.constantFrom('set', 'delete', 'push', 'splice', 'sort', 'reverse', 'remake', 'move', 'empty', 'read'),
  name,
  value: tree.value,
})

function at(root: Tree, path: readonly string[]): Tree {
  let container = root
  for (const step of path) {
    const next = container[step]
    if (typeof next === 'object' && next !== null) container = next as Tree
  }
  return container
}

function perform(root: Tree, { path, to, verb, name, value }): void {
  const container = at(root, path)
  const fresh = structuredClone(value)
  // The new value replaces the old value that it is built from, because a state must stay a tree.
  const old = container[name]
  if (verb === 'remake') {
    if (Array.isArray(old)) container[name] = [...old.filter((item) => item !== 1), fresh]
    else if (typeof old === 'object' && old !== null) container[name] = { ...old, more: [fresh] }
    return
  }
  if (Array.isArray(container)) {
    if (verb === 'push') container.push(fresh)
    else if (verb === 'splice') container.splice(Number(name) || 0, 1, fresh, 7)
    else if (verb === 'sort') container.sort((a, b) => ((JSON.stringify(a) ?? '') < (JSON.stringify(b) ?? '') ? -1 : 1))
    else if (verb === 'reverse') container.reverse()
    else if (verb === 'empty') container.length = 0
    else if (verb === 'set' && container.length > 0) container[0] = fresh
    return
  }
  if (verb === 'set') container[name] = fresh
  else if (verb === 'delete') delete container[name]
  else if (verb === 'read') JSON.stringify(container)
  else if (verb === 'move') {
    delete container[name]
    const target = at(root, to)
    if (!Array.isArray(target)) target[name] = old
  }
}

function containsDraft(value: unknown): boolean {
  if (typeof value !== 'object' || value === null) return false
  return isStateDraftProxy(value) || Object.values(value).some(containsDraft)
}

test('changing a draft gives the same result as changing the state in place, and leaves the old state intact', async () => {
  await fc.assert(
    fc.property(state, fc.array(mutation, { maxLength: 6 }), (before, mutations) => {
      const old = structuredClone(before)
      const inPlace = structuredClone(before)
      for (const one of mutations) perform(inPlace, one)
      const after = produceNextState(before, (draft) => {
        for (const one of mutations) perform(draft, one)
      })
      expect(after).toStrictEqual(inPlace)
      expect(before).toStrictEqual(old)
      expect(containsDraft(after)).toBe(false)
    }),
    { seed: 3, numRuns: 1000 },
  )
})
