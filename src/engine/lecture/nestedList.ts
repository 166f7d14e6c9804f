const NESTED_INDENT = '  '
const BULLET = /^[-*•◦]\s+/

const measureIndent = (item: string): number => /^\s*/.exec(item.replaceAll('\t', '    '))?.[0].length ?? 0

/**
 * Reads a list as people type it. An item is nested if it is indented further than the last item that is not nested.
 * In the result, a nested item starts with two spaces, and has no typed bullet such as "- ". The other items lose
 * their bullets only if all have one, because the sign in "* matches any key" is a part of the text.
 */
export function normalizeList(list: readonly string[]): string[] {
  let outerIndent = Number.POSITIVE_INFINITY
  const items = list.map((item) => {
    const indent = measureIndent(item)
    outerIndent = Math.min(outerIndent, indent)
    return { text: item.trimStart(), isNested: indent > outerIndent }
  })
  const hasOuterBullets = items.length > 1 && items.every(({ text, isNested }) => isNested || BULLET.test(text))
  return items.map(
    ({ text, isNested }) =>
      (isNested ? NESTED_INDENT : '') + (isNested || hasOuterBullets ? text.replace(BULLET, '') : text),
  )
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
