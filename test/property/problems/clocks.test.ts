import { expect, it } from 'vitest'
import { buildEventHistory } from '../../../src/engine/logical-time/eventHistory.ts'
import { Recorder } from '../../../src/engine/record/recorder.ts'
import { getLoadedProtocol } from '../../../src/protocols/registry.ts'
import { read } from '../../support/scenarios.ts'
import { expectReadableTexts } from './figureChecks.ts'
import { expectHeadlinesShown } from './keyStepChecks.ts'
import { loadGenerator, testProblemType } from './support.ts'

/** Uses no clocks: a Lamport timestamp is the length of the longest chain, and a vector counts the causal past. */
function solve({ events, messages, lamportOf, vectorOf, pairs }) {
  const lines: string[][] = Object.values(events)
  const causesOf = (name) => [
    ...lines.flatMap((line) => line[line.indexOf(name) - 1] ?? []),
    ...messages.filter(({ to }) => to === name).map(({ from }) => from),
  ]
  const pastOf = (name) => [name, ...causesOf(name).flatMap(pastOf)]
  const chainLength = (name) => 1 + Math.max(0, ...causesOf(name).map(chainLength))
  const lamport = chainLength(lamportOf)
  const vector = lines.map((line) => line.filter((name) => pastOf(vectorOf).includes(name)).length)
  const orders = pairs.map(([a, b]) => {
    if (pastOf(b).includes(a)) return `${a} before ${b}`
    return pastOf(a).includes(b) ? `${b} before ${a}` : 'concurrent'
  })
  return { answer: { lamport, vector, orders }, parts: [lamport, vector, ...orders] }
}

testProblemType('clocks-timestamps', solve, (problem) => {
  const { answer, parts, seed } = problem
  expect(answer.vector).not.toContain(0)
  expect(parts[0].diagnose(answer.lamport - 1)).toBeDefined()
  expect(parts[1].diagnose([1, 2])).toBeDefined()
  expectReadableTexts(problem.draw([]), `seed ${seed}`)
  expectHeadlinesShown(problem)
})

it('the diagram of the run shows the same timestamps as the problem', async () => {
  const scenario = read((await loadGenerator('clocks-timestamps'))(1).scenario)
  const recorder = new Recorder(getLoadedProtocol('custom'), scenario)
  recorder.advance(Number.POSITIVE_INFINITY)
  expect(buildEventHistory(recorder.recording).events.map(({ lamport, vector }) => [lamport, vector])).toEqual(
    scenario.beats.map(({ check }) => check.map(({ equals }) => equals)),
  )
})
