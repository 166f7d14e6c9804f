/**
 * An operation on one register. `return` is null if the outcome is unknown, so the operation may or may not have taken
 * effect. A null `value` means the register's initial value.
 */
export type RegisterOperation = { readonly call: number; readonly return: number | null } & (
  | { readonly do: 'put'; readonly value: string | null }
  | { readonly do: 'get'; readonly value: string | null }
  /**
   * Compare-and-set. `ok` says whether the register held the expected value. It may be absent only if `return` is null.
   */
  | { readonly do: 'cas'; readonly expect: string | null; readonly value: string | null; readonly ok?: boolean }
)
