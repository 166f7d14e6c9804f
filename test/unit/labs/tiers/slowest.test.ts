import { expect, test } from 'vitest'
import {
  formatChanceOfSlowRequest,
  formatSlowestServerHeadline,
} from '../../../../src/labs/tiers/pages/slowest/headline.ts'
import { pickExampleRequest, simulateSampleRequests } from '../../../../src/labs/tiers/pages/slowest/sampleRequests.ts'
import { FAN_OUT_SLIDER_VALUES, slowestServerUrlCodec } from '../../../../src/labs/tiers/pages/slowest/urlState.ts'
import { narratedWebTiersProtocol } from '../../../../src/narration/tiers/protocol.ts'
import { getRequestLatency_ms } from '../../../../src/protocols/tiers/result.ts'
import { recorded } from '../../../support/scenarios.ts'

const slowCount = (fanOut: number) => simulateSampleRequests(fanOut).filter(({ isSlow }) => isSlow).length

test('Dean and Barroso 2013: with 100 servers, 63% of requests are slow', () => {
  expect([1, 10, 100].map(formatChanceOfSlowRequest)).toEqual(['1%', '10%', '63%'])
  expect([1, 100].map(formatSlowestServerHeadline)).toMatchSnapshot()
})

test('more servers make more of the sampled requests slow', { tags: ['slow'] }, () => {
  const counts = FAN_OUT_SLIDER_VALUES.map(slowCount)
  expect(counts).toEqual(counts.toSorted((a, b) => a - b))
  expect(counts[0]).toBeLessThanOrEqual(1)
  expect(Math.abs(slowCount(100) - 0.63 * 20)).toBeLessThan(3)
})

test('the simulated request is the request that is drawn', () => {
  const { scenario, replies_ms, slowest_ms, isSlow } = pickExampleRequest(simulateSampleRequests(20))
  const recording = recorded(narratedWebTiersProtocol, scenario)
  expect(isSlow).toBe(true)
  expect(replies_ms).toHaveLength(20)
  // The page takes two more hops of 1 ms to reach the user.
  expect(getRequestLatency_ms(recording.frame(recording.length).operations[0])).toBeCloseTo(slowest_ms + 2)
})

test('a link sets k, and a value that is not on the slider is reported', () => {
  expect(slowestServerUrlCodec.parse('k=10')).toEqual({ state: { fanOut: 10 }, errors: [] })
  expect(slowestServerUrlCodec.parse('k=1e9')).toEqual({
    state: { fanOut: 100 },
    errors: [expect.stringContaining('1e9')],
  })
})
