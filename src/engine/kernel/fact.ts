/**
 * A report of something that happened in a handler, such as `{ kind: 'successorChanged', from: 58, to: 50 }`. A fact is
 * plain data without sentences. Like a message, it must not contain mutable parts of the node's state.
 */
export interface Fact {
  readonly kind: string
}

/** Builds a union of fact types from a table: `{ joined: { id: number } }` gives `{ kind: 'joined', id: number }`. */
export type FactUnionFromTable<Table> = {
  [Kind in keyof Table]: { readonly kind: Kind } & Readonly<Table[Kind]>
}[keyof Table]

/** In a table for `FactUnionFromTable`, marks a fact that has no fields other than `kind`. */
export type FactWithoutFields = unknown
