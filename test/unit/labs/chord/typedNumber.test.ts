import { expect, test } from 'vitest'
import { explainNonDecimalIdentifier } from '../../../../src/labs/dht/hashedNames.ts'

test('an error about a node typed in hexadecimal names both the input and the identifier', () => {
  expect(explainNonDecimalIdentifier(' 0x2c ')).toEqual([expect.stringMatching(/0x2c.* 44\b/)])
  expect(explainNonDecimalIdentifier('44')).toEqual([])
  expect(explainNonDecimalIdentifier('alice')).toEqual([])
})
