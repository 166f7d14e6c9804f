import { RandomStream } from '../engine/kernel/random.ts'
import type { Scenario } from '../engine/scenario/scenario.ts'
import { createArray } from '../engine/text/collections.ts'
import { fieldsOf } from '../engine/text/fields.ts'

/** Writes a second input for a built-in code task. `seed` is an unsigned 32-bit integer. */
export type HiddenInputGenerator = (seed: number) => string

/** The given input of each built-in code task has three files, and the grader divides the lines equally among them. */
const FILE_COUNT = 3
const ALPHABET = 'abcdefghijklmnopqrstuvwxyz'
/** Seven letters can spell every seed. */
const NAME_LENGTH = 7

const spellNumber = (value: number): string =>
  value
    .toString(ALPHABET.length)
    .padStart(NAME_LENGTH, '0')
    .replace(/./g, (digit) => ALPHABET.charAt(Number.parseInt(digit, ALPHABET.length)))

/** Returns the seed of a generated input, which its first word spells. Any other text gives a useless number. */
const readSeed = (text: string): number =>
  text
    .slice(0, NAME_LENGTH)
    .split('')
    .reduce((seed, letter) => seed * ALPHABET.length + ALPHABET.indexOf(letter), 0)

/** Whether a generator wrote this text, and nobody has changed it since. */
export const isGeneratedInput = (text: string, generate: HiddenInputGenerator): boolean =>
  generate(readSeed(text) >>> 0) === text

interface RandomParts {
  /** Distinct words. An input must start with the first of them. */
  readonly names: readonly string[]
  between(this: void, min: number, max: number): number
}

const createGenerator =
  (writeLines: (parts: RandomParts) => string[]): HiddenInputGenerator =>
  (seed) => {
    const random = new RandomStream(seed, 'workload')
    const names = new Set([spellNumber(seed)])
    while (names.size < 12) names.add(spellNumber(random.below(ALPHABET.length ** NAME_LENGTH)))
    return writeLines({ names: [...names], between: (min, max) => min + random.below(max - min + 1) }).join('\n')
  }

/** Has the statuses on both sides of the boundary 500, and a page without errors. */
const generateServerLog = createGenerator(({ names: [busy, rare, healthy, ...others], between }) => {
  const statuses = [200, 301, 404, 499, 500, 501, 503, 504, 599]
  const createLines = (count: number) =>
    createArray(count, () => `${others[between(0, 3)]} ${statuses[between(0, statuses.length - 1)]}`)
  return [
    [`${busy} 500`, `${healthy} 499`, `${busy} ${between(505, 598)}`, ...createLines(3)],
    [`${rare} 599`, `${busy} 301`, `${healthy} 200`, ...createLines(3)],
    [`${busy} 501`, `${rare} 404`, `${busy} 501`, ...createLines(3)],
  ].flat()
})

/** No word occurs twice in a file, because the task does not say whether such a file is listed once or twice. */
const generateDocuments = createGenerator(({ names: [inAll, ...others], between }) =>
  createArray(FILE_COUNT, (file) => {
    const [own, ...shared] = [others[file], ...others.slice(FILE_COUNT).filter(() => between(0, 1) === 1)]
    return [[inAll, ...shared.slice(0, 2)].join(' '), [own, ...shared.slice(2)].join(' ')]
  }).flat(),
)

/** The files have different numbers of measurements for a city, so that an average of averages is wrong. */
const generateTemperatures = createGenerator(({ names, between }) => {
  const cityOfLine = [0, 0, 0, 0, 1, 2, 0, 1, 1, 1, 2, 2, 0, 0, 1, 3, 3, 3]
  return cityOfLine.map((city) => `${names[city]} ${between(-15, 40)}`)
})

/** The generators by the task's given input, which a copy of a task keeps, unlike its ID. */
const GENERATORS = new Map([
  ['cart 500 home 200 cart 503 shop 404 shop 502 cart 200 home 200 cart 500', generateServerLog],
  ['red rose red car my rose', generateDocuments],
  ['berlin 2 berlin 4 rome 14 rome 20 rome 18 berlin 9 berlin 5 rome 12', generateTemperatures],
])

export const normalizeSpaces = (text: string): string => text.trim().replace(/\s+/g, ' ')

/** Returns the words of the input that a task shows, or undefined if its stop does not hold that text. */
export function readGivenInput(scenario: string | Scenario | undefined): string | undefined {
  if (typeof scenario !== 'object') return undefined
  const { text, files } = fieldsOf(fieldsOf(scenario.config).input)
  const texts = Array.isArray(files) ? files.map((file) => fieldsOf(file).text) : [text]
  return texts.every((one) => typeof one === 'string') ? normalizeSpaces(texts.join(' ')) : undefined
}

/** Returns the generator of a built-in code task or of a copy, given the scenario of its stop. */
export const findHiddenInputGenerator = (scenario: string | Scenario | undefined): HiddenInputGenerator | undefined =>
  GENERATORS.get(readGivenInput(scenario) ?? '')
