/**
 * The path of a link as it was written, whatever mail and chat made of it: percent-encoding, also twice, line breaks
 * and quotation marks of a reply in the middle; at the end a full stop or a bracket of the sentence around it, or the
 * signs with which chats mark words.
 */
export function mendPath(found: string): string {
  const path = decoded(found)
    .replaceAll('&amp;', '&')
    // What wraps, hides or escapes; of it a path has nothing itself.
    .replace(/=?[\s\u00ad\u200b-\u200d\u2060\ufeff>\\]+/g, '')
    .replace(/^[^\w~]*/, '/')
    .replace(/\/{2,}/g, '/')
    .replace(/[^\w~=+-]+$/, '')
    .replace(/(\/\d+)[_-]+$/, '$1')
  return path === '' ? '/' : path.split('/').map(withoutSoftBreaks).join('/')
}

/** Twice at most: by the program that sent it, and by the one that showed it. */
function decoded(text: string): string {
  let path = text
  for (let i = 0; i < 3 && /%[0-9a-f]{2}/i.test(path); i++) {
    try {
      path = decodeURIComponent(path)
    } catch {
      // A lone percent sign, or half a character: what can be read is.
      path = path.replace(/%([2-7][0-9a-f])/gi, (_, code: string) => String.fromCharCode(Number.parseInt(code, 16)))
      break
    }
  }
  return path
}

/** Mail marks a line that goes on with an equals sign, and the browser drops the break after it. */
function withoutSoftBreaks(part: string): string {
  return /^[~e][\w=-]{60,}$/.test(part) ? part.replaceAll('=', '') : part
}
