import type { TextRasterizer } from './handout.ts'

/** Renders text on a canvas, which can use any font installed on this computer. */
export const rasterizeText: TextRasterizer = async (text, size, width) => {
  const canvas = document.createElement('canvas')
  const context = canvas.getContext('2d')
  if (context === null) throw new Error('this browser cannot draw text on a canvas.')
  const font = `${3 * size}px "Source Serif 4", Georgia, serif`
  context.font = font
  const lines = ['']
  // Chinese, Japanese and Thai have no spaces between words, so allow a line break after any of their characters.
  for (const part of text.split(/(?<=\s|\p{Script=Han}|\p{Script=Hiragana}|\p{Script=Katakana}|\p{Script=Thai})/u)) {
    const longer = `${lines.at(-1)}${part}`
    if (lines.at(-1) === '' || context.measureText(longer).width <= 3 * width) lines[lines.length - 1] = longer
    else lines.push(part)
  }
  const height = 1.35 * size * lines.length
  canvas.width = 3 * width
  canvas.height = Math.ceil(3 * height)
  context.font = font
  lines.forEach((line, i) => {
    context.fillText(line, 0, 3 * size * (1 + 1.35 * i))
  })
  const blob = await new Promise<Blob | null>((done) => canvas.toBlob(done))
  return { png: new Uint8Array((await blob?.arrayBuffer()) ?? []), height }
}
