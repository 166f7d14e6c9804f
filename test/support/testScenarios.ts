import { test } from 'vitest'
import { LABS } from '../../src/labs/registry.ts'

// A run of the stack repeats four other labs, and takes longer than all other first scenarios together.
const isQuick = (name: string) => LABS.some(({ id, firstScenario }) => firstScenario === name && id !== 'stack')

/** Runs a test for each built-in scenario. Only the first scenario of a lab is in the quick tier. */
export function testScenarios(names: readonly string[], title: string, check: (name: string) => unknown): void {
  test.each(names.filter(isQuick))(title, check)
  test.each(names.filter((name) => !isQuick(name)))(title, { tags: ['slow'] }, check)
}
