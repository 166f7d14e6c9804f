import { describe, expect, test } from 'vitest'
import { publicScenario } from '../../../support/scenarios.ts'
import { get, narrate, narrationOf, put, quorumScenario, recordedQuorum } from './support.ts'

/** Returns the operations whose return gets a remark in the narration. */
function remarked(scenario) {
  const recording = recordedQuorum(scenario)
  return recording.operationRecords
    .filter(({ returnedStep }) => recording.steps[returnedStep - 1].remark !== undefined)
    .map(({ operation, returnedStep }) => ({
      client: operation.node,
      value: operation.result.copy?.value ?? null,
      isFresh: operation.judgement.get.fresh,
      narration: narrate(recording.steps[returnedStep - 1]),
    }))
}

describe('the narration explains a wrong read result', () => {
  test('remarks on a stale value', () => {
    const [first] = remarked(publicScenario('quorum-stale-read'))
    expect(first).toMatchObject({ client: 'reader', value: 'v1', isFresh: false })
    expect(first.narration).toMatchInlineSnapshot(
      `"The reader has 1 of 1 response, so get(k14) returns v1: a stale read, although the write of v2 had completed."`,
    )
  })

  test('remarks on NIL after a put that returned ok', () => {
    const actions = [{ do: 'refuse', node: 'N3' }, put('V14'), get(['N3'])]
    const gets = remarked(quorumScenario(actions, { config: { r: 1 } }))
    expect(gets).toMatchObject([{ client: 'reader', value: null, isFresh: false }])
    expect(gets[0].narration).toMatchInlineSnapshot(
      `"The reader has 1 of 1 response, so get(K14) returns NIL: a stale read, although the write of V14 had completed."`,
    )
  })

  test('remarks only on the get that makes the history not linearizable', () => {
    const gets = remarked(publicScenario('quorum-new-then-old'))
    expect(gets).toMatchObject([{ client: 'bob', value: null, isFresh: true }])
    expect(gets[0].narration).toMatchInlineSnapshot(
      `"Client bob has 2 of 2 responses, so get(x) returns NIL. This result makes the history not linearizable."`,
    )
  })

  test('makes no remark on NIL before any put', () => {
    const scenario = quorumScenario([get()])
    expect(remarked(scenario)).toEqual([])
    expect(narrationOf(scenario, { milestone: 'getOk()' })).toMatchInlineSnapshot(
      `"The reader has 2 of 2 responses, so get(K14) returns NIL."`,
    )
  })
})
