import { NOT_APPLICABLE, type Outcome, outcomeOf, type PropertySuite, type Verdict } from '../explore/property.ts'
import type { StepEvent } from '../kernel/tap.ts'
import type { World } from '../kernel/world.ts'
import type { Beat } from '../scenario/scenario.ts'
import type { Protocol } from './protocol.ts'

/** The data that key steps and goals are checked against: the result fields that `run` prints, and the last `event`. */
export type Facts = Readonly<Record<string, unknown>>

/** Returns the facts at one frame of a recording. */
export function factsOf<S>(
  protocol: Pick<Protocol<S, never, never, never>, 'suite' | 'result'>,
  frame: World<S> & {
    readonly verdicts: readonly Verdict[]
    readonly last: EventFacts | undefined
  },
): Facts {
  return factsOfWorld(protocol, frame, frame.verdicts, frame.last)
}

type EventFacts = Pick<StepEvent, 'kind' | 'node' | 'from'>

/** Returns the facts of a run that is not recorded. */
export function factsOfWorld<S>(
  protocol: Pick<Protocol<S, never, never, never>, 'suite' | 'result'>,
  world: World<S>,
  verdicts: readonly Verdict[],
  last: EventFacts | undefined,
): Facts {
  const { kind, node, from } = last ?? {}
  const properties = outcomesByName(protocol.suite, verdicts)
  return { time_us: world.now_us, ...protocol.result(world), properties, event: { kind, node, from } }
}

export function outcomesByName<S>(
  { properties }: PropertySuite<S>,
  verdicts: readonly Verdict[],
): Record<string, Outcome> {
  return Object.fromEntries(
    properties.flatMap(({ name }, i) =>
      verdicts[i] === NOT_APPLICABLE ? [] : [[name, outcomeOf(verdicts[i] as Verdict)]],
    ),
  )
}

/** Whether all checks of a key step or goal condition pass. */
export function claimHolds({ check }: Pick<Beat, 'check'>, facts: Facts): boolean {
  return check.every(({ path, equals }) => isSame(valueAt(facts, path.split('.')) ?? null, equals))
}

/** Returns the value at a path in a run's result, or undefined if the path does not exist. */
export function valueAt(value: unknown, [part, ...rest]: readonly string[]): unknown {
  if (part === undefined) return value
  if (typeof value !== 'object' || value === null) return undefined
  if (Array.isArray(value)) {
    if (part === 'length') return valueAt(value.length, rest)
    const item = itemOf(value, part)
    // A name may contain a dot, such as the task attempt m2.0.
    return item === undefined && rest.length > 0
      ? valueAt(itemOf(value, `${part}.${rest[0]}`), rest.slice(1))
      : valueAt(item, rest)
  }
  return valueAt(Object.hasOwn(value, part) ? value[part as keyof typeof value] : undefined, rest)
}

/** Finds an item by its `id` or `name`. If the items have neither, `part` is a zero-based index. */
function itemOf(list: readonly unknown[], part: string): unknown {
  const nameOf = (item: unknown) => {
    const { id, name } = Object(item) as { id?: unknown; name?: unknown }
    return id ?? name
  }
  return nameOf(list[0]) === undefined ? list[Number(part)] : list.find((item) => String(nameOf(item)) === part)
}

function isSame(found: unknown, wanted: unknown): boolean {
  if (typeof wanted === 'number' && typeof found === 'number') {
    const decimals = /\.(\d+)$/.exec(String(wanted))?.[1]?.length ?? 0
    return Math.abs(found - wanted) <= 0.5 * 10 ** -decimals
  }
  if (Array.isArray(wanted) && Array.isArray(found)) {
    return wanted.length === found.length && wanted.every((item, i) => isSame(found[i], item))
  }
  return found === wanted
}
