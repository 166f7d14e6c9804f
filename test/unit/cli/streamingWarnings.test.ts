import { spawnSync } from 'node:child_process'
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { gzipSync } from 'node:zlib'
import { describe, expect, inject, test } from 'vitest'
import { parseStreamingJob } from '../../../src/cli/streaming/parseStreamingJob.ts'
import {
  findHeaderWarnings,
  findInputEncodingWarnings,
  findScriptWarnings,
} from '../../../src/cli/streaming/run/fileWarnings.ts'
import { listStreamingInputFiles } from '../../../src/cli/streaming/run/inputPaths.ts'
import { parseStreamingFlags } from '../../../src/protocols/mapreduce/streaming/streamingFlags.ts'
import { describeChangesNeededForPython3 } from '../../../src/protocols/python/python2.ts'
import { requirePython } from '../../support/python.ts'
import { createJobFolder, readJobOutput } from '../../support/streamingRunner.ts'

const PATHS = ['-input', 'in', '-output', 'out']
const bytesOf = (text: string, encoding: BufferEncoding) => Buffer.from(text, encoding).toString('latin1')
const UTF16 = bytesOf('\ufeffto be\r\n', 'utf16le')

describe('the check of input files', () => {
  function warningsOf(files: Record<string, string>) {
    const folder = createJobFolder(files)
    return findInputEncodingWarnings(listStreamingInputFiles(['in'], folder, false), folder)
  }

  test.each([
    ['UTF-16', 'in/a', UTF16],
    ['UTF-16 without a byte order mark', 'in/a', UTF16.slice(2)],
    ['compressed UTF-16', 'in/a.gz', gzipSync(Buffer.from(UTF16, 'latin1')).toString('latin1')],
    ['Windows-1252', 'in/a', 'caf\xe9 au lait\n'],
    ['gzip without .gz', 'in/a', gzipSync('a').toString('latin1')],
  ])('warns of %s', async (_, name, content) => {
    expect(await warningsOf({ [name]: content })).toEqual([expect.stringContaining(`${name} is not UTF-8`)])
  })

  test('gives one warning for many files', async () => {
    expect(await warningsOf({ 'in/a': UTF16, 'in/b': UTF16, 'in/c': UTF16, 'in/d': 'text' })).toMatchSnapshot()
  })

  test('accepts UTF-8, even if the sample ends inside a character', async () => {
    const files = { 'in/a': bytesOf('€ '.repeat(50_000).slice(1), 'utf8'), 'in/b': '', 'in/c': '\xef\xbb\xbfa\r\n' }
    expect(await warningsOf(files)).toEqual([])
  })
})

describe('the check for a skipped header', () => {
  function warningsOf(source: string, offsets = [0, 20]) {
    const { job } = parseStreamingJob(
      parseStreamingFlags([...PATHS, '-mapper', 'python3 m.py', '-files', 'm.py']).flags,
    )
    const splits = offsets.map((offset) => ({ path: 'in', file: 0, offset, length: 20 }))
    return findHeaderWarnings(job, job.files, splits, createJobFolder({ 'm.py': source }))
  }

  test.each([
    'next(sys.stdin)  # heading',
    'header = sys.stdin.readline()',
    'rows = csv.reader(sys.stdin)\nnext(rows, None)',
    'for line in sys.stdin.readlines()[1:]: pass',
  ])('warns about %j only if a file has several splits', (source) => {
    expect(warningsOf(source)).toEqual([expect.stringContaining('skip a header')])
    expect(warningsOf(source, [0, 0])).toEqual([])
  })

  test.each(['# next(sys.stdin)', 'line = sys.stdin.readline()', "rows = open('table')\nnext(rows)"])(
    'accepts %j',
    (source) => expect(warningsOf(source)).toEqual([]),
  )
})

describe('the check of scripts', () => {
  function warningsOf(mapper: string, files: Record<string, string>, ...options: string[]) {
    const names = Object.keys(files).map((path) => path.split('/')[0])
    const { flags } = parseStreamingFlags([...PATHS, '-mapper', mapper, '-files', names.join(), ...options])
    const { job } = parseStreamingJob(flags)
    return findScriptWarnings(job, job.files, createJobFolder(files))
  }
  const APPEND = "sys.path.append('.')"

  test.each([
    ['sh m.sh', { 'm.sh': 'sort\r\n' }, 'CRLF'],
    ['/bin/bash -e m', { m: 'sort\r\n' }, 'CRLF'],
    ['sh src/m.sh', { 'src/m.sh': 'sort\r\n' }, 'CRLF'],
    ['python3 m.py', { 'm.py': UTF16 }, 'UTF-16'],
    ['grep -f stop', { stop: UTF16 }, 'UTF-16'],
    ['m.py', { 'm.py': 'import sys, helper as h', 'helper.py': '' }, APPEND],
    ['./m', { m: '#!/usr/bin/env python3\nfrom lib.text import f', 'lib/text.py': '' }, APPEND],
    ['python3 m.py', { 'm.py': `# ${APPEND}\nimport helper\n${APPEND}`, 'helper.py': '' }, APPEND],
    ['node m.js', { 'm.js': "const h = require('./helper')", 'helper.js': '' }, 'process.cwd()'],
  ])('warns about %s with %j', (mapper, files, word) => {
    expect(warningsOf(mapper, files)).toEqual([expect.stringContaining(word)])
  })

  test.each([
    ['python3 m.py', { 'm.py': 'import sys\r\n' }],
    ['sh m.sh table', { 'm.sh': 'sort\n', table: 'a\r\n' }],
    ['m.py', { 'm.py': `import sys\n${APPEND}\nimport helper`, 'helper.py': 'import other', 'other.py': '' }],
    ['m.py', { 'm.py': '"""\nimport helper\n"""', 'helper.py': '' }],
    ['python3 src/m.py', { 'src/m.py': 'import helper', 'src/helper.py': '' }],
  ])('accepts %s with %j', (mapper, files) => {
    expect(warningsOf(mapper, files)).toEqual([])
  })

  test('accepts an import if PYTHONPATH is set', () => {
    expect(warningsOf('m.py', { 'm.py': 'import helper', 'helper.py': '' }, '-cmdenv', 'PYTHONPATH=.')).toEqual([])
  })
})

describe('a Python 2 script', () => {
  test('gets every change with its lines', () => {
    const source = `#!/usr/bin/python
print '%s\\t%s' % (word, 1)
for word, count in counts.iteritems(): print word
print >>sys.stderr, "done"
except ValueError, error:
top = sorted(pairs, key=lambda (word, count): count)[:xrange(3)]`
    expect(describeChangesNeededForPython3('m.py', source, 'SyntaxError: invalid syntax')).toMatchSnapshot()
  })

  test('is not reported for strings, comments or an unrelated error', () => {
    expect(describeChangesNeededForPython3('m.py', 'print ("a <> b")  # print x\n"""\nprint y\n"""')).toBeUndefined()
    expect(describeChangesNeededForPython3('m.py', 'print x', 'ValueError: bad')).toBeUndefined()
  })
})

describe.skipIf(process.platform === 'win32')('the verb streaming', { tags: ['slow'] }, () => {
  const FILES = { in: 'red\t1\nblue\t2\nred\t3\n', 'upper.sh': '#!/bin/sh\ntr a-z A-Z' }
  function streaming(folder: string, ...args: string[]) {
    const run = spawnSync(process.execPath, [inject('cli'), 'streaming', ...PATHS, ...args], { cwd: folder })
    const stderr = String(run.stderr)
    const output = existsSync(join(folder, 'out')) ? readJobOutput(folder) : {}
    return { status: run.status, stderr, warnings: stderr.match(/^Warning.*/gm) ?? [], output }
  }

  test.each(['absolute', 'relative'])('runs the copy of a program that is shipped by its %s path', (kind) => {
    const folder = createJobFolder(FILES)
    const path = join(folder, 'upper.sh')
    const { output, warnings, stderr } = streaming(
      folder,
      '-file',
      kind === 'absolute' ? path : 'upper.sh',
      '-mapper',
      path,
    )
    expect([output['part-00000'], warnings]).toEqual(['BLUE\t2\nRED\t1\nRED\t3\n', []])
    expect(stderr).toContain('-mapper ./upper.sh')
  })

  test('runs with options that cannot change the output, and with -cacheFile', () => {
    const options = ['-verbose', '-Dstream.tmpdir=/tmp', '-Dmapreduce.job.title=demo', '-cacheFile', 'skip.txt#skip']
    const folder = createJobFolder({ ...FILES, 'skip.txt': 'blue\n' })
    const { output, warnings } = streaming(folder, ...options, '-Dmapred.map.tasks=1', '-mapper', 'grep -v -f skip')
    expect([output['part-00000'], warnings.length]).toEqual(['red\t1\nred\t3\n', 3])
  })

  test('a combiner splits a key of two fields as in Hadoop, and the property in the warning repairs it', () => {
    const files = {
      in: 'x\tpear\t1\nx\tfig\t1\nx\tpear\t1\nx\tfig\t1\n',
      'sum.awk': `{ k = $1 "\\t" $2 } k != key && NR > 1 { print key "\\t" n; n = 0 } { key = k; n += $3 } END { if (NR) print key "\\t" n }`,
    }
    const sum = 'awk -f sum.awk'
    const options = [
      '-Dstream.num.map.output.key.fields=2',
      '-files',
      'sum.awk',
      '-mapper',
      'cat',
      '-combiner',
      sum,
      '-reducer',
      sum,
    ]
    const wrong = streaming(createJobFolder(files), ...options)
    expect(wrong.output['part-00000']).toBe('x\tfig\t1\nx\tpear\t2\nx\tfig\t1\n')
    expect(wrong.warnings).toEqual([expect.stringContaining('stream.num.reduce.output.key.fields')])
    const right = streaming(createJobFolder(files), ...options, '-Dstream.num.reduce.output.key.fields=2')
    expect([right.output['part-00000'], right.warnings]).toEqual(['x\tfig\t2\nx\tpear\t2\n', []])
  })

  test('warns about its files even if the job fails', () => {
    const { status, warnings } = streaming(createJobFolder({ in: UTF16, 'm.sh': 'sort\r\n' }), '-mapper', 'sh m.sh')
    expect([status, warnings]).toEqual([1, [expect.stringContaining('UTF-8'), expect.stringContaining('CRLF')]])
  })

  test.for(['old.py', 'python3 old.py', 'python3 new.py', 'python2.0 old.py'])(
    'finds Python 2 in %s',
    (mapper, context) => {
      requirePython(context)
      const files = { ...FILES, 'old.py': '#!/no/python\nimport sys\nprint sys.stdin.read()\n', 'new.py': 'import old' }
      const { status, stderr } = streaming(createJobFolder(files), '-files', 'old.py,new.py', '-mapper', mapper)
      expect([status, stderr]).toEqual([1, expect.stringMatching(/^old\.py .*Python 2[\s\S]* 3: .*print\(/m)])
    },
  )

  test.each([
    ['hadoop-job (1)', 'm.sh', 'hadoop-job (1)'],
    ['job', 'my map.sh', 'my map.sh'],
    ['job(1)', 'm.sh', undefined],
  ])('in the folder %s with the file %s, names the part that is not valid in a URI', (name, script, invalid) => {
    const folder = join(createJobFolder({ [`${name}/in`]: 'a\n', [`${name}/${script}`]: 'cat' }), name)
    const { status, warnings } = streaming(folder, '-files', script, '-mapper', `sh '${script}'`)
    expect([status, warnings]).toEqual([0, invalid === undefined ? [] : [expect.stringContaining(invalid)]])
  })

  test('numbers the part files of a job without reducers in input order, as the manual says', () => {
    const folder = createJobFolder({ 'in/1': 'a\t1\n', 'in/2': 'longer\t2\n' })
    const { output } = streaming(folder, '-numReduceTasks', '0', '-Dmapred.map.tasks=1')
    expect(output).toEqual({ _SUCCESS: '', 'part-00000': 'a\t1\n', 'part-00001': 'longer\t2\n' })
  })
})
