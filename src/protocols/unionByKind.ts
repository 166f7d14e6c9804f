import type { FactUnionFromTable } from '../engine/kernel/fact.ts'

/**
 * Turns a table into a union of messages or timers. Each key of the table becomes the `kind` of one member, and the
 * key's value lists the member's other fields, which become read-only.
 */
export type UnionByKind<Table> = FactUnionFromTable<Table>
