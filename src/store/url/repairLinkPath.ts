/**
 * Repairs a link path that an email or chat program has altered. Undoes single or double percent-encoding, removes line
 * breaks and reply quoting, and strips trailing punctuation, brackets and chat formatting characters.
 */
export function repairLinkPath(found: string): string {
  const path = percentDecode(found)
    .replaceAll('&amp;', '&')
    // Remove whitespace, invisible characters, reply quoting and escapes. A valid path contains none of these.
    .replace(/=?[\s\u00ad\u200b-\u200d\u2060\ufeff>\\]+/g, '')
    .replace(/^[^\w~]*/, '/')
    .replace(/\/{2,}/g, '/')
    .replace(/[^\w~=+-]+$/, '')
    .replace(/(\/\d+)[_-]+$/, '$1')
  return path === '' ? '/' : path.split('/').map(withoutSoftBreaks).join('/')
}

/** Undoes repeated percent-encoding. Both the sending program and the displaying program may have encoded the link. */
function percentDecode(text: string): string {
  let path = text
  for (let i = 0; i < 3 && /%[0-9a-f]{2}/i.test(path); i++) {
    try {
      path = decodeURIComponent(path)
    } catch {
      // The path has a lone percent sign or an incomplete character. Decode only the ASCII escapes.
      path = path.replace(/%([2-7][0-9a-f])/gi, (_, code: string) => String.fromCharCode(Number.parseInt(code, 16)))
      break
    }
  }
  return path
}

/**
 * Removes the "=" that an email program adds where it wraps a long line (quoted-printable encoding). The browser
 * removes the line break but keeps the "=".
 */
function withoutSoftBreaks(part: string): string {
  return /^[~e][\w=-]{60,}$/.test(part) ? part.replaceAll('=', '') : part
}
