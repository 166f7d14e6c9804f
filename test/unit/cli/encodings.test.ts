/** @module-tag slow */
import { spawnSync } from 'node:child_process'
import { fileURLToPath } from 'node:url'
import { describe, expect, inject, test } from 'vitest'
import { NOT_UTF8_TEXT } from '../../../src/loading/decodeText.ts'
import { GERMAN_FILES } from '../../support/germanText.ts'

const root = fileURLToPath(new URL('../../..', import.meta.url))

/** Runs the command line with `bytes` on standard input. Each character of that string is one byte. */
function cli(args, bytes) {
  const { status, stdout, stderr } = spawnSync(process.execPath, [inject('cli'), ...args], {
    cwd: root,
    input: Buffer.from(bytes, 'latin1'),
    encoding: 'utf8',
  })
  return { status, stderr, output: stdout === '' ? undefined : JSON.parse(stdout) }
}

describe('input files in other encodings', { timeout: 0 }, () => {
  test.each(['run', 'lecture', 'wordcount', 'linearizable'])('%s refuses Windows-1252 and images', (verb) => {
    for (const bytes of ['{"title": "caf\xE9"}\n', '\xFF\xD8\xFF\xE0\0\x10JFIF\0'])
      expect(cli([verb, '-'], bytes)).toEqual({ status: 2, stderr: `standard input: ${NOT_UTF8_TEXT}\n` })
  })

  test('wordcount: a byte order mark is not part of the first word', () => {
    const { output, stderr } = cli(['wordcount', '-', '--top', '1'], '\xEF\xBB\xBFto be or not to be\r\nto do\r\n')
    expect([output.top, output.bytes, stderr]).toEqual([[['to', 3]], 27, ''])
  })

  test.each(Object.entries(GERMAN_FILES))('wordcount: a German text has the same 23 words in %s', (_, bytes) => {
    const { output, stderr } = cli(['wordcount', '-', '--top', '2'], bytes.toString('latin1'))
    expect(output).toMatchObject({
      top: [
        ['die', 2],
        ['große', 2],
      ],
      counters: { MAP_OUTPUT_RECORDS: 23 },
    })
    expect(stderr).toBe('')
  })

  test('wordcount --words plain: case and punctuation are ignored', () => {
    const { output } = cli(['wordcount', '-', '--words', 'plain'], 'Rose, rose. (Rose)\nis')
    expect(output.top).toEqual([
      ['rose', 3],
      ['is', 1],
    ])
  })

  test('at most 20 errors are printed, followed by the number of remaining errors', () => {
    const { status, stderr } = cli(['linearizable', '-'], 'x\n'.repeat(23))
    const lines = stderr.split('\n')
    expect([status, lines.length, lines[20].match(/\d+/g)]).toEqual([2, 22, ['3']])
    expect(lines[20]).toMatchInlineSnapshot(`"… and 3 more"`)
  })
})
