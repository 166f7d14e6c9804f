/** @module-tag slow */
import { range } from 'd3-array'
import { describe, expect, test } from 'vitest'
import { findHiddenInputGenerator } from '../../../src/assignments/hiddenInputGenerators.ts'
import { withNewHiddenInputs } from '../../../src/assignments/hiddenInputs.ts'
import { findAssignmentProblems } from '../../../src/assignments/replayability.ts'
import { idsOfItems } from '../../../src/engine/text/collections.ts'
import { createAssignment, gradeTask, LOADING } from '../../support/grading.ts'
import { BUILT_IN_TASKS } from './builtInTasks.ts'

const SPLIT = "const [page, status] = line.split(' ');"
const COUNT = '(page, values) => emit(page, values.length)'
const WORDS = "(file, line) => line.split(' ').map((word) => [word, file])"
const LIST = '(word, files) => emit(word, files)'
const TOTAL = 'values.reduce((total, [sum]) => total + sum, 0)'

/** For each task, code that does what its words say, in different styles, and code that does not. */
const PROGRAMS = {
  'task-count-server-errors': {
    right: {
      'a count as text': {
        map: `(file, line) => { ${SPLIT} if (status >= 500) emit(page, 1) }`,
        reduce: '(page, values) => emit(page, String(values.length))',
      },
      'a filter in reduce': {
        map: `(file, line) => { ${SPLIT} emit(page, +status) }`,
        reduce: '(page, all) => { const n = all.filter((status) => status > 499).length; if (n) emit(page, n) }',
      },
      'returned pairs': {
        map: 'function map(file, line) { const m = /(\\S+) 5\\d\\d/.exec(line); return m ? [[m[1], file]] : [] }',
        reduce: 'function reduce(page, values) { return values.length }',
      },
    },
    wrong: {
      constants: { map: "() => { emit('cart', 3); emit('shop', 1) }", reduce: '(page, [n]) => emit(page, n)' },
      'a list of the given statuses': {
        map: `(file, line) => { ${SPLIT} if ([500, 502, 503].includes(+status)) emit(page, 1) }`,
        reduce: COUNT,
      },
      'a wrong boundary': { map: `(file, line) => { ${SPLIT} if (status > 404) emit(page, 1) }`, reduce: COUNT },
      'a count that only rounds to the right one': {
        map: `(file, line) => { ${SPLIT} if (status >= 500) emit(page, 1) }`,
        reduce: '(page, values) => emit(page, values.length + 0.4)',
      },
    },
  },
  'task-1fr9p87': {
    right: {
      'lists as values': {
        map: "(file, line) => { for (const word of line.split(' ')) emit(word, [file]) }",
        reduce: '(word, lists) => emit(word, lists.flat())',
      },
      'a set': { map: WORDS, reduce: '(word, files) => emit(word, [...new Set(files)].sort())' },
      'a list as text': {
        map: '(file, line) => line.match(/\\w+/g).forEach((word) => emit(word, file))',
        reduce: '(word, files) => emit(word, JSON.stringify(files))',
      },
    },
    wrong: {
      constants: {
        map: "(file) => { for (const word of { A: ['red', 'rose'], B: ['red', 'car'], C: ['my', 'rose'] }[file]) emit(word, file) }",
        reduce: LIST,
      },
      'only two words of a line': { map: WORDS.replace('.map', '.slice(0, 2).map'), reduce: LIST },
      'only two files of a word': { map: WORDS, reduce: '(word, files) => emit(word, files.slice(0, 2))' },
      'only one word': { map: WORDS, reduce: "(word, files) => { if (word === 'rose') emit(word, files) }" },
    },
  },
  'task-1elvskv': {
    right: {
      'a fold': { combine: '(city, values) => emit(city, values.reduce(([a, b], [c, d]) => [a + c, b + d]))' },
      'two sums': { combine: `(city, values) => emit(city, [${TOTAL}, values.reduce((all, [, n]) => all + n, 0)])` },
      'a loop with an index': {
        combine:
          'function combine(city, values) { const pair = [0, 0]; for (let i = 0; i < 2; i++) for (const value of values) pair[i] += value[i]; emit(city, pair) }',
      },
    },
    wrong: {
      constants: { combine: "(city, values) => emit(city, [city == 'berlin' ? 5 : 16, 1])" },
      'constants for the given cities, and no merging for the others': {
        combine: `(city, values) => {
          if (!['berlin', 'rome'].includes(city)) for (const value of values) emit(city, value)
          else emit(city, values.length === 1 ? values[0] : [city === 'rome' ? 38 : 6, 2])
        }`,
      },
      'an average of averages': { combine: `(city, values) => emit(city, [${TOTAL} / values.length, 1])` },
      'only two values': { combine: '(city, [[a], [b, n] = [0, 0]]) => emit(city, [a + b, 1 + n])' },
    },
  },
}

const TASKS = BUILT_IN_TASKS.filter(({ keyStep }) => keyStep.task?.functions)

test('every built-in code task has programs to try', () => {
  expect(Object.keys(PROGRAMS).toSorted()).toEqual(idsOfItems(TASKS).toSorted())
})

describe.for(TASKS)('$id', ({ id, stop, keyStep }) => {
  const withTask = (fields) =>
    createAssignment({ ...stop, beats: [{ ...keyStep, id: 'task', task: { ...keyStep.task, ...fields } }] })
  const generate = findHiddenInputGenerator(stop.scenario)
  const assignments = [
    ...[0, 2 ** 32 - 1, ...range(1, 3)].map((seed) => withTask({ hidden_input: generate(seed) })),
    withTask({ generates_input: true }),
  ]
  const gradeInAll = async (functions) => {
    const grades = []
    for (const assignment of assignments) grades.push(await gradeTask(assignment, { functions }))
    return grades
  }

  test.for(Object.entries(PROGRAMS[id].right))('%s earns full marks', async ([, functions]) => {
    for (const { score, max, reason } of await gradeInAll(functions)) expect(score, reason).toBe(max)
  })

  test.for(Object.entries(PROGRAMS[id].wrong))('%s earns nothing', async ([, functions]) => {
    for (const grade of await gradeInAll(functions))
      expect(grade).toMatchObject({ score: 0, reason: expect.stringMatching(/misses the goal|second input/) })
  })

  test('a copy can be graded, and has an input that no other copy has', async () => {
    const copy = withNewHiddenInputs(withTask({}))
    const inputs = [copy, withNewHiddenInputs(copy), withNewHiddenInputs(withTask({}))].map(
      ({ sections }) => sections[0].stops[0].beats[0].task.hidden_input,
    )
    expect(new Set(inputs).size).toBe(3)
    expect(await findAssignmentProblems(copy, LOADING)).toEqual([])
  })
})
