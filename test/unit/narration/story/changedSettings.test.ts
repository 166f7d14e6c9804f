/** @module-tag slow */

import { expect, test } from 'vitest'
import { getLoadedProtocol } from '../../../../src/narration/registry.ts'
import { tellStoryOfRun } from '../../../../src/narration/story/tellStory.ts'
import { changeLesson } from '../../../support/changedRuns.ts'

const keyStepsOf = ({ run }) => tellStoryOfRun(getLoadedProtocol(run.scenario.lab), run, [], 0)
const headlinesOf = (changed) =>
  keyStepsOf(changed)
    .map(({ definition }) => definition.claim)
    .join('\n')
const TINY_AGENT = { agents: [{ name: 'S1', cpus: 1, mem_gb: 1 }] }

test.each([
  ['chord-virtual-nodes', { virtualNodes: 32 }, 'each machine has 36 to 43 keys instead of 21 to 72'],
  ['quorum-put-k14', { w: 1 }, 'W + R = 1 + 2 does not exceed N = 3'],
  ['mesos-drf', TINY_AGENT, 'the most memory capacity, S1, has 1 GB. 2 other tasks are also too large'],
])('the conclusion of %s with %j answers the change', (name, config, text) => {
  expect(changeLesson(name, { config }).conclusion).toContain(text)
})

test('the suggested agents let the oversized tasks run', () => {
  const first = changeLesson('mesos-drf', { config: TINY_AGENT }).suggestion.actions
  const second = changeLesson('mesos-drf', { config: TINY_AGENT, actions: first }).suggestion.actions
  const { measures } = changeLesson('mesos-drf', { config: TINY_AGENT, actions: [...first, ...second] })
  expect(measures.find(({ label }) => label === 'Tasks started').value).toBe('5 of 5')
})

test('the suggested lookup uses the routing of the path that it asks about', () => {
  const lookup = { do: 'lookup', from: 8, key: 54, routing: 'successor' }
  const { suggestion } = changeLesson('chord-lookup-54', { actions: [lookup] })
  expect(suggestion.actions).toEqual([{ do: 'crash', node: 14 }, lookup])
})

test('a job that waits for a straggler ends on its schedule', () => {
  const changed = changeLesson('mapreduce-slow-worker', { config: { speculative: false } })
  expect(keyStepsOf(changed).at(-1).definition.show).toEqual({ schedule: true })
})

test('the outcome marks the word that it explains', () => {
  const changed = changeLesson('mapreduce-word-count', { config: { combiner: false } })
  expect(changed.conclusion).toContain(`"${keyStepsOf(changed).at(-1).followedKey}" gets`)
})

test.each([
  ['spark-group-by-key', 'All 12 pairs are shuffled'],
  ['spark-reduce-by-key', 'combined 12 pairs into 6'],
])('a changed %s still says whether pairs are combined', (name, text) => {
  expect(headlinesOf(changeLesson(name, { config: { executors: 2 } }))).toContain(text)
})

test.each([
  ['raft-joint', 'S4', 'The configuration that it knows does not include S4 and S5'],
  ['raft-joint', 'S4', 'The partition heals, as planned'],
  ['raft-read-index', 'S1', 'S3 has already replaced it'],
])('%s explains what follows a crash of %s: %s', (name, node, text) => {
  const at_step = changeLesson(name).keySteps[1].step
  expect(headlinesOf(changeLesson(name, { actions: [{ do: 'crash', node, at_step }] }))).toContain(text)
})

test.each([
  [['a', 'b', 'c'], true],
  [['a', 'b', 'c', 'd'], false],
])('a failed sloppy write on %j blames the lack of a spare node: %s', (nodes, isBlamed) => {
  const { kind, conclusion } = changeLesson('quorum-sloppy', { config: { nodes, w: 3 } })
  expect([kind, conclusion.includes('no spare node')]).toEqual(['writeFails', isBlamed])
})
