/** Returns the integers from `from` to `to`, inclusive. */
export const inclusiveIntegerRange = (from: number, to: number): readonly number[] =>
  Array.from({ length: to - from + 1 }, (_, i) => from + i)

export const typedObjectKeys = <N extends string>(record: Readonly<Record<N, unknown>>): readonly N[] =>
  Object.keys(record) as N[]

/** Returns the items without duplicates, in the order of their first occurrence. */
export const distinctItems = <Item>(items: Iterable<Item>): Item[] => [...new Set(items)]
