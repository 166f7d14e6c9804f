import { estimateTextWidth, type FigureFont } from './fitText.ts'

/** Returns the first of the texts that fits into a width. */
export const firstTextThatFits = (
  texts: readonly string[],
  width: number,
  fontSize: number,
  font?: FigureFont,
): string | undefined => texts.find((text) => estimateTextWidth(text, fontSize, font) <= width)
