import type { Resolved } from '../../engine/scenario/parse.ts'
import type { Scenario } from '../../engine/scenario/scenario.ts'
import { isObject } from '../../engine/scenario/shapes.ts'
import type { Id } from './identifiers.ts'
import { type NamedPart, nameFaults } from './nameFaults.ts'
import { idOfName, isName, isPrefixedNumber, MOST_NAMES } from './naming.ts'

/** The names behind some identifiers. A configuration and an action keep those that were written in them. */
export interface Names {
  readonly nodes?: readonly string[]
  readonly keys?: readonly string[]
}

type Kind = keyof Names
type Fields = Record<string, unknown>
/** What is to stand where a node or a key stands. */
type Replace = (found: unknown, kind: Kind) => unknown

export const NAMED_FIELDS: Readonly<Record<string, Kind>> = {
  nodes: 'nodes',
  node: 'nodes',
  via: 'nodes',
  from: 'nodes',
  groups: 'nodes',
  key: 'keys',
}
const SCRIPTS = ['actions', 'may', 'solution'] as const

/** A configuration or an action with every node and key replaced. It may be of any shape: nobody has checked it yet. */
export function replaced(part: Fields, replace: Replace): Fields {
  const each = (found: unknown, kind: Kind): unknown =>
    Array.isArray(found) ? found.map((one) => each(one, kind)) : replace(found, kind)
  const result = { ...part }
  for (const [field, kind] of Object.entries(NAMED_FIELDS))
    if (field === 'nodes' || field === 'groups' ? Array.isArray(part[field]) : field in part)
      result[field] = each(part[field], kind)
  if (isObject(part.keys)) {
    result.keys = Object.fromEntries(Object.entries(part.keys).map(([one, value]) => [replace(one, 'keys'), value]))
  }
  return result
}

/** A scenario with its configuration and each of its actions changed. */
export function withParts(document: Fields, changed: (part: Fields, path: string) => Fields): Fields {
  const result: Fields = { ...document, config: changed(document.config as Fields, 'config') }
  for (const script of SCRIPTS) {
    const actions: unknown = document[script]
    if (Array.isArray(actions))
      result[script] = actions.map((one: unknown, i) => (isObject(one) ? changed(one, `${script}[${i}]`) : one))
  }
  return result
}

export function kept({ names }: Fields, kind: Kind): string[] {
  const list: unknown = isObject(names) ? names[kind] : undefined
  return Array.isArray(list) ? list.slice(0, MOST_NAMES + 1).filter(isName) : []
}

/** A configuration or an action with identifiers for its names, which it keeps under `names`. */
export function hashed<Part extends Fields>(part: Part, bits: number): Part {
  const found: Partial<Record<Kind, Set<string>>> = {}
  const result = replaced(part, (name, kind) => {
    if (!isName(name)) return name
    found[kind] ??= new Set(kept(part, kind))
    if (found[kind].size > MOST_NAMES) return name
    found[kind].add(name.normalize())
    return idOfName(name, bits)
  })
  const lists = Object.entries(found).map(([kind, names]) => [kind, [...names]])
  return lists.length === 0
    ? part
    : ({ ...result, names: { ...(part.names as Names), ...Object.fromEntries(lists) } } as Fields as Part)
}

/** Hashes the names of a document, and finds those that would mean something else than their author thinks. */
export function resolveNames(document: Fields): Resolved {
  const { config } = document
  if (!isObject(config) || !isBits(config.bits)) return { document, faults: [] }
  const { bits } = config
  const named: NamedPart[] = []
  const resolved = withParts(document, (written, path) => {
    const part = hashed(written, bits)
    if (part.names !== undefined) named.push({ path, part, nodes: kept(part, 'nodes'), keys: kept(part, 'keys') })
    return part
  })
  return { document: resolved, faults: named.length === 0 ? [] : nameFaults(named, config, bits) }
}

const isBits = (bits: unknown): bits is number => Number.isInteger(bits) && Number(bits) >= 3 && Number(bits) <= 32

/** A node or a key that has a name. */
export interface Named {
  readonly kind: 'node' | 'key'
  readonly name: string
  readonly identifier: Id
}

/** All names of a scenario, nodes first, in the order in which they were written. */
export function namesIn({ config, actions }: Pick<Scenario, 'config' | 'actions'>): Named[] {
  const { bits } = config as { readonly bits: number }
  return (['node', 'key'] as const).flatMap((kind) => {
    const names = new Set([config as Fields, ...actions].flatMap((part) => kept(part, `${kind}s`)))
    return Array.from(names, (name) => ({ kind, name, identifier: idOfName(name, bits) }))
  })
}

/** What results say of a scenario's names; nothing where it has none. */
export function legend(scenario: Scenario): Fields {
  const names = namesIn(scenario)
  return names.length === 0 ? {} : { names }
}

/** A scenario with its names where their identifiers stand: read with other bits, they are hashed anew. */
export function asWritten(scenario: Scenario): Scenario {
  // Older files have hashed names such as "0x2c". Written out again, these would be read as numbers.
  const byPlace = (names: readonly Named[]) =>
    new Map(
      names
        .filter(({ name }) => !isPrefixedNumber(name))
        .map(({ kind, name, identifier }) => [`${kind}s ${identifier}`, name]),
    )
  if (namesIn(scenario).length === 0) return scenario
  // A number stands for a name elsewhere, too, where a node has that name or a value is stored under it.
  const all = byPlace(
    namesIn({
      ...scenario,
      actions: scenario.actions.filter((one) => one.do !== 'lookup' && one.do !== 'get'),
    }),
  )
  const { bits } = scenario.config as Fields
  return withParts({ ...scenario }, ({ names, ...part }) => {
    const own = byPlace(namesIn({ config: { bits, names }, actions: [] }))
    return replaced(
      part,
      (found, kind) => own.get(`${kind} ${found as Id}`) ?? all.get(`${kind} ${found as Id}`) ?? found,
    )
  }) as unknown as Scenario
}

/** A scenario with identifiers of another length: its names are hashed anew when it is read. */
export function withBits(scenario: Scenario, bits: number): Scenario {
  const written = asWritten(scenario)
  return { ...written, config: { ...(written.config as object), bits } }
}

/** A scenario with more bits at the end of every identifier, so that each keeps its place: zeros, or those of its hash. */
export function widened(scenario: Scenario, bits: number): Scenario {
  const factor = 2 ** (bits - (scenario.config as { readonly bits: number }).bits)
  const wider: Replace = (found) => (/^\d+$/.test(found as string) ? Number(found) * factor : found)
  return withParts({ ...withBits(scenario, bits) }, (part) =>
    hashed(replaced(part, wider), bits),
  ) as unknown as Scenario
}
