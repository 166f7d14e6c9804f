// A lab's story is written when the whole run is known, so a key step can cite a later event by mistake. These tests
// continue one run with different faults. All continuations share the earlier steps, and must describe them alike.
import { describe, expect, test } from 'vitest'
import { actionsBeforeStep, toScenarioDocument } from '../../../../src/engine/scenario/scenario.ts'
import { getLoadedProtocol, scenarioFormats } from '../../../../src/narration/registry.ts'
import { narrateStepAsText } from '../../../../src/narration/stepSentence.ts'
import { explainRecordedRun } from '../../../../src/narration/story/explainRun.ts'
import { publicScenario, read, recorded, withPublicFiles } from '../../../support/scenarios.ts'

function runDocument(document) {
  const scenario = withPublicFiles(read(document))
  const protocol = getLoadedProtocol(scenario.lab)
  const recording = recorded(protocol, scenario)
  const { keySteps } = explainRecordedRun(protocol, scenario, recording)
  // The last step states the outcome of the whole run.
  const earlier = keySteps.filter(({ step }) => step < recording.length)
  // After many faults, a story tells some of them with the step's own sentence, which cannot know later steps.
  const isOwnSentence = ({ step, headline }) =>
    step > 0 && headline === narrateStepAsText(recording.step(step), protocol, recording.frame(step))
  return {
    document,
    protocol,
    recording,
    keySteps: earlier.map((one) => ({ ...one, isOwnSentence: isOwnSentence(one) })),
  }
}

/** The lesson on the combined systems has over 1,000 steps. A smaller cluster and job shorten its runs. */
function withSmallStack({ parts, ...config }) {
  const input = { files: [{ name: 'line1', text: 'a rose' }] }
  return {
    ...config,
    machines: { count: 4 },
    parts: { ...parts, mapreduce: { ...parts.mapreduce, input, reducers: 1 } },
  }
}

/** Runs a lesson without its author's key steps, so that the lab's story writes all of them. */
function runLesson(name, { loss = 0, seed } = {}) {
  const { beats: _beats, lesson: _lesson, ...document } = toScenarioDocument(publicScenario(name))
  return runDocument({
    ...document,
    config: document.lab === 'stack' ? withSmallStack(document.config) : document.config,
    seed: seed ?? document.seed,
    network: { ...document.network, loss },
    expect: [],
  })
}

/** Continues a run with the faults that are possible after a step. Returns undefined if no fault is possible. */
function continueWithFaults({ document, protocol, recording }, at_step, faults) {
  const frame = recording.frame(at_step)
  const actions = faults
    .filter((fault) => !protocol.script?.checkPreconditions?.(fault, frame).length)
    .map((fault) => ({ ...fault, at_step }))
  if (actions.length === 0) return undefined
  return runDocument({ ...document, actions: [...actionsBeforeStep(document, at_step), ...actions] })
}

/** The labs in which a fault cannot name every address of the run. */
const FAULT_TARGETS = { stack: ['w1', 'w2', 'w3', 'w4'], threads: ['A', 'B'] }

/** Each function returns the actions of one kind of fault for the given nodes. */
const FAULTS = {
  crash: (frame, nodes) =>
    nodes.filter((node) => frame.status(node) !== 'crashed').map((node) => ({ do: 'crash', node })),
  recover: (frame, nodes) =>
    nodes.filter((node) => frame.status(node) === 'crashed').map((node) => ({ do: 'recover', node })),
  partition: (_frame, nodes, all) => {
    const others = all.filter((node) => !nodes.includes(node))
    return [{ do: 'partition', groups: [...nodes.map((node) => [node]), ...(others.length > 0 ? [others] : [])] }]
  },
  drop: (frame) => frame.inFlight.slice(0, 1).map(({ id }) => ({ do: 'drop', message: id })),
}

/** Continues a run with one kind of fault, at the given nodes or else at all nodes. */
function continueWithFault(run, step, kind, nodes) {
  const frame = run.recording.frame(step)
  const all = FAULT_TARGETS[run.document.lab] ?? frame.addresses
  const targets = nodes?.filter((node) => all.includes(node)) ?? all
  return targets.length === 0 ? undefined : continueWithFaults(run, step, FAULTS[kind](frame, targets, all))
}

/** Gives a lesson its first fault, so that the story has causes to explain. */
function runWithFirstFault(name, kind, node) {
  if (kind === 'loss') return { run: runLesson(name, { loss: 0.3 }), faultStep: 0 }
  const lesson = runLesson(name)
  const { recording } = lesson
  const faultStep = recording.stopAt(Math.floor(recording.timelinePositionOf(recording.length) / 2))
  return { run: continueWithFault(lesson, faultStep, kind, node === undefined ? undefined : [node]), faultStep }
}

/**
 * Expects that each key step has one headline in all runs that share this step. A later fault may change which steps
 * are key steps, and which event of a step is told, so only key steps with the same label are compared.
 */
function expectSameEarlierHeadlines(run, continuations) {
  const headlines = new Map()
  const differences = []
  let comparisonCount = 0
  for (const { sharedSteps, name, keySteps = [] } of [{ ...run, sharedSteps: Infinity }, ...continuations]) {
    for (const { step, label, headline, isOwnSentence } of keySteps.filter(({ step }) => step <= sharedSteps)) {
      const key = `${step} ${label} ${isOwnSentence}`
      const expected = headlines.get(key) ?? headline
      if (step > 0 && headlines.has(key)) comparisonCount++
      if (headline !== expected) differences.push({ step, laterFault: name, expected, headline })
      headlines.set(key, expected)
    }
  }
  expect(differences).toEqual([])
  expect(comparisonCount).toBeGreaterThan(0)
}

/** Applies one kind of fault after a step, at the given nodes or else at all nodes. */
const describeContinuation = (run, step, kind, nodes) => ({
  ...continueWithFault(run, step, kind, nodes),
  sharedSteps: step,
  name: `${kind} (${nodes ?? 'all nodes'}) after step ${step}`,
})

const listKeyStepsAfter = ({ keySteps }, first) => keySteps.map(({ step }) => step).filter((step) => step > first)

/** A lesson, its first fault, and the node that this fault hits. */
const QUICK_CASES = [
  ['chord-join-50', 'crash', 58],
  ['overlays-kademlia-lookup', 'loss'],
  ['quorum-leader-lost', 'loss'],
  ['raft-election', 'crash', 'S5'],
  ['mesos-two-frameworks', 'crash', 'S1'],
  ['mapreduce-hello-world', 'partition', 'w2'],
  ['mapreduce-hdfs-write', 'partition', 'w1'],
  ['spark-recovery', 'loss'],
  ['tiers-request', 'loss'],
  ['threads-counter', 'crash', 'A'],
  ['stack-word-count', 'drop'],
  ['custom-two-phase-commit', 'crash', 'C'],
]

const SLOW_CASES = [
  ['chord-join-50', 'loss'],
  ['chord-replicas-15', 'partition', 8],
  ['overlays-pastry-failure', 'partition', 36],
  ['quorum-leader-lost', 'partition', 'N2'],
  ['raft-election', 'partition', 'S5'],
  ['raft-request', 'crash', 'S1'],
  ['mesos-two-frameworks', 'crash', 'master'],
  ['mapreduce-hello-world', 'crash', 'w2'],
  ['mapreduce-hdfs-write', 'crash', 'w1'],
  ['mapreduce-hdfs-read', 'partition', 'client'],
  ['spark-recovery', 'partition', 'E3'],
  ['tiers-update', 'crash', '3a'],
  ['stack-word-count', 'crash', 'w2'],
  ['custom-paxos', 'crash', 'P1'],
]

describe('a key step never cites a later event', () => {
  test('every lab has a case', () => {
    const labs = new Set(QUICK_CASES.map(([name]) => publicScenario(name).lab))
    expect(labs).toEqual(new Set(Object.keys(scenarioFormats)))
  })

  // A crash at the end adds events that a key step could cite. A crash right after a key step removes such events.
  test.for(QUICK_CASES)('%s with a %s, then a crash of all nodes', ([name, firstFault, node]) => {
    const { run, faultStep } = runWithFirstFault(name, firstFault, node)
    // Each run of the combined systems is too slow to repeat for several key steps.
    const keySteps = run.document.lab === 'stack' ? [] : listKeyStepsAfter(run, faultStep).slice(-2)
    const steps = [...keySteps, run.recording.length]
    expectSameEarlierHeadlines(
      run,
      steps.map((step) => describeContinuation(run, step, 'crash')),
    )
  })

  test.for(SLOW_CASES)('%s with a %s, then any fault', { tags: ['slow'] }, ([name, firstFault, node]) => {
    const { run, faultStep } = runWithFirstFault(name, firstFault, node)
    // The combined systems do not support network partitions.
    const kinds = Object.keys(FAULTS).filter((kind) => kind !== 'partition' || run.document.lab !== 'stack')
    const continuations = kinds.flatMap((kind) => [
      ...listKeyStepsAfter(run, faultStep).map((step) =>
        describeContinuation(run, step, kind, [run.recording.step(step).node]),
      ),
      describeContinuation(run, run.recording.length, kind),
    ])
    expectSameEarlierHeadlines(run, continuations)
  })

  // A node can be marked dead although it is up. Only then can a story confuse its silence with its later crash.
  test.each([
    ['mapreduce-hello-world', 'workerTimedOut', 'worker'],
    ['spark-reduce-by-key', 'executorLost', 'executor'],
  ])('in %s, a node that was marked dead after message loss crashes later', (name, factKind, field) => {
    for (let seed = 1; seed <= 100; seed++) {
      const run = runLesson(name, { loss: 0.4, seed })
      const facts = run.keySteps.flatMap(({ step }) => run.recording.step(step)?.facts ?? [])
      const node = facts.find(({ kind }) => kind === factKind)?.[field]
      if (node === undefined) continue
      return expectSameEarlierHeadlines(run, [describeContinuation(run, run.recording.length, 'crash', [node])])
    }
    expect.fail('No seed gives a key step that marks a live node dead')
  })
})
