import { LECTURE_SCREEN_LIMITS } from '../../../engine/lecture/keyStepSchema.ts'

/** Base64 takes 4 characters for 3 bytes, and the start of the URL takes a few more. */
const MAX_IMAGE_BYTES = (3 * LECTURE_SCREEN_LIMITS.image) / 4 - 30

/** The lengths of the longer side to try for an image that is too large. */
const SCALED_SIZES_px = [1920, 1280, 800, 500]

const toDataUrl = (file: Blob) =>
  new Promise<string>((resolve, reject) => {
    const reader = new FileReader()
    reader.onload = () => resolve(reader.result as string)
    reader.onerror = () => reject(reader.error)
    reader.readAsDataURL(file)
  })

/** Returns an image as a `data:` URL that fits in a lecture file. Throws an error with a message for the user. */
export async function readImageForLecture(file: Blob): Promise<string> {
  const image = await createImageBitmap(file).catch(() => undefined)
  if (image === undefined) throw new Error('Choose a PNG, JPEG, WebP or GIF image.')
  if (file.size <= MAX_IMAGE_BYTES && /^image\/(?:png|jpeg|webp|gif)$/.test(file.type)) return toDataUrl(file)
  for (const size of SCALED_SIZES_px) {
    const scale = Math.min(1, size / Math.max(image.width, image.height))
    const [width, height] = [Math.ceil(scale * image.width), Math.ceil(scale * image.height)]
    const canvas = Object.assign(document.createElement('canvas'), { width, height })
    const context = canvas.getContext('2d') as CanvasRenderingContext2D
    // JPEG has no transparency, and would make transparent areas black.
    context.fillStyle = 'white'
    context.fillRect(0, 0, width, height)
    context.imageSmoothingQuality = 'high'
    context.drawImage(image, 0, 0, width, height)
    const url = canvas.toDataURL('image/jpeg', 0.85)
    if (url.length <= LECTURE_SCREEN_LIMITS.image) return url
  }
  throw new Error(`Even scaled down, the image is above the limit of ${Math.round(MAX_IMAGE_BYTES / 1000)} kB.`)
}
