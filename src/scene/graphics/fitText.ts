/**
 * Approximate widths of bold characters in the UI font, as fractions of the font size. Other characters have
 * `DEFAULT_CHARACTER_WIDTH`.
 */
const CHARACTER_WIDTHS: readonly (readonly [characters: RegExp, width: number])[] = [
  [/[\p{M}\u200b-\u200f\u2066-\u2069]/u, 0],
  [/[ijlI.,:;'|!/()[\]· ]/, 0.3],
  [/[frt"*-]/, 0.42],
  [/[mw…—%@]/, 0.9],
  [/[MW]/, 1],
  [/[A-HJ-LN-VX-Z]/, 0.71],
  [/[\p{Script=Han}\p{Script=Hiragana}\p{Script=Katakana}\p{Script=Hangul}\p{Extended_Pictographic}]/u, 1.05],
]
const DEFAULT_CHARACTER_WIDTH = 0.61

const widthOf = (character: string) =>
  CHARACTER_WIDTHS.find(([pattern]) => pattern.test(character))?.[1] ?? DEFAULT_CHARACTER_WIDTH

/** Estimates the width of a text in any writing system, without measuring it in the DOM. */
export function estimateTextWidth(text: string, fontSize: number): number {
  return Array.from(text).reduce((sum, character) => sum + widthOf(character), 0) * fontSize
}

/** Truncates a text with an ellipsis so that it fits into `width`. */
export function fitText(text: string, width: number, fontSize: number): string {
  if (estimateTextWidth(text, fontSize) <= width) return text
  let remaining = width / fontSize - widthOf('…')
  let shown = ''
  for (const character of text) {
    remaining -= widthOf(character)
    if (remaining < 0 && shown !== '') break
    shown += character
  }
  return `${shown.trimEnd()}…`
}
