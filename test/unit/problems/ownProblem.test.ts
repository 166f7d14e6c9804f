import { strFromU8, unzipSync } from 'fflate'
import { describe, expect, test } from 'vitest'
import { gradeProblemAnswer } from '../../../src/assignments/gradeProblem.ts'
import { hasPersonalNumbers, listAssignmentItems } from '../../../src/assignments/items.ts'
import { createModelHandIn } from '../../../src/assignments/modelAnswers.ts'
import { createStudentCopy } from '../../../src/assignments/studentCopy.ts'
import { getSeedOfOwnProblem, type OwnProblem } from '../../../src/engine/lecture/ownProblem.ts'
import { readLecture } from '../../../src/loading/readLecture.ts'
import { fillFields } from '../../../src/problems/definition.ts'
import { findEarlierParts } from '../../../src/problems/earlierParts.ts'
import { EXERCISE_TYPES } from '../../../src/problems/exerciseTypes.ts'
import { formatOwnQuestionsForMoodle } from '../../../src/problems/export/ownQuestionsMoodle.ts'
import { createQtiPackageOfOwnQuestions } from '../../../src/problems/export/ownQuestionsQti.ts'
import { QUIZ_FORMATS } from '../../../src/problems/export/quizFormats.ts'
import { loadOwnProblem, loadProblemOfScreen } from '../../../src/problems/loadProblemOfScreen.ts'

const ring = { m: '4', nodes: '2, 5, 9, 14' }
const lookup = { ...ring, from: '2', key: '1', rule: 'beforeKey' }
const join = { values: { ...ring, keys: '3, 6, 7, 8', joins: '7', firstFinger: '0' }, parts: [3] }
const SHEET: readonly (readonly [string, OwnProblem])[] = [
  ['chord-fingers', { values: { ...ring, node: '2, 9', firstFinger: '0' } }],
  ['chord-owner', { values: { ...ring, keys: 'alpha = 10' } }],
  ['chord-lookup', { values: lookup, parts: [2] }],
  ['chord-join', { ...join, wording: 'Which keys move when node 7 joins?' }],
]
const options = { loadScenario: () => Promise.reject(new Error('The sheet has no runs.')) }

const solve = async (type: string, own: OwnProblem) => (await loadProblemOfScreen(type, own))(0)

const readFile = (file: unknown) =>
  readLecture(JSON.stringify(file), {
    scenarios: [],
    pages: [],
    problemTypes: [],
    loadOwnProblem,
    loadKeySteps: async () => undefined,
  })

const readSheet = (problems: typeof SHEET) =>
  readFile({
    schema: 'clusterscope-lecture/1',
    id: 'sheet',
    title: 'Sheet',
    assignment: { hints: true },
    sections: [
      {
        title: 'Chord',
        stops: problems.map(([practice, own_problem], i) => ({
          title: practice,
          practice,
          beats: [{ id: `item-${i}`, claim: 'Solve it.', own_problem }],
        })),
      },
    ],
  })

describe('a problem with own values', { tags: ['slow'] }, () => {
  test('expresses a homework sheet, whose copy for students gives the same problems', async () => {
    const read = await readSheet(SHEET)
    if (!read.ok) throw new Error(JSON.stringify(read.errors))
    const copy = await readFile(await createStudentCopy(read.lecture, options))
    if (!copy.ok) throw new Error(JSON.stringify(copy.errors))
    expect(listAssignmentItems(copy.lecture).some(hasPersonalNumbers)).toBe(false)
    const { answers } = await createModelHandIn(read.lecture, 'ada', options)
    expect((await createModelHandIn(copy.lecture, 'ben', options)).answers).toEqual(answers)
    expect(Object.values(answers)).toMatchObject([
      { entries: ['5', '5', '9', '14', '14', '14', '14', '2'] },
      { entries: ['14'] },
      { entries: ['2'] },
      { entries: ['6, 7'] },
    ])
  })

  test('keeps earlier answers after a rewording, and makes them undecided after other changes', async () => {
    const answer = { seed: getSeedOfOwnProblem('chord-join', join), entries: ['7, 6'] }
    const grade = async (own: OwnProblem) => gradeProblemAnswer(await solve('chord-join', own), answer, false)
    expect(await grade({ ...join, wording: 'List the keys.' })).toMatchObject({ share: 1 })
    expect(await grade({ ...join, parts: [4] })).toMatchObject({ undecided: true })
    expect(await grade({ ...join, values: { ...join.values, joins: '8' } })).toMatchObject({ undecided: true })
  })

  test.each<[string, number[] | undefined, number[] | undefined, string[], object]>([
    ['one part is unticked', undefined, [1, 3, 4], ['5', '9', '9', '14'], { share: 1, answer: '5; 9; 14' }],
    ['a wrong part stays', [2, 3, 4], [2, 4], ['9', '9', '14'], { share: 0.5, answer: '9; 14' }],
    ['an empty part stays', [1, 3], [3], ['5'], { share: 0, answer: '?' }],
    ['a part is added', [3], [1, 3], ['9'], { share: 0.5, undecided: true }],
  ])('keeps the marks of the other parts if %s', async (_, before, after, entries, verdict) => {
    const values = { m: '4', nodes: '2, 5, 9, 14', keys: '3, 4, 8, 10' }
    const { seed } = await solve('chord-owner', { values, parts: before })
    const problem = await solve('chord-owner', { values, parts: after })
    const { undecided, ...graded } = gradeProblemAnswer(problem, { seed, entries }, false)
    expect({ ...graded, undecided }).toMatchObject({ undecided: undefined, ...verdict })
  })

  test('finds the earlier parts of a large problem', () => {
    const all = Array.from({ length: 60 }, (_, i) => i + 1)
    const seed = getSeedOfOwnProblem('chord-join', { ...join, parts: all.slice(5) })
    expect(findEarlierParts('chord-join', { ...join, parts: all.slice(5, -2) }, 60, seed)).toEqual(all.slice(5))
    expect(findEarlierParts('chord-join', join, 60, seed + 1)).toBeUndefined()
  })

  test('is an item of the quiz that a sheet exports', async () => {
    const problem = await solve('chord-join', join)
    const items = ['1. Join', '2. Join'].map((name) => ({ name, points: 2, problem }))
    expect(formatOwnQuestionsForMoodle('Sheet', items).match(/type="cloze"/g)).toHaveLength(2)
    const files = Object.values(unzipSync(createQtiPackageOfOwnQuestions('Sheet', items)))
    const identifiers = files.flatMap((bytes) => strFromU8(bytes).match(/<item ident="[^"]+"/g) ?? [])
    expect(new Set(identifiers).size).toBe(2)
  })

  test('keeps its released seed', () => {
    expect(getSeedOfOwnProblem('chord-join', join)).toBe(1_102_948_080_757)
  })

  test('accepts named nodes and two keys with one ID', async () => {
    const values = { m: '4', nodes: 'A = 2, B = 9', keys: 'alpha = 7, beta = 7' }
    const { parts } = await solve('chord-owner', { values })
    expect(parts.map(({ expected }) => expected)).toEqual([9, 9])
    expect(parts[1]?.label).toContain('beta')
    const named = await solve('chord-lookup', {
      values: { ...lookup, nodes: values.nodes, from: 'A', key: 'beta = 7' },
    })
    expect(named.answer).toEqual([2, 9])
  })

  test.each<[string, string, OwnProblem]>([
    ['two nodes with one ID', 'chord-lookup', { values: { ...lookup, nodes: 'A = 2, B = 2' } }],
    ['a name with two IDs', 'chord-owner', { values: { ...ring, keys: 'alpha = 1, 3' } }],
    ['an unknown field', 'chord-lookup', { values: { ...lookup, joins: '3' } }],
    ['a missing part', 'chord-lookup', { values: lookup, parts: [4] }],
    ['an unknown type', 'chord', { values: lookup }],
  ])('refuses a file with %s', async (_, type, own) => {
    const errors = [{ path: 'sections[0].stops[0].beats[0].own_problem' }]
    expect(await readSheet([[type, own]])).toMatchObject({ ok: false, errors })
  })

  test.each(EXERCISE_TYPES)('of the type $id can be reworded, reduced to one part and exported', async (type) => {
    const definition = await type.loadExercise()
    const values = fillFields(definition, {})
    const problem = await solve(type.id, { values, wording: 'My own task.', parts: [1] })
    expect(problem.parts).toHaveLength(1)
    for (const format of ['html', 'moodle'] as const)
      expect(QUIZ_FORMATS[format].write([{ type, problems: [problem] }])).toContain('My own task.')
    expect(QUIZ_FORMATS.qti.write([{ type, problems: [problem] }]).length).toBeGreaterThan(0)
  })
})
