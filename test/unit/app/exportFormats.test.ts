import { strFromU8, unzipSync } from 'fflate'
import { PDFDict, PDFDocument, PDFName } from 'pdf-lib'
import { PNG } from 'pngjs'
import { expect, test } from 'vitest'
import { encodeGif } from '../../../src/app/export/gif.ts'
import { createLargePaletteImage, createPaletteImage } from '../../../src/app/export/paletteImage.ts'
import { createHandoutPdf } from '../../../src/app/export/pdf/handoutPdf.ts'
import { createSlidesPdf } from '../../../src/app/export/pdf/slidesPdf.ts'
import { splitTextRangesAtLineBreaks, wrapTextToWidth } from '../../../src/app/export/pdf/wrapText.ts'
import { wrapInPng } from '../../../src/app/export/png.ts'
import { createSlideDeck } from '../../../src/app/export/slides.ts'
import { LectureHtmlBuilder } from '../../../src/app/standalone/lectureHtml.ts'

const picture = createPaletteImage({ data: new Uint8ClampedArray(4 * 24 * 10).fill(255), width: 24, height: 10 })
const title = 'a <b> & "c"'
const MARKUP = '<script>alert(1)</script> ]]> & 节点 → 😀'
const keyStep = {
  topic: 'Chord · Joining',
  headline: 'Node 58 has a new predecessor.',
  question: 'Is 1 < 2 & 3?',
  notes: 'Nobody <knows> 50.\u0007',
  picture,
  altText: 'A "ring" <of> nodes',
}
const screens = [
  { topic: title, headline: 'Chord', summary: 'A ring.' },
  keyStep,
  { topic: '', headline: MARKUP, picture },
]
const rasterizeText = (text: string) => ({ lines: [text], image: picture })

test('the slide deck has one slide per screen, with its text and our metadata', { tags: ['slow'] }, async () => {
  const parts = unzipSync(await createSlideDeck(title, screens))
  const read = (name: string) => strFromU8(parts[name] as Uint8Array)
  expect(Object.keys(parts).filter((name) => /^ppt\/slides\/[^/]+\.xml$/.test(name))).toHaveLength(3)
  expect(read('ppt/slides/slide1.xml')).toContain('<a:t>A ring.</a:t>')
  expect(read('ppt/slides/slide2.xml')).toContain(`<a:t>${keyStep.headline}</a:t>`)
  expect(read('ppt/slides/slide2.xml')).toContain('descr="A &quot;ring&quot; &lt;of&gt; nodes"')
  expect(read('ppt/slides/slide3.xml')).toContain('&lt;script&gt;alert(1)&lt;/script&gt; ]]&gt; &amp; 节点 → 😀</a:t>')
  expect(read('ppt/notesSlides/notesSlide2.xml')).toContain('Is 1 &lt; 2 &amp; 3? Nobody &lt;knows&gt; 50.</a:t>')
  expect(read('docProps/core.xml')).toContain('a &lt;b&gt; &amp; &quot;c&quot;')
  expect(read('docProps/app.xml')).toContain('<Application>Clusterscope</Application>')
  expect(Object.keys(parts).filter((name) => /PptxGenJS/i.test(read(name)))).toEqual([])
  const listed = Array.from(read('[Content_Types].xml').matchAll(/PartName="\/([^"]*)"/g), ([, name]) => name)
  expect(listed).toContain('ppt/slideMasters/slideMaster1.xml')
  expect(listed.filter((name) => !(name in parts))).toEqual([])
  // Every part that a relationships file refers to must exist.
  for (const name of Object.keys(parts).filter((item) => item.endsWith('.rels'))) {
    const folder = name.replace(/_rels\/[^/]+$/, '')
    for (const [, target = ''] of read(name).matchAll(/Target="([^"]+)"/g)) {
      expect(Object.keys(parts)).toContain(new URL(target, `file:///${folder}`).pathname.slice(1))
    }
  }
})

test('the PDF slides have one page per screen, with notes, alt text and our metadata', { tags: ['slow'] }, async () => {
  const painted: string[] = []
  const file = await createSlidesPdf(title, screens, (text) => {
    painted.push(text)
    return rasterizeText(text)
  })
  const read = await PDFDocument.load(file, { updateMetadata: false })
  expect(read.getPageCount()).toBe(3)
  expect(read.getTitle()).toBe(title)
  expect([read.getAuthor(), read.getCreator(), read.getProducer()]).toEqual(Array(3).fill('Clusterscope'))
  const dictionaries = read.context
    .enumerateIndirectObjects()
    .map(([, object]) => object)
    .filter((object) => object instanceof PDFDict)
  const textsOf = (key: string) => dictionaries.flatMap((entries) => entries.get(PDFName.of(key))?.decodeText?.() ?? [])
  expect(textsOf('Contents')).toEqual(['Is 1 < 2 & 3? Nobody <knows> 50.'])
  expect(textsOf('Alt')).toEqual([keyStep.altText, MARKUP])
  // Only text that the standard PDF fonts cannot show is drawn as an image.
  expect(painted).toEqual([MARKUP])
})

test('the handout puts two screens on a page, or one if its notes are long', { tags: ['slow'] }, async () => {
  const countPages = async (screen) =>
    (
      await PDFDocument.load(await createHandoutPdf(title, [screens[0], ...Array(6).fill(screen)], rasterizeText))
    ).getPageCount()
  expect(await countPages(keyStep)).toBe(3)
  expect(await countPages({ ...keyStep, notes: 'word\n'.repeat(400) })).toBe(6)
})

test('text wraps at spaces, and inside a word only if the word is wider than a line', () => {
  const wrap = (text: string) => wrapTextToWidth(text, 6, (part) => part.length)
  expect(wrap('ab cde fgh\ni')).toEqual(['ab cde', 'fgh', 'i'])
  expect(wrap('abcde😀fg')).toEqual(['abcde', '😀fg'])
})

test('a highlight that crosses a line break is split', () => {
  expect(splitTextRangesAtLineBreaks('ab ab cd ef', ['ab ab', 'cd', 'ef'], [[3, 7]])).toEqual([
    { row: 0, start: 3, end: 5 },
    { row: 1, start: 0, end: 1 },
  ])
})

test('a palette PNG keeps the fills exact, and a rare color among many shades of gray', () => {
  const grays = Array.from({ length: 256 }, (_, gray) => Array(2).fill([gray, gray, gray, 255])).flat()
  const fills = [...Array(20).fill([245, 246, 248, 255]), ...Array(20).fill([255, 255, 255, 255])]
  const data = Uint8ClampedArray.from([...fills, [200, 30, 40, 255], ...grays].flat())
  const decoded = PNG.sync.read(Buffer.from(wrapInPng(createPaletteImage({ data, width: 79, height: 7 }))))
  expect([...decoded.data.subarray(0, 4 * 41)]).toEqual([...data.subarray(0, 4 * 41)])
  expect(Math.max(...data.map((value, i) => Math.abs(value - decoded.data[i])))).toBeLessThan(8)
})

test('the browser’s compression gives the same palette image', async () => {
  const pixels = {
    data: Uint8ClampedArray.from({ length: 4 * 60 }, (_, i) => (i % 4 === 3 ? 255 : (i >> 4) * 17)),
    width: 10,
    height: 6,
  }
  const decoded = PNG.sync.read(Buffer.from(wrapInPng(await createLargePaletteImage(pixels))))
  expect([...decoded.data]).toEqual([...pixels.data])
})

test("a lecture's HTML file has each font once, and user text cannot end its script or title", () => {
  const builder = new LectureHtmlBuilder()
  const font = '@font-face{font-family:"Test"}'
  const text = `</script></title><!-- $& ${MARKUP}\u2028\u0000`
  const slides = [1, 2].map(() => ({
    topic: '',
    headline: text,
    picture: builder.extractStyles(`<svg><style>${font}</style></svg>`),
  }))
  const html = builder.build(text, slides)
  expect(html.split(font)).toHaveLength(2)
  expect(html.match(/<\/(?:script|title)>/g)).toEqual(['</title>', '</script>', '</script>', '</script>'])
  expect(JSON.parse(/id="screens">([^<]*)/.exec(html)[1])).toEqual(
    slides.map((slide, i) => ({ ...slide, number: i + 1 })),
  )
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
