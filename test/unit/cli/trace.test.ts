import { expect, test } from 'vitest'
import { resultOfRecorder } from '../../../src/engine/record/recordedResult.ts'
import { StepStream } from '../../../src/engine/record/stepStream.ts'
import { getLoadedProtocol } from '../../../src/narration/registry.ts'
import { createTraceStepFormatter } from '../../../src/narration/traceStep.ts'
import { chordScenario, finishedRecorder, publicScenario, read, shortScenarioNames } from '../../support/scenarios.ts'
import { testScenarios } from '../../support/testScenarios.ts'

/** Returns the steps of a run as `trace` prints them, and the run's result. */
function traced(scenario, isFull = false) {
  const protocol = getLoadedProtocol(scenario.lab)
  const formatStep = createTraceStepFormatter(protocol, scenario, isFull)
  const stream = new StepStream(protocol, scenario)
  const steps = []
  for (let next = stream.next(); next !== undefined; next = stream.next()) {
    steps.push(JSON.stringify(formatStep(next.step, next.sent)))
  }
  return { steps, result: stream.result() }
}

/** Returns the same data as `traced`, but from a recording and with complete fields. */
function recorded(scenario) {
  const protocol = getLoadedProtocol(scenario.lab)
  const formatStep = createTraceStepFormatter(protocol, scenario, true)
  const recorder = finishedRecorder(protocol, scenario)
  const { recording } = recorder
  const steps = recording.steps.map((step) =>
    JSON.stringify(
      formatStep(
        step,
        step.sent.map((id) => recording.message(id)),
      ),
    ),
  )
  return { steps, result: resultOfRecorder(recorder) }
}

testScenarios(shortScenarioNames, '%s: the trace has what a recording has, and its fields are whole', (name) => {
  const scenario = publicScenario(name)
  expect(traced(scenario)).toEqual(recorded(scenario))
})

test('the line that sends a message shows its final arrival time, even if it is delayed later', () => {
  const scenario = chordScenario([
    { do: 'join', node: 50, via: 15 },
    { do: 'delay', message: 1, ms: 300, at_step: 1 },
    { do: 'delay', message: 1, ms: 40, at_step: 2 },
  ])
  const { steps, result } = traced(scenario)
  expect(JSON.parse(steps[0]).sent).toMatchObject([{ id: 1, arrives_us: 350_000 }])
  expect({ steps, result }).toEqual(recorded(scenario))
})

test('a line shows only the changed entries of a large field, or all entries with --full', { tags: ['slow'] }, () => {
  const scenario = read({
    schema: 'clusterscope/1',
    lab: 'mesos',
    title: 'many tasks',
    config: {
      agents: { count: 20, cpus: 8, mem_gb: 16 },
      frameworks: [{ name: 'F', tasks: [{ name: 't', cpus: 1, mem_gb: 1, duration_s: 5, count: 120 }] }],
    },
    actions: [],
  })
  const { steps } = traced(scenario)
  const changes = steps.flatMap((line) => JSON.parse(line).changes)
  const finished = changes.find(
    ({ field, after }) => field === 'tasks' && Object.values(after)[0]?.state === 'finished',
  )
  expect(finished).toMatchObject({ partial: true, node: 'F' })
  expect(Object.keys(finished.after)).toHaveLength(1)
  expect(Object.keys(finished.before)).toEqual(Object.keys(finished.after))
  expect(traced(scenario, true)).toEqual(recorded(scenario))
  expect(steps.join('').length).toBeLessThan(recorded(scenario).steps.join('').length / 4)
})
