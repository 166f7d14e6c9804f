const LIST_FORMAT = new Intl.ListFormat('en-GB')

/** Joins items as "4, 8 and 15". */
export const joinItemsWithAnd = (items: readonly (string | number)[]): string => LIST_FORMAT.format(items.map(String))
