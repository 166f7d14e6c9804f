import { createRecord } from '../engine/text/collections.ts'
import { thrownErrorMessage } from '../engine/text/errorMessage.ts'
import type { ParsedInput } from '../engine/text/parsedInput.ts'
import { type IntegerRange, parsePastedInteger } from '../engine/text/pastedList.ts'
import type { PracticeProblem, ProblemType } from './problem.ts'
import type { ProblemRandomGenerator } from './problemRandom.ts'

/** One input of a form. Its name is part of URLs and lecture files, so it must never change. */
export interface ProblemField {
  readonly label: string
  /** The width in pixels. */
  readonly width?: number
  /** The number of visible lines. With more than one, the text keeps its line breaks. */
  readonly lines?: number
  /** Makes the field a choice. Maps each value to its label. */
  readonly options?: Readonly<Record<string, string>>
  /** Makes the field a small whole number with minus and plus buttons. */
  readonly range?: IntegerRange
  /** The text if stored values lack the field, because it is newer than they are. */
  readonly fallback?: string
  /** The field that defines the names in this field, such as the events of a diagram. */
  readonly refersTo?: string
  /** Hides the field in a task and in a chapter, which have little space. */
  readonly isAdvanced?: true
  /** The options that a task and a chapter hide, unless one of them is chosen. */
  readonly advancedOptions?: readonly string[]
  /** Hides the field while the other fields give it no meaning. */
  isHidden?(texts: ProblemFieldTexts): boolean
}

/** The text of each field, by the field's name. */
export type ProblemFieldTexts = Readonly<Record<string, string>>

/** A problem without the type and the seed that identify it. */
export type SolvedProblem = Omit<PracticeProblem, 'type' | 'seed'>

/** The fields in which the user enters a value, such as a system or the given values of a problem. */
export interface FormDefinition<Value = unknown> {
  readonly fields: Readonly<Record<string, ProblemField>>
  /** Explains the syntax of the fields, if their labels and the example do not. */
  readonly help?: string
  /** The texts that the form starts with. */
  readonly example?: ProblemFieldTexts
  /** Returns texts that fit the typed ones, for the fields that the user has not edited. They replace the example. */
  propose?(typed: ProblemFieldTexts): ProblemFieldTexts
  /**
   * Returns the texts of the system's fields that this form has replaced with its own, as DRF's totals replace the agents.
   * @param known the texts of a system that the user has entered. They are kept if they agree with the form.
   */
  completeSystem?(texts: ProblemFieldTexts, known: ProblemFieldTexts): ProblemFieldTexts
  /** Reads typed values. It refuses values that cannot be simulated. */
  parse(fields: ProblemFieldReader): Value
}

/** The reason why a form has no value. `field` is absent if the error is not about one field. */
export interface FormFailure {
  readonly error?: string
  readonly field?: string
}

interface TypedValuesSolver<Given = unknown> extends FormDefinition<Given> {
  /** Runs the simulator. An error that it throws is shown to the user. Typed values have no seed. */
  solve(given: Given, seed?: number): SolvedProblem
}

/** Everything about one problem type. A seed gives a practice problem, and typed values give an exercise. */
export interface ProblemDefinition<Given = unknown> extends TypedValuesSolver<Given> {
  /** The inverse of `parse`. A list of numbers is written with commas. */
  format(given: Given): Readonly<Record<string, string | number | readonly number[]>>
  generate(random: ProblemRandomGenerator): Given
}

/** A form for the user's own values. */
export type ExerciseDefinition<Given = unknown> = TypedValuesSolver<Given>

/** An entry in the Practice page's list. Without `load`, it has no generated problems. */
export interface ExerciseType extends Omit<ProblemType, 'load'>, Partial<Pick<ProblemType, 'load'>> {
  loadExercise(): Promise<ExerciseDefinition>
}

export type ProblemTypeWithDefinition = ProblemType & ExerciseType & { loadDefinition(): Promise<ProblemDefinition> }

class ProblemFieldError extends Error {
  readonly field: string

  constructor(field: string, message: string) {
    super(message)
    this.field = field
  }
}

/** Reads the fields of an exercise. The first invalid field ends the parsing, and the page shows its error. */
export class ProblemFieldReader {
  readonly texts: ProblemFieldTexts

  constructor(texts: ProblemFieldTexts) {
    this.texts = texts
  }

  refuse(name: string, error: string): never {
    throw new ProblemFieldError(name, error)
  }

  read<Value>(name: string, parse: (text: string) => ParsedInput<Value>): Value {
    const parsed = parse(this.texts[name] ?? '')
    return parsed.ok ? parsed.value : this.refuse(name, parsed.error)
  }

  /** Reads a whole number. It may follow the field's name, as in "m = 6", and a time may have its unit, as in "15 s". */
  integer(name: string, min: number, max: number): number {
    const decoration = new RegExp(`^\\s*${name}\\s*=${name.endsWith('_s') ? '|s(?:ec(?:ond)?s?)?\\s*$' : ''}`, 'gi')
    return this.read(name, (text) => parsePastedInteger(text.replace(decoration, ''), { min, max }))
  }
}

export function formatProblemFields<Given>(definition: ProblemDefinition<Given>, given: Given): ProblemFieldTexts {
  return Object.fromEntries(
    Object.entries(definition.format(given)).map(([name, value]) => [name, [value].flat().join(', ')]),
  )
}

/**
 * Returns the form's texts after an edit. If one edit replaces all rows of the example, the example's values that refer
 * to those rows are cleared too. They would cause errors, or silently become part of the user's exercise.
 */
export function changeExerciseField(
  { fields, example = {} }: FormDefinition,
  texts: ProblemFieldTexts,
  name: string,
  text: string,
): ProblemFieldTexts {
  const shareRow = (a = '', b = '') => a.split(/[;\n]/).some((row) => b.split(/[;\n]/).includes(row))
  const isReplaced = shareRow(texts[name], example[name]) && !shareRow(texts[name], text)
  const cleared = Object.keys(fields).filter(
    (other) => isReplaced && fields[other]?.refersTo === name && texts[other] === example[other],
  )
  return { ...texts, ...createRecord(cleared, () => ''), [name]: text }
}

/** Returns the text of each field: the typed one, or else a proposal that fits the typed ones, or else the example. */
export function fillFields({ fields, example, propose }: FormDefinition, typed: ProblemFieldTexts): ProblemFieldTexts {
  const texts = { ...example, ...propose?.(typed), ...typed }
  return createRecord(Object.keys(fields), (name) => texts[name] ?? fields[name]?.fallback ?? '')
}

/** Adds the fields that stored values lack. An example must not become part of a teacher's problem. */
export const withFallbackTexts = ({ fields }: FormDefinition, texts: ProblemFieldTexts): ProblemFieldTexts => ({
  ...Object.fromEntries(
    Object.entries(fields).flatMap(([name, { fallback }]) => (fallback === undefined ? [] : [[name, fallback]])),
  ),
  ...texts,
})

/** Reads typed values, or says why it cannot. */
export function readForm<Value>(
  form: FormDefinition<Value>,
  texts: ProblemFieldTexts,
): FormFailure & { readonly value?: Value } {
  const reader = new ProblemFieldReader(withFallbackTexts(form, texts))
  try {
    for (const [name, { options }] of Object.entries(form.fields))
      if (options && !Object.hasOwn(options, reader.texts[name] ?? ''))
        reader.refuse(name, 'Choose one of the options.')
    return { value: form.parse(reader) }
  } catch (error) {
    return { error: thrownErrorMessage(error), ...(error instanceof ProblemFieldError && { field: error.field }) }
  }
}

/** Solves typed values, or says why it cannot. */
export function solveTypedProblem(
  definition: TypedValuesSolver,
  texts: ProblemFieldTexts,
): FormFailure & { readonly problem?: SolvedProblem } {
  const { value, ...failure } = readForm(
    { fields: definition.fields, parse: (fields) => definition.solve(definition.parse(fields)) },
    texts,
  )
  return value ? { problem: value } : failure
}
