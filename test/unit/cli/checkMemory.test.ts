/** @module-tag slow */
import { spawnSync } from 'node:child_process'
import { expect, inject, test } from 'vitest'
import { publicText } from '../../support/scenarios.ts'

function checkInSmallHeap(...args: string[]) {
  const { status, stdout } = spawnSync(
    process.execPath,
    ['--max-old-space-size=64', inject('cli'), 'check', '-', ...args],
    { input: publicText('tiers-hundred'), encoding: 'utf8' },
  )
  return { status, ...JSON.parse(stdout) }
}

test('check stops with bounded before the heap is full, whatever --memory allows', { tags: ['slow'] }, () => {
  const result = checkInSmallHeap('--states', '20000000', '--depth', '10000', '--memory', '4000')
  expect(result).toMatchObject({ status: 0, outcome: 'bounded', limit: 'memory' })
  expect(result.bounds.memory).toBeLessThan(64)
  expect(result.states).toBeGreaterThan(1000)
})
