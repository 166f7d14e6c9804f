/** @module-tag slow */
import { spawnSync } from 'node:child_process'
import { fileURLToPath } from 'node:url'
import { describe, expect, inject, test } from 'vitest'

const root = fileURLToPath(new URL('../../..', import.meta.url))

type JsonRecord = Record<string, unknown>

/** Checks a history as `npm run cli -- linearizable -` does. */
function checkHistory(history: readonly JsonRecord[] | string, options: readonly string[] = []) {
  const input = typeof history === 'string' ? history : history.map((item) => `${JSON.stringify(item)}\n`).join('')
  const { status, stdout, stderr } = spawnSync(process.execPath, [inject('cli'), 'linearizable', '-', ...options], {
    cwd: root,
    input,
    encoding: 'utf8',
  })
  return { status, stderr, output: stdout === '' ? undefined : (JSON.parse(stdout) as JsonRecord) }
}

const put = (value: unknown, call: number, end: number | null, more: JsonRecord = {}): JsonRecord => ({
  client: 'a',
  do: 'put',
  key: 'x',
  value,
  call,
  return: end,
  ...more,
})
const get = (value: unknown, call: number, end: number | null, more: JsonRecord = {}): JsonRecord => ({
  ...put(value, call, end),
  client: 'b',
  do: 'get',
  ...more,
})

describe('linearizable FILE (docs/command-line.md)', { timeout: 0 }, () => {
  test('put [0,10] followed by get → NIL [20,30] is a violation, and the witness contains both operations', () => {
    const history = [put('1', 0, 10), get(null, 20, 30)]
    const { status, output, stderr } = checkHistory(history)
    expect([status, stderr]).toEqual([0, ''])
    expect(output).toEqual({
      verdict: false,
      operations: 2,
      witness: history.map((one, i) => ({ line: i + 1, ...one })),
    })
  })

  test('get → NIL [10,20] is allowed, and the witness is a linearization order', () => {
    const { output } = checkHistory([put('1', 0, 10), get(null, 10, 20)])
    expect(output).toMatchObject({ verdict: true, witness: [{ line: 2 }, { line: 1 }] })
  })

  test('a byte order mark, and an `expect` of null in every line, change nothing', () => {
    const history = [put('1', 0, 10, { expect: null }), get('1', 20, 30, { expect: null })]
    const lines = history.map((item) => JSON.stringify(item)).join('\r\n')
    expect(checkHistory(`\uFEFF${lines}`).output).toMatchObject({ verdict: true, operations: 2 })
    const { status, stderr } = checkHistory([put('1', 0, 10, { expect: '0' })])
    expect(status).toBe(2)
    expect(stderr).toMatch(/^line 1: expect: /)
    expect(stderr).toMatchInlineSnapshot(`
      "line 1: expect: expected null, because only a cas operation has an expected value, got "0"
      "
    `)
  })

  test('keys are checked independently, values may be numbers, and a put without a return may have taken effect', {
    tags: ['slow'],
  }, () => {
    expect(checkHistory([put(1, 0, null), get(1, 5, 6), get(null, 7, 8, { key: 'y' })]).output).toMatchObject({
      verdict: true,
      operations: 3,
    })
    expect(checkHistory([put(1, 0, 1), get('1', 5, 6)]).output).toMatchObject({ verdict: false })
  })

  test('of two concurrent compare-and-set operations that expect the same value, one must fail', {
    tags: ['slow'],
  }, () => {
    const cas = (ok: boolean, call: number) => ({
      do: 'cas',
      key: 'x',
      expect: null,
      value: call,
      ok,
      call,
      return: call + 9,
    })
    expect(checkHistory([cas(true, 0), cas(false, 1)]).output).toMatchObject({ verdict: true })
    expect(checkHistory([cas(true, 0), cas(true, 1)]).output).toMatchObject({ verdict: false })
  })

  test('a register may have an initial value other than NIL', () => {
    const history = [get(0, 1, 2), { ...put(4, 3, 4), do: 'cas', expect: 0, ok: true }, get(4, 5, 6)]
    expect(checkHistory(history).output).toMatchObject({ verdict: false })
    expect(checkHistory(history, ['--initial', '0']).output).toMatchObject({ verdict: true })
    expect(checkHistory([get(null, 1, 2)], ['--initial', '0']).output).toMatchObject({ verdict: false })
  })

  test('a witness keeps every digit of its timestamps, and an empty history has no verdict', () => {
    const line = '{"do":"get","key":"x","value":null,"call":1754000000123456789,"return":1754000000123456790}'
    const { stdout } = spawnSync(process.execPath, [inject('cli'), 'linearizable', '-'], {
      cwd: root,
      input: line,
      encoding: 'utf8',
    })
    expect(stdout).toContain('"call":1754000000123456789,"return":1754000000123456790}')
    const { status, stderr, output } = checkHistory('')
    expect(status).toBe(0)
    expect(output).toEqual({ verdict: null, operations: 0, why: expect.any(String), witness: [] })
    expect(stderr).toContain(output.why)
    expect(stderr).toMatchInlineSnapshot(`
      "Linearizability could not be decided: the history has no operations
      "
    `)
  })

  test('every invalid line is reported, and no result is printed', () => {
    const { status, output, stderr } = checkHistory(
      [
        '{"do":"pot"}',
        '',
        '{"do":"get","value":1,"call":9,"return":1}',
        'x',
        '[1]',
        '{"do":"get","value":[],"call":9,"return":1}',
        '',
      ].join('\n'),
    )
    expect([status, output]).toEqual([2, undefined])
    const errors = stderr.split('\n').slice(0, -1)
    const paths = ['line 1: do', 'line 3: return', 'line 4', 'line 5', 'line 6: value', 'line 6: return']
    expect(errors).toEqual(paths.map((path) => expect.stringMatching(`^${path}: `)))
    expect(errors).toMatchInlineSnapshot(`
      [
        "line 1: do: expected one of "put", "get", "cas", got "pot". Did you mean put?",
        "line 3: return: expected a time at or after the call time 9, got 1",
        "line 4: invalid JSON: column 1: unexpected "x"",
        "line 5: expected an object, got [1]",
        "line 6: value: expected a string, a number, true or false, got []",
        "line 6: return: expected a time at or after the call time 9, got 1",
      ]
    `)
  })
})
