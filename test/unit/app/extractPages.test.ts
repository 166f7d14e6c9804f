import { degrees, PDFArray, PDFDict, PDFDocument, PDFName } from 'pdf-lib'
import { expect, test } from 'vitest'
import { extractPages } from '../../../src/app/pdf/extractPages.ts'
import { createDeckWithSecrets, dumpPdfObjects } from '../../support/pdfFiles.ts'

const findMarkers = async (bytes: Uint8Array) => (await dumpPdfObjects(bytes)).match(/(?:SHOWN|SECRET)[\w-]*/g)?.sort()

test('only the drawings of the chosen pages remain', async () => {
  const deck = await (await createDeckWithSecrets()).save()
  expect(await findMarkers(await extractPages(deck, [1]))).toEqual(['SHOWN-first', 'SHOWN-in-form'])
  expect(await findMarkers(await extractPages(deck, [3]))).toEqual([
    'SHOWN-in-glyph',
    'SHOWN-in-mask',
    'SHOWN-in-pattern',
    'SHOWN-third',
  ])
  expect(await findMarkers(await extractPages(deck, [2]))).toEqual(['SECRET-form', 'SECRET-image', 'SECRET-text'])
})

test('pages share their fonts, and the result has no metadata and is repeatable', async () => {
  const deck = await (await createDeckWithSecrets()).save()
  const result = await extractPages(deck, [3, 1, 3])
  const dump = await dumpPdfObjects(result)
  expect(dump.match(/SHOWN-(?:first|third)/g)).toEqual(['SHOWN-third', 'SHOWN-first', 'SHOWN-third'])
  expect(dump.match(/Helvetica/g)).toHaveLength(1)
  expect(dump).not.toMatch(/Producer|Date|Annot /)
  expect(await extractPages(deck, [3, 1, 3])).toEqual(result)
})

test('a page keeps its boxes, its inherited rotation and its transparency group', async () => {
  const deck = await PDFDocument.create()
  const original = deck.addPage([400, 300])
  original.setCropBox(10, 20, 200, 100)
  original.node.set(PDFName.of('Group'), deck.context.obj({ S: 'Transparency' }))
  deck.catalog.Pages().set(PDFName.Rotate, deck.context.obj(90))
  const page = (await PDFDocument.load(await extractPages(await deck.save(), [1]))).getPage(0)
  expect(page.getSize()).toEqual({ width: 400, height: 300 })
  expect(page.getCropBox()).toEqual({ x: 10, y: 20, width: 200, height: 100 })
  expect(page.getRotation()).toEqual(degrees(90))
  expect(page.node.get(PDFName.of('Group'))?.toString()).toContain('/Transparency')
})

test.each(['OFF', 'BaseState'])('a page with a layer that %s hides is refused', async (method) => {
  const deck = await PDFDocument.create()
  const { context } = deck
  const [Hidden, Visible, Unused] = ['Hidden', 'Visible', 'SECRET'].map((Name) =>
    context.register(context.obj({ Type: 'OCG', Name })),
  )
  const D = method === 'OFF' ? { OFF: [Hidden, Unused] } : { BaseState: 'OFF', ON: [Visible] }
  deck.catalog.set(PDFName.of('OCProperties'), context.obj({ OCGs: [Hidden, Visible, Unused], D }))
  const { node } = deck.addPage()
  node.set(PDFName.Resources, context.obj({ Properties: { Hidden, Visible, Unused } }))
  node.set(PDFName.Contents, context.register(context.stream('/OC /Hidden BDC EMC /OC /Visible BDC EMC')))
  await expect(extractPages(await deck.save(), [1])).rejects.toThrow('hidden layer')
  node.set(PDFName.Contents, context.register(context.stream('/OC /Visible BDC EMC')))
  const result = await extractPages(await deck.save(), [1])
  const properties = (await PDFDocument.load(result)).catalog.lookup(PDFName.of('OCProperties'), PDFDict)
  expect(properties.lookup(PDFName.of('OCGs'), PDFArray).size()).toBe(1)
  expect(await findMarkers(result)).toBeUndefined()
})

test('a missing page, a damaged file and an encrypted file are refused', async () => {
  const deck = await createDeckWithSecrets()
  await expect(extractPages(await deck.save(), [4])).rejects.toThrow('no page 4')
  await expect(extractPages(new TextEncoder().encode('%PDF-1.7\n'), [1])).rejects.toThrow('damaged')
  deck.context.trailerInfo.Encrypt = deck.context.register(deck.context.obj({ Filter: 'Standard' }))
  await expect(extractPages(await deck.save(), [1])).rejects.toThrow('encrypted')
})
