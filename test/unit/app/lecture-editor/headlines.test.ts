import { expect, test } from 'vitest'
import {
  describeRunResultCheck,
  parseValueOfKeyStepCheck,
} from '../../../../src/app/lecture/editor/model/describeRunResultCheck.ts'
import {
  MAX_HEADLINE_LENGTH,
  narrationToHeadline,
  toggleHeadlineHighlight,
} from '../../../../src/app/lecture/editor/model/headlineMarkup.ts'
import { EMPTY_LECTURE } from '../../../../src/app/lecture/editor/model/lectureDraft.ts'
import { proposeKeyStepChecks } from '../../../../src/app/lecture/editor/model/proposeKeyStepChecks.ts'
import { computeRunResultAtStep, createKeyStepOfRun } from '../../../../src/app/lecture/editor/model/runKeyStep.ts'
import { serializeLecture } from '../../../../src/engine/lecture/lecture.ts'
import { findStepNumbersOfKeySteps } from '../../../../src/engine/record/keySteps.ts'
import { doAllResultChecksPass } from '../../../../src/engine/run/resultSnapshot.ts'
import { LABS } from '../../../../src/labs/registry.ts'
import { parseLectureFile } from '../../../../src/loading/readLecture.ts'
import { withKinds } from '../../../../src/loading/screenKinds.ts'
import { getLoadedProtocol } from '../../../../src/narration/registry.ts'
import { publicScenario, recorded } from '../../../support/scenarios.ts'

function runOf(name: string) {
  const scenario = publicScenario(name)
  const protocol = getLoadedProtocol(scenario.lab)
  return { scenario, protocol, recording: recorded(protocol, scenario) }
}

test('the proposed checks are the changed values, without the clock', () => {
  const before = { time_us: 1, nodes: [{ id: 5, next: 6, keys: [1] }], mean: 0.5, same: 1 }
  const after = { time_us: 2, nodes: [{ id: 5, next: 7, keys: [1, 2] }], mean: 1 / 3, same: 1 }
  expect(proposeKeyStepChecks(after, before)).toEqual([
    { path: 'nodes.5.next', equals: 7 },
    { path: 'nodes.5.keys', equals: [1, 2] },
    { path: 'mean', equals: 0.333 },
  ])
})

test('a step that changes nothing is checked by its event', () => {
  const result = { same: 1, event: { kind: 'timer', node: 'S1', from: null } }
  expect(proposeKeyStepChecks(result, result)).toEqual([{ path: 'event.node', equals: 'S1' }])
})

test('the check of the step in which node 58 adopts node 50 fails one step earlier', () => {
  const run = runOf('chord-join-50')
  const step = run.recording.milestones.find(({ id }) => id === 'adopt(58, 50)').step
  const keyStep = createKeyStepOfRun(run, step)
  expect(keyStep.check).toContainEqual({ path: 'nodes.58.predecessor', equals: 50 })
  expect(doAllResultChecksPass(keyStep, computeRunResultAtStep(run, step - 1))).toBe(false)
})

test.for(LABS.map(({ firstScenario }) => firstScenario))(
  'each of the first 80 steps of %s becomes a valid key step whose checks pass',
  { tags: ['slow'] },
  (name) => {
    const run = runOf(name)
    const steps = Array.from({ length: Math.min(80, run.recording.length + 1) }, (_, step) => step)
    const beats = steps.map((step) => createKeyStepOfRun(run, step))
    expect(findStepNumbersOfKeySteps(run.recording, beats, true)).toEqual(steps)
    const isChecked = (step) =>
      beats[step].check.length > 0 && doAllResultChecksPass(beats[step], computeRunResultAtStep(run, step))
    expect(steps.filter((step) => !isChecked(step))).toEqual([])
    const sections = [{ title: '', stops: [withKinds({ title: '', scenario: name, beats })] }]
    expect(parseLectureFile(serializeLecture({ ...EMPTY_LECTURE, sections })).ok).toBe(true)
  },
)

test('checks are described in words', () => {
  const checks = {
    'nodes.50.successor': 58,
    'nodes.50': null,
    'servers.S4.commitIndex': 2,
    'operations.1.acks': ['N1', 'N2'],
    'tasks.length': 3,
    'counters.MAP_OUTPUT_RECORDS': 26,
    'properties.Ideal': 'holds',
    'event.from': 'S5',
    'nodes.58.alive': false,
    'nodes.8.fingers.0': 14,
    'operations.0.hops': 1,
    'replicas.x.N1.value': 'v1',
    'words.be.count': 4,
    owningIsCheaper: true,
    block_sizes_mb: [64, 42],
  }
  const labels = new Map([['Ideal', 'Ideal ring']])
  expect(
    Object.entries(checks).map(([path, equals]) => describeRunResultCheck({ path, equals }, labels)),
  ).toMatchSnapshot()
})

test.each([
  ['to node 20.', 3, 10, 'to *node 20*.'],
  ['to node 20.', 2, 8, 'to *node* 20.'],
  ['to node 20.', 5, 5, 'to *node* 20.'],
  ['to *node 20*.', 6, 6, 'to node 20.'],
  ['a  b', 2, 2, 'a  b'],
  ['to *node* 20.', 9, 12, 'to *node* *20*.'],
])('Highlight turns "%s" with the selection %i to %i into "%s"', (headline, start, end, expected) => {
  expect(toggleHeadlineHighlight(headline, start, end).text).toBe(expected)
})

test('a second Highlight applies to the same words', () => {
  const { text, start, end } = toggleHeadlineHighlight('one two three four', 4, 13)
  expect(toggleHeadlineHighlight(text, start, end)).toEqual({ text: 'one two three four', start: 4, end: 13 })
})

test.each([
  ['0.5', 1, 0.5],
  ['1', 'v1', '1'],
  ['false', true, false],
  ['none', 7, null],
  ['3, 4,', [1], [3, 4]],
  ['none', [1], []],
])('the required value "%s" gets the type of %j', (text, sample, expected) => {
  expect(parseValueOfKeyStepCheck(text, sample)).toEqual(expected)
})

test('a headline keeps the highlights of the narration, and only the sentences that fit', () => {
  const long = 'x'.repeat(MAX_HEADLINE_LENGTH)
  expect(narrationToHeadline([{ node: 58 }, ' to ', { change: '50' }])).toBe('58 to *50*')
  expect(narrationToHeadline([`One. Two. ${long}.`])).toBe('One. Two.')
  expect(narrationToHeadline([long, long])).toHaveLength(MAX_HEADLINE_LENGTH)
})
