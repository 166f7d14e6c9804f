import type { ElementSize } from '../../ui/hooks/useElementSize.ts'
import type { GlyphRun, PageGlyph } from './pageGlyphs.ts'

// A glyph is visible if the picture changes at its position when the page is drawn without it. This one test finds text
// that is covered, cropped, clipped, transparent, in a hidden layer or in the color of its background.

/** A range of heights above the baseline, in font sizes. */
type Band = readonly [bottom: number, top: number]

const WHOLE_HEIGHT: Band = [-0.2, 0.8]
/** A word needs ink in both bands. Otherwise, a box hides all of it but an edge. */
const BANDS_OF_LOWERCASE: readonly Band[] = [
  [0.02, 0.22],
  [0.26, 0.46],
]
/** The share of its width that a glyph leaves to its neighbors on each side, because slanted letters reach over. */
const SIDE_MARGIN = 0.15
const MIN_FONT_SIZE_px = 5
/** The least change of a color channel, out of 255, that an audience can see. */
const MIN_CONTRAST = 20
/** A larger gap between two glyphs, in font sizes, ends a word. */
const MAX_GAP_IN_WORD = 0.15
/** Each layer is one bit of a byte. Text in further layers counts as hidden. */
const LAYERS = [0, 1, 2, 3, 4, 5, 6, 7]

/** Whether `test` holds for the index of any pixel in a band of a glyph. */
function hasPixel({ matrix, width }: PageGlyph, band: Band, size: ElementSize, test: (index: number) => boolean) {
  const [a = 0, b = 0, c = 0, d = 0, e = 0, f = 0] = matrix
  // An accent has no width of its own.
  const sides = width === 0 ? [-0.5, 0.5] : [SIDE_MARGIN * width, (1 - SIDE_MARGIN) * width]
  const xs = sides.flatMap((x) => band.map((y) => a * x + c * y + e))
  const ys = sides.flatMap((x) => band.map((y) => b * x + d * y + f))
  const [left, right] = [Math.max(0, Math.floor(Math.min(...xs))), Math.min(size.width, Math.max(...xs))]
  const [top, bottom] = [Math.max(0, Math.floor(Math.min(...ys))), Math.min(size.height, Math.max(...ys))]
  for (let y = top; y < bottom; y++) for (let x = left; x < right; x++) if (test(y * size.width + x)) return true
  return false
}

export const isInPicture = (glyph: PageGlyph, size: ElementSize): boolean =>
  BANDS_OF_LOWERCASE.every((band) => hasPixel(glyph, band, size, () => true))

const isSpace = ({ text }: PageGlyph): boolean => text.trim() === ''

/** Sorts the runs into layers within which none overlap, so that a change of a pixel has only one cause. */
function sortIntoLayers(runs: readonly GlyphRun[], size: ElementSize): GlyphRun[][] {
  const layersAtPixel = new Uint8Array(size.width * size.height)
  const layers: GlyphRun[][] = []
  for (const run of runs) {
    const visitPixels = (visit: (index: number) => void) => {
      const visitAndContinue = (index: number) => {
        visit(index)
        return false
      }
      for (const glyph of run.glyphs) if (!isSpace(glyph)) hasPixel(glyph, WHOLE_HEIGHT, size, visitAndContinue)
    }
    let taken = 0
    visitPixels((index) => {
      taken |= layersAtPixel[index] ?? 0
    })
    const layer = LAYERS.find((bit) => (taken & (1 << bit)) === 0)
    if (layer === undefined) continue
    visitPixels((index) => {
      layersAtPixel[index] = (layersAtPixel[index] ?? 0) | (1 << layer)
    })
    layers[layer] ??= []
    layers[layer].push(run)
  }
  return layers
}

function continuesWord(before: PageGlyph, glyph: PageGlyph): boolean {
  const [a = 0, b = 0, , , e = 0, f = 0] = before.matrix
  const [, , , , x = 0, y = 0] = glyph.matrix
  const gap = Math.hypot(x - (e + a * before.width), y - (f + b * before.width))
  return !isSpace(before) && !isSpace(glyph) && gap < MAX_GAP_IN_WORD * Math.hypot(a, b)
}

function splitIntoWords(glyphs: readonly PageGlyph[]): PageGlyph[][] {
  const words: PageGlyph[][] = []
  for (const [i, glyph] of glyphs.entries()) {
    const before = glyphs[i - 1]
    if (before && continuesWord(before, glyph)) words.at(-1)?.push(glyph)
    else words.push([glyph])
  }
  return words
}

export const isLetterOrDigit = ({ text }: PageGlyph): boolean => /[\p{L}\p{N}]/u.test(text)
const getFontSize_px = ({ matrix: [, , c = 0, d = 0] }: PageGlyph): number => Math.hypot(c, d)

/**
 * Returns the glyphs that can be read in the picture of a page. A word with a hidden letter is left out as a whole,
 * because the ink of a neighbor can make a letter at the edge of a box seem visible.
 *
 * @param drawWithout draws the page again without the given `showText` operations.
 */
export async function findVisibleGlyphs(
  runs: readonly GlyphRun[],
  picture: ImageData,
  drawWithout: (operations: ReadonlySet<number>) => Promise<ImageData>,
): Promise<PageGlyph[]> {
  const size = { width: picture.width, height: picture.height }
  const shown = picture.data
  const inkedBands = new Map<PageGlyph, Band[]>()
  for (const layer of sortIntoLayers(runs, size)) {
    const { data } = await drawWithout(new Set(layer.flatMap(({ operations }) => operations)))
    const differs = (at: number) => Math.abs((data[at] ?? 0) - (shown[at] ?? 0)) >= MIN_CONTRAST
    const hasChanged = (index: number) => differs(4 * index) || differs(4 * index + 1) || differs(4 * index + 2)
    for (const glyph of layer.flatMap(({ glyphs }) => glyphs)) {
      const hasInk = (band: Band) => hasPixel(glyph, band, size, hasChanged)
      if (!isSpace(glyph) && getFontSize_px(glyph) >= MIN_FONT_SIZE_px && hasInk(WHOLE_HEIGHT))
        inkedBands.set(glyph, BANDS_OF_LOWERCASE.filter(hasInk))
    }
  }
  return splitIntoWords(runs.flatMap(({ glyphs }) => glyphs)).flatMap((word) => {
    const letters = word.filter(isLetterOrDigit)
    const bands = new Set(letters.flatMap((letter) => inkedBands.get(letter) ?? []))
    const isLegible = letters.every((letter) => inkedBands.has(letter)) && bands.size === BANDS_OF_LOWERCASE.length
    return isLegible || letters.length === 0 ? word.filter((glyph) => inkedBands.has(glyph)) : []
  })
}
