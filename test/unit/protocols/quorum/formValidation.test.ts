import { describe, expect, test } from 'vitest'
import type { QuorumConfig } from '../../../../src/protocols/quorum/config.ts'
import { validateQuorumRequest } from '../../../../src/protocols/quorum/validation/validateRequest.ts'
import { publicScenario } from '../../../support/scenarios.ts'
import { expectErrors } from './validationErrors.ts'

// There are four nodes, and K14 is stored on N1, N3 and N4.
const config = publicScenario('quorum-put-k14').config as QuorumConfig
const errorsOf = (action: { do: string; [field: string]: unknown }) => validateQuorumRequest(action, config)
const get = { do: 'get', client: 'reader', key: 'K14' }

describe('validation of requests from a form', () => {
  test('a valid request has no errors', () => {
    expect(errorsOf(get)).toEqual([])
    expect(errorsOf({ ...get, from: ['N3', 'N4'] })).toEqual([])
    expect(errorsOf({ do: 'put', client: 'writer', key: 'K14', value: 'V14' })).toEqual([])
  })

  test("reading from a node that is not a replica of the key lists the key's replicas", () => {
    expectErrors(errorsOf({ ...get, from: ['N2', 'N3'] }), [['', 'N2', 'K14', 'N1', 'N3', 'N4']])
  })

  test('a replica cannot act as a client', () => {
    expectErrors(errorsOf({ ...get, client: 'N1' }), [['client', 'N1']])
  })

  test('an error in a field names that form field', () => {
    expectErrors(errorsOf({ ...get, client: 'two words' }), [['client', 24, 'two words']])
  })
})
