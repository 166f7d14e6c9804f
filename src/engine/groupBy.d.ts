interface MapConstructor {
  /** The standard library's type does not say that every group has at least one item. */
  groupBy<Key, Item>(items: Iterable<Item>, keyOf: (item: Item, index: number) => Key): Map<Key, [Item, ...Item[]]>
}
