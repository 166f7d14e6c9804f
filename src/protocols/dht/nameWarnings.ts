import { formatValueForError } from '../../engine/scenario/createExpectedGotError.ts'
import type { Scenario } from '../../engine/scenario/scenario.ts'
import type { ScenarioLintWarning } from '../../engine/scenario/warning.ts'
import {
  FIELDS_THAT_ACCEPT_NAMES,
  type NodeAndKeyNames,
  readSavedNodeOrKeyNames,
  transformConfigAndActions,
} from './hashedNames.ts'
import { detectNameResemblingId, type IdentifierNotation, type NameResemblingId } from './identifierLookalikes.ts'
import type { DhtId } from './identifiers.ts'
import { hashNameToId } from './nameHashing.ts'

/** Warns once about each hashed name that looks like an identifier, at its first use. */
export function warnAboutNamesResemblingIds(scenario: Scenario<IdentifierNotation>): ScenarioLintWarning[] {
  const notation = scenario.config
  const warnings = new Map<string, ScenarioLintWarning>()
  transformConfigAndActions({ ...scenario }, (part, path) => {
    for (const kind of ['nodes', 'keys'] as const) {
      for (const name of readSavedNodeOrKeyNames(part, kind)) {
        const lookalike = detectNameResemblingId(name, notation)
        if (lookalike === undefined || warnings.has(name)) continue
        const hash = hashNameToId(name, notation.bits)
        const field = path === 'config' ? kind : fieldWith(part, kind, hash)
        // No field contains the hash of this name, because the author has edited the saved file. The name is no longer
        // used, so it needs no warning.
        if (field === undefined) continue
        warnings.set(name, {
          code: 'nameLikeIdentifier',
          path: `${path}.${field}`,
          text: formatWarning(name, hash, lookalike, notation.bits),
        })
      }
    }
    return part
  })
  return [...warnings.values()]
}

function fieldWith(action: Record<string, unknown>, kind: keyof NodeAndKeyNames, id: DhtId): string | undefined {
  return Object.keys(action).find(
    (field) => FIELDS_THAT_ACCEPT_NAMES[field] === kind && [action[field]].flat(2).includes(id),
  )
}

function formatWarning(name: string, hash: DhtId, { isList, intended }: NameResemblingId, bits: number): string {
  const hashing = `and is hashed to identifier ${hash}.`
  if (isList)
    return `${formatValueForError(name)} is one name, not a list, ${hashing} Write each identifier as a separate number.`
  if (intended === undefined)
    return `${formatValueForError(name)} is a name, not a number, ${hashing} Identifiers are the numbers 0 to ${2 ** bits - 1}.`
  const json = intended.text === String(intended.id) ? intended.text : formatValueForError(intended.text)
  return `${formatValueForError(name)} is a name, not the number ${intended.id}, ${hashing} If you mean the number, write ${json}.`
}
