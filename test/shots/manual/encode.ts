// Converts screenshots to WebP with the browser's own encoder, so that no image library is needed.
import type { Page } from '@playwright/test'
import type { WebpFrame } from '../../support/webp.ts'

/** The pictures ship with the offline site, so they must be small. Text is still legible at this quality. */
const QUALITY = 0.4

export async function encodeStill(encoder: Page, png: Buffer): Promise<Buffer> {
  return (await encode(encoder, png, false)).picture
}

/** Collects screenshots as the frames of an animation. A frame has only the pixels that differ from the previous frame. */
export function recordFrames(page: Page, encoder: Page) {
  const frames: WebpFrame[] = []
  let previous = Buffer.alloc(0)
  const addFrame = async (duration_ms: number) => {
    const png = await page.screenshot({ animations: 'disabled' })
    if (png.equals(previous)) frames.push({ ...frames.pop(), duration_ms })
    else frames.push({ ...(await encode(encoder, png, true)), duration_ms })
    previous = png
  }
  return { frames, addFrame }
}

async function encode(encoder: Page, png: Buffer, onlyChanges: boolean): Promise<Omit<WebpFrame, 'duration_ms'>> {
  const { base64, ...bounds } = await encoder.evaluate(
    async ({ source, quality, onlyChanges }) => {
      const image = new Image()
      image.src = source
      await image.decode()
      const { width, height } = image
      const context = new OffscreenCanvas(width, height).getContext('2d', { willReadFrequently: true })
      context.drawImage(image, 0, 0)
      const picture = context.getImageData(0, 0, width, height)
      const pixels = new Uint32Array(picture.data.buffer)
      const previous: Uint32Array | undefined = onlyChanges ? globalThis.previousPixels : undefined
      globalThis.previousPixels = pixels.slice()
      let [left, top, right, bottom] = previous ? [width, height, 2, 2] : [0, 0, width, height]
      for (let i = 0; previous && i < pixels.length; i++) {
        if (pixels[i] === previous[i]) {
          pixels[i] = 0
          continue
        }
        const [x, y] = [i % width, Math.floor(i / width)]
        // A frame of an animated WebP must start at even coordinates.
        left = Math.min(left, x & ~1)
        top = Math.min(top, y & ~1)
        right = Math.max(right, x + 1)
        bottom = Math.max(bottom, y + 1)
      }
      ;[left, top] = [Math.min(left, right - 2), Math.min(top, bottom - 2)]
      const part = new OffscreenCanvas(right - left, bottom - top)
      part.getContext('2d').putImageData(picture, -left, -top)
      const blob = await part.convertToBlob({ type: 'image/webp', quality })
      const bytes = new Uint8Array(await blob.arrayBuffer())
      const base64 = btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(''))
      return { x: left, y: top, width: part.width, height: part.height, base64 }
    },
    { source: `data:image/png;base64,${png.toString('base64')}`, quality: QUALITY, onlyChanges },
  )
  return { ...bounds, picture: Buffer.from(base64, 'base64') }
}
