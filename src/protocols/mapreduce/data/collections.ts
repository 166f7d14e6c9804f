/** Adds up one quantity of all items. */
export const sumOverItems = <Item>(items: readonly Item[], quantityOf: (item: Item) => number): number =>
  items.reduce((sum, item) => sum + quantityOf(item), 0)

/** Looks up a key, and ignores inherited properties such as `constructor`. */
export const ownEntryOf = <Value>(table: Readonly<Record<string, Value>>, key: string): Value | undefined =>
  Object.hasOwn(table, key) ? table[key] : undefined
