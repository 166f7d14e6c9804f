// pythonPrograms.test.ts compares results with real PySpark. These tests cover what PySpark cannot confirm.
import { beforeEach, describe, expect, test } from 'vitest'
import { runWithLocalPython } from '../../../../src/cli/spark/localPython.ts'
import { simulate } from '../../../../src/engine/run/simulation.ts'
import { loadNarratedSparkProtocol } from '../../../../src/narration/spark/protocol.ts'
import { createPysparkRecording } from '../../../../src/protocols/spark/python/pythonRequest.ts'
import { recordedRunOf } from '../../../../src/protocols/spark/python/recording.ts'
import { readPage } from '../../../docs/support/pages.ts'
import real from '../../../pyspark/python-recorded.json' with { type: 'json' }
import { requirePython } from '../../../support/python.ts'
import { sparkScenario } from '../../../support/sparkScenarios.ts'

const protocol = await loadNarratedSparkProtocol()
const files = [{ name: 'helper.py', text: 'def double(x): return 2 * x\n' }]

function run(program: string) {
  const request = { source: program, path: 'program.py', arguments: [], parallelism: 2, files, hasTerminal: false }
  const reply = runWithLocalPython(request)
  expect(reply.error).toBeUndefined()
  const config = { program, input: { files } }
  const recording = createPysparkRecording(config, [], reply)
  return { ...reply, ...recordedRunOf(recording), config: { ...config, recording } }
}

describe('the methods of the Python RDD', { tags: ['slow'] }, () => {
  beforeEach(requirePython)

  test.for([
    [
      'opens a file for each record',
      'def f(xs):\n for x in xs:\n  with open(log, "a") as o: o.write(str(x))\n  yield x',
      '01',
    ],
    [
      'keeps a file open',
      'def f(xs):\n with open(log, "a") as o:\n  for x in xs:\n   o.write(str(x)); o.flush()\n   yield x',
      '01',
    ],
    [
      'writes only for a later record',
      'def f(xs):\n for x in xs:\n  if x == 3: open(log, "a").write("3")\n  yield x',
      '',
    ],
  ])('take has no extra side effects if a function %s', ([, definition, written]) => {
    const { output, config } = run(
      `import os, tempfile\nlog = tempfile.mkstemp()[1]\n${definition}\nprint(sc.range(10).mapPartitions(f).take(2))\nprint(open(log).read())\nos.remove(log)`,
    )
    expect(output).toBe(`[0, 1]\n${written}\n`)
    expect(simulate(protocol, sparkScenario(config))).toMatchObject({ status: 'done', output, violations: [] })
  })

  test('take changes a module’s variable only for the records that Spark computes', () => {
    const { output } = run(
      'import helper\ndef f(x): helper.n = getattr(helper, "n", 0) + 1\nsc.range(10).map(f).take(2)\nprint(sc.range(1).map(lambda _: helper.n).collect())',
    )
    expect(output).toBe('[2]\n')
  })

  test.for([
    ['RDD', 'sc.range(1)'],
    ['SparkContext', 'sc'],
    ['SparkFiles', 'pyspark.SparkFiles()'],
    ['TaskContext', 'pyspark.TaskContext()'],
  ] as const)(
    'each public name of PySpark’s %s exists, or is refused by name and listed as missing',
    ([kind, value]) => {
      const { output } = run(`import pyspark
for name in ${JSON.stringify(real.names[kind])}:
    try: getattr(${value}, name)
    except AttributeError as error: print(error)`)
      const refused = output
        .split('\n')
        .filter(Boolean)
        .map((message) => message.match(`does not support ${kind}\\.(\\w+)`)?.[1])
      const row = readPage('docs/spark.md').text.match(`Missing in \`${kind}\` (.*)`)?.[1] ?? ''
      const patterns = [...row.matchAll(/`(.*?)`/g)].map(([, name]) => new RegExp(`^${name.replaceAll('*', '.*')}$`))
      expect(refused).toEqual(real.names[kind].filter((name) => patterns.some((pattern) => pattern.test(name))))
    },
  )

  test('each public name of the package pyspark can be imported, and a missing one is refused by name when it is used', () => {
    const { output } = run(`from pyspark.refusals import LabError, MissingName
for name in ${JSON.stringify(real.names.pyspark)}:
    exec(f"from pyspark import {name} as value")
    if isinstance(value, MissingName):
        try: print(value(), "is not refused")
        except LabError as error: assert name in str(error), name`)
    expect(output).toBe('')
  })

  test('each method that exists has the parameters of PySpark’s method', () => {
    const { output } = run(`import inspect, pyspark
for path, expected in ${JSON.stringify(real.parameters)}.items():
    kind, name = path.split(".")
    method = getattr(getattr(pyspark, kind), name, None)
    if method and [p for p in inspect.signature(method).parameters if p != "self"] != expected: print(path)`)
    expect(output).toBe('')
  })

  test('a task that changes a class attribute causes a warning with its name', () => {
    const { output, warnings } = run('class C: n = 0\ndef f(x): C.n += x\nsc.range(4).foreach(f)\nprint(C.n)')
    expect(output).toBe('0\n')
    expect(warnings).toMatchObject([{ code: 'changedVariable', text: expect.stringContaining('C.n') }])
  })

  test('the recorded result of countByKey keeps a number and its text apart', () => {
    const { actions } = run('sc.parallelize([(1, "a"), ("1", "b")]).countByKey()')
    expect(actions[0].result).toEqual({ 1: 1, "'1'": 1 })
  })

  test('each partition of a cartesian product depends on one partition of each parent', () => {
    const { rdds } = run('sc.range(4).cartesian(sc.range(3, numSlices=3))')
    expect(rdds[2].dependencies).toMatchObject([
      { kind: 'narrow', parent: 0, groups: [[0], [0], [0], [1], [1], [1]] },
      { kind: 'narrow', parent: 1, groups: [[0], [1], [2], [0], [1], [2]] },
    ])
  })

  test('the RDDs of randomSplit have the names of their variables', () => {
    const { rdds } = run('def f():\n    train, test = sc.range(9).randomSplit([2, 1])\n    return train\nf()')
    expect(rdds.map(({ name, iteration }) => `${name} ${iteration}`)).toEqual(['null 0', 'train 0', 'test 0'])
  })

  test('after a checkpoint, no task needs the earlier lineage, even if a crash has lost its shuffle files', () => {
    const { config } = run(`sc.setCheckpointDir("saved")
sums = sc.range(6).keyBy(lambda x: x % 2).reduceByKey(max)
sums.checkpoint()
for _ in range(20): print(sums.values().sum())`)
    const { tasks, output, violations } = simulate(
      protocol,
      sparkScenario(config, [{ do: 'crash', node: 'E1', at_ms: 8000 }]),
    )
    expect({ output, violations }).toEqual({ output: '9\n'.repeat(20), violations: [] })
    expect(tasks.at(-1).executor).not.toBe('E1')
    expect(tasks.filter(({ computed }) => computed.some(({ rdd }) => rdd === 0))).toHaveLength(2)
  })

  test('toDebugString indents each stage', () => {
    const { output } = run('print(sc.range(4).keyBy(str).groupByKey(3).keys().cache().toDebugString().decode())')
    expect(output.split('\n')).toEqual([
      '(3) RDD[3] at keys in line 1 [Memory Serialized 1x Replicated]',
      ' |  RDD[2] at groupByKey in line 1',
      ' +-(2) RDD[1] at keyBy in line 1',
      '    |  RDD[0] at parallelize in line 1',
      '',
    ])
  })

  test('actions on an RDD without partitions need no task', () => {
    const { config } = run('empty = sc.emptyRDD()\nprint(empty.map(str).collect(), empty.groupByKey(2).count())')
    expect(simulate(protocol, sparkScenario(config))).toMatchObject({ status: 'done', output: '[] 0\n' })
  })

  test('tasks can use a module from addPyFile', () => {
    expect(run('sc.addPyFile("helper.py")\nimport helper\nprint(sc.range(3).map(helper.double).sum())').output).toBe(
      '6\n',
    )
  })

  test('a storage level with replicas causes a warning', () => {
    const { warnings } = run('import pyspark\nsc.range(1).persist(pyspark.StorageLevel.MEMORY_ONLY_2)')
    expect(warnings).toMatchObject([{ code: 'storageLevel', line: 2 }])
  })
})
