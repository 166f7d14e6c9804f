import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { nodesWithWrongPointers } from '../../../../src/protocols/chord/checks/properties.ts'
import { analyzeChordRing } from '../../../../src/protocols/chord/checks/ringSurvey.ts'
import { changeLesson, findFlawsOfExplanation } from '../../../support/changedRuns.ts'

const LESSON = 'chord-join-50'
const END = 16
const join = (node: number, at_step: number, via = 15) => ({ do: 'join', node, via, at_step, stabilize: true })
const wrongNodesOf = ({ recording }) => nodesWithWrongPointers(analyzeChordRing(recording.frame(recording.length)))

test('a join with automatic stabilization has the key steps of join(50), and is one change', () => {
  const changed = changeLesson(LESSON, { actions: [join(27, END)] })
  const stages = changed.keySteps.filter(({ step }) => step > END + 1).slice(0, -1)
  const eventOf = ({ step }) => {
    const { input, from, node } = changed.recording.step(step)
    return `${(input as { kind: string }).kind} ${from}>${node}`
  }
  expect(stages.map(eventOf)).toEqual(['joined 20>27', 'askPredecessor 27>32', 'transfer 32>27', 'predecessor 32>20'])
  expect(changeLesson(LESSON).keySteps.slice(1, 5).map(eventOf)).toEqual([
    'joined 44>50',
    'askPredecessor 50>58',
    'transfer 58>50',
    'predecessor 58>44',
  ])
  expect(stages.map(({ label, headline }) => `${label}: ${headline}`)).toMatchSnapshot()
  expect(changed.kind).toBe('nodeJoined')
  expect(changed.outcome.filter(({ isBad }) => isBad)).toEqual([])
  expect(changed.run.changes).toHaveLength(1)
  expect(findFlawsOfExplanation(changed)).toEqual([])
})

test('a join without the field stops when the node knows its successor', () => {
  const changed = changeLesson(LESSON, { actions: [{ do: 'join', node: 27, via: 15, at_step: END }] })
  expect(changed.kind).toBe('nodeSkipped')
})

test('a lost notify message still leaves the join unfinished', () => {
  const { recording } = changeLesson(LESSON, { actions: [join(27, END)] })
  const { id, sentStep } = recording.messages.find(({ from, message }) => from === 27 && message.kind === 'notify')
  const changed = changeLesson(LESSON, { actions: [join(27, END), { do: 'drop', message: id, at_step: sentStep }] })
  expect(changed.kind).toBe('nodeSkipped')
})

test('in a script, a crashed node joins again before it stabilizes and before the next action', () => {
  const actions = [
    { do: 'crash', node: 20 },
    { do: 'join', node: 20, via: 4, stabilize: true },
    { do: 'lookup', from: 4, key: 18 },
  ]
  const { recording } = changeLesson('chord-new', { config: { nodes: [4, 20, 32], successors: 2 }, actions })
  const commands = recording.steps.filter(({ kind }) => kind === 'command')
  expect(commands.map(({ input, node }) => `${(input as { do: string }).do} ${node}`)).toEqual([
    'join 20',
    'stabilize 20',
    'stabilize 4',
    'stabilize 32',
    'lookup 4',
  ])
})

test('a node joins behind a crashed node if the ring has successor lists', () => {
  const name = 'chord-successor-lists'
  const end = changeLesson(name).recording.length
  const changed = changeLesson(name, { actions: [{ do: 'crash', node: 44, at_step: end }, join(50, end + 1)] })
  expect(changed.kind).toBe('nodeJoined')
  expect(wrongNodesOf(changed)).toEqual([])
})

test('joins at any step leave all pointers correct, even if they overlap', { tags: ['slow'] }, async () => {
  const newNodes = fc.uniqueArray(fc.constantFrom(0, 2, 27, 45, 47, 49, 51, 53, 57, 63), { minLength: 1, maxLength: 3 })
  await fc.assert(
    fc.property(newNodes, fc.integer({ min: 1, max: END }), fc.integer({ min: 1, max: 8 }), (nodes, start, gap) => {
      const actions = nodes.map((node, i) => join(node, start + i * gap))
      expect(wrongNodesOf(changeLesson(LESSON, { actions }))).toEqual([])
    }),
    { numRuns: 100 },
  )
})

test.each([
  ['lecture', 3, [4, 20, 32, 44, 58]],
  ['paper', 3, [4, 20, 32, 44, 58]],
  ['corrected', 3, [4, 20, 32, 44, 58]],
  ['lecture', 1, [4]],
  ['lecture', 3, [4, 44]],
])('a join corrects every list: %s version, %i successors, nodes %j', (variant, successors, nodes) => {
  const changed = changeLesson('chord-new', { config: { variant, successors, nodes }, actions: [join(27, 0, 4)] })
  expect(wrongNodesOf(changed)).toEqual([])
  expect(changed.keySteps.map(({ label }) => label)).toContainEqual(expect.stringMatching(/^Update node \d+$/))
})
