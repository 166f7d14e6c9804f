/** @module-tag slow */

import { expect, test } from 'vitest'
import { findUnavailableKeyRange } from '../../../../src/labs/chord/model/stepInterval.ts'
import { getLoadedProtocol } from '../../../../src/narration/registry.ts'
import { tellStoryOfRun } from '../../../../src/narration/story/tellStory.ts'
import { findNodeThatRuns } from '../../../../src/scene/frameFocus.ts'
import { changeLesson, dropInLesson } from '../../../support/changedRuns.ts'

const keyStepsOf = ({ run }) => tellStoryOfRun(getLoadedProtocol(run.scenario.lab), run, [], 0)
const headlinesOf = (changed) =>
  keyStepsOf(changed)
    .map(({ definition }) => definition.claim)
    .join('\n')
const TINY_AGENT = { agents: [{ name: 'S1', cpus: 1, mem_gb: 1 }] }

test.each([
  ['chord-virtual-nodes', { virtualNodes: 32 }, 'Each machine has 36 to 43 keys instead of 21 to 72'],
  ['quorum-stale-read', { w: 3, r: 3 }, 'had not completed when the read began'],
  ['mapreduce-inverted-index', { combiner: false }, '21 pairs instead of 16'],
  [
    'mesos-drf-contended',
    { allocator: 'priority' },
    'B starts 1 task instead of 2, because of the setting “allocation by strict priority”. Task A4 started on S1 at 3 s.',
  ],
  ['quorum-put-k14', { w: 1 }, 'W + R = 1 + 2 does not exceed N = 3'],
  ['overlays-can-lookup', { dimensions: 3 }, 'takes 2 hops instead of 4'],
  [
    'spark-reduce-by-key',
    { executors: 2 },
    'The program finishes after 3 s instead of 1.8 s, because of the setting “2 executors”.',
  ],
  ['quorum-sloppy', { nodes: ['a', 'b', 'c'], w: 3 }, 'The write of value 1 times out'],
  [
    'mesos-drf',
    TINY_AGENT,
    '5 tasks cannot run: they fit on no agent, because of the settings “1 CPU on agent S1” and “1 GB on agent S1”.',
  ],
])('the conclusion of %s with %j answers the change', (name, config, text) => {
  expect(changeLesson(name, { config }).conclusion).toContain(text)
})

test('one suggested agent is large enough for each oversized task', () => {
  const first = changeLesson('mesos-drf', { config: TINY_AGENT }).suggestion.actions
  expect(first).toMatchObject([{ agent: { cpus: 3, mem_gb: 4 } }])
  expect(changeLesson('mesos-drf', { config: TINY_AGENT, actions: first }).reading('started')).toBe('5 of 5')
})

test('the suggested lookup uses the routing of the path that it asks about', () => {
  const lookup = { do: 'lookup', from: 8, key: 54, routing: 'successor' }
  const { suggestion } = changeLesson('chord-lookup-54', { actions: [lookup] })
  expect(suggestion.actions).toEqual([{ do: 'crash', node: 14 }, lookup])
})

test('a job that waits for a straggler ends in the same view', () => {
  const changed = changeLesson('mapreduce-slow-worker', { config: { speculative: false } })
  expect(changed.conclusion).toContain('instead of')
  expect(changed.show).toBeUndefined()
})

test('the outcome marks the word that it explains', () => {
  const changed = changeLesson('mapreduce-word-count', { config: { combiner: false } })
  expect(changed.conclusion).toContain(`for "${keyStepsOf(changed).at(-1).definition.subjects.keys[0]}"`)
})

test.each([
  ['spark-group-by-key', 'All 12 pairs are shuffled'],
  ['spark-reduce-by-key', 'combined 12 pairs into 6'],
])('a changed %s still says whether pairs are combined', (name, text) => {
  expect(headlinesOf(changeLesson(name, { config: { executors: 2 } }))).toContain(text)
})

test.each([
  ['raft-joint', 'S4', 'The configuration that it knows does not include S4 and S5'],
  ['raft-joint', 'S4', 'The partition heals, as planned'],
  ['raft-read-index', 'S1', 'S3 has already replaced it'],
])('%s explains what follows a crash of %s: %s', (name, node, text) => {
  const at_step = changeLesson(name).keySteps[1].step
  expect(headlinesOf(changeLesson(name, { actions: [{ do: 'crash', node, at_step }] }))).toContain(text)
})

test.each([[['a', 'b', 'c']], [['a', 'b', 'c', 'd']]])(
  'a failed sloppy write on %j says that it times out',
  (nodes) => {
    const { kind, conclusion } = changeLesson('quorum-sloppy', { config: { nodes, w: 3 } })
    expect(kind).toBe('writeFails')
    expect(conclusion).toContain('The write of value 1 times out')
  },
)

const SLOW_NETWORK = { edit: (file) => ({ ...file, network: { ...file.network, latency_ms: 50 } }) }

/** Takes the "Try next" suggestion at the end of a changed lesson. */
function followSuggestion(name, { run, suggestion }, config?) {
  const next = suggestion.actions.map((action, i) => ({ ...action, at_step: run.recording.length + i }))
  return changeLesson(name, { config, actions: [...run.changes.map(({ action }) => action), ...next] })
}

const crashAtSecondKeyStep = (name, node) =>
  changeLesson(name, { actions: [{ do: 'crash', node, at_step: changeLesson(name).keySteps[1].step }] })

test.each([
  ['custom-mpi', SLOW_NETWORK, /R0 has waited for a long time, so it checks its connection/],
  ['custom-paxos', SLOW_NETWORK, /proposes red.*A1 ignores P1.*proposes blue/s],
  ['mapreduce-hdfs-silent', { config: { replication: 1 } }, /Datanodes w1 and w3 crash/],
  [
    'mapreduce-pagerank',
    { config: { reducers: 3 } },
    /calls reduce.*Job 1 is done.*2\.7.*Job 3 is done.*No job follows/s,
  ],
])('the key steps of a changed %s give the cause', (name, change, expected) => {
  expect(headlinesOf(changeLesson(name, change))).toMatch(expected)
})

test('the conclusion of two-phase commit on a slow network names the timeout', () => {
  expect(changeLesson('custom-two-phase-commit', SLOW_NETWORK).conclusion).toMatch(/timed out without the vote of P1/)
})

test('a protocol is compared with its original run node by node', () => {
  const [{ differences }] = changeLesson('custom-paxos', SLOW_NETWORK).causes
  expect(differences).toContainEqual({ measure: 'Status of P1', value: 'Proposing', without: 'Done' })
})

test('the outcome says what a restarted participant does', () => {
  const name = 'custom-two-phase-commit'
  expect(followSuggestion(name, crashAtSecondKeyStep(name, 'P3')).reading('field:P3.Status')).toBe('Aborted')
})

test('after a repair, HDFS suggests the read that had failed', () => {
  const [name, config] = ['mapreduce-hdfs-read', { replication: 1 }]
  const recovered = followSuggestion(name, changeLesson(name, { config }), config)
  expect(recovered.conclusion.match(/only replica/g)).toHaveLength(1)
  expect(followSuggestion(name, recovered, config).conclusion).toMatch(/^The 4th read of book.txt returns 16 bytes/)
})

test.each([
  ['tiers-update', ({ message }) => message.kind === 'written', /fails.*database stored the update, but/],
  ['tiers-update', ({ message }) => message.kind === 'write', /^(?!.*stored).*fails/],
  [
    'overlays-pastry-lookup',
    ({ to }) => to === 23,
    /takes \d+ ms instead of 40 ms, because .*was lost. Node 29 timed out waiting for node 23/,
  ],
])('%s says what a lost message costs (case %#)', (name, matches, expected) => {
  expect(dropInLesson(name, matches).conclusion).toMatch(expected)
})

test.each([
  ['stack-word-count', 'w3', /Mesos master has missed.*jobtracker finds.*namenode marks w3 dead/s],
  ['threads-master', 'M', /M is killed, so it runs no further line/],
])('%s follows the crash of %s to its effects', (name, node, expected) => {
  expect(headlinesOf(crashAtSecondKeyStep(name, node))).toMatch(expected)
})

test('the outcome after a recovery in Raft is about the recovered server, and not about the earlier election', () => {
  const at_step = changeLesson('raft-election').run.recording.length
  const crashed = changeLesson('raft-election', { actions: [{ do: 'crash', node: 'S5', at_step }] })
  expect(followSuggestion('raft-election', crashed).answer(crashed.suggestion.measure)).toMatch(
    /^S1 catches up, .* through AppendEntries/,
  )
})

test.each([
  ['mesos-drf-contended', 'Use strict priority'],
  ['mesos-three-masters', undefined],
])('%s suggests another allocation module only if frameworks compete', (name, label) => {
  expect(changeLesson(name).suggestion?.label).toBe(label)
})

test('after new settings and a crash, the outcome is about the read that follows the crash', () => {
  const change = { config: { versions: 'timestamp' }, edit: (file) => ({ ...file, actions: file.actions.slice(0, 3) }) }
  const { actions } = changeLesson('quorum-siblings', change).suggestion
  expect(changeLesson('quorum-siblings', { ...change, actions }).conclusion).toMatch(/^The second read/)
})

test('the suggested recovery of node 58 in join(50) needs only two calls of stabilize()', () => {
  const changed = crashWhenSent('chord-join-50', 'askPredecessor', 58)
  expect(changed.suggestion.actions).toEqual([
    { do: 'recover', node: 58 },
    { do: 'stabilize', node: 50 },
    { do: 'stabilize', node: 44 },
  ])
})

function crashWhenSent(name, kind, node) {
  const { sentStep } = changeLesson(name).run.recording.messages.find(({ message }) => message.kind === kind)
  return changeLesson(name, { actions: [{ do: 'crash', node, at_step: sentStep }] })
}

test('the ring shades the range of a crashed node only if its keys are unavailable', () => {
  const { end } = crashWhenSent('chord-join-50', 'askPredecessor', 58).run
  expect(findUnavailableKeyRange(end).notation).toBe('(44, 58]')
  expect(findUnavailableKeyRange(changeLesson('chord-replicas-15').run.end)).toBeUndefined()
})

test('the figure and the table show a lost read, although a later read succeeds', () => {
  const { run, moment, causes } = dropInLesson('chord-key-mapping', () => true)
  expect(moment).toEqual({ step: run.changes[0].step.index, subject: 'the read of key 14' })
  expect(causes[0].differences[0]).toEqual({ measure: 'Read of key 14', value: 'No answer', without: 'V14' })
  expect(findNodeThatRuns(run.changes[0].step)).toBeUndefined()
})

test('the tiers figure shows the unanswered update, and not the request after it', () => {
  const { run, moment } = crashWhenSent('tiers-update', 'write', 'w2')
  expect(run.end.operations).toHaveLength(2)
  expect(run.recording.frame(moment.step).operations.map(({ result }) => result)).toEqual([undefined])
})

test('a repaired ring is not credited to a successor that has crashed too', () => {
  const actions = [{ do: 'crash', node: 8, at_step: 1 }]
  const { conclusion } = followSuggestion('chord-replicas-15', changeLesson('chord-replicas-15', { actions }))
  expect(conclusion).toMatch(/no reply from node 8.*now points to node 20/)
})

test('the note of a ring with two gaps names both', () => {
  const actions = [58, 20].map((node, i) => ({ do: 'crash', node, at_step: 7 + i }))
  const ring = changeLesson('chord-join-50', { actions }).outcome.find(({ id }) => id === 'ring')
  expect(ring.note.title).toBe('The ring ends at nodes 20 and 58')
})

test('a failed write keeps its row beside the read that then finds no value', () => {
  const { reading } = changeLesson('overlays-kademlia-lookup', { actions: [{ do: 'crash', node: 36, at_step: 1 }] })
  expect(['request:0', 'request:1'].map(reading)).toEqual(['No answer', 'No value'])
})

test('a lesson’s own crash stays a key step after the user’s fault', () => {
  const quorum = changeLesson('quorum-leader-kept', { actions: [{ do: 'crash', node: 'N2', at_step: 0 }] })
  expect(headlinesOf(quorum)).toContain('Node N1 crashes')
  const groups = [
    ['S1', 'S2'],
    ['S3', 'S4', 'S5'],
  ]
  const raft = changeLesson('raft-election', { actions: [{ do: 'partition', groups, at_step: 0 }] })
  expect(headlinesOf(raft)).toMatch(/S1 goes down/)
})

test('Mesos does not suggest the allocation module that the user has just replaced', () => {
  expect(changeLesson('mesos-drf-contended').suggestion.label).toBe('Use strict priority')
  expect(changeLesson('mesos-drf-contended', { config: { allocator: 'priority' } }).suggestion).toBeUndefined()
})

test('HDFS names the rack with the fewest replicas after the choices that made it so', () => {
  const workers = [1, 2, 3, 4, 5, 6].map((i) => ({ name: `w${i}`, rack: i <= 3 ? 'r1' : 'r2' }))
  const changed = changeLesson('mapreduce-hdfs-write', { config: { replication: 4, workers } })
  expect(headlinesOf(changed)).toContain('w5 (same rack as w4) and w2 (rack with the fewest replicas)')
})

test('HDFS does not call a rack the emptiest while another rack has no replica', () => {
  expect(headlinesOf(changeLesson('mapreduce-hdfs-write', { config: { replication: 5 } }))).toContain(
    'w4 (same rack as w3), then w2 and w5 (each in the eligible rack with the fewest replicas)',
  )
})

test('a recovered namenode does not hide that the write was cut short', () => {
  const at_step = changeLesson('mapreduce-hdfs-write').keySteps[3].step
  const crash = { do: 'crash', node: 'namenode', at_step }
  const crashed = changeLesson('mapreduce-hdfs-write', { actions: [crash] })
  expect(crashed.reading('write')).toBe('Fails')
  const actions = [crash, { do: 'recover', node: 'namenode', at_step: crashed.run.recording.length }]
  expect(changeLesson('mapreduce-hdfs-write', { actions }).conclusion).toContain(
    'The write of book.txt fails, because the namenode crashed',
  )
})

test('the table is about the node that the user added, although the lesson adds another later', () => {
  const { outcome } = changeLesson('chord-fingers-80', { actions: [{ do: 'join', node: 85, via: 20, at_step: 0 }] })
  expect(outcome.find(({ label }) => label === 'Node 85').isDetail).toBe(false)
})

test('Raft does not call the user’s pause planned', () => {
  const changed = changeLesson('raft-split-vote', { actions: [{ do: 'pause', node: 'S1', at_step: 8 }] })
  expect(headlinesOf(changed)).toContain('S1 goes down, so')
})

test('Raft explains a joint configuration, and why a removed leader steps down', () => {
  const at_step = changeLesson('raft-request').keySteps[2].step
  const changed = changeLesson('raft-request', { actions: [{ do: 'change', members: ['S3', 'S4', 'S5'], at_step }] })
  expect(headlinesOf(changed)).toMatch(
    /a majority of the old members.*the committed configuration does not include it/s,
  )
})

test('a read during a job has a key step for its result', () => {
  const at_step = changeLesson('mapreduce-worker-crash').keySteps[1].step
  const read = { do: 'read', client: 'client', file: 'line1', offset: 0, length: 16, at_step }
  expect(headlinesOf(changeLesson('mapreduce-worker-crash', { actions: [read] }))).toContain(
    'The read of line1 returns 16 bytes',
  )
})
