import * as v from 'valibot'
import { type Bend, bendFaults } from './bends.ts'
import { type Fault, fault, faultsOf, pathText, shown, unknownField, withSuggestions } from './fault.ts'
import { whereNotJson } from './json.ts'
import { documentOf, SCHEMA, type Scenario } from './scenario.ts'
import { isObject } from './shapes.ts'
import type { ScenarioWarning } from './warning.ts'

/**
 * The maximum size of a scenario, in characters for text and in bytes for a file. It is several times the size of the
 * largest word count input. Larger documents are rejected before parsing.
 */
export const MAX_CHARACTERS = 32_000_000

/**
 * The maximum nesting depth of lists and objects. It is far deeper than any valid field, and far below the stack limit.
 */
const MAX_DEPTH = 100

/** Runs the functions that a scenario defines. They may be slow, so the page runs them in a worker first. */
export interface UserCode {
  /** Whether the results are cached, or could be computed just now without a noticeable delay. */
  isReady(scenario: Scenario): boolean
  /** Computes the results that a run needs, in a form that a worker can post. */
  precompute(scenario: Scenario): unknown
  /**
   * Caches the results that `precompute` returned in a worker. The scenario is ready afterwards, even without results.
   */
  adopt(scenario: Scenario, results: unknown): void
}

/** Describes how to parse and validate a lab's scenarios. */
export interface ScenarioFormat {
  readonly schema: v.GenericSchema
  /** Expands shorthand before validation, for example by converting node names to identifiers. */
  resolve?(document: Record<string, unknown>): Resolved
  /**
   * Returns the files that a scenario refers to, as paths relative to the page's folder. Their contents are loaded into
   * `Scenario.files`.
   */
  files?(scenario: Scenario): readonly string[]
  /**
   * Loads anything else that the run needs, because a run is synchronous. `now` returns the time in milliseconds; it is
   * given if the run must not keep the user waiting.
   */
  prepare?(scenario: Scenario, now?: () => number): Promise<void>
  readonly userCode?: UserCode
  /** Returns the initial number of nodes, in labs whose scenarios can have more nodes than the page can show. */
  nodeCount?(scenario: Scenario): number
  /** The property names that are valid in `expect`. */
  readonly properties: readonly string[]
  /** The pseudocode lines that may be disabled or replaced. */
  readonly mutations?: readonly Bend[]
  /**
   * Validates constraints between fields, which the schema cannot express, such as an identifier that does not fit in
   * `bits`. `isValid(path)` returns whether the schema accepted the value at `path`. Only such values may be read.
   */
  check(document: Record<string, unknown>, sound: (path: readonly (string | number)[]) => boolean): Fault[]
  /** Probable mistakes in a scenario that passed `check`. They do not stop the run. */
  warnings?(scenario: Scenario): ScenarioWarning[]
}

export interface Resolved {
  readonly document: Record<string, unknown>
  readonly faults: readonly Fault[]
}

export type ParseResult =
  | { readonly ok: true; readonly scenario: Scenario }
  | { readonly ok: false; readonly faults: readonly Fault[] }

/** Parses and validates a scenario from JSON text. Returns either the whole scenario or all validation errors. */
export function parseScenario(text: string, formats: Readonly<Record<string, ScenarioFormat>>): ParseResult {
  if (text.length > MAX_CHARACTERS) {
    const size = (text.length / 1e6).toFixed(1)
    return refuse({
      path: '',
      text: `the scenario has ${size} million characters, but the limit is ${MAX_CHARACTERS / 1e6} million`,
    })
  }
  // Some editors put a byte order mark at the start.
  const json = text.replace(/^\uFEFF/, '')
  let document: unknown
  try {
    document = JSON.parse(json)
  } catch {
    return refuse({ path: '', text: `invalid JSON: ${whereNotJson(json)}` })
  }
  return checkScenario(document, formats)
}

/** Validates a scenario that has already been parsed into an object. */
export function checkScenario(document: unknown, formats: Readonly<Record<string, ScenarioFormat>>): ParseResult {
  if (isDeeperThan(MAX_DEPTH, document)) {
    return refuse({ path: '', text: `lists and objects are nested more than ${MAX_DEPTH} levels deep` })
  }
  if (!isObject(document)) {
    return refuse(fault('', 'a scenario object with the fields schema, lab, title, config and actions', document))
  }
  const fields = document
  if (fields.schema === undefined && fields.lab === undefined) {
    return refuse({
      path: '',
      text: `this JSON file is not a scenario; a scenario has the field "schema": "${SCHEMA}"`,
    })
  }
  const newer = newerVersion(fields.schema)
  if (newer !== undefined) return refuse(newer)
  const labs = Object.keys(formats)
  const format = typeof fields.lab === 'string' && Object.hasOwn(formats, fields.lab) ? formats[fields.lab] : undefined
  if (format === undefined) return refuse(fault('lab', `one of ${labs.join(', ')}`, fields.lab, labs))
  const resolved = format.resolve?.(fields) ?? { document, faults: [] }
  const checked = checkFields(resolved.document, format)
  if (checked.ok && resolved.faults.length === 0) return checked
  // Other errors at these paths would refer to values generated by `resolve`, which the author never wrote.
  const places = new Set(resolved.faults.map(({ path }) => path))
  const others = checked.ok
    ? []
    : checked.faults.filter(({ path }) => !withParents(path).some((one) => places.has(one)))
  return { ok: false, faults: withSuggestions([...resolved.faults, ...others]) }
}

function checkFields(fields: Record<string, unknown>, format: ScenarioFormat): ParseResult {
  const parsed = v.safeParse(format.schema, fields)
  const seen = parsed.success ? [] : faultsOf(parsed.issues)
  const faulty = new Set(seen.flatMap(({ path }) => withParents(path)))
  const sound = (path: readonly (string | number)[]) => !faulty.has(pathText(path))
  const faults = [
    ...seen,
    ...tooMuchTime(fields, sound),
    ...inheritedNames(fields, []).filter(({ path }) => !faulty.has(path)),
    ...format.check(parsed.success ? (parsed.output as Record<string, unknown>) : fields, sound),
    ...unknownExpectations(fields, format, sound),
    ...impossibleTimes(fields, sound),
    ...bendFaults(fields, format.mutations ?? []),
  ]
  return faults.length > 0 ? { ok: false, faults } : { ok: true, scenario: parsed.output as Scenario }
}

/** Converts a scenario to JSON text. Parsing that text gives the same scenario. */
export function serializeScenario(scenario: Scenario): string {
  return `${JSON.stringify(documentOf(scenario), null, 2)}\n`
}

/** Returns a path and its ancestors, such as `actions[3].node`, `actions[3]` and `actions`. */
function withParents(path: string): string[] {
  return [path, ...[...path.matchAll(/[.[]/g)].map(({ index }) => path.slice(0, index))]
}

function refuse(fault: Fault): ParseResult {
  return { ok: false, faults: withSuggestions([fault]) }
}

/** Detects nesting that would overflow the stack of recursive code. `JSON.parse` itself accepts such nesting. */
function isDeeperThan(levels: number, value: unknown): boolean {
  if (typeof value !== 'object' || value === null) return false
  return levels === 0 || Object.values(value).some((inner) => isDeeperThan(levels - 1, inner))
}

/**
 * Rejects field names that objects or functions inherit, such as `constructor`, because valibot silently skips some of
 * them.
 */
function inheritedNames(value: unknown, path: readonly (string | number)[]): Fault[] {
  if (typeof value !== 'object' || value === null) return []
  if (Array.isArray(value)) return value.flatMap((inner, i) => inheritedNames(inner, [...path, i]))
  return Object.entries(value).flatMap(([name, inner]) => {
    const here = [...path, name]
    const isTaken = name in Object.prototype || name === 'prototype'
    return isTaken ? [unknownField(pathText(here))] : inheritedNames(inner, here)
  })
}

function newerVersion(schema: unknown): Fault | undefined {
  const version = typeof schema === 'string' ? /^clusterscope\/(\d+)$/.exec(schema)?.[1] : undefined
  if (version === undefined || Number(version) <= 1) return undefined
  return {
    path: 'schema',
    code: 'newerVersion',
    text: `the format ${shown(schema)} needs a newer version of Clusterscope; this version reads "${SCHEMA}"`,
  }
}

function unknownExpectations(
  fields: Record<string, unknown>,
  format: ScenarioFormat,
  sound: (path: readonly (string | number)[]) => boolean,
): Fault[] {
  if (!Array.isArray(fields.expect)) return []
  return fields.expect.flatMap((expectation: { property: string }, i) => {
    if (!sound(['expect', i]) || format.properties.includes(expectation.property)) return []
    const path = pathText(['expect', i, 'property'])
    return [fault(path, `one of ${format.properties.join(', ')}`, expectation.property, format.properties)]
  })
}

/**
 * The maximum total time of a scenario's `advance` actions, in seconds (about three years). Longer runs would not fit
 * in exact virtual time.
 */
const MAX_ADVANCE_s = 1e8

function tooMuchTime(fields: Record<string, unknown>, sound: (path: readonly (string | number)[]) => boolean): Fault[] {
  if (!Array.isArray(fields.actions)) return []
  const total = fields.actions.reduce<number>(
    (sum, action: { do?: unknown; seconds?: unknown } | null, i) =>
      sound(['actions', i]) && action?.do === 'advance' ? sum + Number(action.seconds) : sum,
    0,
  )
  return total > MAX_ADVANCE_s
    ? [fault('actions', `"advance" actions that total at most ${MAX_ADVANCE_s} s`, total)]
    : []
}

/** Actions run in order, so an action's time must not be earlier than the time of a previous action. */
function impossibleTimes(
  fields: Record<string, unknown>,
  sound: (path: readonly (string | number)[]) => boolean,
): Fault[] {
  if (!Array.isArray(fields.actions)) return []
  const faults: Fault[] = []
  let latest = 0
  fields.actions.forEach((action: { at_ms?: number; at_step?: number }, i) => {
    // User actions (those with `at_step`) are not ordered with the scripted actions.
    if (!sound(['actions', i]) || action.at_step !== undefined) return
    const { at_ms } = action
    if (at_ms === undefined) return
    if (at_ms < latest)
      faults.push(
        fault(pathText(['actions', i, 'at_ms']), `at least ${latest}, which is the time of an earlier action`, at_ms),
      )
    else latest = at_ms
  })
  return faults
}
