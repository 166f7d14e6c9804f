// Chooses the tests that a run includes. This file loads before anything is installed, so it uses built-in modules only.
import { spawnSync } from 'node:child_process'
import { root } from './install.mjs'

/** `.ci/run` runs one of this many slices. With fewer slices, it would take more than 20 minutes on two cores. */
const CI_SLICE_COUNT = 20

/** `.ci/run` runs these files whole: the architecture, the released files and links, and the stories. */
const ALWAYS_RUN = /^(architecture\/|released\/|unit\/narration\/story\/)/

/**
 * One of `count` disjoint parts of the tests. `number` starts at 1.
 * @typedef {{ number: number, count: number }} Slice
 */

/**
 * A file of unit tests, or one browser test. `file` is relative to the folder `test`.
 * @typedef {{ file: string, name?: string }} TestEntry
 */

/** @type {Slice} */
export const WHOLE = { number: 1, count: 1 }

/** @param {Slice} slice */
export const formatSlice = ({ number, count }) => `${number}/${count}`

/**
 * @param {string} text such as `3/10`
 * @returns {Slice | undefined} undefined if the text names no slice
 */
export function parseSlice(text) {
  const [number = 0, count = 0] = /^(\d+)\/(\d+)$/.exec(text)?.slice(1).map(Number) ?? []
  return number >= 1 && number <= count ? { number, count } : undefined
}

/** Returns the hash of the checked-out commit, or undefined outside a Git repository. */
export function readCommit() {
  const { status, stdout } = spawnSync('git', ['rev-parse', 'HEAD'], { cwd: root, encoding: 'utf8' })
  return status === 0 ? stdout.trim() : undefined
}

/**
 * @param {string} commit
 * @returns {Slice}
 */
export const sliceOfCommit = (commit = '0') => ({
  number: (Number.parseInt(commit.slice(0, 8), 16) % CI_SLICE_COUNT) + 1,
  count: CI_SLICE_COUNT,
})

/**
 * Takes every nth entry. Neighboring tests take similar times, so the slices do too.
 * @template Entry
 * @param {Entry[]} entries
 * @param {Slice} slice
 */
export const takeSlice = (entries, { number, count }) => entries.filter((_, index) => index % count === number - 1)

/**
 * Returns the entries that `.ci/run` always runs, and a slice of the others. A browser test file covers one feature,
 * and its first test is the journey through that feature. Firefox precedes WebKit in every file, so the first WebKit
 * test is added.
 * @template {TestEntry} Entry
 * @param {Entry[]} entries in the order of their files, and of the tests in each file
 * @param {Slice} slice
 */
export function selectForCi(entries, slice) {
  const firstInWebKit = entries.findIndex(({ name }) => name?.includes(' › WebKit › '))
  const isAlwaysRun = (/** @type {Entry} */ { file }, /** @type {number} */ index) =>
    ALWAYS_RUN.test(file) || index === firstInWebKit || (file.endsWith('.spec.ts') && entries[index - 1]?.file !== file)
  const others = entries.filter((entry, index) => !isAlwaysRun(entry, index))
  return [...entries.filter(isAlwaysRun), ...takeSlice(others, slice)]
}
