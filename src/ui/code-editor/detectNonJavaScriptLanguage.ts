/** Lines that are typical of a language and are not valid or not plausible in JavaScript. */
const TYPICAL_LINES = {
  Python: [
    /^#!.*python/,
    /^def \w+ ?\(.*\).*:/,
    /^import [a-z_]+(, ?[a-z_]+)*$/,
    /^from [\w.]+ import /,
    /^for [\w, ]+ in .+:$/,
    /^lambda [\w, ]*:/,
  ],
  Java: [/^import (java|org)\./, /^(public|private|protected) (static |final )*(class|void) /],
  'C or C++': [/^#include ?[<"]/, /^int main ?\(/],
  'a shell or awk script': [/^#!.*(sh|awk)\b/, /^(g?awk|sed|tr|cut|sort|uniq|grep) (-[a-zA-Z]|['"])/, /^while read /],
} as const

export type NonJavaScriptLanguage = keyof typeof TYPICAL_LINES

/** Longer lines are shortened, so that a pasted data file cannot make the regular expressions slow. */
const MAX_LINE_LENGTH = 200

/** Returns the language of code that was pasted into a JavaScript editor, or undefined if it may be JavaScript. */
export function detectNonJavaScriptLanguage(code: string): NonJavaScriptLanguage | undefined {
  // A student may keep the original program in a block comment while translating it.
  const lines = code
    .replace(/^[ \t]*\/\*[\s\S]*?(\*\/|(?![\s\S]))/gm, '')
    .split('\n')
    .map((line) => line.trim().slice(0, MAX_LINE_LENGTH))
  return (Object.keys(TYPICAL_LINES) as NonJavaScriptLanguage[]).find((language) =>
    TYPICAL_LINES[language].some((pattern) => lines.some((line) => pattern.test(line))),
  )
}
