import { range } from 'd3-array'
import { expect, test } from 'vitest'
import { chordBeliefs } from '../../../../src/labs/chord/beliefs/nodeBeliefs.ts'
import { writeInNotation } from '../../../../src/protocols/dht/notation.ts'
import { checkBeliefs } from '../../../../src/scene/beliefs.ts'
import { changeLesson } from '../../../support/changedRuns.ts'

const build = (actions: object[], config = {}) => changeLesson('chord-build', { config, actions }).recording
const rowsOf = (frame, node) => checkBeliefs(chordBeliefs, frame, node).tables[0].rows
const cardOf = (frame, node) =>
  rowsOf(frame, node).map(({ subject, believed, truth, correction }) =>
    [subject, believed, truth, correction].filter(Boolean).join(' | '),
  )
const framesOf = (recording, first = 0) => range(first, recording.length + 1).map((step) => recording.frame(step))
const SETTLED_STEP = build([]).length
const crash = (node: number) => ({ do: 'crash', node })

test('a node believes in its successors, its predecessor, its keys and its grouped fingers', () => {
  expect(cardOf(build([]).frame(0), 3)).toEqual([
    'Predecessor | node 41',
    'Successors | nodes 21, 41',
    'Owns | keys 42 to 3',
    'Fingers 0 to 4 | node 21',
    'Finger 5 | node 41',
  ])
})

test('a notation finds every node and key of the card', () => {
  const notation = { nodePrefix: 'N', keyPrefix: 'K' } as const
  expect(cardOf(build([]).frame(0), 3).map((row) => writeInNotation(row, notation))).toEqual([
    'Predecessor | node N41',
    'Successors | nodes N21, N41',
    'Owns | keys K42 to K3',
    'Fingers 0 to 4 | node N21',
    'Finger 5 | node N41',
  ])
})

test('a crash makes the beliefs of both neighbors wrong', () => {
  const frame = build([crash(21)]).frame(SETTLED_STEP + 1)
  expect([3, 41].flatMap((node) => cardOf(frame, node).filter((row) => row.split('|').length > 2))).toEqual([
    'Successors | nodes 21, 41 | node 21 has crashed | a timeout in stabilize()',
    'Fingers 0 to 4 | node 21 | node 21 has crashed | fix_fingers()',
    'Predecessor | node 21 | node 21 has crashed | check_predecessor()',
    'Successors | nodes 3, 21 | node 21 has crashed | stabilize()',
    'Owns | keys 22 to 41 | keys 4 to 41 | notify(3)',
    'Finger 5 | node 21 | node 21 has crashed | fix_fingers()',
  ])
})

test('without timeouts, nothing corrects a crashed successor', () => {
  const recording = build([crash(21)], { successors: 1 })
  expect(cardOf(recording.frame(recording.length), 3)[1]).toBe('Successor | node 21 | node 21 has crashed')
})

test.each(['lecture', 'paper', 'corrected'])(
  'in the %s version, every timeout is a bar that ends with it',
  (variant) => {
    const recording = build([{ do: 'join', node: 52, via: 3 }, crash(21)], { variant })
    const timeouts = recording.steps.filter(({ kind }) => kind === 'timer')
    expect(timeouts.length).toBeGreaterThan(1)
    for (const { index, node, time_us } of timeouts)
      expect(rowsOf(recording.frame(index - 1), node).map(({ timeout }) => timeout)).toContainEqual({
        start_us: time_us - 31_000,
        due_us: time_us,
      })
    const end = recording.frame(recording.length)
    expect([3, 41, 52].flatMap((node) => rowsOf(end, node).filter(({ truth, timeout }) => truth ?? timeout))).toEqual(
      [],
    )
  },
)

test('a request that a crashed node has taken with it is a wrong belief of its origin', () => {
  const recording = build([
    { ...crash(21), at_step: 2 },
    { ...crash(41), at_step: 3 },
  ])
  const cards = framesOf(recording).map((frame) => cardOf(frame, 3).at(-1))
  expect(cards).toContain('Request | in progress | lost | the timeout')
})

test.each([
  ['a crash', crash(21), [41, 3]],
  ['a join', { do: 'join', node: 12, via: 3 }, [12, 3, 12]],
  ['a lookup', { do: 'lookup', from: 41, key: 30 }, [41]],
])('during %s, the card stays with few nodes', (_, action, expected) => {
  const nodes = framesOf(build([action]), SETTLED_STEP + 1).map((frame) => chordBeliefs.findMainNode(frame))
  expect(nodes.filter((node, i) => node !== nodes[i - 1])).toEqual(expected)
})

test('the failure lesson shows node 15 while it waits for the crashed node', () => {
  const { recording, scenario } = changeLesson('chord-successor-lists')
  const step = recording.messages.find(({ from, to }) => from === 15 && to === 20).endStep
  const frame = recording.frame(step)
  expect(scenario.beats.find(({ at }) => at === 'askPredecessor 15>20').show.beliefs).toBe(true)
  expect([1, step].map((index) => chordBeliefs.findMainNode(recording.frame(index)))).toEqual([15, 15])
  expect(rowsOf(frame, 15)[1]).toMatchObject({
    truth: 'node 20 has crashed',
    correction: 'the timeout',
    timeout: { start_us: frame.now_us - 10_000, due_us: frame.now_us + 21_000 },
  })
})
