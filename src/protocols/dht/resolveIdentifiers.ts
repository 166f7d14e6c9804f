import {
  createExpectedGotError,
  formatDocumentPath,
  formatValueForError,
  type ValidationError,
} from '../../engine/scenario/createExpectedGotError.ts'
import type { ScenarioWithShorthandExpanded } from '../../engine/scenario/parse.ts'
import { isObject } from '../../engine/scenario/schemaHelpers.ts'
import {
  FIELDS_THAT_ACCEPT_NAMES,
  hashNodeAndKeyNames,
  isBits,
  replaceIdsInConfigOrAction,
  transformConfigAndActions,
} from './hashedNames.ts'
import { isHexOrBinaryNumber } from './nameHashing.ts'
import type { UnvalidatedScenarioObject } from './nameValidation.ts'
import { MAX_ID } from './schema.ts'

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
  const errors = [...collisions(config, 'keys'), ...collisions(config, 'state'), ...named.errors]
  return { ...named, errors: isBits(config.bits) ? [...findImpossibleIds(numeric, config.bits), ...errors] : errors }
}

/**
 * Reports the numbers that are identifiers in no ring, such as -1 or 2.5. The schema would refuse them too, but it does
 * not know `bits`, so it would name the range of the largest ring.
 */
function findImpossibleIds(document: UnvalidatedScenarioObject, bits: number): ValidationError[] {
  const errors: ValidationError[] = []
  const isImpossible = (found: unknown): boolean =>
    typeof found === 'number' && !(Number.isInteger(found) && found >= 0 && found <= MAX_ID)
  const check = (found: unknown, path: string): void => {
    if (Array.isArray(found)) for (const [i, item] of found.entries()) check(item, `${path}[${i}]`)
    else if (isImpossible(found))
      errors.push(createExpectedGotError(path, `an identifier from 0 to ${2 ** bits - 1}`, found))
  }
  transformConfigAndActions(document, (part, path) => {
    for (const field of Object.keys(FIELDS_THAT_ACCEPT_NAMES))
      if (field !== 'nodes' || Array.isArray(part.nodes)) check(part[field], `${path}.${field}`)
    return part
  })
  return errors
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
