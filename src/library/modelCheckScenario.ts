import { createModelCheckQuery, defaultModelCheckSettings } from '../engine/checker/createQuery.ts'
import type { ModelCheckBounds } from '../engine/checker/modelCheckSpec.ts'
import {
  type ModelCheckProgressListener,
  type ModelCheckReport,
  runModelCheck,
} from '../engine/checker/runModelCheck.ts'
import { sentenceToText } from '../engine/record/stepNote.ts'
import { propertySuiteOf } from '../engine/run/protocol.ts'
import type { ValidationError } from '../engine/scenario/createExpectedGotError.ts'
import type { Scenario } from '../engine/scenario/scenario.ts'
import { namesOfItems } from '../engine/text/collections.ts'
import { findSimilarNames, formatSuggestions } from '../engine/text/similarNames.ts'
import { getLoadedProtocol } from '../narration/registry.ts'
import { concludeCounterexample } from '../narration/story/explainRun.ts'
import { mapRecordValues } from '../protocols/collections.ts'
import { availableHeapMegabytes, createHeapGuard } from './heapLimit.ts'
import { throwIfInputIsInvalid } from './inputError.ts'

const MAX_BOUNDS: Required<ModelCheckBounds> = {
  depth: 1_000_000,
  states: 20_000_000,
  memory: 1_000_000,
  losses: 255,
  duplicates: 255,
  crashes: 255,
  rounds: 255,
  timeouts: 255,
  repeats: 255,
}

/** The options of the model checker, as the user gave them. */
interface CheckRequest {
  readonly property: string | undefined
  /** The limits of the search, such as the number of crashes, by name. They are not validated yet. */
  readonly limits: Readonly<Record<string, unknown>>
  readonly settle: boolean
  readonly plain: boolean
  /** The prefix for a limit's name in error messages, such as `--` on the command line. */
  readonly limitPrefix: string
}

/** Runs the model checker from the start of a scenario. Throws an InputError if the request is invalid. */
export function modelCheckScenario(
  scenario: Scenario,
  { property, limits, settle, plain, limitPrefix }: CheckRequest,
  onProgress?: ModelCheckProgressListener,
): ModelCheckReport & { readonly conclusion?: string } {
  const protocol = getLoadedProtocol(scenario.lab)
  const names = namesOfItems(propertySuiteOf(protocol, scenario).properties)
  const errors = [...validatePropertyName(property, names), ...validateLimits(limits, limitPrefix)]
  const isOwnProtocol = defaultModelCheckSettings(protocol, scenario, property).isFullyAsynchronous
  if (settle && isOwnProtocol)
    errors.push({ path: `${limitPrefix}settle`, text: 'this option is not available for your own protocol' })
  if (limits.repeats !== undefined && (!isOwnProtocol || Number(limits.repeats) === 0))
    errors.push({
      path: `${limitPrefix}repeats`,
      text: 'this option needs your own protocol and a value of at least 1',
    })
  throwIfInputIsInvalid(errors)
  const bounds = mapRecordValues(limits, (value) => Number(value))
  const question = createModelCheckQuery(protocol, scenario, 0, {
    bounds,
    ...(settle && { settles: true }),
    ...(plain && { isPlain: true }),
    ...(property !== undefined && { property }),
  })
  const memory = Math.min(bounds.memory ?? MAX_BOUNDS.memory, availableHeapMegabytes())
  const checkHeap = createHeapGuard()
  const report = runModelCheck({ ...question, bounds: { ...question.bounds, memory } }, (progress) => {
    checkHeap()
    onProgress?.(progress)
  })
  if (!isOwnProtocol || report.counterexample === null) return report
  const conclusion = concludeCounterexample(
    protocol,
    { ...scenario, ...report.counterexample } as Scenario,
    report.property,
  )
  return { ...report, ...(conclusion && { conclusion: sentenceToText(conclusion) }) }
}

function validatePropertyName(property: string | undefined, names: readonly string[]): ValidationError[] {
  if (names.length === 0)
    return [{ path: 'invariants', text: 'the protocol has no invariants, so there is nothing to check' }]
  if (property === undefined || names.includes(property)) return []
  const similar = findSimilarNames(property, names)
  const advice = similar.length > 0 ? formatSuggestions(similar) : `The invariants are ${names.join(', ')}.`
  return [{ path: property, text: `this lab has no such invariant. ${advice}` }]
}

function validateLimits(limits: CheckRequest['limits'], prefix: string): ValidationError[] {
  return Object.entries(limits).flatMap(([name, value = '']) => {
    const path = `${prefix}${name}`
    if (!Object.hasOwn(MAX_BOUNDS, name)) return [{ path, text: 'unknown option' }]
    const max = MAX_BOUNDS[name as keyof ModelCheckBounds]
    const isValid = /^\d{1,9}$/.test(String(value)) && Number(value) <= max
    return isValid ? [] : [{ path, text: `expected an integer from 0 to ${max}, got ${String(value)}` }]
  })
}
