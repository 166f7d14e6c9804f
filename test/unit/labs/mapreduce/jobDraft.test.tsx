/** @module-tag slow */
import '../../../support/loadApp.ts'
import { readFileSync } from 'node:fs'
import { beforeAll, describe, expect, test, vi } from 'vitest'
import { escapeDataFile } from '../../../../src/engine/input/dataFile.ts'
import { listJobEditorExamples } from '../../../../src/labs/mapreduce/functions/draftExamples.ts'
import { findErrorInJobDraft } from '../../../../src/labs/mapreduce/functions/findErrorInJobDraft.ts'
import {
  OPTIONAL_FUNCTION_TEMPLATES,
  PASS_THROUGH_JOB_TEMPLATE,
} from '../../../../src/labs/mapreduce/functions/functionTemplates.ts'
import { applyDraftToScenario, createJobDraftFromConfig } from '../../../../src/labs/mapreduce/functions/jobDraft.ts'
import { NOT_UTF8_TEXT } from '../../../../src/loading/decodeText.ts'
import { appendFileWithValidHdfsName } from '../../../../src/ui/code-editor/inputFileDrafts.ts'
import { scenarioOf } from '../../app/testLab.ts'

const wordCount = scenarioOf('mapreduce-word-count')
const [counting] = createJobDraftFromConfig(wordCount.config).jobs
const apply = (draft) => applyDraftToScenario(draft, wordCount, 'Title')
const check = (draft) => findErrorInJobDraft(draft, () => apply(draft), new AbortController())

test('a job without a combine function turns the combiner off, and sets the reducers of the scenario', () => {
  const { config, title } = apply({ jobs: [{ ...counting, combine: ' ', repeat: 1, reducers: 5 }] })
  expect(config).toEqual({ ...wordCount.config, job: counting, combiner: false, reducers: 5 })
  expect(title).toBe(wordCount.title)
})

test('in a chain, the combiner of one job does not make another job combine with its reduce function', () => {
  const draft = { jobs: [{ ...counting, combine: OPTIONAL_FUNCTION_TEMPLATES.combine }, counting] }
  const { config } = apply(draft)
  expect(config.combiner).toBe(true)
  expect(config.job).toEqual([draft.jobs[0], { ...counting, skipCombiner: true }])
  expect(apply({ ...draft, isCombinerOff: true }).config.job).toEqual(config.job)
  expect(createJobDraftFromConfig(config)).toEqual(draft)
})

test('a draft keeps the combiner setting of a scenario', () => {
  const roundTrip = (job, combiner) => apply(createJobDraftFromConfig({ job, combiner })).config
  expect(roundTrip(counting, true)).toMatchObject({ combiner: true, job: { combine: counting.reduce } })
  expect(roundTrip({ ...counting, combine: 'f' }, false)).toMatchObject({ combiner: false, job: { combine: 'f' } })
})

test('a file that was opened for Python is decoded or refused when the job is in JavaScript', async () => {
  const draftOf = (bytes) => ({ jobs: [counting], files: [{ name: 'a.txt', text: escapeDataFile(bytes) }] })
  expect(apply(draftOf(Buffer.from('\ufeffcafé', 'utf16le'))).config.input.files[0].text).toBe('café')
  expect((await check(draftOf(Buffer.from('café', 'latin1')))).messages).toEqual([`a.txt ${NOT_UTF8_TEXT}.`])
})

test('files from disk get valid and distinct names', () => {
  const names = ['a b.txt', 'a b.txt', '2024.csv', 'part-r-00000', 'toString', 'x'.repeat(30), 'x'.repeat(31)]
  const files = names.reduce((list, name) => appendFileWithValidHdfsName(list, { name, text: '' }), [])
  expect(files.map(({ name }) => name)).toEqual([
    'a_b.txt',
    'a_b.txt-2',
    'file-2024.csv',
    'file-part-r-00000',
    'file-toString',
    'x'.repeat(24),
    `${'x'.repeat(22)}-2`,
  ])
})

describe('checking a draft', { tags: ['slow'] }, () => {
  beforeAll(() => {
    // With a DOM, the sandbox fetches its interpreter.
    const wasm = readFileSync('node_modules/@jitl/quickjs-wasmfile-release-sync/dist/emscripten-module.wasm')
    vi.stubGlobal('fetch', async () => new Response(wasm))
  })

  test.each(listJobEditorExamples('words'))('the example $id has no error', async ({ draft }) => {
    expect(await check(draft)).toBeUndefined()
  })

  test('the starting code of every function and of a new job has no error', async () => {
    expect(
      await check({ jobs: [{ ...counting, ...OPTIONAL_FUNCTION_TEMPLATES }, PASS_THROUGH_JOB_TEMPLATE] }),
    ).toBeUndefined()
  })

  test('an error names its job, function, line and key', async () => {
    const partition = '(key) => {\n  if (key === "rose") throw new Error("no")\n  return 0\n}'
    const error = await check({ jobs: [counting, { ...PASS_THROUGH_JOB_TEMPLATE, partition }] })
    expect(error).toMatchObject({ job: 1, function: 'partition', line: 2, record: { text: '"rose"' } })
  })

  test('an empty function, no input and a duplicate file name are errors', async () => {
    const file = { name: 'a', text: 'x' }
    expect(await check({ jobs: [{ ...counting, reduce: '' }] })).toMatchObject({ job: 0, function: 'reduce' })
    expect(await check({ jobs: [counting], files: [] })).toMatchObject({ kind: 'general' })
    expect(await check({ jobs: [counting], files: [file, file] })).toMatchObject({ kind: 'general' })
  })
})

test.for([
  ['(file, line) =>\n  [[‘a’, 1]]', 2, /curly quotes/],
  ['(file: string, line: string) => []', 1, /TypeScript/],
  ['```js\n(file, line) => []\n```', 1, /Markdown/],
])('the error for the pasted function %j names the cause', { tags: ['slow'] }, async ([map, line, cause]) => {
  expect(await check({ jobs: [{ ...counting, map }] })).toMatchObject({ line, message: expect.stringMatching(cause) })
})
