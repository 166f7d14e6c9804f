import { expect, test } from 'vitest'
import { CauseAnalyzer } from '../../../src/engine/causes/causeAnalyzer.ts'
import { sentenceToText } from '../../../src/engine/record/stepNote.ts'
import { describeDirectCause } from '../../../src/features/why/directCause.ts'
import { getLoadedProtocol } from '../../../src/narration/registry.ts'
import { findReasonForStep } from '../../../src/narration/stepReasons.ts'
import { publicScenario, recorded, shortScenarioNames } from '../../support/scenarios.ts'
import { testScenarios } from '../../support/testScenarios.ts'

function recordScenario(name: string) {
  const scenario = publicScenario(name)
  const names = getLoadedProtocol(scenario.lab)
  return { scenario, names, recording: recorded(names, scenario) }
}

test.each([
  ['chord-join-50', 'command', /^Node 50 wants to join/],
  ['raft-election', 'timer', /S\d has heard from no leader/],
  ['mapreduce-hdfs-silent', 'timer', /^Datanodes? w\d.* missed \d+ heartbeats/],
  ['mapreduce-worker-crash', 'timer', /w3 has missed \d+ heartbeat/],
])('in %s, "Why this step?" gives the reason for a %s', (name, kind, reason) => {
  const run = recordScenario(name)
  const context = { ...run, causes: new CauseAnalyzer(run.recording, run.names, run.scenario) }
  const steps = run.recording.steps.filter((step) => step.kind === kind)
  expect(steps.map((step) => sentenceToText(describeDirectCause(step, context)))).toContainEqual(
    expect.stringMatching(reason),
  )
})

test('the arrival of a message has no reason of its own', () => {
  const step = recordScenario('chord-join-50').recording.steps.find(({ kind }) => kind === 'message')
  expect(findReasonForStep(step, 'chord')).toBeUndefined()
})

// The app cannot know the purpose of a timer in a protocol that the user wrote.
const names = shortScenarioNames.filter((name) => !name.startsWith('custom-'))

testScenarios(names, 'every timer of %s has a reason', (name) => {
  const { scenario, recording } = recordScenario(name)
  const timers = recording.steps.filter(({ kind }) => kind === 'timer')
  const onePerKind = new Map(timers.map((step) => [(step.input as { kind?: string })?.kind, step]))
  const unexplained = [...onePerKind.values()].filter((step) => findReasonForStep(step, scenario.lab) === undefined)
  expect(unexplained.map(({ input }) => input)).toEqual([])
})
