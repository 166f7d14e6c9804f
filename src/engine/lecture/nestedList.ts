const NESTED_INDENT = '  '
const INDENT_AND_BULLET = /^\s*(?:[-*•◦]\s+)?/

const measureIndent = (item: string): number => /^\s*/.exec(item.replaceAll('\t', '    '))?.[0].length ?? 0

/**
 * Reads a list as people type it. An item is nested if it is indented further than the last item that is not nested.
 * In the result, a nested item starts with two spaces, and no item has a typed bullet such as "- ".
 */
export function normalizeList(list: readonly string[]): string[] {
  let outerIndent = Number.POSITIVE_INFINITY
  return list.map((item) => {
    const indent = measureIndent(item)
    outerIndent = Math.min(outerIndent, indent)
    return (indent > outerIndent ? NESTED_INDENT : '') + item.replace(INDENT_AND_BULLET, '')
  })
}

/** Whether an item of a normalized list is nested. */
export const isNestedItem = (item: string): boolean => item.startsWith(NESTED_INDENT)

/** Groups each item of a normalized list with its nested items. On a continued screen, the first group may have only those. */
export function groupNestedItems(list: readonly string[]): string[][] {
  const groups: string[][] = []
  for (const item of list) {
    const group = groups.at(-1)
    if (group !== undefined && isNestedItem(item)) group.push(item)
    else groups.push([item])
  }
  return groups
}
