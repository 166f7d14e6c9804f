import * as fc from 'fast-check'
import { LECTURE_SCREEN_LIMITS as LIMITS } from '../../src/engine/lecture/keyStepSchema.ts'

const MAX_HEADLINE_LENGTH = 200
const IMAGE = {
  src: 'data:image/png;base64,iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAYAAAAfFcSJAAAADUlEQVR42mNkYPhfDwAChwGA60e6kgAAAABJRU5ErkJggg==',
  alt: 'A square',
}

/** Matches the generated words. No two words of a lecture are equal, so a test can tell which one is missing. */
export const GENERATED_WORD = /q[a-p]+(?:wet)*z/g

/** Half of all lengths are at the limit. */
const lengthUpTo = (max: number, min = 1) => fc.oneof(fc.constant(max), fc.integer({ min, max }))

/** Generates the JSON of key steps whose texts and lists have any length up to the limits of lecture files. */
export function createKeyStepArbitrary() {
  let count = 0
  const nextWord = () => {
    const letters = Array.from((count++).toString(16), (digit) => 'abcdefghijklmnop'[Number.parseInt(digit, 16)])
    return `q${letters.join('')}${'wet'.repeat(count % 3)}z`
  }
  const text = (max: number, wordsPerLine = fc.constant(1_000)) =>
    fc.tuple(lengthUpTo(max, 20), wordsPerLine).map(([length, perLine]) => {
      let written = nextWord()
      for (let i = 1; ; i++) {
        const longer = `${written}${i % perLine === 0 ? '\n' : ' '}${nextWord()}`
        if (longer.length > length) return written
        written = longer
      }
    })
  const listOf = <Item>(item: fc.Arbitrary<Item>, max: number, min: number) =>
    lengthUpTo(max, min).chain((length) => fc.array(item, { minLength: length, maxLength: length }))
  const item = fc.tuple(fc.constantFrom('', '', '  '), text(LIMITS.listItem - 2)).map((pieces) => pieces.join(''))
  const body = fc.record(
    {
      paragraph: text(LIMITS.paragraph, fc.constantFrom(3, 1_000)),
      list: listOf(item, LIMITS.listItems, 1),
      code: text(LIMITS.code, fc.constantFrom(3, 10, 1_000)),
      image: fc.constant(IMAGE),
    },
    { requiredKeys: [] },
  )
  const choice = fc.record({ text: text(LIMITS.choice), correct: fc.boolean(), explanation: text(LIMITS.explanation) })
  // A class sees only the explanations of the correct choices.
  const choices = listOf(choice, LIMITS.choices, 2).map((all) =>
    all.map((one, i) => (i === 0 || one.correct ? { ...one, correct: true } : { ...one, explanation: 'Wrong.' })),
  )
  return fc.record({ claim: text(MAX_HEADLINE_LENGTH), body, choices }, { requiredKeys: ['claim', 'body'] })
}

export const listGeneratedWords = (value: unknown): string[] =>
  JSON.stringify(value, (name, field) => (name === 'src' ? undefined : field)).match(GENERATED_WORD) ?? []

/** Returns a lecture file with one section. */
export const createLectureFile = (...stops: readonly object[]) => ({
  schema: 'clusterscope-lecture/1',
  title: 'Long texts',
  sections: [{ title: 'Section', stops: stops.map((stop, i) => ({ title: `Stop ${i + 1}`, ...stop })) }],
})
