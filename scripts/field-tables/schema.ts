import { readFileSync } from 'node:fs'

/** The JSON Schema keywords that the field tables show. */
export interface Schema {
  readonly $ref?: string
  readonly description?: string
  readonly default?: unknown
  readonly type?: string
  readonly const?: unknown
  readonly enum?: readonly unknown[]
  readonly oneOf?: readonly Schema[]
  readonly anyOf?: readonly Schema[]
  readonly properties?: Readonly<Record<string, Schema>>
  readonly required?: readonly string[]
  readonly additionalProperties?: boolean | Schema
  readonly items?: Schema
  readonly prefixItems?: readonly Schema[]
  readonly minItems?: number
  readonly maxItems?: number
  readonly minimum?: number
  readonly maximum?: number
  readonly exclusiveMinimum?: number
  readonly minLength?: number
  readonly maxLength?: number
  readonly pattern?: string
}

const readSchema = (name: string): Schema =>
  JSON.parse(readFileSync(new URL(`../../public/${name}.schema.json`, import.meta.url), 'utf8'))

export const readScenarioSchema = (): Schema => readSchema('scenario')

export const readLectureSchema = (): Schema => readSchema('lecture')

/** The alternatives of a union, with nested unions flattened. Any other schema is its own only alternative. */
export function alternativesOf(schema: Schema): Schema[] {
  return (schema.anyOf ?? schema.oneOf)?.flatMap(alternativesOf) ?? [schema]
}

export const fieldNames = (schema: Schema): string[] => Object.keys(schema.properties ?? {})

export function fieldOf(schema: Schema, name: string): Schema {
  const field = schema.properties?.[name]
  if (field === undefined) throw new Error(`The schema has no field "${name}".`)
  return field
}

/** A copy of an object schema that has only the fields that `isKept` accepts. */
export function filterFields(schema: Schema, isKept: (name: string) => boolean): Schema {
  const entries = Object.entries(schema.properties ?? {}).filter(([name]) => isKept(name))
  return { ...schema, properties: Object.fromEntries(entries) }
}

export function labOf(root: Schema, lab: string): Schema {
  const found = alternativesOf(root).find((branch) => fieldOf(branch, 'lab').const === lab)
  if (found === undefined) throw new Error(`The schema has no lab "${lab}".`)
  return found
}

export const actionsOf = (lab: Schema): Schema[] => alternativesOf(fieldOf(lab, 'actions').items ?? {})

export const actionName = (action: Schema): string => String(fieldOf(action, 'do').const)
