import { createArray, createMap } from './collections.ts'

/** A longer list of suggestions is not helpful. */
const MAX_SUGGESTIONS = 3
/** Names that contain the typed text are suggested only if it is at least this long. Shorter text matches too many. */
const MIN_SUBSTRING_LENGTH = 3
/** Longer text is not a misspelled name, and would be slow to compare. */
const MAX_NAME_LENGTH = 100

/** Returns the few names that are closest to a misspelled name. If none is close, returns names that contain it. */
export function findSimilarNames(given: string, names: readonly string[]): string[] {
  const query = given.toLowerCase()
  const edits = createMap(names, (name) => editDistance(query, name.toLowerCase()))
  const minDistance = Math.min(...edits.values())
  const nearest = names.filter((name) => edits.get(name) === minDistance && minDistance <= Math.max(2, name.length / 4))
  const isPart = (name: string) => query.length >= MIN_SUBSTRING_LENGTH && name.toLowerCase().includes(query)
  return (nearest.length > 0 ? nearest : names.filter(isPart)).slice(0, MAX_SUGGESTIONS)
}

/**
 * Like `findSimilarNames`, but stricter, for lists of very short or numbered names. It does not suggest "n" for "x",
 * because they share no letter. It suggests nothing for "S9" if S1, S2 and S3 are all equally close.
 */
export function findSpellingCorrections(given: string, names: readonly string[]): string[] {
  if (given.length > MAX_NAME_LENGTH || names.includes(given)) return []
  const query = given.toLowerCase()
  const found = findSimilarNames(given, names).filter(
    (name) =>
      editDistance(query, name.toLowerCase()) < Math.min(given.length, name.length) ||
      (given.length >= MIN_SUBSTRING_LENGTH && name.toLowerCase().includes(query)),
  )
  return found.length < MAX_SUGGESTIONS ? found : []
}

export const formatSuggestions = (names: readonly string[]): string => `Did you mean ${names.join(' or ')}?`

/** Returns the Levenshtein distance: the number of characters to insert, delete or replace. */
function editDistance(a: string, b: string): number {
  let row = createArray(b.length + 1, (i) => i)
  for (let i = 1; i <= a.length; i++) {
    const above = row
    row = [i]
    for (let j = 1; j <= b.length; j++) {
      const replaced = (above[j - 1] as number) + (a[i - 1] === b[j - 1] ? 0 : 1)
      row.push(Math.min((above[j] as number) + 1, (row[j - 1] as number) + 1, replaced))
    }
  }
  return row[b.length] as number
}
