import { groupNestedItems } from './nestedList.ts'
import { findTextLayout, type ScreenText, type TextArea } from './screenTextLayout.ts'

/**
 * Divides a text among screens, in order. A paragraph, a program, or an item with its nested items is divided only if
 * it is too long for a screen of its own. The choices of a question always stay together.
 */
export function splitScreenText(whole: ScreenText, area: TextArea): ScreenText[] {
  const screens: ScreenText[] = []
  const fits = (text: ScreenText) => findTextLayout(withoutFinalLineBreaks(text), area) !== undefined
  function add(text: ScreenText): void {
    const last = screens.at(-1)
    const joined = last && joinTexts(last, text)
    if (joined && fits(joined)) return void screens.splice(-1, 1, joined)
    const pieces = fits(text) ? [] : divideText(text)
    if (pieces.length < 2) screens.push(text)
    else for (const piece of pieces) add(piece)
  }
  add(whole)
  return screens.length === 1 ? [whole] : screens.map(withoutFinalLineBreaks)
}

/** Divides a text at its most important boundaries. The code stays with the choices that ask about it, if it can. */
function divideText({ paragraph, list = [], ...rest }: ScreenText): ScreenText[] {
  const { code, image, ...activity } = rest
  const groups = groupNestedItems(list)
  const prose: ScreenText[] = [...(paragraph ? [{ paragraph }] : []), ...groups.map((group) => ({ list: group }))]
  const others: ScreenText[] = [
    ...(code ? [{ code }] : []),
    ...(image ? [{ image }] : []),
    ...(activity.choices || activity.hasTask ? [activity] : []),
  ]
  if (prose.length + others.length > 1)
    return prose.length === 0 ? others : others.length === 0 ? prose : [...prose, rest]
  if (paragraph) return divideString(paragraph).map((piece) => ({ paragraph: piece }))
  if (code) return divideString(code).map((piece) => ({ code: piece }))
  return list.map((item) => ({ list: [item] }))
}

/** Lines, words and characters. A formula counts as one word. Each piece keeps the white space that follows it. */
const PIECE_PATTERNS = [/[^\n]*\n|[^\n]+/g, /(?:\$\$?[^$]+\$|\S)+\s*|\s+/g, /\$\$?[^$]{1,200}\$\$?|.\p{M}*\n?/gsu]

const divideString = (text: string): string[] =>
  PIECE_PATTERNS.map((pattern) => [...(text.match(pattern) ?? [])]).find((pieces) => pieces.length > 1) ?? [text]

const joinTexts = (a: ScreenText, b: ScreenText): ScreenText => ({
  ...a,
  ...b,
  ...(a.paragraph && b.paragraph && { paragraph: a.paragraph + b.paragraph }),
  ...(a.list && b.list && { list: [...a.list, ...b.list] }),
  ...(a.code && b.code && { code: a.code + b.code }),
})

const withoutFinalLineBreaks = (text: ScreenText): ScreenText => ({
  ...text,
  ...(text.paragraph && { paragraph: text.paragraph.trimEnd() }),
  ...(text.code && { code: text.code.trimEnd() }),
})
