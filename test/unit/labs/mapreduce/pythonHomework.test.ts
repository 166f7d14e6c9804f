import { beforeEach, describe, expect, test } from 'vitest'
import { validateScenario } from '../../../../src/engine/scenario/parse.ts'
import {
  pythonSourceOf,
  withOpenedPythonFiles,
  withPythonScript,
} from '../../../../src/labs/mapreduce/python/pythonDraft.ts'
import { recordPythonJob } from '../../../../src/labs/mapreduce/python/recordPythonJob.ts'
import { findErrorInPythonDraft, recordDroppedPythonJob } from '../../../../src/labs/mapreduce/python/runPythonDraft.ts'
import { mapReduceScenarioFormat } from '../../../../src/protocols/mapreduce/format.ts'
import { prerecordedOutputLines } from '../../../../src/protocols/mapreduce/recorded/replay.ts'
import { prerecordedJobsOf } from '../../../../src/protocols/mapreduce/recorded/schema.ts'
import { readChosenInputFiles } from '../../../../src/ui/code-editor/inputFileDrafts.ts'
import { HOMEWORK_JOBS } from '../../../support/homeworkJobs.ts'
import { startPythonForJob } from '../../../support/localPythonJob.ts'
import { requirePython } from '../../../support/python.ts'

type Texts = Record<string, string>
type Settings = { mappers?: number; reducers?: number; arguments?: string }

const { tallest, sums, header, mrjob, mrjobSteps, mrjobArguments, library } = HOMEWORK_JOBS

function drop(texts: Texts) {
  const files = Object.entries(texts).map(([name, text]) => ({ name, text }))
  const draft = withOpenedPythonFiles({ jobs: [] }, files, [])
  return { source: pythonSourceOf(draft), input: draft.files ?? [] }
}

/** Without `settings`, the job runs as it does right after a drop. */
async function run(texts: Texts, settings?: Settings) {
  const { source, input } = drop(texts)
  const record = settings ? recordPythonJob : recordDroppedPythonJob
  const result = await record(startPythonForJob(), { ...source, ...settings }, input)
  if (result.document) expect(validateScenario(result.document, { mapreduce: mapReduceScenarioFormat }).ok).toBe(true)
  const jobs = prerecordedJobsOf(Object(result.document?.config))
  const lines = jobs.slice(-1).flatMap((job) => prerecordedOutputLines(job).flat())
  return { result, recorded: jobs[0], lines, notes: result.messages.join('\n') }
}

const explanationOf = (texts: Texts, settings?: Settings): Promise<string> =>
  run(texts, settings).then(
    () => 'no error',
    (error) => [error.message, ...error.details].join('\n'),
  )

const PYTHON_2_LIBRARY = `import json
class MapReduce:
    def __init__(self):
        self.lists, self.rows = {}, []
    def emit_intermediate(self, key, value):
        self.lists.setdefault(key, []).append(value)
    def emit(self, row):
        self.rows.append(row)
    def execute(self, data, mapper, reducer):
        for line in data:
\t    mapper(json.loads(line))
        for key in self.lists:
            reducer(key, self.lists[key])
        encoder = json.JSONEncoder(encoding='latin-1')
        for row in self.rows:
            print encoder.encode(row)
`
const MATRIX_PRODUCT = {
  'multiply.py': `import MapReduce
import sys

mr = MapReduce.MapReduce()
SIZE = 2

def mapper(record):
    matrix, row, column, value = record
    for other in range(SIZE):
        if matrix == "a":
            mr.emit_intermediate((row, other), {column: value})
        else:
            mr.emit_intermediate((other, column), {row: value})

def reducer(key, list_of_values):
    total = 0
    for index in range(SIZE):
        factors = [cell[index] for cell in list_of_values if index in cell]
        if len(factors) == 2:
            total += factors[0] * factors[1]
    mr.emit(key + (total,))

if __name__ == '__main__':
    inputdata = open(sys.argv[1])
    mr.execute(inputdata, mapper, reducer)
`,
  'matrix.json': '["a",0,0,1]\n["a",0,1,2]\n["a",1,1,3]\n["b",0,0,4]\n["b",1,0,5]\n["b",1,1,6]\n',
}
const PRODUCT = ['[0, 0, 14]', '[0, 1, 12]', '[1, 0, 15]', '[1, 1, 18]']
const PETS = ['["p", 2]', '["q", 1]']
const withPets = (from: string, to: string) => ({ ...library, 'pets.py': library['pets.py'].replace(from, to) })

describe('homework that is dropped on the page', { tags: ['slow'] }, () => {
  beforeEach(requirePython)

  test.for<[string, Texts, string[], RegExp, Settings?]>([
    ['a maximum over all keys', tallest, ['tallest\tb'], /^$/],
    ['a maximum on 2 reducers', tallest, ['tallest\tb', 'tallest\tc'], /only its own keys/, { reducers: 2 }],
    ['sums', sums, ['a\t7', 'c\t5'], /^$/],
    ['sums on 2 reducers', { ...sums, 'trees.txt': 'a 1\nb 2\n' }, ['a\t1', 'b\t2'], /^$/, { reducers: 2 }],
    ['a skipped header', header, ['fig\t6'], /runs with Mappers set to 1/],
    ['a skipped header on 2 splits', header, ['fig\t5'], /map task 1 lost the line "fig,1"/, { mappers: 2 }],
    [
      'a header that is recognized by its text',
      {
        ...header,
        'mapper.py': 'import sys\nfor l in sys.stdin:\n  if l[:5] != "fruit": print(*l.split(","), sep="\\t", end="")',
      },
      ['fig\t6'],
      /^$/,
    ],
    [
      'a mapper that counts its lines',
      { ...header, 'mapper.py': 'import sys\nprint("lines", len(list(sys.stdin)), sep="\\t")' },
      ['lines\t7'],
      /^$/,
    ],
    ['a file that the job does not use', { ...sums, 'plot.py': 'import pandas' }, ['a\t7', 'c\t5'], /not use plot.py/],
    ['mrjob', mrjob, ['3\t2', '5\t1'], /^$/],
    [
      'mrjob with steps',
      mrjobSteps,
      ['"\\u00e9lan"\t1', '"ash"\t3', '"elm"\t4', '"fir"\t2'],
      /^Counter “lines, empty”: 1$/,
    ],
    ['mrjob with arguments', mrjobArguments, ['ash,3', 'fir,2'], /^$/, { arguments: '--least 2 --skip skip.txt' }],
    ['MapReduce.py', library, PETS, /^$/],
    ['a file name in the program', withPets('sys.argv[1]', '"pets.json"'), PETS, /^$/],
    ['a list of lines', withPets('open(sys.argv[1])', 'list(open(sys.argv[1]))'), PETS, /first map task reads all/],
    [
      'a MapReduce.py that passes raw lines',
      { ...library, 'MapReduce.py': library['MapReduce.py'].replace('json.loads(text)', 'text') },
      ['["[", 3]'],
      /^$/,
    ],
    ['a matrix product without MapReduce.py', MATRIX_PRODUCT, PRODUCT, /own module/, { reducers: 3 }],
    [
      'a MapReduce.py in Python 2',
      { ...MATRIX_PRODUCT, 'MapReduce.py': PYTHON_2_LIBRARY },
      PRODUCT,
      /^MapReduce.py is written in Python 2.*$/,
    ],
    [
      'a variable that the mapper shares with the reducer',
      {
        ...library,
        'pets.py': library['pets.py']
          .replace('def mapper(row): ', 'seen = []\ndef mapper(row): seen.append(row); ')
          .replace('len(pets)', 'len(seen)'),
      },
      ['["p", 0]', '["q", 0]'],
      /different lines when it runs as one process.*\nThe mapper changes the variable seen,/,
    ],
  ])('%s', async ([, texts, expected, note, settings]) => {
    const { lines, notes } = await run(texts, settings)
    expect(lines.sort()).toEqual(expected)
    expect(notes).toMatch(note)
  })

  test.for<[string, Texts, RegExp, Settings?]>([
    ['a reducer without input', sums, /TypeError.*\n.*got no input in reduce task \d/, { reducers: 2 }],
    [
      'a split without the header',
      {
        ...header,
        'mapper.py': 'import csv, sys\nfor row in csv.DictReader(sys.stdin): print(row["fruit"], row["kilos"])',
      },
      /only a file’s first split has the header/,
      { mappers: 2 },
    ],
    [
      'a missing package',
      { ...sums, 'mapper.py': 'import sys, not_installed\nsys.stdin' },
      /\nnpx clusterscope streaming .*-files mapper.py,reducer.py -input trees.txt .*-mapper 'python3 mapper.py'/,
    ],
    [
      'a variable that only the mapper sets',
      {
        ...library,
        'pets.py': library['pets.py']
          .replace('def mapper(row): ', 'def mapper(row): job.last = row; ')
          .replace('len(pets)', 'job.last'),
      },
      /AttributeError.*\n.*share no variables/,
    ],
    [
      'a second job',
      withPets('reducer)\n', 'reducer)\n    job.execute([], mapper, reducer)'),
      /line 7: .* a second time.\nThe last/,
    ],
    ['missing arguments', mrjobArguments, /keep.py, line 13.*\nThe option --skip has no value/],
    ['one missing argument', mrjobArguments, /The option --skip has no value/, { arguments: '--least 2' }],
    ['a missing file', mrjobArguments, /needs the file stop.txt/, { arguments: '--skip stop.txt' }],
  ])('the error for %s names the cause', async ([, texts, explanation, settings]) => {
    expect(await explanationOf(texts, settings)).toMatch(explanation)
  })

  test('the scenario keeps the files that each task writes', async () => {
    const mapper = `${sums['mapper.py']}log = open("log.txt", "w")\nlog.write(name)\n`
    const { recorded } = await run({ ...sums, 'mapper.py': mapper })
    expect(recorded?.written?.files).toMatchObject([
      { name: 'mapper-0/log.txt', text: 'a' },
      { name: 'mapper-1/log.txt', text: 'c' },
    ])
  })

  test('a job that is too large to record still has its output', async () => {
    const mapper = 'import sys\nfor line in sys.stdin: sys.stdout.write("a\\t1\\n" * 90_000)'
    const { result } = await run({ ...sums, 'mapper.py': mapper })
    expect(result).toMatchObject({
      reason: expect.stringMatching(/too large/),
      output: { files: [{ text: 'a\t270000\n' }] },
    })
  })
})

test.each([
  ['reducer.py', sums['reducer.py'], 'is the reducer'],
  ['MapReduce.py', library['MapReduce.py'], 'the library MapReduce.py'],
  ['map_job.py', 'import dumbo\ndumbo.run(mapper, reducer)', 'Dumbo'],
  ['count.py', 'import sys, apache_beam as beam', 'Apache Beam'],
  ['mean.py', 'import pandas as pd\nprint(pd.read_csv("a.csv").mean())', 'DataFrame script'],
  ['count.py', 'print(len(open("a.txt").read()))', 'opens its own files'],
  ['tools.py', '"""Tools."""\nimport re\ndef split(line):\n    return line.split()\n', 'module'],
  ['hello.py', 'def greet():\n    print("hi")\ngreet()', 'ordinary script'],
])('the file %s is not run, but described', (name, text, description) => {
  const { source, input } = drop({ [name]: text })
  expect(findErrorInPythonDraft(source, input)).toMatchObject({
    error: { message: expect.stringContaining(description) },
  })
})

test('an mrjob job that is pasted as the mapper becomes the program', () => {
  const text = mrjob['lengths.py']
  expect(withPythonScript({ jobs: [] }, 'mapper', { name: 'mapper.py', text }).program).toMatchObject({
    kind: 'mrjob',
    file: { text },
  })
})

test('a data file keeps its bytes, and an input file must be text', { tags: ['slow'] }, async (context) => {
  requirePython(context)
  const mapper =
    'import sys\nfor line in sys.stdin: print(line.strip(), open("items.txt", encoding="ISO-8859-1").read())'
  const latin1 = Buffer.from('é', 'latin1')
  const runWithInput = async (input) => {
    const files = Object.entries({ 'mapper.py': mapper, 'items.txt': latin1, 'in.txt': input })
    const texts = {}
    const chosen = files.map(([name, content]) => new File([content], name))
    await readChosenInputFiles(chosen, 1000, true, ({ name, text }) => Object.assign(texts, { [name]: text }))
    return run(texts)
  }
  expect((await runWithInput(Buffer.from('\uFEFFü\n', 'utf16le'))).lines).toEqual(['ü é\t'])
  await expect(runWithInput(latin1)).rejects.toThrow('in.txt is not UTF-8 text')
})
