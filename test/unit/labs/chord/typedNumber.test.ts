import { expect, test } from 'vitest'
import { describeTypedNumber } from '../../../../src/labs/dht/hashedNames.ts'

test('an error about a node typed in hexadecimal names both the input and the identifier', () => {
  expect(describeTypedNumber(' 0x2c ')).toEqual([expect.stringMatching(/0x2c.* 44\b/)])
  expect(describeTypedNumber('44')).toEqual([])
  expect(describeTypedNumber('alice')).toEqual([])
})
