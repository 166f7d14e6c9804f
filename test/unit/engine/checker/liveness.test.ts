import { expect, test } from 'vitest'
import { createModelCheckQuery } from '../../../../src/engine/checker/createQuery.ts'
import { LivenessGraph } from '../../../../src/engine/checker/livenessGraph.ts'
import { runModelCheck } from '../../../../src/engine/checker/runModelCheck.ts'
import { simulate } from '../../../../src/engine/run/simulation.ts'
import { narratedChordProtocol } from '../../../../src/narration/chord/protocol.ts'
import { narratedThreadsProtocol } from '../../../../src/narration/threads/protocol.ts'
import { chordScenario, publicScenario, read, recorded } from '../../../support/scenarios.ts'

const join = publicScenario('chord-join-50')
const checkFrom = (scenario, step, property) =>
  runModelCheck(createModelCheckQuery(narratedChordProtocol, scenario, step, { property }))

test('from step 10 of join(50), EveryKeyFound is temporarily false; without the transfer it can stay false', () => {
  expect(checkFrom(join, 10, 'EveryKeyFound')).toMatchObject({ outcome: 'holds', temporarilyFalse: true })
  expect(checkFrom({ ...join, without: ['notify.transfer'] }, 10, 'EveryKeyFound').outcome).toBe('violated')
})

test('at every step of join(50), a property is temporarily false exactly if it is false at that step or a later one', {
  tags: ['slow'],
}, () => {
  const recording = recorded(narratedChordProtocol, join)
  const steps = Array.from({ length: recording.length + 1 }, (_, step) => step)
  for (const name of ['EveryKeyFound', 'SuccessorsCorrect', 'PredecessorsCorrect']) {
    const index = narratedChordProtocol.suite.properties.findIndex((property) => property.name === name)
    const lastFalse = steps.findLast((step) => !recording.frame(step).verdicts[index].holds)
    const flagged = steps.filter((step) => checkFrom(join, step, name).temporarilyFalse)
    expect(flagged, name).toEqual(steps.slice(0, lastFalse + 1))
  }
})

test('a property that is false only in the middle of an operation is temporarily false', () => {
  const leave = chordScenario([{ do: 'leave', node: 44 }])
  expect(checkFrom(leave, 0, 'SuccessorsCorrect')).toMatchObject({ outcome: 'holds', temporarilyFalse: true })
})

test('a cycle that a run can leave is not a violation, but a cycle without an exit is', () => {
  const livelock = publicScenario('threads-livelock')
  const checked = (without) =>
    runModelCheck(
      createModelCheckQuery(narratedThreadsProtocol, { ...livelock, without }, 0, { property: 'AllFinish' }),
    )
  expect(checked([])).toMatchObject({ outcome: 'holds', temporarilyFalse: true })
  // A philosopher keeps a fork, so a neighbor retries forever and the run never reaches a final state.
  const { outcome, counterexample } = checked(['dine.putFirst'])
  expect(outcome).toBe('violated')
  expect(simulate(narratedThreadsProtocol, read(counterexample)).properties.AllFinish).toBe('violated')
})

test('a state is trapped if no path leads from it to a goal, even if it has successors', () => {
  const graph = new LivenessGraph()
  for (const status of ['false', 'true', 'false', 'waiting', 'false', 'false'] as const) graph.addState(status)
  for (const [from, to] of [
    [0, 1],
    [0, 2],
    [0, 4],
    [2, 3],
    [4, 5],
    [5, 4],
  ])
    graph.addEdge(from, to)
  expect(graph.findTrapped(['true'])).toEqual([2, 3, 4, 5])
  expect(graph.findTrapped(['true', 'waiting'])).toEqual([4, 5])
  graph.addEdge(5, 0)
  expect(graph.findTrapped(['true', 'waiting'])).toEqual([])
})
