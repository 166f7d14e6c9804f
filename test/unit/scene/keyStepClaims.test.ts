import { describe, expect, test } from 'vitest'
import { sentenceToText } from '../../../src/engine/record/stepNote.ts'
import {
  doAllResultChecksPass,
  resultSnapshotOfFrame,
  valueAtResultPath,
} from '../../../src/engine/run/resultSnapshot.ts'
import { getLoadedProtocol } from '../../../src/narration/registry.ts'
import {
  locateKeySteps,
  parseKeyStepHeadline,
  shortenKeyStepHeadline,
  stripHeadlineMarkup,
} from '../../../src/narration/story/keyStepClaims.ts'
import { publicScenario, publicScenarioNames, recorded, recordedChord } from '../../support/scenarios.ts'

describe('the key steps of a scenario', () => {
  const withKeySteps = publicScenarioNames.filter((name) => publicScenario(name).beats !== undefined)

  const expectTrueKeySteps = (name: string) => {
    const scenario = publicScenario(name)
    const beats = scenario.beats ?? []
    const recording = recorded(getLoadedProtocol(scenario.lab), scenario)
    const placed = locateKeySteps(recording, beats, true)
    // These runs stop at their first offer and wait for the user.
    expect(beats.length).toBeGreaterThanOrEqual(['mesos-place-tasks', 'mesos-answer-yourself'].includes(name) ? 1 : 5)
    expect(beats.length).toBeLessThanOrEqual(9)
    expect(placed.map(({ definition }) => definition.at)).toEqual(beats.map(({ at }) => at))
    expect(new Set(placed.map(({ step }) => step)).size).toBe(beats.length)
    const protocol = getLoadedProtocol(scenario.lab)
    const wrong = placed.filter(
      ({ step, definition }) =>
        !doAllResultChecksPass(definition, resultSnapshotOfFrame(protocol, recording.frame(step) as never)),
    )
    expect(wrong.map(({ definition }) => definition.claim)).toEqual([])
    expect(beats.at(-1)?.question).toBeDefined()
  }
  const isLong = (name: string) => !['chord-join-50', 'quorum-overlap', 'mesos-drf'].includes(name)
  const title = 'of %s number 5 to 10, are in order, and each has a true claim'

  test.each(withKeySteps.filter((name) => !isLong(name)))(title, expectTrueKeySteps)

  test.each(withKeySteps.filter(isLong))(title, { tags: ['slow'] }, expectTrueKeySteps)

  test('a key step whose event does not occur is omitted', () => {
    const recording = recordedChord(publicScenario('chord-join-50'))
    const keyStep = { claim: 'c', check: [{ path: 'steps', equals: 0 }] }
    const found = locateKeySteps(
      recording,
      [
        { ...keyStep, at: 'notify 50>58' },
        { ...keyStep, at: 'notify 50>4' },
      ],
      true,
    )
    expect(found.map(({ step }) => step)).toEqual([11])
  })
})

describe('a claim', () => {
  const facts = {
    shares: { A: { dominant: 2 / 3 } },
    nodes: [{ id: 50, successors: [58, 4] }],
    output: [['rose', 3]],
  }

  test('is checked against the run’s result, where list items are selected by id, name or index', () => {
    expect(valueAtResultPath(facts, ['nodes', '50', 'successors', '1'])).toBe(4)
    expect(valueAtResultPath(facts, ['nodes', '50', 'successors', 'length'])).toBe(2)
    expect(valueAtResultPath(facts, ['output', '0', '0'])).toBe('rose')
    expect(valueAtResultPath(facts, ['nodes', '51', 'successors'])).toBeUndefined()
    expect(valueAtResultPath(facts, ['constructor'])).toBeUndefined()
  })

  test.each([
    ['shares.A.dominant', 0.667, true],
    ['shares.A.dominant', 0.66, false],
    ['nodes.50.successors', [58, 4], true],
    ['nodes.50.successors', [58], false],
    ['nodes.51', null, true],
  ])('checking %s = %j gives %s', (path, equals, holds) => {
    expect(doAllResultChecksPass({ at: 'end', claim: '', check: [{ path, equals }] }, facts)).toBe(holds)
  })

  test('renders node chips and emphasis, and keeps other brackets as text', () => {
    const sentence = parseKeyStepHeadline('[50] asks [x]: *why*?', [50])
    expect(sentence).toEqual([{ node: 50 }, ' asks ', '[x]', ': ', { change: 'why' }, '?'])
    expect(sentenceToText(sentence)).toBe('50 asks [x]: why?')
    expect(shortenKeyStepHeadline('Both hold *67 %*: A through memory.')).toBe('Both hold 67 %')
  })
})

test('stripping the markup keeps the brackets of intervals', () => {
  expect(stripHeadlineMarkup('[17] owns *(12, 17]*, not [2, 5) or (5, [9]].')).toBe(
    '17 owns (12, 17], not [2, 5) or (5, 9].',
  )
})

test.each([
  'With 2*f+1 replicas and 3*f+1 messages, array a[50] is full.',
  'Both 2 * f and 3 * f are too few.',
  'It costs (n+1)*2 or n*(m+1)*3, and 2**8 is less than 2**9.',
  'The cells m[1][50] and row_1[50] are equal.',
  'A* and D* search differ.',
])('the asterisks and brackets in “%s” are text', (claim) => {
  expect(parseKeyStepHeadline(claim, [1, 50])).toEqual([claim])
  expect(stripHeadlineMarkup(claim)).toBe(claim)
})

test('a function’s name can be highlighted without its parentheses', () => {
  expect(parseKeyStepHeadline('*stabilize*() runs')).toEqual([{ change: 'stabilize' }, '() runs'])
})

test('markup works beside a formula, and in a script without spaces', () => {
  expect(parseKeyStepHeadline('[50] needs 2*f+1, *not fewer*.', [50])).toEqual([
    { node: 50 },
    ' needs 2*f+1, ',
    { change: 'not fewer' },
    '.',
  ])
  expect(parseKeyStepHeadline('节点[50]已*加入*环', [50])).toEqual([
    '节点',
    { node: 50 },
    '已',
    { change: '加入' },
    '环',
  ])
})
