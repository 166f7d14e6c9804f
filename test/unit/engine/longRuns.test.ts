import { describe, expect, test } from 'vitest'
import { CauseAnalyzer } from '../../../src/engine/causes/causeAnalyzer.ts'
import { createReadTrackingCopy } from '../../../src/engine/causes/readTracking.ts'
import { Recorder } from '../../../src/engine/record/recorder.ts'
import { isRoutineStep } from '../../../src/engine/record/step.ts'
import { ScenarioRun } from '../../../src/engine/run/run.ts'
import { getLoadedProtocol } from '../../../src/narration/registry.ts'
import { hasUnreportedBlockChanges } from '../../../src/protocols/hdfs/namenode/blockReports.ts'
import { mapReduceClusterOf } from '../../../src/protocols/mapreduce/cluster.ts'
import { commonLogPrefixLength, concatLogs, findLastConfigurationEntry } from '../../../src/protocols/raft/longLogs.ts'
import { LONG_RUN_WORKLOADS } from '../../support/longRuns.ts'
import { read } from '../../support/scenarios.ts'

const SLOW = { tags: ['slow'] }

const scenarioOf = (name, operations) =>
  LONG_RUN_WORKLOADS.find((one) => one.name.startsWith(name)).scenario(operations)

function record(scenario) {
  const recorder = new Recorder(getLoadedProtocol(scenario.lab), scenario)
  recorder.advance(Number.POSITIVE_INFINITY)
  return recorder.recording
}

/** Makes an object count the reads of one of its fields. */
function countReads(counter, object, field) {
  const value = object[field]
  Object.defineProperty(object, field, {
    get() {
      counter.reads++
      return value
    },
  })
}

describe('the cost of a step does not grow with the length of the run', () => {
  test.each(['Quorums', 'Raft', 'HDFS', 'Tiers', 'Whole stack'])(
    '%s: the checks do not read old operations',
    SLOW,
    (name) => {
      const scenario = scenarioOf(name, 200)
      const protocol = getLoadedProtocol(scenario.lab)
      const run = new ScenarioRun(protocol, scenario)
      const { kernel } = run
      const checker = protocol.suite.createIncrementalChecker?.(kernel)
      const runUntil = (operations) => {
        while (kernel.operations.length < operations && run.step()) {
          if (checker === undefined) protocol.suite.check(kernel)
          else checker.verdicts()
        }
      }
      runUntil(170)
      const counter = { reads: 0 }
      for (const operation of kernel.operations.slice(70, 100)) countReads(counter, operation, 'description')
      runUntil(190)
      expect([kernel.operations.length, counter.reads]).toEqual([190, 0])
    },
  )

  test('Mesos: a recorded step does not copy the tables of tasks', SLOW, () => {
    const countCopiedEntries = (tasks) => {
      const { assign } = Object
      let entries = 0
      Object.assign = (target, ...sources) => {
        entries += Object.keys(sources[0] ?? {}).length
        return assign(target, ...sources)
      }
      try {
        record(scenarioOf('Mesos', tasks))
      } finally {
        Object.assign = assign
      }
      return entries
    }
    expect(countCopiedEntries(800) / countCopiedEntries(200)).toBeLessThan(5)
  })

  test('Mesos: a recording stores the queue again only when it changes', SLOW, () => {
    const steps = record(scenarioOf('Mesos', 100)).steps.filter(({ before, after }) => before?.queue !== after?.queue)
    expect(steps.length).toBeGreaterThan(0)
    expect(steps.filter(({ before, after }) => before.queue.length === after.queue.length).length).toBe(0)
  })

  test('Raft: servers with equal logs share one list', SLOW, () => {
    const { steps } = record(scenarioOf('Raft', 200))
    expect(new Set(steps.map(({ after }) => after?.log).filter((log) => log?.length === 190)).size).toBe(1)
  })

  test('Raft: appending, comparing and finding the configuration do not read old entries', () => {
    const counter = { reads: 0 }
    const entry = () => ({ term: 1, command: { do: 'noop' } })
    let [a, b] = [0, 1].map(() => concatLogs([], Array.from({ length: 200 }, entry)))
    const appendAndCompare = () => {
      ;[a, b] = [a, b].map((log) => concatLogs(log, [entry()]))
      return [commonLogPrefixLength(a, b), findLastConfigurationEntry(a, a.length)]
    }
    appendAndCompare()
    for (const field of ['term', 'command']) countReads(counter, a[150], field)
    expect([...appendAndCompare(), counter.reads]).toEqual([202, -1, 0])
  })

  test('Raft: "Why?" records only the log entries that a handler uses, also after an append', () => {
    const entry = (verb = 'noop') => ({ term: 1, command: { do: verb } })
    const log = concatLogs(
      [entry('configure')],
      Array.from({ length: 199 }, () => entry()),
    )
    const { copy, reads } = createReadTrackingCopy({ log })
    const longer = concatLogs(copy.log, [entry()])
    expect([
      findLastConfigurationEntry(longer, 201),
      commonLogPrefixLength(copy.log, longer),
      longer[150].term,
    ]).toEqual([0, 200, 1])
    expect([...reads.parts.get('log').parts.keys()]).toEqual(['length', '150'])
  })

  test('HDFS: the checks of a recorded step read the files only if the file table has changed', SLOW, () => {
    const recording = record(scenarioOf('HDFS', 40))
    const frame = recording.frame(recording.length)
    const checker = getLoadedProtocol('mapreduce').suite.createIncrementalChecker(frame)
    const counter = { reads: 0 }
    countReads(counter, frame.state('namenode').files, 'f3')
    for (let i = 0; i < 10; i++) checker.verdicts()
    expect(counter.reads).toBe(1)
  })

  test('HDFS: comparing the disks with the metadata reads each file once', SLOW, () => {
    const recording = record(scenarioOf('HDFS', 40))
    const cluster = mapReduceClusterOf(recording.frame(recording.length))
    const counter = { reads: 0 }
    countReads(counter, cluster.namenode.files, 'f3')
    expect([hasUnreportedBlockChanges(cluster), counter.reads]).toEqual([false, 1])
  })

  test.each(['Quorums', 'Raft'])('%s: "Why?" does not read old steps again', SLOW, (name) => {
    const scenario = scenarioOf(name, 400)
    const recording = record(scenario)
    const causes = new CauseAnalyzer(recording, getLoadedProtocol(scenario.lab), scenario)
    const steps = recording.steps.filter((step) => step.kind === 'message' && !isRoutineStep(step)).slice(-10)
    const ask = () => steps.map((step) => [causes.missed(step), causes.writers(step)])
    ask()
    const counter = { reads: 0 }
    for (const old of recording.steps.slice(0, -1000))
      for (const field of ['node', 'before']) countReads(counter, old, field)
    for (const message of recording.messages.slice(0, 1000)) countReads(counter, message, 'to')
    ask()
    expect(counter.reads / steps.length).toBeLessThan(50)
  })
})

test('two long Raft logs that grow differently from the same list keep their own entries', () => {
  const entry = (term, verb = 'noop') => ({ term, command: { do: verb } })
  const base = concatLogs(
    [],
    Array.from({ length: 200 }, () => entry(1)),
  )
  const [a, b] = [concatLogs(base, [entry(2, 'configure')]), concatLogs(base, [entry(3)])]
  expect([a[200].term, b[200].term, commonLogPrefixLength(a, b)]).toEqual([2, 3, 200])
  expect([a, b, base].map((log) => findLastConfigurationEntry(log, 201))).toEqual([200, -1, -1])
})

test.each([
  ['quorum', { nodes: ['N1', 'N2', 'N3'], n: 3, w: 1, r: 1, read: 'none' }, []],
  ['quorum', { nodes: ['N1', 'N2', 'N3'], n: 3, w: 2, r: 2 }, []],
  ['raft', { leader: 'S1' }, ['serve.known', 'commit.once']],
])(
  '%s %o: incremental verdicts equal the verdicts of a full check in a lossy network',
  SLOW,
  (lab, config, without) => {
    const actions = Array.from({ length: 150 }, (_, i) => ({
      ...(i % 3 === 0 ? { do: 'put', value: `v${i}` } : { do: 'get' }),
      key: `K${i % 4}`,
      client: 'AB'[(i >> 2) % 2],
    }))
    const network = { loss: 0.1, latency_ms: { kind: 'uniform', min: 1, max: 30 } }
    const recording = record(read({ schema: 'clusterscope/1', lab, title: 'lossy', config, without, network, actions }))
    const { suite } = getLoadedProtocol(lab)
    const outcomes = (verdicts) => verdicts.map(({ holds, outside }) => [holds, outside])
    for (const { returnedStep } of recording.operationRecords)
      expect(outcomes(recording.step(returnedStep).verdicts)).toEqual(
        outcomes(suite.check(recording.frame(returnedStep))),
      )
  },
)

test(
  'HDFS: incremental verdicts equal the verdicts of a full check while a datanode crashes and recovers',
  SLOW,
  () => {
    const write = (from, count) =>
      Array.from({ length: count }, (_, i) => ({ do: 'write', file: `f${from + i}`, bytes: 40 }))
    const actions = [
      ...write(0, 1),
      { do: 'delete', file: 'f0' },
      ...write(1, 36),
      { do: 'crash', node: 'w1' },
      ...write(40, 2),
      { do: 'delete', file: 'f3' },
      { do: 'recover', node: 'w1' },
    ]
    const config = { workers: 3, block_bytes: 32 }
    const recording = record(read({ schema: 'clusterscope/1', lab: 'mapreduce', title: 'crash', config, actions }))
    const { suite } = getLoadedProtocol('mapreduce')
    const position = suite.properties.findIndex(({ name }) => name === 'BlocksReplicated')
    const recorded = recording.steps.map(({ verdicts }) => verdicts[position])
    expect(recorded.some(({ where }) => where?.length > 32)).toBe(true)
    expect(recorded).toEqual(recording.steps.map(({ index }) => suite.check(recording.frame(index))[position]))
  },
)
