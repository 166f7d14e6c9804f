import { PDFDocument, rgb, StandardFonts } from 'pdf-lib'

/** The title and the bullets of a slide. */
export type Slide = readonly [title: string, ...bullets: string[]]

export const CHORD_SLIDES: readonly Slide[] = [
  ['Chord', 'Week 5'],
  ['Finger tables', 'Finger i points to the successor of n + 2^(i-1)', 'A table has m entries'],
  ['Solutions', 'The secret answer is forty-two'],
  ['Joining the ring', 'A new node asks for its successor', 'Stabilize and notify repair the pointers'],
  ['Office hours', 'Tuesdays in room B12'],
]

/** Creates a 16:9 PDF. Each page has a blue band at the top, and a footer with its number. */
export async function createDeck(slides: readonly Slide[]): Promise<Buffer> {
  const file = await PDFDocument.create()
  const font = await file.embedFont(StandardFonts.Helvetica)
  for (const [i, [title, ...bullets]] of slides.entries()) {
    const page = file.addPage([960, 540])
    page.drawRectangle({ x: 0, y: 500, width: 960, height: 40, color: rgb(0, 0, 1) })
    page.drawText(title, { font, x: 40, y: 440, size: 40 })
    for (const [j, bullet] of bullets.entries()) page.drawText(bullet, { font, x: 40, y: 380 - 40 * j, size: 24 })
    page.drawText(`Distributed Systems, page ${i + 1}`, { font, x: 40, y: 20, size: 12 })
  }
  return Buffer.from(await file.save())
}
