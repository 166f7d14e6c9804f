import { expect, test } from 'vitest'
import { formatMesosTaskLabel } from '../../../../src/narration/mesos/taskLabels.ts'
import { changeLesson } from '../../../support/changedRuns.ts'

const crashAll = (nodes, step) => nodes.map((node, i) => ({ do: 'crash', node, at_step: step + i }))
const headlinesOf = ({ keySteps }) => keySteps.map(({ headline }) => headline).join('\n')

test('a lookup that arrives after the handover of its key blames the outdated path', () => {
  const { conclusion } = changeLesson('chord-join-50', {
    actions: [{ do: 'lookup', from: 15, key: 48, at_step: 8 }],
  })
  expect(conclusion).toContain('The lookup of key 48 ended at the previous owner, node 58. Node 50 owns the key now.')
})

test('a ring with several gaps names the node before each gap', () => {
  const { conclusion } = changeLesson('chord-join-50', { actions: crashAll([8, 32], 16) })
  expect(conclusion).toContain(
    'Keys 6, 24, 28 and 30 have no live replica and cannot be read, because nodes 8 and 32 crashed. The ring is broken: nodes 4 and 20 have no live successor.',
  )
})

test('a key step does not call map tasks done whose workers have crashed', () => {
  const config = { workers: 3 }
  const { step } = changeLesson('mapreduce-word-count', { config }).run.recording.milestones.find(
    ({ kind }) => kind === 'mapsDone',
  )
  const headlines = headlinesOf(
    changeLesson('mapreduce-word-count', { config, actions: crashAll(['w1', 'w2', 'w3'], step - 1) }),
  )
  expect(headlines).toMatch(/believes that every map task is done.*output of map tasks 0, 1, 2 and 3 is lost/)
  expect(headlines).toMatch(/because 3 workers crashed.*map tasks 0, 1, 2 and 3/)
})

test('a key step does not call a map task done whose worker has restarted', () => {
  const config = { workers: 3 }
  const { step } = changeLesson('mapreduce-word-count', { config }).run.recording.milestones.find(
    ({ kind }) => kind === 'mapsDone',
  )
  const actions = [...crashAll(['w2'], step - 1), { do: 'recover', node: 'w2', at_step: step }]
  expect(headlinesOf(changeLesson('mapreduce-word-count', { config, actions }))).toContain('map task 1 is lost')
})

test('HDFS gives the reason for a fallback after the datanode whose rack had no other node', () => {
  const { step } = changeLesson('mapreduce-hdfs-write').keySteps[2]
  expect(headlinesOf(changeLesson('mapreduce-hdfs-write', { actions: crashAll(['w3'], step) }))).toContain(
    'w4 (different rack) and w2 (no node left in w4’s rack)',
  )
})

test('a quorum outcome about two keys names both keys', () => {
  const { conclusion, answer } = changeLesson('quorum-put-k14', {
    actions: [{ do: 'get', client: 'reader', key: 'K7', at_step: changeLesson('quorum-put-k14').run.recording.length }],
  })
  expect(conclusion).toMatch(/^The fourth read returns NIL\. No write of key K7 had succeeded before it began\.$/)
  expect(answer('replicas:K14')).toMatch(/V14 of key K14 is missing/)
})

test('the key steps tell the write that a stale read has missed', () => {
  expect(headlinesOf(changeLesson('quorum-stale-read', { config: { r: 2 } }))).toMatch(
    /The write of v2 succeeds.*returns v1 instead of v2/s,
  )
})

test('a task of a framework whose name ends in a digit keeps the two numbers apart', () => {
  expect(formatMesosTaskLabel({ letters: 'F3' }, 'task 1')).toBe('F3·1')
})
