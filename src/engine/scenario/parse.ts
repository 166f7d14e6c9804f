import * as v from 'valibot'
import type { RunWarning } from '../../libraryTypes.ts'
import { isObjectOrArray } from '../text/collections.ts'
import { type MutablePseudocodeLine, validateCodeMutations } from './codeMutations.ts'
import {
  createExpectedGotError,
  type DocumentPath,
  errorsFromSchemaIssues,
  formatDocumentPath,
  formatValueForError,
  type IsValidAtPath,
  unknownFieldError,
  type ValidationError,
  type ValidationFailure,
  withSpellingSuggestions,
} from './createExpectedGotError.ts'
import { validateNestingDepth } from './nestingDepth.ts'
import { SCENARIO_SCHEMA_VERSION, type Scenario, toScenarioDocument } from './scenario.ts'
import { isObject } from './schemaHelpers.ts'
import type { ScenarioLintWarning } from './warning.ts'

/**
 * The maximum size of a scenario, in characters for text and in bytes for a file. It is several times the size of the
 * largest word count input. Larger documents are rejected before parsing.
 */
export const MAX_SCENARIO_CHARACTERS = 32_000_000

/** Runs the functions that a scenario defines. They may be slow, so the page runs them in a worker first. */
export interface UserCodeRunner<Input extends Scenario = Scenario> {
  /** The name of the user's code in the progress message "Running …". */
  readonly codeName: string
  /**
   * Whether the scenario can run now without a worker. This is true if the results of its functions are cached, or if
   * this call could compute them quickly.
   */
  isReady(scenario: Input): boolean
  /** Computes the results that a run needs, in a form that a worker can post. It may pass early results to `report`. */
  precompute(scenario: Input, report: (progress: UserCodeProgressReport) => void): unknown
  /**
   * Caches the results that `precompute` returned in a worker. Afterward `isReady` returns true for this scenario, even
   * if the worker produced no results.
   *
   * @param isPartial True for early results from a progress report. They do not mark the scenario as ready.
   */
  adopt(scenario: Input, results: unknown, isPartial?: boolean): void
  /** Formats an item of a result's `warnings` with its position in the code. By default, only its `text` is shown. */
  formatWarning?(warning: RunWarning, scenario: Input): string
}

export interface UserCodeProgressReport {
  /** A sentence for the user. */
  readonly text: string
  readonly results: unknown
}

/** Describes how to parse and validate a lab's scenarios. */
export interface ScenarioParsingRules<Input extends Scenario = Scenario> {
  readonly schema: v.GenericSchema
  /** Expands shorthand before validation, for example by converting node names to identifiers. */
  resolve?(document: Record<string, unknown>): ScenarioWithShorthandExpanded
  /**
   * Returns the files that a scenario refers to, as paths relative to the page's folder. Their contents are loaded into
   * `Scenario.files`.
   */
  files?(scenario: Input): readonly string[]
  /**
   * Loads anything else that the run needs. It must be loaded in advance, because the run itself is synchronous. The
   * caller passes `now`, a clock in milliseconds, if a user is waiting and slow code must be stopped.
   */
  prepare?(scenario: Input, now?: () => number): Promise<void>
  readonly userCode?: UserCodeRunner<Input>
  /** Returns the initial number of nodes, in labs whose scenarios can have more nodes than the page can show. */
  nodeCount?(scenario: Input): number
  /**
   * The property names that a scenario may use in its `expect` field. Omit this list if the names depend on the
   * scenario, and validate them in `check` instead.
   */
  readonly properties?: readonly string[]
  /** Whether a scenario may set `network.fifo`. The lab's model checker settings must then keep the order too. */
  readonly supportsFifo?: boolean
  /** The pseudocode lines that may be disabled or replaced. */
  readonly mutations?: readonly MutablePseudocodeLine[]
  /**
   * Validates constraints between fields, which the schema cannot express, such as an identifier that does not fit in
   * `bits`. `isValid(path)` returns whether the schema accepted the value at `path`. Only such values may be read.
   */
  check(document: Record<string, unknown>, isValid: IsValidAtPath): ValidationError[]
  /** Probable mistakes in a scenario that passed `check`. They do not stop the run. */
  warnings?(scenario: Input): ScenarioLintWarning[]
}

export interface ScenarioWithShorthandExpanded {
  readonly document: Record<string, unknown>
  readonly errors: readonly ValidationError[]
}

export type ScenarioParseResult = { readonly ok: true; readonly scenario: Scenario } | ValidationFailure

/** Validates a scenario that has already been parsed into an object. */
export function validateScenario(
  document: unknown,
  formats: Readonly<Record<string, ScenarioParsingRules>>,
): ScenarioParseResult {
  const nestingError = validateNestingDepth(document)
  if (nestingError !== undefined) return failWith(nestingError)
  if (!isObject(document)) {
    return failWith(
      createExpectedGotError('', 'a scenario object with the fields schema, lab, title, config and actions', document),
    )
  }
  // Remove the `lesson` field, so that it does not appear in links and exports. It is needed only at build time.
  const { lesson: _lesson, ...fields } = document
  if (fields.schema === undefined && fields.lab === undefined) {
    return failWith({
      path: '',
      text: `this JSON file is not a scenario; a scenario has the field "schema": "${SCENARIO_SCHEMA_VERSION}"`,
    })
  }
  const newer = newerVersionError(fields.schema)
  if (newer !== undefined) return failWith(newer)
  const labs = Object.keys(formats)
  const format = typeof fields.lab === 'string' && Object.hasOwn(formats, fields.lab) ? formats[fields.lab] : undefined
  if (format === undefined)
    return failWith(createExpectedGotError('lab', `one of ${labs.join(', ')}`, fields.lab, labs))
  const resolved = format.resolve?.(fields) ?? { document: fields, errors: [] }
  const checked = checkFields(resolved.document, format)
  if (checked.ok && resolved.errors.length === 0) return checked
  // Where `resolve` reported an error, omit the schema's errors for the same field. They would describe values that
  // `resolve` generated and the author never wrote.
  const errorPaths = new Set(resolved.errors.map(({ path }) => path))
  const others = checked.ok
    ? []
    : checked.errors.filter(({ path }) => !withParents(path).some((item) => errorPaths.has(item)))
  return { ok: false, errors: withSpellingSuggestions([...resolved.errors, ...others]) }
}

function checkFields(fields: Record<string, unknown>, format: ScenarioParsingRules): ScenarioParseResult {
  const parsed = v.safeParse(format.schema, fields)
  const schemaErrors = parsed.success ? [] : errorsFromSchemaIssues(parsed.issues)
  const invalidPaths = new Set(schemaErrors.flatMap(({ path }) => withParents(path)))
  const isValid = (path: DocumentPath) => !invalidPaths.has(formatDocumentPath(path))
  const errors = [
    ...schemaErrors,
    ...validateTotalAdvance(fields, isValid),
    ...validateReservedNames(fields, []).filter(({ path }) => !invalidPaths.has(path)),
    ...format.check(parsed.success ? (parsed.output as Record<string, unknown>) : fields, isValid),
    ...validateExpectations(fields, format, isValid),
    ...validateFifoSupport(fields, format),
    ...validateActionTimes(fields, isValid),
    ...validateCodeMutations(fields, format.mutations ?? []),
  ]
  return errors.length > 0 ? { ok: false, errors } : { ok: true, scenario: parsed.output as Scenario }
}

/** Converts a scenario to JSON text. Parsing that text gives the same scenario. */
export function serializeScenario(scenario: Scenario): string {
  return `${JSON.stringify(toScenarioDocument(scenario), null, 2)}\n`
}

/** Returns a path and its ancestors, such as `actions[3].node`, `actions[3]` and `actions`. */
function withParents(path: string): string[] {
  return [path, ...[...path.matchAll(/[.[]/g)].map(({ index }) => path.slice(0, index))]
}

function failWith(error: ValidationError): ScenarioParseResult {
  return { ok: false, errors: withSpellingSuggestions([error]) }
}

/**
 * Rejects fields with the name of a built-in JavaScript property, such as `constructor`. The schema library (valibot)
 * would silently skip some of these fields.
 */
function validateReservedNames(value: unknown, path: DocumentPath): ValidationError[] {
  if (!isObjectOrArray(value)) return []
  if (Array.isArray(value)) return value.flatMap((inner, i) => validateReservedNames(inner, [...path, i]))
  return Object.entries(value).flatMap(([name, inner]) => {
    const here = [...path, name]
    const isReserved = name in Object.prototype || name === 'prototype'
    return isReserved ? [unknownFieldError(formatDocumentPath(here))] : validateReservedNames(inner, here)
  })
}

function newerVersionError(schema: unknown): ValidationError | undefined {
  const version = typeof schema === 'string' ? /^clusterscope\/(\d+)$/.exec(schema)?.[1] : undefined
  if (version === undefined || Number(version) <= 1) return undefined
  return {
    path: 'schema',
    code: 'newerVersion',
    text: `the format ${formatValueForError(schema)} needs a newer version of Clusterscope; this version reads "${SCENARIO_SCHEMA_VERSION}"`,
  }
}

function validateFifoSupport({ network }: Record<string, unknown>, format: ScenarioParsingRules): ValidationError[] {
  if (format.supportsFifo || !isObject(network) || network.fifo !== true) return []
  return [{ path: 'network.fifo', text: 'FIFO channels are available only in your own protocol (the lab "custom")' }]
}

function validateExpectations(
  fields: Record<string, unknown>,
  { properties }: ScenarioParsingRules,
  isValid: IsValidAtPath,
): ValidationError[] {
  if (properties === undefined || !Array.isArray(fields.expect)) return []
  return fields.expect.flatMap((expectation: { property: string }, i) => {
    if (!isValid(['expect', i]) || properties.includes(expectation.property)) return []
    const path = formatDocumentPath(['expect', i, 'property'])
    return [createExpectedGotError(path, `one of ${properties.join(', ')}`, expectation.property, properties)]
  })
}

/**
 * The maximum total time of a scenario's `advance` actions, in seconds (about three years). It keeps the clock, which
 * counts microseconds, within the range of exact integers.
 */
const MAX_ADVANCE_s = 1e8

function validateTotalAdvance(fields: Record<string, unknown>, isValid: IsValidAtPath): ValidationError[] {
  if (!Array.isArray(fields.actions)) return []
  const total = fields.actions.reduce<number>(
    (sum, action: { do?: unknown; seconds?: unknown } | null, i) =>
      isValid(['actions', i]) && action?.do === 'advance' ? sum + Number(action.seconds) : sum,
    0,
  )
  return total > MAX_ADVANCE_s
    ? [createExpectedGotError('actions', `"advance" actions that total at most ${MAX_ADVANCE_s} s`, total)]
    : []
}

/** Actions run in order, so an action's time must not be earlier than the time of a previous action. */
function validateActionTimes(fields: Record<string, unknown>, isValid: IsValidAtPath): ValidationError[] {
  if (!Array.isArray(fields.actions)) return []
  const errors: ValidationError[] = []
  let latest = 0
  fields.actions.forEach((action: { at_ms?: number; at_step?: number }, i) => {
    // User actions (those with `at_step`) are not ordered with the scripted actions.
    if (!isValid(['actions', i]) || action.at_step !== undefined) return
    const { at_ms } = action
    if (at_ms === undefined) return
    if (at_ms < latest)
      errors.push(
        createExpectedGotError(
          ['actions', i, 'at_ms'],
          `at least ${latest}, which is the time of an earlier action`,
          at_ms,
        ),
      )
    else latest = at_ms
  })
  return errors
}
