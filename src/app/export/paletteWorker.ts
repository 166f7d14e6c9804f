import { createLargePaletteImage, type PaletteImage } from './paletteImage.ts'

export interface PaletteRequest {
  readonly bitmap: ImageBitmap
  /** Receives a `PaletteReply`. */
  readonly port: MessagePort
}

/** Undefined if the picture is too large for a canvas. */
export type PaletteReply = PaletteImage | undefined

async function convert(bitmap: ImageBitmap): Promise<PaletteReply> {
  const { width, height } = bitmap
  const context = new OffscreenCanvas(width, height).getContext('2d', { willReadFrequently: true })
  context?.drawImage(bitmap, 0, 0)
  bitmap.close()
  return context ? createLargePaletteImage(context.getImageData(0, 0, width, height)) : undefined
}

self.addEventListener(
  'message',
  ({ data: { bitmap, port } }: MessageEvent<PaletteRequest>) =>
    void convert(bitmap).then((reply) => port.postMessage(reply), reportError),
)
