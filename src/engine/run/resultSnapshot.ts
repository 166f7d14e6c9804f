import {
  outcomeOfVerdict,
  type PropertyOutcome,
  type PropertySuite,
  type PropertyVerdict,
  VERDICT_NOT_APPLICABLE,
} from '../checker/property.ts'
import type { StepEvent } from '../kernel/observer.ts'
import type { World } from '../kernel/world.ts'
import type { RunResultCheck, ScenarioKeyStep } from '../scenario/scenario.ts'
import { isObjectOrArray } from '../text/collections.ts'
import { fieldsOf } from '../text/fields.ts'
import { type Protocol, propertySuiteOf } from './protocol.ts'

/**
 * The result of a run up to one step: the fields that the `run` command prints, plus the step's `event`. The
 * conditions of key steps and challenge goals are compared with these values.
 */
export type RunResultSnapshot = Readonly<Record<string, unknown>>

/** Returns the run's result up to one step of a recording. */
export function resultSnapshotOfFrame<S>(
  protocol: Pick<Protocol<S, never, never, never>, 'suite' | 'result'>,
  frame: World<S> & { readonly verdicts: readonly PropertyVerdict[]; readonly last: EventFacts | undefined },
): RunResultSnapshot {
  return resultSnapshotOfWorld(protocol, frame, frame.verdicts, frame.last)
}

type EventFacts = Pick<StepEvent, 'kind' | 'node' | 'from'>

/** Returns the run's result as it stands in the given state. Use it for a run that is not recorded. */
export function resultSnapshotOfWorld<S>(
  protocol: Pick<Protocol<S, never, never, never>, 'suite' | 'result'>,
  world: World<S>,
  verdicts: readonly PropertyVerdict[],
  last: EventFacts | undefined,
): RunResultSnapshot {
  const { kind, node, from } = last ?? {}
  const properties = propertyOutcomesByName(propertySuiteOf(protocol, world), verdicts)
  return { time_us: world.now_us, ...protocol.result(world), properties, event: { kind, node, from } }
}

export function propertyOutcomesByName<S>(
  { properties }: PropertySuite<S>,
  verdicts: readonly PropertyVerdict[],
): Record<string, PropertyOutcome> {
  return Object.fromEntries(
    properties.flatMap(({ name }, i) =>
      verdicts[i] === VERDICT_NOT_APPLICABLE ? [] : [[name, outcomeOfVerdict(verdicts[i] as PropertyVerdict)]],
    ),
  )
}

/** Whether all checks of a key step or goal condition pass. */
export function doAllResultChecksPass({ check }: Pick<ScenarioKeyStep, 'check'>, facts: RunResultSnapshot): boolean {
  return findFailedResultChecks(check, facts).length === 0
}

/** Returns the checks that fail, each with the value that the result has instead. */
export function findFailedResultChecks(
  checks: readonly RunResultCheck[],
  facts: RunResultSnapshot,
): (RunResultCheck & { readonly actual: unknown })[] {
  return checks
    .map((check) => ({ ...check, actual: readCheckedValue(check, facts) }))
    .filter(({ actual, ...check }) => !passesComparison(actual, check))
}

/** Returns the value that a check compares, or null if its path does not exist. */
export function readCheckedValue({ path, where }: Pick<RunResultCheck, 'path' | 'where'>, facts: unknown): unknown {
  const value = valueAtResultPath(facts, path.split('.')) ?? null
  if (where === undefined) return value
  const passes = (item: unknown) => where.every((check) => passesComparison(readCheckedValue(check, item), check))
  return Array.isArray(value) ? value.filter(passes).length : null
}

function passesComparison(actual: unknown, check: RunResultCheck): boolean {
  const { path, equals, includes, at_least = -Infinity, at_most = Infinity, below = Infinity } = check
  // A job's output is a text file, in which the string "3" and the number 3 look the same.
  const isText = path.startsWith('output.')
  if (equals !== undefined) return matchesExpected(actual, equals, isText)
  if (includes)
    return Array.isArray(actual) && includes.every((one) => actual.some((item) => matchesExpected(item, one, isText)))
  return typeof actual === 'number' && actual >= at_least && actual <= at_most && actual < below
}

/** Returns the value at a path in a run's result, or undefined if the path does not exist. */
export function valueAtResultPath(value: unknown, [part, ...rest]: readonly string[]): unknown {
  if (part === undefined) return value
  if (!isObjectOrArray(value)) return undefined
  if (Array.isArray(value)) {
    if (part === 'length') return valueAtResultPath(value.length, rest)
    const item = itemOf(value, part) ?? (part === 'last' ? value.at(-1) : undefined)
    // A name may contain a dot, such as the task attempt m2.0.
    return item === undefined && rest.length > 0
      ? valueAtResultPath(itemOf(value, `${part}.${rest[0]}`), rest.slice(1))
      : valueAtResultPath(item, rest)
  }
  return valueAtResultPath(Object.hasOwn(value, part) ? value[part as keyof typeof value] : undefined, rest)
}

/** Finds an item by its `id` or `name`. If the items have neither, `part` is a zero-based index. */
function itemOf(list: readonly unknown[], part: string): unknown {
  const nameOf = (item: unknown) => {
    const { id, name } = fieldsOf(item)
    return id ?? name
  }
  return nameOf(list[0]) === undefined ? list[Number(part)] : list.find((item) => String(nameOf(item)) === part)
}

function matchesExpected(found: unknown, expected: unknown, isText: boolean): boolean {
  if (typeof expected === 'number' && typeof found === 'number') {
    const decimals = /\.(\d+)$/.exec(String(expected))?.[1]?.length ?? 0
    return Math.abs(found - expected) <= 0.5 * 10 ** -decimals
  }
  if (Array.isArray(expected) && Array.isArray(found)) {
    return expected.length === found.length && expected.every((item, i) => matchesExpected(found[i], item, isText))
  }
  const toText = (value: unknown) => (isText && typeof value === 'number' ? String(value) : value)
  return toText(found) === toText(expected)
}
