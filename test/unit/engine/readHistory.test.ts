import { describe, expect, test } from 'vitest'
import { checkHistoryLinearizability, serializeHistoryValue } from '../../../src/engine/linearizability/checkHistory.ts'
import { parseOperationHistory, startsWithHistoryRecord } from '../../../src/engine/linearizability/readHistory.ts'
import { expectErrors } from '../protocols/quorum/validationErrors.ts'

/** Returns the verdict for a history text followed by the line numbers of its witness, or the validation errors. */
function checkText(text, initial = null) {
  const read = parseOperationHistory(text)
  if (!read.ok) return read.errors
  const { verdict, witness } = checkHistoryLinearizability(read.operations, initial, 10_000)
  return [verdict, ...witness.map(({ line }) => line)]
}

const lines = (...records) =>
  records.map((record) => (typeof record === 'string' ? record : JSON.stringify(record))).join('\n')

describe('histories with one record per operation', () => {
  test('19-digit nanosecond timestamps that are 60 ns apart keep their order', () => {
    const put = (value, call, end) => `{"do": "put", "value": ${value}, "call": ${call}, "return": ${end}}`
    const text = lines(
      put(1, '1754000000123456789', '1754000000124456789'),
      put(2, '1754000000124456849', '1754000000125456849'),
      '{"do": "get", "value": 1, "call": 1754000000125456909, "return": 1754000000126456909}',
    )
    expect(checkText(text)).toEqual([false, 1, 2, 3])
    // Seconds with nine decimal places, as `date +%s.%N` writes them.
    expect(checkText(text.replaceAll('1754000000', '1754000000.'))).toEqual([false, 1, 2, 3])
  })

  test('19-digit values that differ only in the last digit stay distinct', () => {
    const record = (verb, value, at) => `{"do":"${verb}","value":${value},"call":${at},"return":${at + 1}}`
    const text = lines(record('put', '9007199254740993', 0), record('get', '9007199254740992', 2))
    expect(checkText(text)[0]).toBe(false)
    const { operations } = parseOperationHistory(text)
    expect(serializeHistoryValue(operations[0].given.value)).toBe('9007199254740993')
  })

  test('a put with ok: false had no effect if it returned, and may have had an effect otherwise', () => {
    const history = (end) =>
      lines(
        { do: 'put', value: 1, call: 1, return: 2 },
        { do: 'put', value: 2, call: 3, return: end, ok: false },
        { do: 'get', value: 2, call: 5, return: 6 },
      )
    expect(checkText(history(4))).toEqual([false, 3])
    expect(checkText(history(null))).toEqual([true, 1, 2, 3])
  })

  test('a JSON array and multi-line objects are also accepted', () => {
    const records = [
      { do: 'put', value: 1, call: 1, return: 2 },
      { do: 'get', value: null, call: 3, return: 4 },
    ]
    expect(checkText(JSON.stringify(records, null, 2))).toEqual([false, 2, 8])
    expect(checkText(records.map((record) => JSON.stringify(record, null, 2)).join('\n'))).toEqual([false, 1, 7])
  })

  test('a history without effective operations gets a reason instead of a verdict', () => {
    const failed = lines({ do: 'put', value: 1, call: 1, return: 2, ok: false })
    const check = (text) => checkHistoryLinearizability(parseOperationHistory(text).operations, null, 10)
    const verdicts = [check('\n'), check(failed)]
    expect(verdicts).toEqual(Array(2).fill({ verdict: null, witness: [], why: expect.any(String) }))
    expect(verdicts[0].why).not.toBe(verdicts[1].why)
    expect(verdicts.map(({ why }) => why)).toMatchInlineSnapshot(`
      [
        "the history has no operations",
        "every operation in the history failed without effect",
      ]
    `)
  })
})

describe('histories with two events per operation', () => {
  const jepsen = (...events) =>
    events.map(([process, type, f, value]) => `{:process ${process}, :type :${type}, :f :${f}, :value ${value}}`)

  test('Jepsen EDN events are paired by process, where :fail had no effect and the outcome of :info is unknown', () => {
    const history = (type) =>
      jepsen(
        [0, 'invoke', 'write', 3],
        [0, type, 'write', 3],
        [':nemesis', 'info', 'start-partition', ':majority'],
        [1, 'invoke', 'read', 'nil'],
        [1, 'ok', 'read', 3],
        [2, 'invoke', 'cas', '[3 4]'],
        [2, 'ok', 'cas', '[3 4]'],
        [1, 'invoke', 'read', 'nil'],
        [1, 'ok', 'read', 4],
      ).join('\n')
    expect(checkText(history('ok'))).toEqual([true, 1, 4, 6, 8])
    expect(checkText(history('info'))).toEqual([true, 1, 4, 6, 8])
    expect(checkText(history('fail'))).toEqual([false, 4])
    expect(checkText(`; a comment\n[${history('ok')}]`)).toEqual([true, 2, 5, 7, 9])
  })

  test('supports several registers as [key value] and [key [old new]], tagged records and extra fields', () => {
    const text = jepsen([0, 'invoke', 'write', '[7 1]'], [0, 'ok', 'write', '[7 1]'], [1, 'invoke', 'read', '[8 nil]'])
      .concat(
        '#jepsen.history.Op{:index 3, :process 1, :type :ok, :f :read, :value [8 nil], :error ["a\nb" {:x #{1}}]}',
        jepsen([2, 'invoke', 'cas', '[7 [1 2]]'], [2, 'ok', 'cas', '[7 [1 2]]']),
      )
      .join('\n')
    expect(checkText(text)).toEqual([true, 1, 6, 3])
  })

  test('JSON lines are sorted by time, with nanosecond precision', () => {
    const event = (process, type, f, value, time) =>
      `{"process":"${process}","type":"${type}","f":"${f}","value":${value},"time":1754000000123456${time}}`
    const text = lines(
      event('b', 'invoke', 'read', null, 803),
      event('b', 'complete', 'read', null, 804),
      event('a', 'invoke', 'write', 1, 801),
      event('a', 'complete', 'write', 1, 802),
    )
    expect(checkText(text)).toEqual([false, 3, 1])
  })

  test('invalid events are reported with their line numbers', () => {
    const events = jepsen(
      [0, 'invoke', 'write', 3],
      [0, 'invoke', 'write', 4],
      [1, 'ok', 'read', 4],
      [1, 'invoke', 'append', 4],
      [2, 'invokes', 'read', 'nil'],
    )
    expectErrors(checkText(events.join('\n')), [
      ['line 2', 0, 1],
      ['line 3', 1],
      ['line 4: f', 'append'],
      ['line 5: type', 'invokes'],
    ])
    expectErrors(checkText('{:process 0, :type :invoke\n'), ['line 2'])
  })
})

test('a history is distinguished from a scenario and from plain text', () => {
  expect(startsWithHistoryRecord('{:process 0, :type :invoke, :f :read}')).toBe(true)
  expect(startsWithHistoryRecord('{"client":1,"do":"put","value":"{","call":1,"return":2}')).toBe(true)
  expect(startsWithHistoryRecord('[\n {"f":"read","type":"invoke"}]')).toBe(true)
  expect(startsWithHistoryRecord('{"schema":"clusterscope/1","lab":"chord","actions":[{"do":"heal"}]}')).toBe(false)
  expect(startsWithHistoryRecord('# to be: or not')).toBe(false)
  expect(startsWithHistoryRecord('#title of: a text')).toBe(false)
  expect(startsWithHistoryRecord(':) smile')).toBe(false)
})
