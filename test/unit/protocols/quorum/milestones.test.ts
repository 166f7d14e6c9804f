import { expect, test } from 'vitest'
import { findSteps, get, put, quorumScenario } from './support.ts'

test('a get has the same milestone ID in every scheme, and keeps the released label of its scheme', () => {
  const value = 'abcdefghijklmnopqrst'
  const releasedLabel = (scheme) =>
    findSteps(quorumScenario([put(value), get()], { config: { scheme } }), {
      milestone: `getOk(${value})`,
    })[0].milestone.releasedLabel
  expect(['quorum', 'leader'].map(releasedLabel)).toEqual([`get returns ${value}`, 'get returns abcdefghijklmno…'])
})
