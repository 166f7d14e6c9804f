import { expect, test } from 'vitest'
import { buildMesosRunSchedule } from '../../../../src/labs/mesos/layout/runSchedule.ts'
import { toCheckedDhtLookup } from '../../../../src/protocols/dht/lookupResults.ts'
import { changeLesson, dropInLesson } from '../../../support/changedRuns.ts'
import { BOXES, openChordStage } from '../../labs/chord/stage.ts'
import { layOutMesosFrame } from '../../labs/mesos/support.ts'

/** Performs each action at the end of the run, as a user who follows the suggestions does. */
function actAtEnd(name, added, actions = []) {
  for (const action of added)
    actions = [...actions, { ...action, at_step: changeLesson(name, { actions }).run.recording.length }]
  return changeLesson(name, { actions })
}
const stabilize = (node) => ({ do: 'stabilize', node })

test('a node that joined before its predecessor crashed is unreachable', () => {
  const changed = actAtEnd('chord-join-50', [{ do: 'crash', node: 44 }])
  expect(changed.outcome.find(({ id }) => id === 'join:50')).toMatchObject({
    reading: { text: 'Unreachable' },
    note: { title: 'Node 50 is unreachable' },
  })
})

test('a node that was never notified has not completed its join', () => {
  const changed = dropInLesson('chord-join-50', ({ message }) => message.kind === 'notify' && message.node === 44)
  expect(changed.reading('join:50')).toBe('Has no predecessor')
})

test('a suggestion does not name a path that a join has changed since', () => {
  const changed = actAtEnd('chord-key-mapping', [{ do: 'join', node: 63, via: 8 }, stabilize(63), stabilize(58)])
  expect(changed.suggestion.question).toBe('Which keys become unreadable if node 63 crashes?')
})

test('a crash after a lost transfer is answered with the keys of the crashed node', () => {
  const dropped = dropInLesson('chord-join-50', ({ message }) => message.kind === 'transfer')
  const drop = dropped.run.scenario.actions.at(-1)
  const changed = actAtEnd('chord-join-50', [{ do: 'crash', node: 58 }], [drop])
  expect(changed.answer('unavailableKeys')).toContain(
    'Keys 53 and 55 have no live replica and cannot be read, because node 58 crashed. Keys 46 and 48 are lost, because the message “keys 46, 48” from node 58 to node 50 was lost.',
  )
  const { note } = changed.outcome.find(({ id }) => id === 'unavailableKeys')
  expect(note.text).toContain('Another 2 keys were lost in a transfer')
})

test('a lookup of 0 hops says that its node is responsible for the key', () => {
  const { conclusion } = actAtEnd('chord-join-50', [{ do: 'lookup', from: 4, key: 2 }])
  expect(conclusion).toContain('The lookup of key 2 reaches node 4 in 0 hops. Node 4, where it started, answers it.')
})

test('an iterative lookup draws one numbered request from its first node to each node of its path', () => {
  const { config } = changeLesson('chord-lookup-37', { config: { mode: 'iterative' } }).run.scenario
  const { recording, shapesAt } = openChordStage('chord-lookup-37', BOXES.desktop, {}, { config })
  expect(shapesAt(recording.length).route.map(({ name, hop, reason }) => [name, hop, reason])).toEqual(
    [8, 15, 20, 32, 35, 44].map((to, i) => [`${i} 4 ${to}`, i + 1, undefined]),
  )
})

test('the table shows the value that last write wins discards', () => {
  const changed = changeLesson('quorum-siblings', { config: { versions: 'timestamp' } })
  expect(changeLesson('quorum-siblings').reading('read:2')).toContain('book')
  expect(changed.reading('read:2')).toBe('Returns pen')
})

test('a master that crashes right after its election is shown as a former leader', () => {
  const { step } = changeLesson('mesos-three-masters').run.recording.milestones.findLast(
    ({ kind }) => kind === 'becomeLeader',
  )
  const { run } = changeLesson('mesos-three-masters', { actions: [{ do: 'failMaster', at_step: step }] })
  const lastLabels = buildMesosRunSchedule(run, run.end, 520).rows.map(({ bars }) => bars.at(-1)?.labels[0])
  expect(lastLabels.slice(0, 3)).toEqual(['Crashed', 'Became the leader, then crashed', 'Leader'])
})

test.each([
  [32, 'mesos', ['Reserved for Hadoop', 'Reserved']],
  [16, 'mesos', []],
  [32, 'global', []],
])('a quota of %d of 32 CPUs under the scheduler %s labels an idle agent with %j', (cpus, scheduler, notes) => {
  const edit = ({ config, ...rest }) => {
    const frameworks = config.frameworks.map((one) => ({ ...one, role: one.name }))
    return {
      ...rest,
      config: { ...config, scheduler, frameworks },
      actions: [{ do: 'setQuota', role: 'Hadoop', cpus, at_ms: 0 }],
    }
  }
  const { recording } = changeLesson('mesos-two-frameworks', { edit }).run
  expect(layOutMesosFrame(recording, recording.length).marks.rows.at(-1).notes).toEqual(notes)
})

test('a node that has left and begins to join again has not joined yet', () => {
  const changed = actAtEnd('chord-join-50', [
    { do: 'leave', node: 44 },
    { do: 'join', node: 44, via: 8 },
  ])
  expect(changed.reading('join:44')).toBe('Still joining')
})

test('an iterative lookup that asks a node again after a timeout draws as many hops as it reports', () => {
  const { config } = changeLesson('chord-successor-lists', { config: { mode: 'iterative' } }).run.scenario
  const actions = [
    { do: 'crash', node: 35 },
    { do: 'lookup', from: 4, key: 40 },
  ]
  const { recording, shapesAt } = openChordStage('chord-successor-lists', BOXES.desktop, {}, { config, actions })
  const [lookup] = recording.frame(recording.length).operations
  expect(recording.messages.some(({ lost }) => lost)).toBe(true)
  expect(shapesAt(recording.returnedStep(lookup.id)).route).toHaveLength(toCheckedDhtLookup(lookup).hops)
})

test('after an added agent, Continue stops while the shares can still be compared', { tags: ['slow'] }, () => {
  const added = actAtEnd('mesos-drf-contended', [{ do: 'addAgent', agent: { name: 'S2', cpus: 8, mem_gb: 16 } }])
  const { until_ms } = added.suggestion
  const { actions } = added.run.scenario
  const continued = changeLesson('mesos-drf-contended', { actions, edit: (old) => ({ ...old, until_ms }) })
  // A runs 5 tasks with 20 of 34 GB, and B runs 4 tasks with 12 of 17 CPUs.
  expect(continued.answer(added.suggestion.measure)).toMatch(
    /^The dominant shares are 59% for A and 71% for B, because of the addition of S2\.$/,
  )
  expect(continued.show).toEqual({ drf: true })
})

test('a repeated map task explains the reducer that has already finished', { tags: ['slow'] }, () => {
  const { step } = changeLesson('mapreduce-word-count').keySteps.find(({ label }) => label === 'Reducers')
  const { keySteps } = changeLesson('mapreduce-word-count', { actions: [{ do: 'crash', node: 'w1', at_step: step }] })
  expect(keySteps.findLast(({ label }) => label === 'Map').headline).toContain(
    'Reducer 1 had already fetched the earlier output and is done',
  )
})

test('32 ms of a 10 s job are not the effect of fewer workers', () => {
  expect(changeLesson('mapreduce-word-count', { config: { workers: 2 } }).conclusion).toBe(
    'The setting “2 workers” alters only times, by less than 5%.',
  )
})

test('a joining node whose successor leaves does not break the ring, and joins again after a restart', {
  tags: ['slow'],
}, () => {
  const leave = { do: 'leave', node: 58, at_step: 7 }
  const left = changeLesson('chord-join-50', { actions: [leave] })
  expect(left.conclusion).toMatch(/Node 50 has not finished joining/)
  expect(left.reading('ring')).toBe('Intact')
  const rejoined = actAtEnd('chord-join-50', left.suggestion.actions, [leave])
  expect(rejoined.conclusion).toMatch(
    /^Node 50 has joined, and keys 46 and 48 moved from node 4 to node 50, because all nodes ran stabilize\(\)\.$/,
  )
  expect(rejoined.keySteps.map(({ label }) => label)).toContain('Node 50 restarts')
})

test('an added read has its own value, and is not a cause of anything', () => {
  const edit = (old) => ({ ...old, actions: [...old.actions, old.actions.findLast((action) => action.do === 'get')] })
  const changed = changeLesson('quorum-put-at-3-get-at-3', { edit })
  expect([changed.reading('read:7'), changed.reading('read:8')]).toEqual(['Returns v2', 'Returns v2'])
  expect(changed.tested.experiments.filter(({ changes }) => changes[0].isByUser)).toEqual([])
})
