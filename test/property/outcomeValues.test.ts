/** @module-tag slow */

import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { withoutExperiments } from '../../src/narration/causes/measureOutcome.ts'
import { getLoadedProtocol } from '../../src/narration/registry.ts'
import { createFinishedRun } from '../../src/narration/story/finishedRun.ts'
import { formatReading, numberOfReading } from '../../src/narration/story/outcome.ts'
import { measureChordLookups } from '../../src/protocols/chord/checks/lookupStatistics.ts'
import { chordSettingsOf } from '../../src/protocols/chord/settings.ts'
import { applyRandomFaults, randomFaults } from '../support/changedRuns.ts'
import { CHORD_READERS, measureRealSuccessRate } from '../support/readings/chord.ts'
import { createReadingContext } from '../support/readings/context.ts'
import { HDFS_READERS, JOB_READERS } from '../support/readings/mapreduce.ts'
import { MESOS_READERS } from '../support/readings/mesos.ts'
import { QUORUM_READERS } from '../support/readings/quorum.ts'
import { chordScenario, recordedChord } from '../support/scenarios.ts'

const RUNS = Number(process.env.RUNS ?? 40)
const optional = (fields) => fc.record(fields, { requiredKeys: [] })
const upTo = (max) => fc.integer({ min: 1, max })

const TOPICS = [
  {
    prefix: 'chord',
    lessons: [
      'join-50',
      'lookup-54',
      'lookup-42',
      'replicas-15',
      'successor-lists',
      'fingers-80',
      'key-mapping',
      'join-50-fingers',
    ],
    settings: optional({ successors: fc.constant(3), replicas: fc.constant(1), mode: fc.constant('iterative') }),
    readers: CHORD_READERS,
  },
  {
    prefix: 'quorum',
    lessons: ['sliders', 'put-k14', 'read-repair', 'sloppy', 'lost-copy', 'siblings', 'stale-read', 'cap-stock'],
    settings: optional({ w: upTo(3), r: upTo(3), read: fc.constantFrom('asyncRepair', 'blockingRepair', 'writeBack') }),
    readers: QUORUM_READERS,
  },
  {
    prefix: 'mesos',
    lessons: ['two-frameworks', 'blue-file', 'drf', 'drf-contended', 'three-masters', 'gpus', 'jobs-and-tasks'],
    settings: optional({ allocator: fc.constantFrom('drf', 'priority'), allocation_interval_s: upTo(4) }),
    readers: MESOS_READERS,
  },
  {
    prefix: 'mapreduce-hdfs',
    lessons: ['write', 'read', 'silent', 'append', 'rebalance'],
    settings: optional({ replication: upTo(3) }),
    readers: HDFS_READERS,
  },
  {
    prefix: 'mapreduce',
    lessons: ['word-count', 'hello-world', 'slow-worker', 'worker-crash'],
    settings: optional({ replication: upTo(2), combiner: fc.boolean(), reducers: upTo(3) }),
    readers: JOB_READERS,
  },
]

test.each(TOPICS)('each value of a changed $prefix lesson agrees with a second reading', async (topic) => {
  const { prefix, lessons, settings, readers } = topic
  const check = (lesson, config, faults) => {
    const changed = applyRandomFaults(`${prefix}-${lesson}`, faults, { config })
    const { outcome } = withoutExperiments(getLoadedProtocol(changed.scenario.lab), changed.run)
    const context = { ...createReadingContext(changed), run: changed.run, outcome }
    const disagreements = outcome.flatMap((value) => {
      const [, kind, name] = /^(\w+):?(.*)/.exec(value.id)
      const expected = readers[kind](context, name, value)
      const actual =
        { boolean: true, number: numberOfReading(value.reading) }[typeof expected] ?? formatReading(value.reading)
      return actual === expected ? [] : `${value.label}: ${formatReading(value.reading)}, but read as ${expected}`
    })
    expect(disagreements, JSON.stringify([lesson, config, changed.run.changes.map(({ action }) => action)])).toEqual([])
  }
  await fc.assert(fc.property(fc.constantFrom(...lessons), settings, randomFaults, check), { seed: 119, numRuns: RUNS })
})

const rings = fc.record({
  nodes: fc.uniqueArray(fc.nat(31), { minLength: 3, maxLength: 8 }),
  variant: fc.constantFrom('lecture', 'paper', 'corrected'),
  routing: fc.constantFrom('successor', 'finger'),
  fingerRule: fc.constantFrom('beforeKey', 'atMostKey'),
  mode: fc.constantFrom('recursive', 'iterative'),
  successors: upTo(2),
})

test('the share of lookups that would reach the owner equals that of real lookups, under every setting', async () => {
  const check = (ring, picks, side, maintains) => {
    fc.pre(ring.variant !== 'corrected' || ring.successors > 1)
    const { nodes } = ring
    const actions = [
      ...new Set(picks.map((pick) => nodes[1 + (pick % (nodes.length - 1))]))
        .values()
        .map((node) => ({ do: 'crash', node })),
      ...(maintains ? [{ do: 'stabilize', node: nodes[0] }] : []),
      ...(side > 0 ? [{ do: 'partition', groups: [nodes.slice(0, side), nodes.slice(side)] }] : []),
    ]
    const scenario = chordScenario(actions, { config: { bits: 5, ...ring } })
    const run = createFinishedRun(getLoadedProtocol('chord'), scenario, recordedChord(scenario))
    expect(measureChordLookups(run.end, chordSettingsOf(scenario)).found, JSON.stringify([ring, actions])).toBeCloseTo(
      measureRealSuccessRate(run),
      9,
    )
  }
  const crashes = fc.array(fc.nat(7), { maxLength: 3 })
  await fc.assert(fc.property(rings, crashes, fc.constantFrom(0, 0, 1, 2), fc.boolean(), check), {
    seed: 119,
    numRuns: 3 * RUNS,
  })
})
