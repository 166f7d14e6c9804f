/** Returns a JSON copy with the strings "Infinity" and "-Infinity". JSON has no such numbers, and would print null. */
export const withInfinityAsText = (value: object): unknown =>
  JSON.parse(JSON.stringify(value, (_, item) => (item === Infinity || item === -Infinity ? String(item) : item)))
