type KeyOfAnyMember<Union> = Union extends unknown ? keyof Union : never
type FieldOfAnyMember<Union, Key> = Union extends unknown ? (Key extends keyof Union ? Union[Key] : never) : never

/** Every field that some member of a union has. */
type OptionalFields<Union> = { readonly [Key in KeyOfAnyMember<Union>]?: FieldOfAnyMember<Union, Key> }

/**
 * Returns the fields of a value, or no fields if it is not an object. Name the value's type, such as a protocol's
 * message, if it is known. Otherwise each field is `unknown` and must be validated.
 */
export const fieldsOf = <Type = Record<string, unknown>>(value: unknown): OptionalFields<Type> =>
  typeof value === 'object' && value !== null ? value : {}
