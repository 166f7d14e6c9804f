import type { PaletteImage } from './paletteImage.ts'

const PNG_SIGNATURE = [0x89, 0x50, 0x4e, 0x47, 0x0d, 0x0a, 0x1a, 0x0a]
/** 8 bits per value, the type of color, and the default compression, filtering and row order. */
const PNG_FORMATS = { palette: [8, 3, 0, 0, 0], rgb: [8, 2, 0, 0, 0] } as const

/** Without a palette, the rows hold RGB values. */
type CompressedImage = Omit<PaletteImage, 'palette'> & Partial<PaletteImage>

/** Wraps compressed rows in a PNG file. */
export function wrapInPng({ width, height, palette, compressedRows }: CompressedImage): Uint8Array {
  return Uint8Array.from([
    ...PNG_SIGNATURE,
    ...pngChunk('IHDR', [
      ...bigEndianBytes(width),
      ...bigEndianBytes(height),
      ...PNG_FORMATS[palette ? 'palette' : 'rgb'],
    ]),
    ...(palette ? pngChunk('PLTE', palette) : []),
    ...pngChunk('IDAT', compressedRows),
    ...pngChunk('IEND', []),
  ])
}

const bigEndianBytes = (value: number): number[] => [24, 16, 8, 0].map((shift) => (value >>> shift) & 255)

function pngChunk(type: string, data: Uint8Array | readonly number[]): number[] {
  const body = [...new TextEncoder().encode(type), ...data]
  let crc = -1
  for (const byte of body) {
    crc ^= byte
    for (let bit = 0; bit < 8; bit++) crc = (crc >>> 1) ^ (crc & 1 ? 0xedb88320 : 0)
  }
  return [...bigEndianBytes(data.length), ...body, ...bigEndianBytes(~crc)]
}
