/** Returns the integers from `from` to `to`, inclusive. */
export const inclusiveIntegerRange = (from: number, to: number): readonly number[] =>
  Array.from({ length: to - from + 1 }, (_, i) => from + i)

export const typedObjectKeys = <N extends string>(record: Readonly<Record<N, unknown>>): readonly N[] =>
  Object.keys(record) as N[]

/** Returns the items without duplicates, in the order of their first occurrence. */
export const distinctItems = <Item>(items: Iterable<Item>): Item[] => [...new Set(items)]

export const findById = <Item extends { readonly id: unknown }>(
  items: readonly Item[] | undefined,
  id: Item['id'] | null | undefined,
) => items?.find((item) => item.id === id)

export const findByName = <Item extends { readonly name: unknown }>(
  items: readonly Item[] | undefined,
  name: Item['name'] | null | undefined,
) => items?.find((item) => item.name === name)
