import { formatAlternative, formatType, isDelay, isIdentifier } from './formatType.ts'
import { code, formatProse, formatTable } from './markdown.ts'
import { alternativesOf, type Schema } from './schema.ts'

/** One field of an object. All parts but the path are Markdown. */
export interface FieldRow {
  readonly path: string
  readonly type: string
  /** The default value, the word "required", or nothing for an optional field without a fixed default. */
  readonly fallback: string
  readonly description: string
  readonly schema: Schema
}

/** One row for each field of an object, each followed by the rows of its nested fields. */
export function fieldRows(object: Schema, prefix = '', requiredLabel = 'required'): FieldRow[] {
  return Object.entries(object.properties ?? {}).flatMap(([name, schema]) => {
    const path = prefix + name
    const fallback = object.required?.includes(name) ? requiredLabel : formatDefault(schema)
    const row = { path, type: formatType(schema), fallback, description: describe(schema), schema }
    return [row, ...nestedRows(schema, path)]
  })
}

export function formatFieldTable(rows: readonly FieldRow[]): string {
  return formatTable(
    ['Field', 'Type', 'Default', 'Description'],
    rows.map(({ path, type, fallback, description }) => [code(path), type, fallback, description]),
  )
}

function nestedRows(schema: Schema, path: string): FieldRow[] {
  if (isDelay(schema)) return []
  const alternatives = alternativesOf(schema)
  return alternatives.flatMap((alternative) => {
    const { items, properties, additionalProperties } = alternative
    if (items !== undefined) return nestedRows(items, `${path}[]`)
    if (typeof additionalProperties === 'object') return nestedRows(additionalProperties, `${path}.*`)
    // Actions have their own tables.
    if (properties?.do?.const !== undefined) return []
    return fieldRows(alternative, `${path}.`, alternatives.length > 1 ? 'required in this form' : 'required')
  })
}

function formatDefault(schema: Schema): string {
  const json = JSON.stringify(schema.default)
  // The rows of an object's fields show their own defaults.
  return json === undefined || json === '{}' ? '' : code(json)
}

/** The description of a field, and of each form that its value can take. */
function describe(schema: Schema): string {
  const alternatives = alternativesOf(schema)
  const hasForms = alternatives.length > 1 && !isDelay(schema)
  // The first two alternatives of an identifier are its notations, which scenarios.md describes.
  const lines = (hasForms ? alternatives.slice(isIdentifier(schema) ? 2 : 0) : [])
    .filter(({ description }) => description !== undefined)
    .map((form) => `${formatFormName(form)}: ${formatProse(form.description)}`)
  if (schema.description === undefined) return [formatProse(schema.anyOf?.[0]?.description), ...lines].join(' ')
  return [formatProse(schema.description), ...lines].join('<br>')
}

/** The Type column already shows the range. */
function formatFormName({ type, ...form }: Schema): string {
  const isBare = type !== undefined && type !== 'object'
  const name = formatAlternative(isBare ? { type } : { type, ...form })
  return name.replace(/^map to .*/, 'map').replace(/^[a-z]/, (letter) => letter.toUpperCase())
}
