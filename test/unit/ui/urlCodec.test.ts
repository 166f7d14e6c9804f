import { expect, test } from 'vitest'
import { createUrlCodecFromFields, urlChoiceField } from '../../../src/engine/text/urlCodec.ts'

interface Settings {
  readonly size: number
  readonly index: number
}

const defineSettings = (layout: 'query' | 'path') =>
  createUrlCodecFromFields<Settings>(
    {
      size: urlChoiceField([1, 2, 3], 2, { urlName: 'n' }),
      index: ({ size }) => urlChoiceField([0, 1, 2].slice(0, size), 0),
    },
    layout,
  )

test.each([
  ['query', 'n=3&index=2'],
  ['path', '3/2'],
] as const)('a %s has its fields in the declared order', (layout, text) => {
  const codec = defineSettings(layout)
  expect(codec.formatWith({ index: 2, size: 3 })).toBe(text)
  expect(codec.parse(text)).toEqual({ state: { size: 3, index: 2 }, errors: [] })
  expect(codec.parse('')).toEqual({ state: { size: 2, index: 0 }, errors: [] })
})

test('a value outside the range that an earlier field allows is reported and replaced by its default', () => {
  expect(defineSettings('query').parse('n=1&index=2')).toEqual({
    state: { size: 1, index: 0 },
    errors: ['“2” is not a valid value for “index”.'],
  })
})
