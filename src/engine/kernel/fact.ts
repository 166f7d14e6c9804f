/**
 * A report of something that happened in a handler, such as `{ kind: 'successorChanged', from: 58, to: 50 }`. A fact is
 * plain data without sentences. Like a message, it must not contain mutable parts of the node's state.
 */
export interface Fact {
  readonly kind: string
}

/** The union of the facts in a table that maps each kind of fact to its fields. */
export type FactOf<Table> = { [Kind in keyof Table]: { readonly kind: Kind } & Readonly<Table[Kind]> }[keyof Table]

/** The fields of a fact that has only a kind. */
export type NoFields = unknown
