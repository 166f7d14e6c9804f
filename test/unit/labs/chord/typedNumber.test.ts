import { expect, test } from 'vitest'
import { describeIdentifierInDecimal } from '../../../../src/labs/dht/hashedNames.ts'

test('an error about a node typed in hexadecimal names both the input and the identifier', () => {
  expect(describeIdentifierInDecimal(' 0x2c ')).toEqual([expect.stringMatching(/0x2c.* 44\b/)])
  expect(describeIdentifierInDecimal('44')).toEqual([])
  expect(describeIdentifierInDecimal('alice')).toEqual([])
})
