import { expect, test } from 'vitest'
import { CauseAnalyzer } from '../../../src/engine/causes/causeAnalyzer.ts'
import { sentenceToText } from '../../../src/engine/record/stepNote.ts'
import { describeDirectCause, findDirectCause } from '../../../src/features/why/directCause.ts'
import { inapplicableChordInvariantNames } from '../../../src/labs/chord/model/hiddenProperties.ts'
import { mesosViews } from '../../../src/labs/mesos/views.ts'
import { getLoadedProtocol } from '../../../src/narration/registry.ts'
import { summarizeRun } from '../../../src/scene/runSummary.ts'
import { publicScenario, recorded } from '../../support/scenarios.ts'

function runOf(name: string, extraActions: readonly { do: string }[] = [], changes = {}) {
  const original = publicScenario(name)
  const scenario = { ...original, ...changes, actions: [...original.actions, ...extraActions] }
  const names = getLoadedProtocol(scenario.lab)
  const recording = recorded(names, scenario)
  return {
    names,
    recording,
    scenario,
    actions: scenario.actions,
    causes: new CauseAnalyzer(recording, names, scenario),
  }
}

const summaryOf = (
  { recording, names, scenario }: ReturnType<typeof runOf>,
  hidden: readonly string[] = inapplicableChordInvariantNames(publicScenario('chord-join-50').config),
) => summarizeRun(recording, names, scenario, { hiddenProperties: () => hidden })

test('a run without faults and a run that recovers from a lost message violate no invariant', () => {
  expect(summaryOf(runOf('chord-join-50'))).toMatchInlineSnapshot(
    `"No node crashed and no message was lost. No invariant was violated."`,
  )
  expect(summaryOf(runOf('chord-lost-notify'))).toMatchInlineSnapshot(
    `"In this run, 1 message was lost. No invariant was violated."`,
  )
})

test('a crash without repair is counted and violates invariants', () => {
  const crash = { do: 'crash', node: 20 }
  expect(summaryOf(runOf('chord-join-50', [crash]))).toMatchInlineSnapshot(
    `"In this run, 1 node crashed. The invariant “At least one ring exists” and 1 more were violated."`,
  )
})

test('a violated invariant is named, unless it does not apply to the run', () => {
  const run = runOf('quorum-stale-read')
  const { properties } = run.names.suite
  const namesAny = (summary: string) => properties.some(({ label }) => summary.includes(label))
  expect(summaryOf(run)).toMatchInlineSnapshot(
    `"No node crashed and no message was lost. The invariant “Quorums overlap” and 2 more were violated."`,
  )
  expect(namesAny(summaryOf(run))).toBe(true)
  expect(
    namesAny(
      summaryOf(
        run,
        properties.map(({ name }) => name),
      ),
    ),
  ).toBe(false)
})

test('the summary starts with a disabled line', () => {
  const { names, scenario } = runOf('chord-join-50')
  const line = names
    .listing(scenario)
    .flatMap(({ lines }) => lines)
    .find(({ text }) => text === 'succ.notify(n)')
  const summary = summaryOf(runOf('chord-join-50', [], { without: [line.id] }))
  expect(summary).toContain(line.text)
  expect(summary).toMatchInlineSnapshot(
    `"The line “succ.notify(n)” was disabled. The invariant “All successors are correct” and 2 more are still false at the end."`,
  )
})

test('the agents and running tasks of Mesos are not reported as unfinished operations', () => {
  const { recording, names, scenario } = runOf('mesos-two-frameworks')
  const summary = summarizeRun(recording, names, scenario, mesosViews)
  expect(summary).not.toBe(summarizeRun(recording, names, scenario))
  expect(summary).toMatchInlineSnapshot(`"No node crashed and no message was lost. No invariant was violated."`)
})

test('the direct cause of a delivery is the step that sent the message', () => {
  const run = runOf('chord-join-50')
  expect(findDirectCause(run.recording.step(11), run).index).toBe(10)
  expect(findDirectCause(run.recording.step(8), run)).toBeUndefined()
})

test('the direct cause of a thread’s step is an earlier step that it depends on', () => {
  const run = runOf('threads-counter')
  const last = run.recording.step(run.recording.stopBefore(run.recording.length + 1))
  const cause = findDirectCause(last, run)
  expect(cause.index).toBeLessThan(last.index)
  expect(cause.node).not.toBe('memory')
})

test('a periodic timer is named with its node', () => {
  const run = runOf('mesos-two-frameworks')
  const round = run.recording.steps.findLast(
    (step) => step.kind === 'timer' && step.input.kind === 'allocate' && findDirectCause(step, run) === undefined,
  )
  expect(sentenceToText(describeDirectCause(round, run))).toMatchInlineSnapshot(
    `"The allocation timer fired at the master. Timers let a node act without waiting for a message."`,
  )
})

test('a Spark program line and a finished task are not explained as timers', { tags: ['slow'] }, () => {
  const run = runOf('spark-lazy')
  const steps = ['runProgram', 'taskComputed'].map((kind) =>
    run.recording.steps.find(({ input }) => input?.kind === kind),
  )
  expect(steps.map((step) => sentenceToText(describeDirectCause(step, run)))).toMatchInlineSnapshot(`
    [
      "The driver continues with the program. Earlier: The driver starts the program. The executors are idle until the program calls an action.",
      "The task had all its input, and has now finished computing. Earlier: Executor E1 starts task 0 of stage 0. It reads its part of the input file.",
    ]
  `)
})
