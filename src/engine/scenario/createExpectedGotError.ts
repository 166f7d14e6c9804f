import { type BaseIssue, type GenericSchema, safeParse } from 'valibot'
import type { PhraseTable } from '../text/phraseTable.ts'
import { capitalize } from '../text/plural.ts'
import { findSpellingCorrections, formatSuggestions } from '../text/similarNames.ts'

/** An error in an input document, with its location: `actions[3].node: expected an identifier 0..63, got 99`. */
export interface ValidationError {
  /** The field, such as `actions[3].node`; empty for the document as a whole. */
  readonly path: string
  /** The error message, such as `expected …, got …`. */
  readonly text: string
  /**
   * The expected and the actual value as separate strings, so that an input form can word its own error message. `got`
   * is absent if the field is missing.
   */
  readonly mismatch?: { readonly expected: string; readonly got?: string }
  /**
   * Identifies an error that callers handle specially. `newerVersion` means that the file needs a newer version of the
   * app.
   */
  readonly code?: 'newerVersion'
  /** An unknown name and the valid alternatives. `withSpellingSuggestions` replaces this field with `suggestions`. */
  readonly spelling?: { readonly given: string; readonly known: Iterable<unknown> }
  /** The names that the author probably meant. The error message in `text` also suggests them. */
  readonly suggestions?: readonly string[]
}

/** The position of a value in a scenario file, such as `['actions', 2, 'node']`. */
export type DocumentPath = readonly (string | number)[]

/** Whether the schema accepted the value at a path. */
export type IsValidAtPath = (path: DocumentPath) => boolean

/**
 * Creates an error of the form `expected …, got …`.
 * @param known The valid names, if `got` may be a misspelling of one of them.
 */
export function createExpectedGotError(
  location: string | DocumentPath,
  expected: string,
  got: unknown,
  known?: Iterable<unknown>,
): ValidationError {
  const path = typeof location === 'string' ? location : formatDocumentPath(location)
  const mismatch = got === undefined ? { expected } : { expected, got: formatValueForError(got) }
  const spelling = known !== undefined && typeof got === 'string' && { spelling: { given: got, known } }
  return { path, text: `expected ${expected}, got ${formatValueForError(got)}`, mismatch, ...spelling }
}

/**
 * Spelling suggestions are computed for at most this many errors. A file can have thousands of errors and thousands of
 * names, and comparing every pair would take minutes.
 */
const MAX_SPELL_CHECKS = 20

/** Adds "Did you mean …?" to the first validation errors that are about a misspelled name. */
export function withSpellingSuggestions(errors: readonly ValidationError[]): ValidationError[] {
  let checks = 0
  return errors.map(({ spelling, ...error }) => {
    if (spelling === undefined || checks++ >= MAX_SPELL_CHECKS) return error
    const suggestions = findSpellingCorrections(spelling.given, Array.from(spelling.known, String))
    if (suggestions.length === 0) return error
    return { ...error, text: `${error.text}. ${formatSuggestions(suggestions)}`, suggestions }
  })
}

/** Formats each error as one line that starts with its path. */
export function formatErrorLines(errors: readonly Pick<ValidationError, 'path' | 'text'>[]): string[] {
  return errors.map(({ path, text }) => (path === '' ? text : `${path}: ${text}`))
}

/**
 * Formats each error as a sentence without a path, for users of a form: "Node is invalid: expected an identifier 0..63,
 * but got 99."
 */
export function formatErrorSentences(errors: readonly ValidationError[]): string[] {
  return errors.map(({ path, text, mismatch, suggestions }) => {
    const field = /([A-Za-z_]+)(?:\[\d+\])*$/.exec(path)?.[1]
    if (field === undefined) return text
    const name = capitalize(field)
    if (mismatch === undefined) return `${name} ${text}`
    const { expected, got } = mismatch
    const sentence =
      got === undefined
        ? `${name} is required. Enter ${expected}.`
        : `${name} is invalid: expected ${expected}, but got ${got}.`
    return suggestions === undefined ? sentence : `${sentence} ${formatSuggestions(suggestions)}`
  })
}

export function unknownFieldError(path: string): ValidationError {
  return { path, text: 'unknown field' }
}

/** Formats a value as JSON, truncated to at most 60 characters. */
export function formatValueForError(value: unknown): string {
  if (value === undefined) return 'nothing'
  const text = JSON.stringify(value) ?? typeof value
  return text.length <= 60 ? text : `${text.slice(0, 57)}…`
}

/** Formats `['actions', 3, 'node']` as `actions[3].node`. */
export function formatDocumentPath(path: DocumentPath): string {
  return path.map((part, i) => (typeof part === 'number' ? `[${part}]` : i === 0 ? part : `.${part}`)).join('')
}

/**
 * Converts valibot issues to validation errors, at most one per field. For a union, it reports the innermost issues.
 */
export function errorsFromSchemaIssues(issues: readonly BaseIssue<unknown>[]): ValidationError[] {
  const errors = new Map<string, ValidationError>()
  for (const found of issues.flatMap((issue) => innermostErrors(issue, []))) {
    if (!errors.has(found.path)) errors.set(found.path, found)
  }
  return [...errors.values()]
}

function innermostErrors(issue: BaseIssue<unknown>, parentPath: DocumentPath): ValidationError[] {
  const path = [...parentPath, ...(issue.path ?? []).map((item) => item.key as string | number)]
  const deeper = (issue.issues ?? []).filter((inner) => (inner.path?.length ?? 0) > 0)
  if (deeper.length > 0) return deeper.flatMap((inner) => innermostErrors(inner, path))
  const where = formatDocumentPath(path)
  if (issue.type === 'strict_object' && issue.expected === 'never') {
    const known = Array.isArray(issue.requirement) ? issue.requirement : []
    return [{ ...unknownFieldError(where), spelling: { given: String(issue.input), known } }]
  }
  return [
    createExpectedGotError(
      where,
      describeIssueExpectation(issue),
      isMissingValue(issue) ? undefined : issue.input,
      enumValues(issue),
    ),
  ]
}

/** valibot lists the allowed values only as text: `("put" | "get")`. */
function enumValues({ kind, expected }: BaseIssue<unknown>): string[] | undefined {
  return kind === 'schema' ? expected?.match(/"[^"]*"/g)?.map((value) => value.slice(1, -1)) : undefined
}

function isMissingValue(issue: BaseIssue<unknown>): boolean {
  return issue.received === 'undefined'
}

const TYPE_DESCRIPTIONS: PhraseTable = {
  string: 'text',
  number: 'a number',
  boolean: 'true or false',
  Object: 'an object',
  Array: 'a list',
}

/** Describes the values that a schema accepts, using the same words as its error messages. */
export function describeExpectedValue(schema: GenericSchema): string {
  const issue = safeParse(schema, undefined).issues?.[0]
  return issue === undefined ? 'a value' : describeIssueExpectation(issue)
}

/** Returns the schema's custom message if it has one. Otherwise replaces valibot's default message with plain words. */
function describeIssueExpectation(issue: BaseIssue<unknown>): string {
  if (!issue.message.startsWith('Invalid ')) return issue.message
  const options = (issue.expected ?? '').replace(/^\(|\)$/g, '').split(' | ')
  const descriptions = options.map((option) => TYPE_DESCRIPTIONS[option] ?? option)
  return descriptions.length === 1 ? (descriptions[0] as string) : `one of ${descriptions.join(', ')}`
}

/** The result of reading an input that is invalid. */
export interface ValidationFailure {
  readonly ok: false
  readonly errors: readonly ValidationError[]
}
