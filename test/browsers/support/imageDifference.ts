import { PNG } from 'pngjs'

export interface Region {
  readonly x: number
  readonly y: number
  readonly width: number
  readonly height: number
}

function meanColor(image: PNG, left: number, top: number, size: number): number[] {
  let [red, green, blue] = [0, 0, 0]
  for (let y = top; y < top + size; y++) {
    for (let x = left; x < left + size; x++) {
      const offset = 4 * (y * image.width + x)
      red += image.data[offset] ?? 0
      green += image.data[offset + 1] ?? 0
      blue += image.data[offset + 2] ?? 0
    }
  }
  return [red, green, blue].map((sum) => sum / size ** 2)
}

/**
 * Returns the largest difference, from 0 to 255, between the mean colors of two PNG files in any square of `blockSize`
 * pixels. Averaging hides anti-aliasing and one-pixel shifts, but not a shape that is missing, misplaced or faded.
 */
export function imageDifference(files: readonly [Buffer, Buffer], blockSize: number, region?: Region) {
  const [first, second] = [PNG.sync.read(files[0]), PNG.sync.read(files[1])]
  const area = region ?? { x: 0, y: 0, width: first.width, height: first.height }
  const right = Math.min(area.x + area.width, first.width, second.width)
  const bottom = Math.min(area.y + area.height, first.height, second.height)
  let largest = { difference: 0, x: 0, y: 0 }
  // Blocks overlap by half, so that a small shape falls inside at least one.
  for (let y = Math.max(0, Math.ceil(area.y)); y + blockSize <= bottom; y += blockSize / 2) {
    for (let x = Math.max(0, Math.ceil(area.x)); x + blockSize <= right; x += blockSize / 2) {
      const other = meanColor(second, x, y, blockSize)
      const channels = meanColor(first, x, y, blockSize).map((value, i) => Math.abs(value - (other[i] ?? 0)))
      const difference = Math.max(...channels)
      if (difference > largest.difference) largest = { difference, x, y }
    }
  }
  const sizeDifference = Math.max(Math.abs(first.width - second.width), Math.abs(first.height - second.height))
  return { ...largest, sizeDifference }
}
