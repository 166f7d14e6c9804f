import type { App } from './app.ts'
import { expect, test } from './fixtures.ts'
import { imageDifference, type Region } from './imageDifference.ts'

export interface Comparison {
  /** The side of the squares whose mean colors are compared, in image pixels. */
  readonly blockSize: number
  /** The largest accepted difference between two squares, from 0 to 255. */
  readonly tolerance: number
  /** By default, the whole image. */
  readonly region?: Region
}

/** Rounding differs between browsers. */
const MAX_SIZE_DIFFERENCE = 2

/** Expects an image to look like Chromium's. It captures again until the images match, because workers fill in some figures late. */
export async function expectSameImage(
  name: string,
  capture: () => Promise<[actual: Buffer, chromium: Buffer]>,
  { blockSize, tolerance, region }: Comparison,
): Promise<void> {
  let images: Buffer[] = []
  try {
    await expect(async () => {
      const pair = await capture()
      images = pair
      const { difference, x, y, sizeDifference } = imageDifference(pair, blockSize, region)
      expect(sizeDifference, `${name}: difference in size`).toBeLessThanOrEqual(MAX_SIZE_DIFFERENCE)
      expect(difference, `${name}: difference from Chromium at x ${x}, y ${y}`).toBeLessThanOrEqual(tolerance)
    }).toPass({ timeout: 60_000 })
  } catch (error) {
    for (const [index, body] of images.entries()) {
      await test.info().attach(`${name}, ${index === 0 ? 'actual' : 'Chromium'}`, { body, contentType: 'image/png' })
    }
    throw error
  }
}

/** Expects the screen of the browser under test to look like Chromium's. */
export function expectSameScreen(name: string, app: App, reference: App, comparison: Comparison): Promise<void> {
  return expectSameImage(name, () => Promise.all([app.driver.screenshot(), reference.driver.screenshot()]), comparison)
}
