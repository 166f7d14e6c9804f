import { formatValueForError, type ValidationError } from '../../engine/scenario/fault.ts'
import { isObject } from '../../engine/scenario/shapes.ts'
import { identifierLookalike } from './identifierLookalikes.ts'
import type { Id } from './identifiers.ts'
import { idOfName, isName, MOST_NAMES } from './naming.ts'

type Fields = Record<string, unknown>

/** A configuration or an action after hashing, with the names that it contained. */
export interface NamedPart {
  readonly path: string
  readonly part: Fields
  readonly nodes: readonly string[]
  readonly keys: readonly string[]
}

/** @param config the configuration before hashing. */
export function nameFaults(parts: readonly NamedPart[], config: Fields, bits: number): ValidationError[] {
  const tooMany = parts.flatMap((one) =>
    (['nodes', 'keys'] as const).flatMap((kind) =>
      one[kind].length > MOST_NAMES ? { path: one.path, text: `at most ${MOST_NAMES} ${kind} can have names` } : [],
    ),
  )
  return tooMany.length > 0
    ? tooMany
    : [...outdated(parts, bits), ...ofNodes(parts, config, bits), ...ofKeys(parts, config, bits)]
}

const clash = (path: string, kind: string, other: string, name: string, bits: number): ValidationError => ({
  path,
  text: `the ${kind} ${formatValueForError(other)} and ${formatValueForError(name)} both hash to identifier ${idOfName(name, bits)} with ${bits} bits. Use more bits or a different name`,
})

/**
 * Reports a name that matches no node or key. A saved file contains numbers, which do not change when its `bits` are
 * edited.
 */
function outdated([first]: readonly NamedPart[], bits: number): ValidationError[] {
  if (first?.path !== 'config') return []
  const nodes = new Set([first.part.nodes].flat())
  const lost =
    first.nodes.find((name) => !nodes.has(idOfName(name, bits))) ??
    first.keys.find((name) => !(idOfName(name, bits) in Object(first.part.keys)))
  if (lost === undefined) return []
  return [
    {
      path: 'config.names',
      text: `${formatValueForError(lost)} hashes to identifier ${idOfName(lost, bits)} with ${bits} bits, but no node or key has that identifier. In the scenario, refer to named nodes and keys by name, not by number`,
    },
  ]
}

/**
 * Reports hash collisions between nodes, and names that no listed or joined node has. A misspelled name could otherwise
 * hash to any other node.
 */
function ofNodes(parts: readonly NamedPart[], config: Fields, bits: number): ValidationError[] {
  const called = new Map<Id, string>()
  const clashes = parts.flatMap(({ path, part, nodes }) =>
    nodes.flatMap((name) => {
      const id = idOfName(name, bits)
      if (path !== 'config' && !((part.do === 'join' || part.do === 'create') && part.node === id)) return []
      const other = called.get(id) ?? name
      called.set(id, other)
      return other === name ? [] : clash(path, 'nodes', other, name, bits)
    }),
  )
  if (clashes.length > 0) return clashes
  const names = new Set(called.values())
  const areHashed = isObject(config.nodes) && config.nodes.placement === 'hash'
  const isKnown = (name: string) => names.has(name) || (areHashed && /^node \d+(\/\d+)?$/.test(name))
  return parts.flatMap(({ path, nodes }) =>
    nodes.flatMap((name) => (isKnown(name) ? [] : unknownNode(path, name, names, bits))),
  )
}

function unknownNode(path: string, name: string, known: Iterable<string>, bits: number): ValidationError {
  const text = `there is no node named ${formatValueForError(name)}`
  const intended = identifierLookalike(name, { bits })?.intended?.text
  if (intended === undefined) return { path, text, spelling: { given: name, known } }
  return { path, text: `${text}. Did you mean the identifier ${intended}?`, suggestions: [intended] }
}

/**
 * Reports hash collisions that would overwrite a value or read another key's value. Keys that are only looked up may
 * share an identifier.
 */
function ofKeys(parts: readonly NamedPart[], config: Fields, bits: number): ValidationError[] {
  const written = Object.keys(isObject(config.keys) ? config.keys : {})
  const stored = new Map<Id, string>(written.filter((one) => !isName(one)).map((one) => [Number(one), one]))
  const faults: ValidationError[] = []
  for (const name of written.filter(isName)) {
    const other = stored.get(idOfName(name, bits))
    if (other !== undefined) faults.push(clash('config', 'keys', other, name, bits))
    stored.set(idOfName(name, bits), name)
  }
  for (const { path, part, keys } of parts) {
    for (const name of part.do === 'lookup' ? [] : keys) {
      const id = idOfName(name, bits)
      const other = stored.get(id) ?? name
      if (path !== 'config' && other !== name) faults.push(clash(path, 'keys', other, name, bits))
      else if (part.do !== 'get') stored.set(id, name)
    }
  }
  return faults
}
