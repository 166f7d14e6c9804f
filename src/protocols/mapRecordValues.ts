/** Returns a record with the same keys, in which each value is replaced by the result of `convert`. */
export function mapRecordValues<Key extends string, From, To>(
  record: Readonly<Record<Key, From>>,
  convert: (value: From, index: number) => To,
): Record<Key, To> {
  const entries = Object.entries<From>(record).map(([key, value], index) => [key, convert(value, index)])
  return Object.fromEntries(entries)
}
