import type { SearchKind } from '../../src/app/search/searchEntry.ts'
import type { IndexedEntry } from './indexedEntry.ts'

const KINDS_WITH_SHARED_CONTENT: readonly SearchKind[] = ['lesson', 'page', 'live', 'chapter', 'lecture']

/** A chapter adapts the run of a lesson to its own story, so their titles are compared, and not their scenarios. */
function listContentKeys({ kind, topic, name, shows, target }: IndexedEntry): string[] {
  if (!KINDS_WITH_SHARED_CONTENT.includes(kind)) return []
  return [name, shows ?? [], 'path' in target ? target.path : []]
    .flat()
    .map((key) => `${topic} ${key.toLowerCase().replace(`${topic}: `, '')}`)
}

/**
 * Returns a number for the content of each entry. The lessons, pages and stops of a topic get the same number if they
 * have the same title, or show the same run or page.
 */
export function numberSharedContent(entries: readonly IndexedEntry[]): number[] {
  let numbers = entries.map((_, i) => i)
  const lastEntryWithKey = new Map<string, number>()
  for (const [i, entry] of entries.entries()) {
    for (const key of listContentKeys(entry)) {
      const shared = numbers[lastEntryWithKey.get(key) ?? i]
      if (shared !== i) numbers = numbers.map((number) => (number === shared ? i : number))
      lastEntryWithKey.set(key, i)
    }
  }
  return numbers
}
