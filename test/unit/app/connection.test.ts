import { afterEach, expect, test, vi } from 'vitest'
import { canLoadInAdvance, isSlowOrMetered } from '../../../src/app/offline/connection.ts'

afterEach(() => vi.unstubAllGlobals())

const controlledBy = (file) => ({ serviceWorker: { controller: { scriptURL: `https://example.org/${file}` } } })

test.each([
  ['a laptop in Chromium', { connection: { effectiveType: '4g' } }, false, [false, true]],
  ['a phone on Wi-Fi in Chromium', { connection: { type: 'wifi' } }, true, [false, true]],
  ['a phone with mobile data in Chromium', { connection: { type: 'cellular' } }, true, [true, false]],
  ['the data saver', { connection: { saveData: true }, ...controlledBy('sw.js?opened-files') }, false, [true, false]],
  ['a laptop in another browser', {}, false, [false, true]],
  ['a phone in another browser', {}, true, [true, false]],
  ['a phone that has saved the whole site', controlledBy('sw.js'), true, [true, true]],
  ['a laptop that is offline', { onLine: false }, false, [false, false]],
])('%s: whether the connection is metered, and whether code loads in advance', (_name, device, isTouch, expected) => {
  vi.stubGlobal('navigator', { onLine: true, ...device })
  vi.stubGlobal('matchMedia', () => ({ matches: isTouch }))
  expect([isSlowOrMetered(), canLoadInAdvance()]).toEqual(expected)
})
