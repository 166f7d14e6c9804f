import { expect, test, vi } from 'vitest'
import { useUnsentOfferAnswer } from '../../../../src/labs/mesos/answer/draftStore.ts'
import { mesosLessons } from '../../../../src/labs/mesos/lessons.ts'
import { narratedMesosProtocol } from '../../../../src/narration/mesos/protocol.ts'
import { mainSession } from '../../../../src/store/session/session.ts'
import { publicScenario } from '../../../support/scenarios.ts'

// Moving to a step cancels the animation frame, and Node.js has no such function.
vi.stubGlobal('cancelAnimationFrame', () => {})

const opened = () => mainSession.getState().opened
const recordingEnds = () => vi.waitFor(() => expect(opened().isRecording).toBe(false), { timeout: 20_000 })

/** Presses the summary's button at the end of a scenario, and returns the result of the run that follows. */
async function trySuggestion(name: string) {
  await mainSession.getState().open(publicScenario(name), { builtIn: name }, { cursor: 100_000 })
  await recordingEnds()
  mesosLessons.byScenario[name].suggestion.run()
  await recordingEnds()
  return narratedMesosProtocol.result(opened().recording.frame(opened().length))
}

test('without waiting, Hadoop runs its first task away from its input', async () => {
  const { tasks } = await trySuggestion('mesos-blue-file')
  expect(tasks[2]).toMatchObject({ framework: 'Hadoop', agent: 'S1', local: false })
})

test.each([
  ['mesos-jobs-and-tasks', 'crash', 8],
  ['mesos-three-masters', 'failMaster', 4],
  ['mesos-gpus', 'submit', 8],
])('%s opens a branch with %s, in which all %i tasks finish', { tags: ['slow'] }, async (name, verb, count) => {
  const { tasks } = await trySuggestion(name)
  expect(opened().tree.branch(opened().branch).origin.action.do).toBe(verb)
  expect(tasks.map(({ state }) => state)).toEqual(Array(count).fill('finished'))
})

test('a waiting offer opens the list of tasks to place', async () => {
  await trySuggestion('mesos-place-tasks')
  expect(useUnsentOfferAnswer.getState().listedFramework).toBe('Hadoop')
})
