import { DELETED_TABLE_ENTRY, TABLE_BITS_PER_LEVEL, type TableTreeNode, tableVersionOf } from './sharedTable.ts'

/**
 * Returns the keys that were added, deleted or given another value between two versions of a record. For copies of one
 * shared table, it skips the subtrees that both versions share.
 */
export function findChangedRecordKeys(
  before: Readonly<Record<string, unknown>>,
  after: Readonly<Record<string, unknown>>,
): string[] {
  if (before === after) return []
  const [old, now] = [tableVersionOf(before), tableVersionOf(after)]
  if (old === undefined || now === undefined || old.keys !== now.keys || old.shift !== now.shift) {
    const changed = Object.keys(after).filter((key) => before[key] !== after[key])
    return changed.concat(Object.keys(before).filter((key) => before[key] !== undefined && !Object.hasOwn(after, key)))
  }
  const changed: string[] = []
  const compare = (a: TableTreeNode, b: TableTreeNode, shift: number, start: number): void => {
    for (let slot = 0; slot < Math.max(a.length, b.length); slot++) {
      if (a[slot] === b[slot]) continue
      const position = start + (slot << shift)
      if (shift > 0)
        compare(
          (a[slot] ?? []) as TableTreeNode,
          (b[slot] ?? []) as TableTreeNode,
          shift - TABLE_BITS_PER_LEVEL,
          position,
        )
      else if (valueOfLeaf(a[slot]) !== valueOfLeaf(b[slot])) changed.push(now.keys[position] as string)
    }
  }
  compare(old.root, now.root, now.shift, 0)
  return changed
}

const valueOfLeaf = (leaf: unknown) => (leaf === DELETED_TABLE_ENTRY ? undefined : leaf)
