import { type PDFDocument, PDFHexString, type PDFRef } from 'pdf-lib'
import type { PagePicture } from './pagePicture.ts'

/** Writes the compressed pixels directly. pdf-lib's own PNG support would decode them and convert them to full color. */
export function embedPicture({ context }: PDFDocument, { width, height, format, bytes, palette }: PagePicture): PDFRef {
  const colors = PDFHexString.of(Array.from(palette ?? [], (byte) => byte.toString(16).padStart(2, '0')).join(''))
  // Predictor 15 means that each row starts with a PNG filter byte.
  const rows = { Filter: 'FlateDecode', DecodeParms: { Predictor: 15, Colors: palette ? 1 : 3, Columns: width } }
  const stream = context.stream(bytes, {
    Type: 'XObject',
    Subtype: 'Image',
    Width: width,
    Height: height,
    BitsPerComponent: 8,
    ColorSpace: palette ? ['Indexed', 'DeviceRGB', palette.length / 3 - 1, colors] : 'DeviceRGB',
    Interpolate: true,
    ...(format === 'jpeg' ? { Filter: 'DCTDecode' } : rows),
  })
  return context.register(stream)
}
