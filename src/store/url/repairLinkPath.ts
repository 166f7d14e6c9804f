/** Undoes the percent-encoding of an email or chat program, and removes the punctuation of the sentence after the link. */
export function repairLinkPath(found: string): string {
  const path = percentDecode(found)
  // A regular expression that is anchored only at the end takes quadratic time, and links are untrusted.
  const end = path.split('').findLastIndex((character) => /[\w~=+-]/.test(character))
  return path.slice(0, end + 1).replace(/(\/\d+)[_-]+$/, '$1') || '/'
}

function percentDecode(path: string): string {
  try {
    return decodeURIComponent(path)
  } catch {
    // The path keeps its incomplete escape, so its parser reports the damage.
    return path
  }
}
