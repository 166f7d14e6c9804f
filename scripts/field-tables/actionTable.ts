import { isDeepStrictEqual } from 'node:util'
import { type FieldRow, fieldRows } from './fieldTable.ts'
import { code, formatProse, formatTable } from './markdown.ts'
import { actionName, alternativesOf, filterFields, type Schema } from './schema.ts'

/** A longer description is written out only for the first action that has the field. */
const MAX_REPEATED_LENGTH = 100

/**
 * One row for each action.
 *
 * @param omitted the fields that scenarios.md describes for all actions.
 * @param config the lab's configuration. An object that also occurs there is not described again.
 */
export function formatActionTable(actions: readonly Schema[], omitted: readonly string[], config: Schema = {}): string {
  const configRows = fieldRows(config)
  const firstUses = new Map<string, string>()
  const formatOnce = (field: FieldRow, action: string) => {
    const line = formatField(field)
    const firstUse = firstUses.get(line)
    if (firstUse === undefined) firstUses.set(line, action)
    const isRepeated = firstUse !== undefined && field.description.length > MAX_REPEATED_LENGTH
    return isRepeated ? formatField({ ...field, description: `As in ${code(firstUse)}.` }) : line
  }
  const rows = actions.map((action) => {
    const fields = fieldRows(filterFields(action, (name) => !omitted.includes(name)))
    const lines = referToConfig(fields, configRows).map((field) => formatOnce(field, actionName(action)))
    return [code(actionName(action)), formatProse(action.description), lines.join('<br>') || 'none']
  })
  return formatTable(['Action', 'Description', 'Fields'], rows)
}

function referToConfig(fields: readonly FieldRow[], configRows: readonly FieldRow[]): FieldRow[] {
  const collapsed: string[] = []
  return fields.flatMap((field) => {
    if (collapsed.some((path) => field.path.startsWith(`${path}.`))) return []
    const { properties } = field.schema
    const list = configRows.find(({ schema }) =>
      alternativesOf(schema).some(({ items }) => properties && isDeepStrictEqual(items?.properties, properties)),
    )
    if (list === undefined) return [field]
    collapsed.push(field.path)
    return [{ ...field, type: `object like ${code(`${list.path}[]`)} in the [configuration](#configuration)` }]
  })
}

function formatField({ path, type, fallback, description }: FieldRow): string {
  const presence = fallback.startsWith('required') ? '' : fallback ? `; default ${fallback}` : '; optional'
  return `${code(path)} (${type}${presence}): ${description}`
}
