import { afterEach, expect, test, vi } from 'vitest'
import { resultOfRecorder } from '../../../../src/engine/record/recordedResult.ts'
import { Recorder } from '../../../../src/engine/record/recorder.ts'
import { getLoadedProtocol } from '../../../../src/narration/registry.ts'
import { narrateStepAsText } from '../../../../src/narration/stepSentence.ts'
import { SparkInterpreter } from '../../../../src/protocols/spark/program/programInterpreter.ts'
import { memoTableOfSparkProgram } from '../../../../src/protocols/spark/program/resultCache.ts'
import { sparkProgramOf } from '../../../../src/protocols/spark/settings.ts'
import { appendFileKeepingItsName } from '../../../../src/ui/code-editor/inputFileDrafts.ts'
import { publicScenario, publicScenarioNames } from '../../../support/scenarios.ts'
import { sparkScenario } from '../../../support/sparkScenarios.ts'

const SLOW = { tags: ['slow'] }
const protocol = getLoadedProtocol('spark')
const { userCode } = protocol.format

afterEach(() => vi.restoreAllMocks())

/** Fills the cache only with what a worker would post, and then forbids the interpreter. */
function receiveFromWorker(scenario) {
  const { entries } = memoTableOfSparkProgram(sparkProgramOf(scenario.config))
  entries.clear()
  const reports = []
  const rest = userCode.precompute(scenario, (progress) => reports.push(structuredClone(progress)))
  entries.clear()
  for (const { results } of reports) userCode.adopt(scenario, results, true)
  userCode.adopt(scenario, structuredClone(rest))
  for (const method of ['apply', 'runToNextAction'])
    vi.spyOn(SparkInterpreter.prototype, method).mockImplementation(() => expect.unreachable(method))
}

function record(scenario) {
  const recorder = new Recorder(protocol, scenario)
  recorder.advance(Number.POSITIVE_INFINITY)
  return [resultOfRecorder(recorder), recorder.recording.steps.map((step) => narrateStepAsText(step, protocol))]
}

test('after the worker, a run with a crash, its narration and its invariants need no interpreter', () => {
  const scenario = publicScenario('spark-recovery')
  const expected = record(scenario)
  receiveFromWorker(scenario)
  expect(record(scenario)).toEqual(expected)
})

test('after the worker, an error in a task needs no interpreter', () => {
  const scenario = sparkScenario({ program: 'sc.parallelize([1])\n.map((x) => x.a.b).count()' })
  receiveFromWorker(scenario)
  expect(() => record(scenario)).toThrow(expect.objectContaining({ line: 2 }))
})

test('the lessons need no worker', SLOW, () => {
  for (const name of publicScenarioNames.filter((other) => other.startsWith('spark')))
    expect(userCode.isReady(publicScenario(name)), name).toBe(true)
})

test.for([
  ['a large input', { program: "sc.textFile('a').count()", input: { text: 'word\n'.repeat(100_000) } }],
  ['a slow task', { program: 'sc.parallelize([1]).map(() => { for (;;); }).count()' }],
  ['a slow driver', { program: 'for (;;);' }],
])('%s needs a worker', SLOW, ([, config]) => {
  const scenario = sparkScenario(config)
  expect(userCode.isReady(scenario)).toBe(false)
  receiveFromWorker(scenario)
  expect(userCode.isReady(scenario)).toBe(true)
})

test('the editor keeps the name of a file, unless the name is taken', () => {
  const names = ['my users.txt', '2024 größe.csv', 'my users.txt']
  const files = names.reduce((list, name) => appendFileKeepingItsName(list, { name, text: '' }), [])
  expect(sparkScenario({ program: '', input: { files } }).config.input.files.map(({ name }) => name)).toEqual([
    'my users.txt',
    '2024 größe.csv',
    'my users-2.txt',
  ])
})
