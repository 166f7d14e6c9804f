import { expect, test } from 'vitest'
import { findSteps, get, put, quorumScenario } from './support.ts'

test.each(['quorum', 'leader'])('a get has the same milestone ID in the %s scheme', (scheme) => {
  const value = 'abcdefghijklmnopqrst'
  const scenario = quorumScenario([put(value), get()], { config: { scheme } })
  expect(findSteps(scenario, { milestone: `getOk(${value})` })).toHaveLength(1)
})
