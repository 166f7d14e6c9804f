/**
 * Maps a width to the characters that have this width, in hundredths of the font size. The widths were measured in
 * `public/fonts/inter-variable.woff2` at weight 600 with tabular digits. Regular text is about 3% narrower. Kerning is
 * ignored.
 */
const UI_CHARACTERS_BY_WIDTH = {
  27: 'ijlI \u00a0,.:;',
  32: "!·'’",
  35: '`t|',
  39: '/\\()[]{}fr',
  48: '_^–',
  54: '"?s“”',
  57: 'Lkxz',
  59: 'JcFevy',
  61: 'Ehnou',
  62: 'abdgpq',
  65: '0123456789#$&*+-<=>~×≥≤−BPRSTZ',
  72: 'ADKVXY',
  75: 'CGHNOQU',
  84: 'w✕',
  90: 'mM✓',
  96: '…→←',
  101: 'W%@—',
}
const UI_WIDTHS = new Map(
  Object.entries(UI_CHARACTERS_BY_WIDTH).flatMap(([width, characters]) =>
    Array.from(characters, (character) => [character, Number(width)] as const),
  ),
)
/**
 * In hundredths of the font size, the width of each character of the monospace font. It is also the estimate for a
 * letter that `UI_CHARACTERS_BY_WIDTH` does not list.
 */
const DEFAULT_WIDTH = 60
const ZERO_WIDTH = /[\p{M}\u200b-\u200f\u2066-\u2069]/u
const FULL_WIDTH = /[\p{Script=Han}\p{Script=Hiragana}\p{Script=Katakana}\p{Script=Hangul}\p{Extended_Pictographic}]/u

/** Returns the width of a character in Inter (`ui`) or JetBrains Mono (`code`), in hundredths of the font size. */
export function characterWidth(character: string, font: 'ui' | 'code'): number {
  const listed = UI_WIDTHS.get(character)
  if (listed !== undefined) return font === 'ui' ? listed : DEFAULT_WIDTH
  return ZERO_WIDTH.test(character) ? 0 : FULL_WIDTH.test(character) ? 105 : DEFAULT_WIDTH
}
