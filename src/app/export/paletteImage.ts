import { zlibSync } from 'fflate'
import { addToCount } from '../../engine/text/collections.ts'
import { sumOverItems } from '../../protocols/collections.ts'

/**
 * An image with at most 256 colors. A figure has few colors, so it looks the same as in full color and takes about a
 * third of the space.
 */
export interface PaletteImage {
  readonly width: number
  readonly height: number
  /** The red, green and blue value of each color. */
  readonly palette: Uint8Array
  /** The rows of color indexes, compressed as in a PNG file. A PDF file can hold them unchanged. */
  readonly compressedRows: Uint8Array
}

const MAX_COLORS = 256
/**
 * This many of the most frequent colors always get their own palette entry, even if they are similar to each other.
 * They are the fill colors of the shapes, so they must be exact.
 */
const EXACT_COLORS = 48
/**
 * A rarer color is added to the palette only if its squared RGB distance from every palette color is at least this
 * large. Otherwise the many grays of antialiased text would fill the palette.
 */
const MIN_COLOR_DISTANCE = 150

type Pixels = Pick<ImageData, 'data' | 'width' | 'height'>

/** Converts opaque RGBA pixels to a palette image. */
export function createPaletteImage(pixels: Pixels): PaletteImage {
  const { rows, ...image } = indexColors(pixels)
  return { ...image, compressedRows: zlibSync(rows) }
}

/** Like `createPaletteImage`, with the browser's own compression, which is several times as fast. */
export async function createLargePaletteImage(pixels: Pixels, counts = countColors(pixels)): Promise<PaletteImage> {
  const { rows, ...image } = indexColors(pixels, counts)
  return { ...image, compressedRows: await compressRows(rows) }
}

export const compressRows = (rows: Uint8Array<ArrayBuffer>): Promise<Uint8Array> =>
  new Response(new Response(rows).body?.pipeThrough(new CompressionStream('deflate'))).bytes()

/** Text in a few colors has about 1,000 shades at its edges. A photograph has far more. */
const MAX_SHADES = 10_000
/** A gradient covers more of a page than the edges of its text do. */
const MAX_SHARE_OF_CHANGED_PIXELS = 0.02

/** Returns undefined if a palette would visibly change the image, as it does with a photograph or a gradient. */
export async function createFaithfulPaletteImage(pixels: Pixels): Promise<PaletteImage | undefined> {
  const counts = countColors(pixels, MAX_SHADES + 1)
  if (counts.size > MAX_SHADES) return undefined
  const colors = choosePalette(counts)
  const changedShare = 1 - sumOverItems(colors, (color) => counts.get(color) ?? 0) / (pixels.width * pixels.height)
  const isFaithful = colors.length < MAX_COLORS && changedShare <= MAX_SHARE_OF_CHANGED_PIXELS
  return isFaithful ? createLargePaletteImage(pixels, counts) : undefined
}

/** Signed values of opaque pixels are small integers, which JavaScript engines compare and hash quickly. */
const toIntegers = ({ data, width, height }: Pixels) => new Int32Array(data.buffer, data.byteOffset, width * height)

/** Counts the pixels of each color, and stops when it has found `maxColors` colors. */
function countColors(image: Pixels, maxColors = Number.POSITIVE_INFINITY): Map<number, number> {
  const counts = new Map<number, number>()
  forEachRun(toIntegers(image), image.width, (color, start, end) => {
    if (counts.size < maxColors) addToCount(counts, color, end - start)
  })
  return counts
}

function indexColors(image: Pixels, counts = countColors(image)) {
  const { width, height } = image
  const pixels = toIntegers(image)
  const colors = choosePalette(counts)
  const indexOf = new Map(Array.from(counts.keys(), (color) => [color, findNearestColor(colors, color)]))
  // Each row starts with a byte for its PNG filter. Zero means no filter.
  const rows = new Uint8Array((width + 1) * height)
  forEachRun(pixels, width, (color, start, end, y) => rows.fill(indexOf.get(color) ?? 0, start + y + 1, end + y + 1))
  const palette = Uint8Array.from(colors.flatMap((color) => [color & 255, (color >> 8) & 255, (color >> 16) & 255]))
  return { width, height, palette, rows }
}

/** Calls `visit` for each run of equal pixels within a row. */
function forEachRun(
  pixels: Int32Array,
  width: number,
  visit: (color: number, start: number, end: number, y: number) => void,
): void {
  for (let y = 0, end = 0; end < pixels.length; y++) {
    for (const rowEnd = end + width; end < rowEnd;) {
      const start = end
      const color = pixels[start] ?? 0
      while (end < rowEnd && pixels[end] === color) end++
      visit(color, start, end, y)
    }
  }
}

function choosePalette(counts: ReadonlyMap<number, number>): number[] {
  const colors: number[] = []
  for (const [color] of [...counts].sort((a, b) => b[1] - a[1])) {
    if (colors.length < EXACT_COLORS || colors.every((known) => colorDistance(known, color) >= MIN_COLOR_DISTANCE))
      colors.push(color)
    if (colors.length === MAX_COLORS) break
  }
  return colors
}

function findNearestColor(colors: readonly number[], color: number): number {
  let [nearest, nearestDistance] = [0, Number.POSITIVE_INFINITY]
  for (let i = 0; i < colors.length; i++) {
    const distance = colorDistance(colors[i] ?? 0, color)
    if (distance >= nearestDistance) continue
    nearest = i
    nearestDistance = distance
  }
  return nearest
}

const colorDistance = (a: number, b: number): number =>
  ((a & 255) - (b & 255)) ** 2 +
  (((a >> 8) & 255) - ((b >> 8) & 255)) ** 2 +
  (((a >> 16) & 255) - ((b >> 16) & 255)) ** 2
