import { applyPalette, GIFEncoder, quantize } from 'gifenc'

/** How long each frame is shown. The last frame stays longer before the animation loops. */
const FRAME_ms = 1000
const LAST_FRAME_ms = 3000

/** Encodes frames of equal size as an animated GIF. */
export async function encodeGif(
  frames: AsyncIterable<Pick<ImageData, 'data' | 'width' | 'height'>>,
  count: number,
): Promise<Uint8Array<ArrayBuffer>> {
  const gif = GIFEncoder()
  let written = 0
  for await (const { data, width, height } of frames) {
    const palette = quantize(data as Uint8ClampedArray, 256)
    const delay = ++written === count ? LAST_FRAME_ms : FRAME_ms
    gif.writeFrame(applyPalette(data as Uint8ClampedArray, palette), width, height, { palette, delay })
  }
  gif.finish()
  return gif.bytes()
}
