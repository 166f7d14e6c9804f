import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { findStepNumbersOfKeySteps } from '../../../src/engine/record/keySteps.ts'
import { findFailedResultChecks, resultSnapshotOfFrame } from '../../../src/engine/run/resultSnapshot.ts'
import { narratedMesosProtocol } from '../../../src/narration/mesos/protocol.ts'
import { formatShortMesosTask } from '../../../src/narration/mesos/taskLabels.ts'
import { fillFields, type ProblemFieldTexts, readForm } from '../../../src/problems/definition.ts'
import { loadSystemLessonForm, SYSTEM_LESSONS } from '../../../src/problems/systemLessons.ts'
import { formatResourcesInWords } from '../../../src/protocols/mesos/resources.ts'
import { read, recorded } from '../../support/scenarios.ts'

const form = await loadSystemLessonForm(SYSTEM_LESSONS['mesos-two-frameworks'])
const createLesson = (typed: ProblemFieldTexts) => readForm(form, fillFields(form, typed))

/** Returns the words of a headline that have a digit, such as amounts, task labels and agents. */
const listNumbers = (text: string): string[] => text.match(/[\w·]*\d(?:[\w·]|\.\d)*/g) ?? []

/** Checks each key step's conditions, and compares all numbers in its headline with the run at that step. */
function expectHeadlinesToMatchRun(document): void {
  const scenario = read(document)
  const recording = recorded(narratedMesosProtocol, scenario)
  const steps = findStepNumbersOfKeySteps(recording, scenario.beats, true)
  expect(steps).not.toContain(undefined)
  expect(steps).toEqual([...new Set(steps)].sort((a, b) => a - b))
  for (const [i, { label, claim, check }] of scenario.beats.entries()) {
    const frame = recording.frame(steps[i])
    const result = resultSnapshotOfFrame(narratedMesosProtocol, frame)
    expect(findFailedResultChecks(check, result), claim).toEqual([])
    const tasks = result.tasks.map((task) => ({
      ...task,
      label: formatShortMesosTask(frame, task.framework, task.task),
    }))
    const [first, last] = [tasks.slice(0, -1), tasks.at(-1)]
    const lastAgent = narratedMesosProtocol.result(recording.frame(recording.length)).tasks.at(-1).agent
    const { offered, executors } = result.agents.find(({ name }) => name === lastAgent)
    const facts = {
      'Offer 1': [],
      Choice: first.flatMap((task) => [task.agent, task.label]),
      Reply: first.map((task) => task.label),
      Launch: [...new Set(first.map(({ agent }) => agent))],
      'Offer 2': [lastAgent, formatResourcesInWords(offered), last.label],
      Accept: [last.agent, last.label, last.label],
      Sharing: [last.label, last.agent],
      Release: tasks.filter(({ state }) => state === 'finished').flatMap((task) => [task.label, task.agent]),
      'All done': tasks.length > 2 ? [tasks.length] : [],
    }[label]
    expect(listNumbers(claim), claim).toEqual(listNumbers(facts.join(' ')))
    if (label === 'Offer 1') {
      const registered = Object.keys(frame.state('master').frameworks)
      expect(registered).toEqual([first[0].framework])
      expect(claim).toContain(`${registered[0]} registers before ${last.framework}`)
    }
    if (label === 'Sharing') expect(claim.includes('its own executor')).toBe(executors.length === 2)
  }
}

it('narrates the example cluster', () => expectHeadlinesToMatchRun(createLesson({}).value))

it('narrates the run of a random cluster, or refuses it', { tags: ['slow'] }, async () => {
  const amount = (max: number) => fc.integer({ min: 1, max: 2 * max }).map((halves) => halves / 2)
  const rows = (names: readonly string[], max: number, gpus: fc.Arbitrary<number>) =>
    fc
      .tuple(
        fc.shuffledSubarray([...names], { minLength: 2 }),
        fc.array(fc.tuple(amount(max), amount(2 * max), gpus), { minLength: 5, maxLength: 5 }),
      )
      .map(([chosen, sizes]) =>
        chosen
          .map((name, i) => {
            const [cpus, mem_gb, gpuCount] = sizes[i]
            return `${name}: ${cpus} CPU, ${mem_gb} GB, ${gpuCount} GPU`
          })
          .join('\n'),
      )
  const cluster = fc.record({
    agents: rows(['S1', 'S2', 'S3', 'node17', 'LongMachine9'], 12, fc.constantFrom(0, 0, 2)),
    frameworks: rows(['Hadoop', 'HBase', 'Spark', 'Long nameXYZ'], 4, fc.constantFrom(0, 0, 0, 0, 1)),
  })
  let narrated = 0
  await fc.assert(
    fc.property(
      cluster,
      fc.option(fc.array(fc.nat(4), { minLength: 1, maxLength: 3 }), { freq: 2 }),
      (typed, picks) => {
        const agents = typed.agents.match(/^[^:]+/gm)
        const choice = picks && { firstInputs: picks.map((pick) => agents[pick % agents.length]).join(', ') }
        const { value, field } = createLesson({ ...typed, ...choice })
        // If the cluster can show the lesson's point, the proposal must show it.
        if (value === undefined) return void expect(field).toMatch(choice ? /^frameworks$|Input/ : /^frameworks$/)
        narrated++
        expectHeadlinesToMatchRun(value)
      },
    ),
    { numRuns: 60, seed: 120 },
  )
  expect(narrated).toBeGreaterThan(20)
})

it.each([
  [{ frameworks: 'A: 1 CPU, 1 GB' }, /at least 2 frameworks/],
  [{ agents: 'S1: 9 CPU, 18 GB' }, /at least 2 agents/],
  [{ frameworks: 'A: 1 CPU, 1 GB\nB: 6 CPU, 1 GB' }, /large enough for a task of B/],
  [{ frameworks: 'A: 5 CPU, 1 GB\nB: 5 CPU, 1 GB' }, /cannot run at the same time/],
  [{ firstInputs: 'S1, S1' }, /S1 has only 2 CPUs, 0 GB free/],
  [{ secondInput: 'S9' }, /no agent “S9”/],
])('refuses %j with the reason', (typed, reason) => expect(createLesson(typed).error).toMatch(reason))
