import {
  formatDocumentPath,
  formatValueForError,
  type ValidationError,
} from '../../engine/scenario/createExpectedGotError.ts'
import type { ScenarioWithShorthandExpanded } from '../../engine/scenario/parse.ts'
import { isObject } from '../../engine/scenario/schemaHelpers.ts'
import { hashNodeAndKeyNames, replaceIdsInConfigOrAction, transformConfigAndActions } from './hashedNames.ts'
import { isHexOrBinaryNumber } from './nameHashing.ts'
import type { UnvalidatedScenarioObject } from './nameValidation.ts'

/** Replaces `0x…`, `0b…` and names with numbers. The document has not been validated yet, so it may have any shape. */
export function convertIdentifiersToNumbers(document: UnvalidatedScenarioObject): ScenarioWithShorthandExpanded {
  const { config, allowed } = document
  if (!isObject(config)) return { document, errors: [] }
  const numeric = transformConfigAndActions(document, (part) => replaceIdsInConfigOrAction(part, toNumber))
  if (isObject(config.state)) {
    const pointers = Object.entries(config.state).map(([node, state]) => [
      toNumber(node),
      withNumbersIn(state, ['successors', 'predecessor']),
    ])
    numeric.config = { ...(numeric.config as UnvalidatedScenarioObject), state: Object.fromEntries(pointers) }
  }
  if (Array.isArray(allowed)) numeric.allowed = allowed.map((item: unknown) => withNumbersIn(item, ['nodes']))
  const named = hashNodeAndKeyNames(numeric)
  return { ...named, errors: [...collisions(config, 'keys'), ...collisions(config, 'state'), ...named.errors] }
}

function toNumber(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(toNumber)
  return isHexOrBinaryNumber(value) ? Number(value) : value
}

function withNumbersIn(object: unknown, fields: readonly string[]): unknown {
  if (!isObject(object)) return object
  const entries = Object.entries(object)
  return Object.fromEntries(entries.map(([name, value]) => [name, fields.includes(name) ? toNumber(value) : value]))
}

/**
 * Reports two spellings of the same identifier among an object's keys, such as "0x10" and "16". One value would
 * otherwise silently replace the other.
 */
function collisions(config: UnvalidatedScenarioObject, field: string): ValidationError[] {
  const record = config[field]
  if (!isObject(record)) return []
  const spellings = new Map<string, string>()
  return Object.keys(record)
    .filter(isHexOrBinaryNumber)
    .flatMap((written) => {
      const decimal = String(Number(written))
      const other = Object.hasOwn(record, decimal) ? decimal : spellings.get(decimal)
      spellings.set(decimal, written)
      if (other === undefined) return []
      return {
        path: formatDocumentPath(['config', field, written]),
        text: `is the same identifier as ${formatValueForError(other)}`,
      }
    })
}
