/** Names a write by its value. A number gets a noun, because "the write of 1 times out" is easy to misread. */
export const describeWriteOf = (value: string): string =>
  `write of ${/^-?\d+(\.\d+)?$/.test(value) ? 'value ' : ''}${value}`
