import { expect, test } from 'vitest'
import { describeHowLookupsWereSampled } from '../../../../src/labs/chord/components/LookupSuccessRateNotice.tsx'
import { formatQueryPercentage } from '../../../../src/labs/chord/pages/directory/queries/designSteps.ts'

test('the note on surviving lookups says whether all lookups or only a sample were simulated', () => {
  expect(describeHowLookupsWereSampled({ complete: true })).not.toBe(describeHowLookupsWereSampled({ complete: false }))
  expect(describeHowLookupsWereSampled({ complete: true })).toMatchInlineSnapshot(
    `"Measured by simulating a lookup of every key from every live node"`,
  )
  expect(describeHowLookupsWereSampled({ complete: false })).toMatchInlineSnapshot(
    `"Measured by simulating a sample of lookups from the live nodes"`,
  )
})

test('a fraction below 1 is never shown as 100 percent', () => {
  const texts = [1, 0.995, 0.9999, 0.99, 0.5, 0.04, 0].map(formatQueryPercentage)
  expect(texts.map((text) => text.match(/[\d.]+/)?.[0])).toEqual(['100', '99', '99', '99', '50', '4.0', '0'])
  expect(texts[1]).not.toBe(texts[3])
  expect(texts.join('; ')).toMatchInlineSnapshot(`"100%; more than 99%; more than 99%; 99%; 50%; 4.0%; 0%"`)
})
