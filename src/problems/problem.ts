import type { Sentence } from '../engine/record/stepNote.ts'
import type { RunResultSnapshot } from '../engine/run/resultSnapshot.ts'
import type { ProblemFigure } from './figure.ts'
import { PERCENT, type Quantity } from './quantity.ts'

/** The value of one part of an answer. A `list` or `set` part has a list; the other kinds have one value. */
export type ProblemPartValue = number | string | readonly number[]

/** The student's value for each part of a problem. An entry is undefined if the student left that part empty. */
export type SubmittedProblemAnswers = readonly (ProblemPartValue | undefined)[]

/** In a `list` the order matters, and in a `set` it does not. */
export interface NumericPartInput extends Quantity {
  readonly kind: 'number' | 'list' | 'set'
  /** Whether the number may have decimal places. A comma in it can then be a decimal mark. */
  readonly hasDecimals?: boolean
  readonly significantDigits?: number
  /** Whether "none" means 0, although the number counts nothing. */
  readonly canBeNone?: boolean
  /** Whether the list is a path, so that "3 to 5" and "3-5" are no ranges. */
  readonly isPath?: boolean
  /** Whether a percentage up to 1 needs its % sign, because "0.25" could also mean 25%. */
  readonly mayBeFraction?: boolean
  /** Whether nobody writes the set as an interval, so that "[34, 38]" has two items. */
  readonly isNeverInterval?: boolean
  /** The letter before each number of the right answer, as in "N80". */
  readonly prefix?: string
  /** Says what to type, if the first of `names` or `units` does not. */
  readonly advice?: string
}

/** How the student answers a part. */
type ProblemPartInput = NumericPartInput | { readonly kind: 'choice'; readonly options: readonly string[] }

export const createNumberInput = (quantity: Quantity): NumericPartInput => ({ kind: 'number', ...quantity })

/** Writes the numbers of a text with the part's prefix, as in "N80". */
export const withPrefixOfPart = ({ input }: Pick<ProblemPart, 'input'>, text: string): string =>
  input.kind !== 'choice' && input.prefix ? text.replace(/\d+/g, `${input.prefix}$&`) : text

/** Rounds a half up, as people do, even if its floating-point value is slightly too small. */
export const roundHalfUpToDigits = (value: number, significantDigits: number): number =>
  Number((value * (1 + 1e-12)).toPrecision(significantDigits))

/** Returns the input and the right value of a part that asks for a share in percent. */
export const expectPercentage = (share: number) =>
  ({
    input: { kind: 'number', ...PERCENT, hasDecimals: true, significantDigits: 3 },
    expected: roundHalfUpToDigits(100 * share, 3),
  }) as const

/** Whether a value such as 0.25 is the share that a part asks for in percent. */
export const isCorrectAsFraction = ({ input, expected }: ProblemPart, value: ProblemPartValue): boolean =>
  input.kind === 'number' &&
  input.units === PERCENT.units &&
  typeof value === 'number' &&
  expectPercentage(value).expected === expected

/** Returns a `diagnose` function for a list of common wrong values, each with the sentence that explains it. */
export function createKnownMistakeExplainer(
  mistakes: readonly (readonly [ProblemPartValue, string])[],
): ProblemPart['diagnose'] {
  return (value) => mistakes.find(([wrong]) => wrong === value)?.[1]
}

/** One question of a problem, such as one finger of a finger table. Each part is graded separately. */
export interface ProblemPart {
  /** A name that is clear without the other parts, such as "Finger 3". */
  readonly label: string
  readonly input: ProblemPartInput
  /** The right value, taken from the run of the problem's scenario. */
  readonly expected: ProblemPartValue
  /** The calculation, such as "42 + 8 = 50". It is hidden until the student submits an answer. */
  readonly working?: string
  /** One or two sentences that give the right value and its reason. */
  readonly explanation: string
  /** Returns a sentence about the student's wrong value if it is a common mistake, such as a missing wrap-around. */
  readonly diagnose?: (value: ProblemPartValue) => string | undefined
  /**
   * The name of the step that shows the right value, such as "end". It has the same format as a key step's `at` field.
   * Absent if no step shows the value.
   */
  readonly at?: string
  /** The scenario that has this step, if the problem compares two runs. Defaults to the problem's scenario. */
  readonly scenario?: PracticeProblem['scenario']
  /**
   * The settings of the logical time diagram at the step that shows the right value, as a URL segment such as
   * `clocks-vector-a-b`. They override the key step's settings.
   */
  readonly logicalTime?: string
  /** For a wrong answer, returns the key step that shows the student's first mistake, if that step is not `at`. */
  readonly findStepOfMistake?: (value: ProblemPartValue) => string | undefined
}

/** The whole answer to a problem with own values. */
interface WorkedSolution {
  /** The answer in one sentence. A string has the markup of a key step's headline. */
  readonly headline: Sentence | string
  /** The values that a lecture's checks and goals can name. Stored lectures depend on the names. */
  readonly results?: RunResultSnapshot
  /** The data of the lab's worked tables. Without it, the page lists the parts with their explanations. */
  readonly tables?: unknown
  /** Whether the tables take the whole width. The problem's figure then appears only beside an attempt. */
  readonly hidesFigure?: true
}

/** One practice problem. A type and a seed determine it, in this and all later releases. */
export interface PracticeProblem {
  readonly type: string
  readonly seed: number
  /** Whether a teacher has typed the given values. The seed is then only a hash of those values. */
  readonly hasOwnValues?: true
  /** The task in one sentence. `[42]` draws node 42, as in the headline of a key step. */
  readonly headline: string
  /** The conventions that make the answer unique, such as how fingers are numbered, and the rule that solves it. */
  readonly rules: string
  /** The sentences that tell how to solve the problem. The page hides them in `rules` and `prompt` until asked. */
  readonly hints?: readonly string[]
  /** The whole problem as plain text, including all given values, so that it can be solved without the figure. */
  readonly prompt: string
  /** The sentences of `prompt` that state the given values. A reworded task follows them. */
  readonly givenText?: string
  /** A program that the student must read. `prompt` contains it too. The page and the exports show it as code. */
  readonly code?: string
  /**
   * The given values and the answer as plain data, so that other programs can read them from the command line's output.
   */
  readonly given: unknown
  readonly answer: unknown
  /**
   * The scenario file whose run gives the answer, with a key step for each part's `at`. Absent only for typed values
   * that no run can have, such as positions with decimals.
   */
  readonly scenario?: Readonly<Record<string, unknown>>
  /** The heading of the list of parts, such as "Finger table of node 42". */
  readonly partsTitle: string
  readonly parts: readonly ProblemPart[]
  readonly worked?: WorkedSolution
  /**
   * For a version of an own problem that asked other parts, returns the position that each current part had in it, or
   * -1 if the part was not asked. Returns undefined for a seed with other values.
   */
  readonly findEarlierPositions?: (seed: number) => readonly number[] | undefined
  /**
   * Draws the given values. With `submitted`, which has the student's value for each part, it also draws the solution
   * and the wrong values. Without it, a figure may draw the `draft` that the student is typing.
   */
  draw(submitted?: SubmittedProblemAnswers, draft?: SubmittedProblemAnswers): ProblemFigure
}

type ProblemGenerator = (seed: number) => PracticeProblem

export interface ProblemType {
  /** The name on the command line and in URLs, such as `chord-fingers`. */
  readonly id: string
  readonly topic: string
  readonly title: string
  /** Loads the generator and the protocol that it runs. */
  load(): Promise<ProblemGenerator>
}
