import { describe, expect, test } from 'vitest'
import { repairLinkPath } from '../../../src/store/url/repairLinkPath.ts'

const packed = `eNolzDEOgCAMRuG7_DODjPYqxhiERh0E0lYXwt0lcX_va3hB3mGXkOPJCloaahDOBpocQrSrZFBDKiAkKRUON6uGg0HzKGxT4zqUqffVIT7y375_cXgeAQ`

const links = [
  ['a step', '/chord/chord-join-50/8'],
  ['a step with its event', '/chord/chord-join-50/8/xxdw2cj'],
  ['a branch', `/chord/chord-join-50/11/${packed}`],
  ['an embedded scenario', `/chord/~${packed}/3`],
  ['a page with values', '/quorum/explore/n=5&w=2&r=2&p=0.01&lost=0&show=stale'],
] as const

const corruptions: readonly (readonly [string, (path: string) => string])[] = [
  ['nothing', (path) => path],
  ...['.', ')', ').', ',', ';', '"', '”', '»', '>', ' ', '%20', '/', '//'].map(
    (end) => [`${end} at the end`, (path: string) => path + end] as const,
  ),
  ['an extra slash in the middle', (path) => path.replace('/', '//')],
  ['a missing leading slash', (path) => path.slice(1)],
  ['an encoded #', (path) => `%23${path}`],
  ['percent-encoding', encodeURIComponent],
  ['double percent-encoding', (path) => encodeURIComponent(encodeURIComponent(path))],
  ['a line break', (path) => `${path.slice(0, 12)}%0D%0A${path.slice(12)}`],
  ['a line break in a reply', (path) => `${path.slice(0, 12)}%0A%3E%20${path.slice(12)}`],
]

test('a link to a step survives the formatting characters that chat apps put around it', () => {
  expect(repairLinkPath('/chord/chord-join-50/8_')).toBe('/chord/chord-join-50/8')
  expect(repairLinkPath('/chord/chord-join-50/8*')).toBe('/chord/chord-join-50/8')
})

describe.each(links)('a link to %s', (_, path) => {
  test.each(corruptions)('survives %s', (_name, corrupt) => {
    expect(repairLinkPath(corrupt(path))).toBe(path)
  })
})
