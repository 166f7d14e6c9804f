import { LIST_WITHOUT_SERIAL_COMMA } from '../engine/text/plural.ts'

/** Joins items as "4, 8 and 15". */
export const joinItemsWithAnd = (items: readonly (string | number)[]): string =>
  LIST_WITHOUT_SERIAL_COMMA.format(items.map(String))
