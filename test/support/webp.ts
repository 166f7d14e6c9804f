/** One frame of an animation and its position on the canvas. Both coordinates must be even. */
export interface WebpFrame {
  readonly x: number
  readonly y: number
  readonly width: number
  readonly height: number
  readonly duration_ms: number
  /** The frame's image, as a complete WebP file. */
  readonly picture: Buffer
}

/** Combines frames into one animated WebP that loops forever (developers.google.com/speed/webp/docs/riff_container). */
export function animatedWebp(width: number, height: number, frames: readonly WebpFrame[]): Buffer {
  const head = Buffer.alloc(10)
  // Sets the flags for animation and transparency, so that earlier frames show through later ones.
  head.writeUInt8(0b10010, 0)
  head.writeUIntLE(width - 1, 4, 3)
  head.writeUIntLE(height - 1, 7, 3)
  const pictures = frames.map((frame) => {
    const frameHeader = Buffer.alloc(16)
    frameHeader.writeUIntLE(frame.x / 2, 0, 3)
    frameHeader.writeUIntLE(frame.y / 2, 3, 3)
    frameHeader.writeUIntLE(frame.width - 1, 6, 3)
    frameHeader.writeUIntLE(frame.height - 1, 9, 3)
    frameHeader.writeUIntLE(frame.duration_ms, 12, 3)
    return chunk('ANMF', Buffer.concat([frameHeader, imageIn(frame.picture)]))
  })
  const content = [Buffer.from('WEBP'), chunk('VP8X', head), chunk('ANIM', Buffer.alloc(6)), ...pictures]
  return chunk('RIFF', Buffer.concat(content))
}

function chunk(name: string, content: Buffer): Buffer {
  const size = Buffer.alloc(4)
  size.writeUInt32LE(content.length)
  return Buffer.concat([Buffer.from(name), size, content, Buffer.alloc(content.length % 2)])
}

/** Returns the chunks of a WebP file that hold its color and alpha data. */
function imageIn(file: Buffer): Buffer {
  const chunks: Buffer[] = []
  for (let at = 12; at < file.length;) {
    const size = 8 + file.readUInt32LE(at + 4)
    const end = at + size + (size % 2)
    if (['ALPH', 'VP8 ', 'VP8L'].includes(file.toString('latin1', at, at + 4))) {
      chunks.push(file.subarray(at, end))
    }
    at = end
  }
  return Buffer.concat(chunks)
}
