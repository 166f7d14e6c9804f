import { expect, test } from 'vitest'
import { changeLesson, findFlawsOfExplanation } from '../../../support/changedRuns.ts'

const crash = (node, at_step?) => ({ do: 'crash', node, at_step })
const recover = (node) => ({ do: 'recover', node })

/** Makes one change at a lesson's second key step, and another at the outcome. */
function changeTwice(name, first, second) {
  const { run } = changeLesson(name, {
    actions: [{ ...first, at_step: first.at_step ?? changeLesson(name).keySteps[1].step }],
  })
  const earlier = run.scenario.actions.slice(run.scenario.actions.indexOf(run.changes[0].action))
  return changeLesson(name, { actions: [...earlier, { ...second, at_step: run.recording.length }] })
}

const PARTITION = {
  do: 'partition',
  groups: [
    ['N3', 'N4'],
    ['N1', 'N2', 'writer', 'reader'],
  ],
  at_step: 0,
}

test.each([
  ['mapreduce-word-count', crash('w1'), crash('w2'), /instead of 10.1 s, because node w1 crashed\./],
  ['mapreduce-hello-world', crash('w1'), recover('w1'), /^The job fails, because node w1 crashed\./],
  ['mapreduce-hdfs-append', crash('w1'), crash('w2'), /because node w1 crashed/],
  ['spark-lazy', crash('E1'), crash('E2'), /instead of 1.6 s, because node E1 crashed\./],
  ['mesos-three-masters', crash('S1'), crash('S2'), /because S1 crashed\. The master marked S1 dead/],
  ['tiers-fan-out', crash('1a', 0), recover('1a'), /because replica 1a crashed\. .*timed out on replica 1a/],
  ['quorum-put-k14', PARTITION, { do: 'heal' }, /partition.*no acknowledgment from N3 and N4/],
  ['quorum-put-k14', crash('N4', 0), crash('N1'), /write of V14 times out.*N4 crashed/],
  ['chord-lookup-54', crash(42, 1), recover(42), /gets no answer, because node 42 crashed/],
])('the outcome of %s answers the second change (%#)', { tags: ['slow'] }, (name, first, second, expected) => {
  const changed = changeTwice(name, first, second)
  expect(changed.conclusion).toMatch(expected)
  expect(findFlawsOfExplanation(changed)).toEqual([])
})

test('a recovery that lets tasks run is not called too late', () => {
  expect(changeTwice('mesos-two-frameworks', crash('MPI'), recover('MPI')).conclusion).toContain(
    'No task is stuck, because MPI recovered.',
  )
})

test('the crash of the last replica puts the lost key before the intact ring', () => {
  expect(changeTwice('chord-replicas-15', crash(20), crash(32)).conclusion).toMatch(
    /^Key 14 has no live replica and cannot be read, because nodes 20, 32 and 15 crashed\.$/,
  )
})

test('a recovery that makes the output readable again is not called too late', { tags: ['slow'] }, () => {
  const end = changeLesson('mapreduce-word-count').run.recording.length
  const actions = [crash('w1', end), crash('w2', end + 1)]
  const conclude = (more) => changeLesson('mapreduce-word-count', { actions: [...actions, ...more], continues: false })
  expect(conclude([]).kind).toBe('outputUnavailable')
  const { kind, conclusion } = conclude([{ ...recover('w2'), at_step: conclude([]).run.recording.length }])
  expect(kind).toBe('jobDone')
  expect(conclusion).not.toContain('does not change')
})

test('a second change does not displace a failed request that it has nothing to do with', () => {
  expect(changeTwice('mapreduce-hdfs-write', crash('w1', 3), crash('master')).conclusion).toMatch(/^The write/)
  const partition = { do: 'partition', groups: [['reader'], ['N1', 'N2', 'N3', 'N4', 'writer']], at_step: 1 }
  expect(changeTwice('quorum-n3-alone-nil', partition, { do: 'heal' }).conclusion).toMatch(/^The read times out/)
})
