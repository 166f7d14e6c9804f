import { expect, test } from 'vitest'
import { explainWhyNoQrCode, formatReadableUrl } from '../../../src/app/dialogs/QrCode.tsx'

test('a link on a public server gets a QR code', () => {
  expect(explainWhyNoQrCode('https://example.org/clusterscope/#/chord/chord-join-50/7')).toBeUndefined()
})

test('a local link and a link that is too long each get a reason instead of a QR code', () => {
  const local = explainWhyNoQrCode('http://localhost:5173/#/chord/chord-join-50')
  const tooLong = explainWhyNoQrCode(`https://example.org/#/chord/~${'a'.repeat(600)}`)
  expect(new Set([undefined, local, tooLong]).size).toBe(3)
  expect(explainWhyNoQrCode('http://127.0.0.1/#/chord')).toBe(local)
  expect(explainWhyNoQrCode('file:///home/ada/player.html#/chord')).toBe(local)
  expect(explainWhyNoQrCode(undefined)).toBe(tooLong)
  expect(local).toMatchInlineSnapshot(
    `"This link works only on this computer. To show a QR code, open Clusterscope from a server that your audience can reach."`,
  )
  expect(tooLong).toMatchInlineSnapshot(
    `"This page has no link that is short enough for a QR code. Share a link or a file through your course platform instead."`,
  )
})

test('the URL beside a QR code is the whole link, or only the site if the link is too long to type', () => {
  const site = 'example.org/clusterscope/'
  expect(formatReadableUrl(`https://${site}#/chord/chord-join-50/7`)).toEqual({
    text: `${site}#/chord/chord-join-50/7`,
    isComplete: true,
  })
  expect(formatReadableUrl(`https://${site}#/chord/~${'a'.repeat(200)}`)).toEqual({ text: site, isComplete: false })
})
