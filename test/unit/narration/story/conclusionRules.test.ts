import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { explain } from '../../../../src/index.ts'
import { reportOutcome } from '../../../../src/narration/causes/runAnalysis.ts'
import { getLoadedProtocol } from '../../../../src/narration/registry.ts'
import { changeLesson } from '../../../support/changedRuns.ts'
import { chordDocument, publicScenario } from '../../../support/scenarios.ts'

const readCase = (name) => JSON.parse(readFileSync(`test/cases/what-if/${name}.json`, 'utf8'))
const changeAsInCase = (name) => {
  const { basedOn, actions } = readCase(name)
  return changeLesson(basedOn, { actions: actions.filter(({ at_step }) => at_step), continues: false })
}
const tableOf = ({ tested, scenario }) => reportOutcome(getLoadedProtocol(scenario.lab), tested).table
const concludeRing = async (actions, config) =>
  (await explain(JSON.stringify(chordDocument(actions, { config })))).conclusion
const RING = readCase('chord-two-joins').config

test('a lookup of a crashed owner’s key says that a replica has kept the value', async () => {
  const actions = [
    { do: 'crash', node: 45 },
    { do: 'lookup', from: 96, key: 42 },
  ]
  expect(await concludeRing(actions, { ...RING, successors: 2, replicas: 2 })).toMatch(
    /^The value survives: the lookup of key 42 reaches the replica on node 80, because node 45 crashed\./,
  )
})

test('the lookup comes before the keys and the ring that two crashes have broken', async () => {
  const actions = [
    { do: 'lookup', from: 96, key: 60 },
    { do: 'crash', node: 32, at_step: 1 },
    { do: 'crash', node: 45, at_step: 2 },
  ]
  expect(await concludeRing(actions, { ...RING, successors: 2 })).toMatch(
    /^The lookup of key 60 reaches node 80.* Keys 34, 38 and 42 have no live replica and cannot be read/,
  )
})

test('the keys of a joining node are lost with it', () => {
  const { recording } = changeLesson('chord-join-50')
  const at_step = recording.messages.find(({ message }) => Object(message).kind === 'transfer').endStep
  expect(changeLesson('chord-join-50', { actions: [{ do: 'crash', node: 50, at_step }] }).conclusion).toMatch(
    /^Keys 46 and 48 have no live replica and cannot be read, because node 50 crashed\./,
  )
})

test('lost data is stated although the change has not caused it', () => {
  const at_step = changeLesson('quorum-lost-update').recording.length
  expect(changeLesson('quorum-lost-update', { actions: [{ do: 'crash', node: 'alice', at_step }] }).conclusion).toMatch(
    /^The crash of alice alters no value in the table\. The acknowledged write of .*pen is lost, because bob has a wrong clock/,
  )
})

test('a repetition that cannot keep the user’s delay has no column', () => {
  const { columns } = tableOf(changeAsInCase('mesos-column-also-removes-delay'))
  expect(columns.map(({ title }) => title)).toEqual([
    'Without the delay of “run”',
    'Without the crash of master 3',
    'Without the loss of “M2: finished”',
  ])
})

test('a partition after an election is not its cause', () => {
  expect(changeAsInCase('raft-partition-after-election-blamed').answer('leader')).toMatch(
    /^N2 becomes the leader of term 2, because node N1 crashed\./,
  )
})

test('each repair has its own time', () => {
  expect(changeAsInCase('hdfs-partition-names-only-w5').reading('repairTime')).toBe('3.7 s')
})

test('an event that also happens without the cause is no mechanism', () => {
  const { recording } = changeLesson('mapreduce-hdfs-silent')
  const { id, sentStep } = recording.messages.find(({ message }) => Object(message).kind === 'copy')
  const { conclusion } = changeLesson('mapreduce-hdfs-silent', {
    actions: [{ do: 'duplicate', message: id, at_step: sentStep }],
  })
  expect(conclusion).toMatch(/^HDFS re-creates 5 replicas instead of 4, because [^.]* was duplicated\.$/)
})

test('a changed task is named with the one resource that has changed', () => {
  const [hadoop, ...others] = publicScenario('mesos-two-frameworks').config.frameworks
  const [first, ...tasks] = hadoop.tasks
  const config = { frameworks: [{ ...hadoop, tasks: [{ ...first, cpus: 5 }, ...tasks] }, ...others] }
  const changed = changeLesson('mesos-two-frameworks', { config })
  expect(changed.conclusion).toContain('because of the setting “5 CPUs for task H1”')
  expect(tableOf(changed).columns.map(({ title }) => title)).toEqual(['With 2 CPUs for task H1'])
})

const concludeOwn = async (lab, config, actions) =>
  (await explain(JSON.stringify({ schema: 'clusterscope/1', lab, title: 'Own', config, actions }))).conclusion

test('a key without a live replica is stated, although a later key is safe', async () => {
  const nodes = ['N1', 'N2', 'N3', 'N4', 'N5', 'N6']
  const config = { nodes, n: 3, w: 2, r: 2, placement: { a: nodes.slice(0, 3), b: nodes.slice(3) } }
  const writes = ['a', 'b'].map((key) => ({ do: 'put', client: 'writer', key, value: '1' }))
  const crashes = nodes.slice(0, 3).map((node) => ({ do: 'crash', node }))
  expect(await concludeOwn('quorum', config, [...writes, ...crashes])).toContain(
    'a new read of key a by the writer would fail',
  )
})

test('a partition before the first request does not cut off a client that does not exist', async () => {
  const partition = { do: 'partition', groups: [['N1', 'N2'], ['N3']] }
  expect(await concludeOwn('quorum', { nodes: ['N1', 'N2', 'N3'], n: 3, w: 2, r: 2 }, [partition])).not.toContain(
    'would fail',
  )
})

test('no block of a large cluster can be read without the namenode', { tags: ['slow'] }, async () => {
  const actions = [
    { do: 'write', file: 'big', bytes: 60_000 },
    { do: 'crash', node: 'namenode' },
  ]
  expect(await concludeOwn('mapreduce', { workers: 60, block_bytes: 1000 }, actions)).toContain('No file can be read')
})

const partition = (at_step, ...groups) => ({ do: 'partition', groups, at_step })

test.each([
  [
    'a recovery that helps is not named beside the fault',
    'chord-replicas-15',
    { actions: [{ do: 'recover', node: 15, at_step: 2 }, partition(9, [32, 44], [4, 8, 15, 20, 35, 58])] },
    /reach the owner, because the network partition separated nodes 32 and 44 from the other nodes\.$/,
  ],
  [
    'a recovery that undoes the user’s crash is no gain',
    'quorum-cap-views',
    {
      actions: [
        { do: 'crash', node: 'N3', at_step: 75 },
        { do: 'recover', node: 'N3', at_step: 79 },
      ],
    },
    /alter no value in the table\.$/,
  ],
  [
    'a partition that was replaced is not blamed for tasks that stay stuck',
    'mesos-drf-priority',
    { actions: [partition(25, ['master', 'A'], ['S1', 'B']), partition(32, ['master', 'B'], ['S1', 'A'])] },
    /^9 tasks cannot run, because the network partition separated the master and B from/,
  ],
  [
    'a setting that only lets a crash hit a write is not blamed for its time',
    'mapreduce-hdfs-write',
    { config: { replication: 4 }, actions: [{ do: 'crash', node: 'w3', at_step: 48 }] },
    /succeeds after 33\.8 s, because node w3 crashed\./,
  ],
  [
    'a write that every replica discards is not simply said to succeed',
    'quorum-lost-update',
    { actions: [{ do: 'put', client: 'bob', key: 'cart', value: 'new', at_step: 5 }] },
    /^The write of new is acknowledged, but no replica stores it\./,
  ],
])('%s', (_, lesson, change, expected) => {
  expect(changeLesson(lesson, change).conclusion).toMatch(expected)
})

test('a finished task that its framework is told was lost counts as started and as not reported', () => {
  const actions = [
    { do: 'drop', message: 30, at_step: 26 },
    partition(56, ['S1', 'Spark'], ['master', 'Torch', 'Storm']),
  ]
  expect(
    Object.fromEntries(tableOf(changeLesson('mesos-gpus', { actions })).rows.map(({ label, text }) => [label, text])),
  ).toMatchObject({
    'Finished tasks not reported': '1',
    'Tasks started': '3 of 6',
  })
})
