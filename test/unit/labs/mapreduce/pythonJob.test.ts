import { spawnSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { beforeEach, describe, expect, inject, test } from 'vitest'
import { encodeUtf8 } from '../../../../src/engine/input/utf8.ts'
import { validateScenario } from '../../../../src/engine/scenario/parse.ts'
import { PythonScriptError } from '../../../../src/labs/mapreduce/python/PythonScriptError.ts'
import {
  createPythonScript,
  EMPTY_PYTHON_JOB,
  withOpenedPythonFiles,
} from '../../../../src/labs/mapreduce/python/pythonDraft.ts'
import { recordPythonJob } from '../../../../src/labs/mapreduce/python/recordPythonJob.ts'
import { mapReduceScenarioFormat } from '../../../../src/protocols/mapreduce/format.ts'
import { createPythonJobFiles } from '../../../../src/protocols/mapreduce/hadoop-export/pythonBundle.ts'
import { prerecordedOutputLines } from '../../../../src/protocols/mapreduce/recorded/replay.ts'
import {
  type PrerecordedJob,
  type PythonJob,
  prerecordedJobOf,
} from '../../../../src/protocols/mapreduce/recorded/schema.ts'
import { parsePythonJob } from '../../../../src/protocols/mapreduce/streaming/parsePythonJob.ts'
import { installHadoopStandIn, withExportedFiles } from '../../../support/exportedJob.ts'
import { startPythonForJob } from '../../../support/localPythonJob.ts'
import { requirePosix } from '../../../support/platform.ts'
import { requirePython } from '../../../support/python.ts'
import { STREAMING_COURSE_JOBS } from '../../../support/streamingCourseJobs.ts'
import { createJobFolder } from '../../../support/streamingRunner.ts'

type Texts = Record<string, string>

const toFiles = (texts: Texts) => Object.entries(texts).map(([name, text]) => ({ name, text }))
const jobOf = (mapper: string, reducer?: string, fields: Partial<PythonJob> = {}): PythonJob => ({
  ...EMPTY_PYTHON_JOB,
  reducers: 2,
  mapper: createPythonScript('mapper', mapper),
  ...(reducer !== undefined && { reducer: createPythonScript('reducer', reducer) }),
  ...fields,
})
const record = (job: PythonJob, input: Texts = TEXT) => recordPythonJob(startPythonForJob(), job, toFiles(input))
const recordingOf = (document?: Record<string, unknown>) => prerecordedJobOf(Object(document?.config)) as PrerecordedJob
const failureOf = (job: PythonJob) =>
  record(job).then(
    () => undefined,
    (error) => error,
  )

const TEXT = { '2 b.txt': 'to be or\r\nnot to bé\n\nlet it be', 'a.txt': '\ufeffit is\nto be\n' }
const WORDS = 'import sys\nfor line in sys.stdin:\n    for word in line.split():\n        print(word, 1, sep="\\t")\n'
const SUM_IN_REVERSE = `import sys, collections
sums = collections.Counter()
for line in sys.stdin:
    word, count = line.split("\\t")
    sums[word] += int(count)
for word in reversed(sums):
    print(word, sums[word], sep="\\t")
`
const HELPER_JOB = jobOf(
  `\ufeffimport fileinput, sys\r
import words\r
def main():\r
    for line in fileinput.input():\r
        for word in words.split(line):\r
            print(word, words.seen, sep="\\t")\r
            sys.exit(0) if word == "it" else None\r
if __name__ == "__main__":\r
    main()\r
`,
  'while True:\n    try:\n        print(input().upper())\n    except EOFError:\n        exit()\n',
  {
    helpers: toFiles({
      'words.py':
        'seen = 0\ndef split(line):\n    global seen\n    seen += 1\n    return [w for w in line.split() if w not in open("stop.txt").read().split()]\n',
      'stop.txt': 'to\nor\n',
    }),
  },
)

const JOBS: [name: string, job: PythonJob, input: Texts][] = [
  ...STREAMING_COURSE_JOBS.filter(({ language }) => language === 'python').map(
    ({ name, scripts, input, args }): [string, PythonJob, Texts] => {
      const options = args
        .slice(0, args.indexOf('-files'))
        .map((word) => `'${word}'`)
        .join(' \\\n')
      const combiner = args.includes('-combiner')
        ? { combiner: createPythonScript('combiner', scripts['reducer.py']) }
        : {}
      return [
        name,
        jobOf(scripts['mapper.py'] as string, scripts['reducer.py'], { options, ...combiner }),
        input as Texts,
      ]
    },
  ),
  [
    'a combiner that prints unsorted keys',
    jobOf(WORDS, undefined, { combiner: createPythonScript('combiner', SUM_IN_REVERSE), mappers: 4 }),
    TEXT,
  ],
  ['helper files, fileinput, input() and exit in a script from Windows', HELPER_JOB, TEXT],
  [
    'bytes, a new wrapper and the environment, without reducers',
    jobOf(
      `import io, os, sys
sys.stdout = io.TextIOWrapper(sys.stdout.buffer, encoding="utf-8")
print(os.environ.get("MARK"), os.environ["mapreduce_task_partition"], os.environ["UNIT"], len(sys.stdin.buffer.read()), end="")
os.environ["MARK"] = "set"
`,
      undefined,
      { reducers: 0, options: '-cmdenv UNIT=kg' },
    ),
    TEXT,
  ],
  [
    'separators, keys that compare as equal, and a reducer without input',
    jobOf(
      'import sys\nfor line in sys.stdin:\n    for word in line.split():\n        print(len(word), word, "x", sep=",")\n',
      'import sys\nprint("header")\nsys.stdout.write(sys.stdin.read())\n',
      {
        reducers: 5,
        options: `-D stream.map.output.field.separator=, -D stream.num.map.output.key.fields=2 -D map.output.key.field.separator=,
          -D mapred.output.key.comparator.class=KeyFieldBasedComparator -D mapred.text.key.comparator.options=-k1,1nr
          -Dnum.key.fields.for.partition=1 -partitioner KeyFieldBasedPartitioner -D mapred.textoutputformat.separator=";"`,
      },
    ),
    TEXT,
  ],
]

describe('a Python job in the page', { tags: ['slow'] }, () => {
  beforeEach(requirePython)

  test.for(JOBS)('records the same tasks as the exported command: %s', async ([, job, input], context) => {
    requirePosix(context)
    const { texts, input: inputFiles } = createPythonJobFiles(job, toFiles(input))
    const exported = Object.entries(texts).map(([path, text]) => [path, encodeUtf8(text)])
    const folder = createJobFolder({ ...Object.fromEntries(exported), ...inputFiles })
    const [, options] = /^clusterscope ([^`]+)\n```/m.exec(texts['README.md'] as string) ?? []
    const command = `'${process.execPath}' '${inject('cli')}' ${options} --scenario job.json`
    const { status, stderr } = spawnSync('sh', ['-c', command], {
      cwd: folder,
      env: { PATH: process.env.PATH },
      encoding: 'utf8',
    })
    expect(status, stderr).toBe(0)
    const expected = recordingOf(JSON.parse(readFileSync(join(folder, 'job.json'), 'utf8')))
    const { python, ...recorded } = recordingOf((await record(job, input)).document)
    expect(prerecordedOutputLines(expected).flat()).not.toEqual([])
    expect(recorded).toEqual(expected)
    expect(python).toMatchObject(job)
  })

  test('hadoop.sh runs the user’s unchanged scripts', async (context) => {
    requirePosix(context)
    const files = createPythonJobFiles(HELPER_JOB, toFiles(TEXT))
    expect(files.texts['scripts/mapper.py']).toBe(HELPER_JOB.mapper.text)
    const { stdout, stderr } = withExportedFiles(files, (folder) => {
      installHadoopStandIn(folder)
      return folder.run('sh hadoop.sh')
    })
    const lines = prerecordedOutputLines(recordingOf((await record(HELPER_JOB)).document)).flat()
    expect(stdout, stderr).toBe(`${lines.join('\n')}\n`)
  })

  test('an error names its file, its line and the input line', async () => {
    const helpers = toFiles({ 'check.py': 'def check(line):\n    assert "not" not in line, "bad line"\n' })
    const error = await failureOf(
      jobOf('import sys, check\nfor line in sys.stdin:\n    check.check(line)\n', undefined, { helpers }),
    )
    expect(error).toBeInstanceOf(PythonScriptError)
    expect(error).toMatchObject({ file: 'check.py', line: 2, details: [expect.stringContaining('"not to bé"')] })
    expect(await failureOf(jobOf(WORDS, 'import sys\n\nsys.exit(3)'))).toMatchObject({ file: 'reducer.py', line: 3 })
  })

  test('Python 2 gets advice for each line', async () => {
    const error = await failureOf(jobOf('import sys\nfor i in xrange(3):\n    print "%s" % i\n'))
    expect(error).toMatchObject({ line: 3, details: [expect.stringMatching(/3:.*\(…\).*\n.*2:/)] })
  })

  test('endless output ends the job, and names the script', async () => {
    expect(await failureOf(jobOf('while True:\n    try: print("x" * 1000)\n    except Exception: pass'))).toMatchObject(
      { file: 'mapper.py', message: expect.stringMatching(/^mapper.py .* may loop forever/) },
    )
  })

  test('counters add up over all tasks, and other error output is shown', async () => {
    const mapper = `import sys\nfor line in sys.stdin:\n    sys.stderr.write("reporter:counter:Input,Lines,1\\n")\nprint("debug-7", file=sys.stderr)`
    const { messages } = await record(jobOf(mapper))
    expect(messages).toEqual([expect.any(String), 'debug-7', expect.stringMatching(/Input, Lines.*6$/)])
  })

  test('a file whose script was edited after the recording is refused', async () => {
    const text = JSON.stringify((await record(jobOf(WORDS))).document)
    const check = (json: string) => validateScenario(JSON.parse(json), { mapreduce: mapReduceScenarioFormat })
    expect(check(text).ok).toBe(true)
    expect(check(text.replace('word, 1', 'word, 2'))).toMatchObject({
      errors: [{ path: 'config.job.recorded.python' }],
    })
  })
})

test.each([
  [{ options: '-input data' }, '-input'],
  [{ options: '-D mapred.reduce.tasks=3' }, '-D mapreduce.job.reduces'],
  [{ helpers: toFiles({ 'mapper.py': '' }) }, 'mapper.py'],
  [{ helpers: toFiles({ '../a b.py': '' }) }, '../a b.py'],
])('%j is refused before Python runs', (fields, path) => {
  expect(parsePythonJob(jobOf(WORDS, undefined, fields)).errors).toMatchObject([{ path }])
})

test('dropped files become scripts, helpers and input', () => {
  const dropped = toFiles({
    'map_utils.py': 'STOP = open("stop.txt").read()',
    'mapreduce_reducer (1).py': 'import sys\r\nsys.stdin',
    'wc_map.py': 'import sys\nsys.stdin\nname.endswith("users.csv")',
    'stop.txt': 'a',
    'users.csv': 'u1',
  })
  expect(withOpenedPythonFiles({ jobs: [] }, dropped, [])).toMatchObject({
    python: {
      mapper: { name: 'wc_map.py' },
      reducer: { name: 'mapreduce_reducer.py', text: 'import sys\nsys.stdin' },
      helpers: [{ name: 'map_utils.py' }, { name: 'stop.txt' }],
    },
    files: [{ name: 'users.csv' }],
  })
})
