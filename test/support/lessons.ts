import { expect, vi } from 'vitest'
import { resultSnapshotOfFrame, valueAtResultPath } from '../../src/engine/run/resultSnapshot.ts'
import type { LabLessons } from '../../src/labs/lesson.ts'
import { mainSession } from '../../src/store/session/session.ts'
import { publicScenario } from './scenarios.ts'

const opened = () => mainSession.getState().opened
const recordingEnds = () => vi.waitFor(() => expect(opened().isRecording).toBe(false), { timeout: 60_000 })

/** Presses the button of a scenario's summary. Returns a function that reads a fact of the run that follows. */
export async function factsAfterSuggestion(
  { byScenario }: LabLessons,
  name: string,
  press = (suggestion) => suggestion.run?.(),
) {
  // Moving to a step cancels the animation frame, and Node.js has no such function.
  vi.stubGlobal('cancelAnimationFrame', () => {})
  await mainSession.getState().open(publicScenario(name), { builtIn: name }, { cursor: 100_000 })
  await recordingEnds()
  const before = opened().recording
  const { suggestion } = byScenario[name]
  press(suggestion)
  await recordingEnds()
  const { protocol, recording, length } = opened()
  expect(recording === before, 'the run is unchanged').toBe(false)
  const facts = resultSnapshotOfFrame(protocol as never, recording.frame(length) as never)
  return (path: string) => valueAtResultPath(facts, path.split('.'))
}
