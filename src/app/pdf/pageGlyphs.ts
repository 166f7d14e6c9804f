import { OPS, Util } from 'pdfjs-dist/legacy/build/pdf.mjs'
import type { PdfOperation } from './commentFilter.ts'

type Matrix = readonly number[]

/** A character or ligature on a page. */
export interface PageGlyph {
  readonly text: string
  /** Maps the glyph's coordinates to pixels. Their unit is the font size, and their origin is on the baseline. */
  readonly matrix: Matrix
  /** In font sizes. */
  readonly width: number
}

/** Text whose parts each start where the previous part ends, so it can be left out only as a whole. */
export interface GlyphRun {
  /** The indexes of its `showText` operations among those of the page. */
  readonly operations: number[]
  readonly glyphs: PageGlyph[]
}

export interface PdfFont {
  readonly fontMatrix?: Matrix
  readonly vertical?: boolean
}

/** A number in the list of `showText` moves the next glyph. */
type ShownItem = number | { readonly unicode: string; readonly width: number; readonly isSpace: boolean }

const IDENTITY: Matrix = [1, 0, 0, 1, 0, 0]

/** The part of the graphics state that positions text (ISO 32000, section 9.3). */
const INITIAL_STATE = {
  transform: IDENTITY,
  lineMatrix: IDENTITY,
  textMatrix: IDENTITY,
  font: {} as PdfFont,
  size: 0,
  charSpacing: 0,
  wordSpacing: 0,
  horizontalScale: 1,
  leading: 0,
  rise: 0,
}

type TextState = typeof INITIAL_STATE

const multiply = (outer: Matrix, inner: unknown): Matrix => (inner ? Util.transform(outer, inner) : outer)

/** Positions the glyphs of one operation, and advances the text matrix (ISO 32000, section 9.4.4). */
function showText(state: TextState, items: readonly ShownItem[]): PageGlyph[] {
  const { size, horizontalScale, font } = state
  const advance = (distance: number) => {
    const [x, y] = font.vertical ? [0, distance] : [distance * horizontalScale, 0]
    state.textMatrix = multiply(state.textMatrix, [1, 0, 0, 1, x, y])
  }
  return items.flatMap((item) => {
    if (typeof item === 'number') {
      advance((-item * size) / 1000)
      return []
    }
    const width = item.width * (font.fontMatrix?.[0] ?? 0.001)
    // A vertical glyph hangs below its position.
    const [x, y] = font.vertical ? [(-width * size) / 2, -0.88 * size] : [0, state.rise]
    const matrix = multiply(multiply(state.transform, state.textMatrix), [size * horizontalScale, 0, 0, size, x, y])
    advance((font.vertical ? -size : width * size) + state.charSpacing + (item.isSpace ? state.wordSpacing : 0))
    return { text: item.unicode, matrix, width }
  })
}

/**
 * Lists the glyphs that the operations of a page draw. pdf.js's own `getTextContent` positions only whole lines, and
 * does not say which operation draws them.
 */
export function listGlyphRuns(
  operations: readonly PdfOperation[],
  pageTransform: Matrix,
  findFont: (name: string) => PdfFont,
): GlyphRun[] {
  const runs: GlyphRun[] = []
  const saved: TextState[] = []
  let state: TextState = { ...INITIAL_STATE, transform: pageTransform }
  let run: GlyphRun | undefined
  let textCount = 0
  const startLine = (matrix: Matrix) => {
    Object.assign(state, { lineMatrix: matrix, textMatrix: matrix })
    run = undefined
  }
  const moveLine = (x: number, y: number) => startLine(multiply(state.lineMatrix, [1, 0, 0, 1, x, y]))
  const setFont = ([name, size]: readonly unknown[]) => Object.assign(state, { font: findFont(String(name)), size })
  for (const { code, args } of operations) {
    const [first = 0, second = 0] = args as readonly number[]
    switch (code) {
      case OPS.save:
      case OPS.beginGroup:
        saved.push({ ...state })
        break
      case OPS.paintFormXObjectBegin:
        saved.push({ ...state })
        state.transform = multiply(state.transform, args[0])
        break
      case OPS.restore:
      case OPS.endGroup:
      case OPS.paintFormXObjectEnd:
        state = saved.pop() ?? state
        break
      case OPS.beginAnnotation:
        state = { ...INITIAL_STATE, transform: multiply(multiply(pageTransform, args[2]), args[3]) }
        break
      case OPS.transform:
        state.transform = multiply(state.transform, args)
        break
      case OPS.setGState:
        for (const [name, value] of args[0] as [string, unknown[]][]) if (name === 'Font') setFont(value)
        break
      case OPS.setFont:
        setFont(args)
        break
      case OPS.setCharSpacing:
        state.charSpacing = first
        break
      case OPS.setWordSpacing:
        state.wordSpacing = first
        break
      case OPS.setHScale:
        state.horizontalScale = first / 100
        break
      case OPS.setLeading:
        state.leading = first
        break
      case OPS.setTextRise:
        state.rise = first
        break
      case OPS.beginText:
        startLine(IDENTITY)
        break
      case OPS.setTextMatrix:
        startLine(args[0] as Matrix)
        break
      case OPS.setLeadingMoveText:
        state.leading = -second
        moveLine(first, second)
        break
      case OPS.moveText:
        moveLine(first, second)
        break
      case OPS.nextLine:
        moveLine(0, -state.leading)
        break
      case OPS.showText:
        if (run === undefined) {
          run = { operations: [], glyphs: [] }
          runs.push(run)
        }
        run.operations.push(textCount++)
        for (const glyph of showText(state, args[0] as ShownItem[])) run.glyphs.push(glyph)
    }
  }
  return runs
}
