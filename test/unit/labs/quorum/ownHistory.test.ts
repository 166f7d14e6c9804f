import { describe, expect, test } from 'vitest'
import { parseOperationHistory } from '../../../../src/engine/linearizability/readHistory.ts'
import {
  decodeHistoryUrlState,
  encodeUrlStateOfHistoryFile,
} from '../../../../src/labs/quorum/pages/history/userHistoryUrl.ts'
import {
  checkHistoriesByKey,
  describeUserOperation,
  explainWhyKeyNotLinearizable,
} from '../../../../src/labs/quorum/pages/history/userOperations.ts'

const history = (...records) => records.map((record) => JSON.stringify(record)).join('\n')
const of = (text, initial = null) => checkHistoriesByKey(parseOperationHistory(text).operations, initial)

describe('a history that the user provides', () => {
  test('is checked per key, with the violating key first and an explanation', () => {
    const [first, second] = of(
      history(
        { client: 'a', do: 'put', key: 'x', value: 1, call: 1, return: 2 },
        { client: 'a', do: 'put', key: 'y', value: 1, call: 3, return: 4 },
        { client: 'b', do: 'get', key: 'y', value: 0, call: 5, return: 6 },
      ),
      0,
    )
    expect([first.key, first.verdict.linearizable, second.key, second.verdict.linearizable]).toEqual([
      'y',
      false,
      'x',
      true,
    ])
    expect(first.verdict.violation).toEqual([2, 3])
    expect(explainWhyKeyNotLinearizable(first)).toMatchInlineSnapshot(
      `"The write of 1 by client a completed before the read by client b began. Yet that read returned the older value 0."`,
    )
  })

  test('the text "1" is not the number 1, and is shown in quotes', () => {
    const [own] = of(
      history({ do: 'put', value: 1, call: 1, return: 2 }, { do: 'get', value: '1', call: 3, return: 4 }),
    )
    expect(own.verdict).toMatchObject({ linearizable: false, violation: [2] })
    expect(explainWhyKeyNotLinearizable(own)).toContain('"1"')
    expect(explainWhyKeyNotLinearizable(own)).toMatchInlineSnapshot(
      `"The read by the client returned "1", but no client wrote that value."`,
    )
  })

  test('a get that returns the value of a failed put is the only violating operation', () => {
    const [own] = of(
      history(
        { client: 'a', do: 'put', value: 1, call: 1, return: 2 },
        { client: 'b', do: 'put', value: 2, call: 3, return: 4, ok: false },
        { client: 'a', do: 'get', value: 2, call: 5, return: 6 },
      ),
    )
    expect(own.verdict).toMatchObject({ linearizable: false, violation: [3] })
    expect([explainWhyKeyNotLinearizable(own), describeUserOperation(own.operations[2])]).toMatchInlineSnapshot(`
      [
        "The read by client a returned 2, but no client wrote that value. The operation “put 2” on line 2 does not count, because it failed.",
        "Line 3, a: get → 2, called at 5, returned at 6",
      ]
    `)
  })

  test('is stored in the URL, which is validated', async () => {
    const text = '{:process 0, :type :invoke, :f :read, :value nil}'
    const urlState = await encodeUrlStateOfHistoryFile('é.edn', text)
    expect(decodeHistoryUrlState(urlState)).toEqual({ name: 'é.edn', text, initial: '' })
    const errors = [decodeHistoryUrlState(urlState.slice(0, -8)), decodeHistoryUrlState('kept-99')]
    expect(errors).toEqual([expect.any(String), expect.any(String)])
    expect(errors[0]).not.toBe(errors[1])
    expect(errors).toMatchInlineSnapshot(`
      [
        "The link is incomplete or damaged. Copy it again, or ask for the original file.",
        "The history was too large to store in the link. Open its file again.",
      ]
    `)
  })
})
