import { expect, test } from 'vitest'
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
  const [cache, build] = [new SceneCache(), () => ({})]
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
  const [cache, build] = [new SceneCache(), () => ({})]
  expect(cache.get(build, inputOf())).not.toBe(cache.get(build, inputOf(changes)))
})
