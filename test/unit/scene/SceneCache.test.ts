import { expect, test, vi } from 'vitest'
import { Frame } from '../../../src/engine/record/frame.ts'
import { SceneCache } from '../../../src/scene/SceneCache.ts'

class FakeRecording {}
const recording = new FakeRecording()
const inputOf = (changes = {}) => ({
  frame: new Frame(recording, 3, true, [7]),
  box: { width: 390, height: 500 },
  toggles: { keys: true },
  ...changes,
})

test('an input that is built again finds its scene', () => {
  const [cache, build] = [new SceneCache(2), () => ({})]
  expect(cache.get(build, inputOf())).toBe(cache.get(build, inputOf()))
})

test.each([
  ['step', { frame: new Frame(recording, 4, true, [7]) }],
  ['recording', { frame: new Frame(new FakeRecording(), 3, true, [7]) }],
  ['Predict mode', { frame: new Frame(recording, 3, false, [7]) }],
  ['featured message', { frame: new Frame(recording, 3, true, [8]) }],
  ['box', { box: { width: 390, height: 501 } }],
  ['toggle', { toggles: { table: true } }],
])('another %s gives another scene', (_part, changes) => {
  const [cache, build] = [new SceneCache(2), () => ({})]
  expect(cache.get(build, inputOf())).not.toBe(cache.get(build, inputOf(changes)))
})

test('a full cache forgets the scene that was used least recently', () => {
  const [cache, build] = [new SceneCache(2), vi.fn()]
  for (const step of [1, 2, 1, 3, 1, 2]) cache.get(build, step)
  expect(build.mock.calls.flat()).toEqual([1, 2, 3, 2])
})
