import { adviseOnBlockedCode } from '../../store/worker/adviseOnBlockedCode.ts'
import type { PaletteImage } from './paletteImage.ts'
import type { PaletteReply, PaletteRequest } from './paletteWorker.ts'
import { type SvgImage, scaleForSlide, withDecodedSvg } from './stageImage.ts'

/** Like `rasterizeForSlide`, for many pictures. A worker compresses each, while the page draws the next. */
export async function withSlideRasterizer<Result>(
  work: (rasterize: (picture: SvgImage) => Promise<PaletteImage>) => Promise<Result>,
): Promise<Result> {
  const worker = new Worker(new URL('./paletteWorker.ts', import.meta.url), { type: 'module' })
  const failure = new Promise<never>((_, reject) =>
    worker.addEventListener('error', (event) => {
      event.preventDefault()
      reject(new Error(event.message || `the pictures could not be compressed. ${adviseOnBlockedCode()}.`))
    }),
  )
  failure.catch(() => undefined)

  async function rasterize(picture: SvgImage): Promise<PaletteImage> {
    const bitmap = await withDecodedSvg(picture, scaleForSlide(picture), (image) => createImageBitmap(image))
    const { port1, port2 } = new MessageChannel()
    const reply = new Promise<PaletteReply>((resolve) => {
      port1.onmessage = ({ data }) => resolve(data)
    })
    worker.postMessage({ bitmap, port: port2 } satisfies PaletteRequest, [bitmap, port2])
    const image = await Promise.race([reply, failure]).finally(() => port1.close())
    if (image === undefined) throw new Error('the image is too large for this browser.')
    return image
  }

  return work(rasterize).finally(() => worker.terminate())
}
