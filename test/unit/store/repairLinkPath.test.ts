import { describe, expect, test } from 'vitest'
import { parseLink } from '../../../src/store/url/link.ts'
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
  ['percent-encoding', encodeURIComponent],
  ['an encoded tilde', (path) => path.replace('~', '%7E')],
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

test.each([
  'chord/chord-join-50/8',
  '//chord/chord-join-50/8',
  '/chord//chord-join-50/8',
  '/chord/chord-join-50//8',
  '/chord/chord-%0D%0Ajoin-50/8',
  '/chord/chord-join-50/1%0A%3E%202',
  '/chord/chord-join-50%/8',
  '%252Fchord%252Fchord-join-50%252F8',
  `/chord/chord-join-50/11/${packed.slice(0, 70)}=${packed.slice(70)}`,
])('any other damage is reported, with the advice to copy the link again: %s', (path) => {
  expect(parseLink(repairLinkPath(path)).problem.lines.at(-1)).toContain('Copy the link again')
})
