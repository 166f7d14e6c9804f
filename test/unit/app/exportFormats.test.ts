import { strFromU8, unzipSync } from 'fflate'
import { PDFDocument } from 'pdf-lib'
import { expect, test } from 'vitest'
import { encodeGif } from '../../../src/app/export/gif.ts'
import { createHandoutPdf } from '../../../src/app/export/handout.ts'
import { createSlideDeck } from '../../../src/app/export/slides.ts'

/** A PNG of one gray pixel. */
const png = Uint8Array.from(
  atob('iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAAAAAA6fptVAAAACklEQVR4nGNoAAAAggCBd81ytgAAAABJRU5ErkJggg=='),
  (letter) => letter.charCodeAt(0),
)
const picture = { png, width: 1008, height: 564 }
const title = 'a <b> & "c"'
const pages = [
  {
    claim: '58 takes 50, in place of 44.',
    question: 'Is 1 < 2 & 3?',
    notes: 'Nobody <knows> 50.\u0007',
    picture,
  },
  { claim: '<script>alert(1)</script> & 节点 → 50', question: undefined, notes: undefined, picture },
]

test('the slide deck has one slide per key step, with its claim and notes as text', async () => {
  const parts = unzipSync(await createSlideDeck(title, pages))
  const read = (name: string) => strFromU8(parts[name] as Uint8Array)
  expect(Object.keys(parts).filter((name) => /^ppt\/slides\/[^/]+\.xml$/.test(name))).toHaveLength(2)
  expect(read('ppt/slides/slide1.xml')).toContain('<a:t>58 takes 50, in place of 44.</a:t>')
  expect(read('ppt/slides/slide2.xml')).toContain('&lt;script&gt;alert(1)&lt;/script&gt; &amp; 节点 → 50</a:t>')
  expect(read('ppt/notesSlides/notesSlide1.xml')).toContain('Is 1 &lt; 2 &amp; 3? Nobody &lt;knows&gt; 50.')
  expect(read('docProps/core.xml')).toContain('a &lt;b&gt; &amp; &quot;c&quot;')
  // Every part that a relationships file refers to must exist.
  for (const name of Object.keys(parts).filter((item) => item.endsWith('.rels'))) {
    const folder = name.replace(/_rels\/[^/]+$/, '')
    for (const [, target = ''] of read(name).matchAll(/Target="([^"]+)"/g)) {
      expect(Object.keys(parts)).toContain(new URL(target, `file:///${folder}`).pathname.slice(1))
    }
  }
})

test('the handout has one page per key step, and text that PDF fonts cannot show is drawn as an image', async () => {
  const painted: string[] = []
  const file = await createHandoutPdf(title, pages, async (text) => {
    painted.push(text)
    return { png, height: 20 }
  })
  const read = await PDFDocument.load(file)
  expect(read.getPageCount()).toBe(2)
  expect(read.getTitle()).toBe(title)
  expect(painted).toEqual([pages[1]?.claim])
})

test('the GIF has one frame per image and loops forever', async () => {
  async function* frames() {
    for (const gray of [0, 128, 255]) {
      yield { data: new Uint8ClampedArray(4 * 6).fill(gray), width: 3, height: 2 } as ImageData
    }
  }
  const text = String.fromCharCode(...(await encodeGif(frames(), 3)))
  expect(text.slice(0, 10)).toBe('GIF89a\x03\0\x02\0')
  expect(text).toContain('NETSCAPE2.0')
  expect(text.split('\x21\xf9\x04')).toHaveLength(4)
})
