import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { gradeProblemAnswer } from '../../../src/assignments/gradeProblem.ts'
import { gradeQuestion } from '../../../src/assignments/gradeQuestion.ts'
import type { Question } from '../../../src/engine/lecture/lectureKeyStep.ts'
import type { QuestionEntry } from '../../../src/engine/lecture/questionEntry.ts'
import { parseOwnEntry } from '../../../src/problems/ownEntry.ts'
import type { NumericPartInput, PracticeProblem, ProblemPartValue } from '../../../src/problems/problem.ts'
import { CHORD_NODE, MEGABYTES } from '../../../src/problems/quantity.ts'

type Mark = number | 'undecided'

const SETTINGS = { numRuns: 1500 }
/** It lends the reader as many misleading words as a headline can. */
const HEADLINE = 'At least how much, or at most, is about 2 GB if it is not more than 3 or maybe a thousand?'

function markQuestion(entry: QuestionEntry, text: string): Mark {
  const { share, undecided } = gradeQuestion({ claim: HEADLINE, choices: [], entry } as Question, text)
  return undecided ? 'undecided' : share
}

function markPart(input: NumericPartInput, expected: ProblemPartValue, text: string): Mark {
  const problem = {
    seed: 1,
    parts: [{ label: 'Total', input, expected, explanation: '' }],
  } as unknown as PracticeProblem
  const { share, undecided } = gradeProblemAnswer(problem, { seed: 1, entries: [text] }, false)
  return undecided ? 'undecided' : share
}

/** Marks a size in MB as the answer to an own question, and as the entry of a problem. */
const markSize = (correct: number, text: string): Mark[] => [
  markQuestion({ kind: 'number', correct, unit: 'MB' }, text),
  markPart({ kind: 'number', ...MEGABYTES, hasDecimals: !Number.isInteger(correct) }, correct, text),
]

const markList = (kind: 'list' | 'set', correct: number[], text: string): Mark[] => [
  markQuestion({ kind, correct }, text),
  markPart({ kind, ...CHORD_NODE }, correct, text),
]

const sizes = fc.oneof(
  fc.integer({ min: 1, max: 20 }),
  fc.integer({ min: 1000, max: 9999 }),
  fc.integer({ min: 1000, max: 9_999_999 }),
  fc.integer({ min: 1, max: 99_999 }).map((thousandths) => thousandths / 1000),
)
const plainSpelling = (value: number): string => (Number.isInteger(value) ? String(value) : value.toFixed(4))
const spellings = fc.constantFrom<(value: number) => string>(
  String,
  plainSpelling,
  ...['en-US', 'de-DE', 'fr-FR', 'de-CH', 'en-IN'].map((locale) => new Intl.NumberFormat(locale).format),
)
const units = fc.constantFrom('', ' MB', 'MB', ' megabytes', ' (MB)')
const labels = fc.constantFrom('', 'x = ', 'Answer: ', 'the total is ', 'exactly ')
/** Each writes a true calculation with its result. */
const sums = fc.constantFrom<(value: number, result: string) => string>(
  (_, result) => result,
  (value, result) => `${plainSpelling(value + 7)} - 7 = ${result}`,
  (value, result) => `${result} = ${plainSpelling(2 * value)} / 2`,
  (value, result) => `${result} (${plainSpelling(value + 1)}-1)`,
  (_, result) => `N - W + 1 = ${result}`,
)
const hedges = fc.constantFrom(
  ...['at least', 'at most', 'up to', 'about', 'maybe', 'not', 'more than', 'probably', 'circa', 'ungefähr']
    .flatMap((word) => [`${word} A`, `${word}: A`, `${word} = A`, `A ${word}`, `A (${word})`])
    .concat('~A', '≈ A', '> A', '>= A', '≤ A', '!= A', 'A?', 'A+', 'A ± 1', 'A...', 'A thousand', 'A GB', 'GB: A'),
)
const secondCandidates = fc.constantFrom(
  'A or B',
  'A / B',
  'A (B)',
  'A (or B)',
  'A (or maybe B+1)',
  'A = B',
  'A: B',
  'A, maybe B',
  'A, no, B',
  'not A but B',
)
const fillIn = (template: string, first: string, second = ''): string =>
  template.replace(/\b[AB]\b/g, (name) => (name === 'A' ? first : second))

test('in any notation, a right number never gets 0, and a wrong number never scores', async () => {
  await fc.assert(
    fc.property(sizes, spellings, units, sums, (value, spell, unit, sum) => {
      const text = sum(value, spell(value) + unit)
      for (const mark of markSize(value, text)) expect(mark, text).not.toBe(0)
      expect(markSize(value + 1, text), text).not.toContain(1)
      // These are the values of the same digits with a misread separator.
      for (const misread of [value * 1000, value / 1000])
        expect(markQuestion({ kind: 'number', correct: misread, unit: 'MB' }, text), text).not.toBe(1)
    }),
    SETTINGS,
  )
})

test('a number with one reading is decided, with its label, unit and calculation', async () => {
  await fc.assert(
    fc.property(sizes, labels, units, sums, (value, label, unit, sum) => {
      const calculation = sum(value, plainSpelling(value) + unit)
      const text = label === 'exactly ' ? label + plainSpelling(value) : label + calculation
      expect(markSize(value, text), text).toEqual([1, 1])
      expect(markSize(value + 1, text), text).toEqual([0, 0])
    }),
    SETTINGS,
  )
})

test('one of the offered readings of an ambiguous number is the number that was meant', async () => {
  await fc.assert(
    fc.property(sizes, spellings, units, (correct, spell, unit) => {
      const entry = { kind: 'number', correct, unit: 'MB' } as const
      const typed = spell(correct) + unit
      const { readings = [{ text: typed }] } = parseOwnEntry(HEADLINE, entry, typed)
      expect(
        readings.map(({ text }) => markQuestion(entry, text)).sort((a, b) => Number(a) - Number(b)),
        typed,
      ).toEqual([0, 1].slice(-readings.length))
    }),
    SETTINGS,
  )
})

test('a hedged number is undecided', async () => {
  await fc.assert(
    fc.property(sizes, spellings, units, hedges, (value, spell, unit, hedge) => {
      const text = fillIn(hedge, spell(value) + unit)
      expect(markSize(value, text), text).toEqual(['undecided', 'undecided'])
    }),
    SETTINGS,
  )
})

test('two candidates are undecided, whichever is right', async () => {
  const wholeSizes = fc.integer({ min: 1, max: 5000 })
  const templates = fc.oneof(secondCandidates, fc.constantFrom('A, B', 'A-B', 'A to B', 'A (B+0)', 'B+0 = A', 'A → B'))
  await fc.assert(
    fc.property(wholeSizes, wholeSizes, units, templates, (first, second, unit, template) => {
      fc.pre(first !== second)
      const text = fillIn(template, first + unit, String(second))
      for (const correct of [first, second]) expect(markSize(correct, text), text).toEqual(['undecided', 'undecided'])
    }),
    SETTINGS,
  )
})

test('a size in bits never scores for a size in bytes, or the reverse', async () => {
  const prefixes = fc.constantFrom('K', 'M', 'G', 'Mi')
  const rates = fc.constantFrom('', '/s', 'ps')
  await fc.assert(
    fc.property(sizes, prefixes, rates, sums, fc.boolean(), (correct, prefix, rate, sum, isBytes) => {
      const [unit, other] = [isBytes, !isBytes].map((bytes) => prefix + (bytes ? 'B' : 'b') + rate)
      const mark = (typed: string) =>
        markQuestion({ kind: 'number', correct, unit }, sum(correct, `${plainSpelling(correct)} ${typed}`))
      expect([unit, unit.toLowerCase(), other].map(mark), unit).toEqual([1, 1, 'undecided'])
    }),
    SETTINGS,
  )
})

test('a percentage or its fraction scores, or exactly one of its offered readings does', async () => {
  const thousandths = fc.oneof(fc.integer({ min: 1, max: 2000 }), fc.integer({ min: 1, max: 100_000 }))
  const notations = fc.constantFrom<(count: number) => string>(
    (count) => `${count / 1000}`,
    (count) => `${count / 1000}%`,
    (count) => `${count / 1000} %`.replace('.', ','),
    (count) => `${count / 100_000}`,
    (count) => `${count}/100000 = ${count / 100_000}`,
  )
  await fc.assert(
    fc.property(thousandths, notations, (count, write) => {
      const entry = { kind: 'number', correct: count / 1000, unit: '%' } as const
      const typed = write(count)
      const { readings = [{ text: typed }] } = parseOwnEntry(HEADLINE, entry, typed)
      expect(
        readings.map(({ text }) => markQuestion(entry, text)).sort((a, b) => a - b),
        typed,
      ).toEqual([0, 1].slice(-readings.length))
    }),
    SETTINGS,
  )
})

const kinds = fc.constantFrom('list', 'set')
const lists = fc.uniqueArray(fc.oneof(fc.nat(63), fc.nat(2000)), { minLength: 1, maxLength: 4 })

test('with any separator, a right list never gets 0, and a wrong list never scores', async () => {
  const items = fc.oneof(
    spellings,
    fc.constantFrom<(value: number) => string>(
      (value) => `N${value}`,
      (value) => `${value + 1}-1=${value}`,
    ),
  )
  const separators = fc.constantFrom(', ', ',', ' ', '; ', ' and ', ' → ', '-')
  const brackets = fc.constantFrom('A', '(A)', '[A]', '{A}', 'nodes: A')
  await fc.assert(
    fc.property(kinds, lists, items, separators, brackets, (kind, values, spell, separator, bracket) => {
      const written = values.map((value) => spell(value))
      // Nobody separates both the items and the thousands with the same character, as in "7,1,536".
      fc.pre(!written.some((item) => item.normalize('NFKC').includes(separator)))
      const text = fillIn(bracket, written.join(separator))
      for (const mark of markList(kind, values, text)) expect(mark, text).not.toBe(0)
      const splitAtEverySeparator = text.match(/\d+/g)?.map(Number) ?? []
      for (const wrong of [values.slice(1), values.with(0, 5000), splitAtEverySeparator])
        if (String(wrong) !== String(values)) expect(markList(kind, wrong, text), text).not.toContain(1)
    }),
    SETTINGS,
  )
})

test('a list is decided, unless it has a hedge or a second candidate', async () => {
  await fc.assert(
    fc.property(kinds, lists, fc.oneof(hedges, secondCandidates), (kind, values, template) => {
      expect(markList(kind, values, values.join(', '))).toEqual([1, 1])
      const text = fillIn(template, values.join(', '), '5000, 5001')
      expect(markList(kind, values, text), text).toEqual(['undecided', 'undecided'])
    }),
    SETTINGS,
  )
})

test('a short text scores in any case, spacing and quotation marks, and is otherwise undecided', async () => {
  const texts = fc.constantFrom('NameNode', 'finger table', '(17, 30]', 'O(log N)', 'W + R > N')
  const decorations = fc.constantFrom('A', '"A"', '“A”.', "'A'", 'A!', ' A. ')
  const changes = fc.constantFrom<(text: string) => string>(
    (text) => text.toUpperCase(),
    (text) => text.replaceAll(' ', ''),
    (text) => text.replaceAll(' ', '  '),
  )
  const additions = fc.oneof(hedges, secondCandidates, fc.constantFrom('(A)', '[A', 'the A'))
  await fc.assert(
    fc.property(texts, decorations, changes, additions, (accepted, decoration, change, addition) => {
      const entry = { kind: 'text', correct: [accepted] } as const
      const mayBeFactorial = decoration === 'A!' && /[)N]$/.test(accepted)
      expect(markQuestion(entry, fillIn(decoration, change(accepted)))).toBe(mayBeFactorial ? 'undecided' : 1)
      expect(markQuestion(entry, fillIn(addition, accepted, 'master'))).toBe('undecided')
    }),
    SETTINGS,
  )
})
