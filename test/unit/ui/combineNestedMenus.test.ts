import { expect, test } from 'vitest'
import { combineNestedMenus } from '../../../src/ui/stage/selection/combineNestedMenus.ts'

const LABELS = { w1: ['Crash'], blk_1: ['Read blk_1', 'Delete book.txt'], blk_2: [] }

test.each([
  [['w1'], 'w1', ['Crash']],
  [['w1', 'blk_1'], 'blk_1', ['Read blk_1', 'Delete book.txt', 'Crash (w1)']],
  [['w1', 'blk_2'], 'w1', ['Crash']],
])('a click on %j opens the menu of %s', (nodes, owner, labels) => {
  const menu = combineNestedMenus(nodes, (node) => LABELS[node].map((label) => ({ label, run() {} })), String)
  expect([menu.owner, menu.items.map(({ label }) => label)]).toEqual([owner, labels])
})
