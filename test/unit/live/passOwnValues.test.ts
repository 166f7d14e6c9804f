import { expect, test } from 'vitest'
import { CORE_TOPICS } from '../../../src/labs/topics.ts'
import { createLiveUrlCodec } from '../../../src/page-models/live/liveUrlState.ts'
import { passOwnValues } from '../../../src/page-models/live/passOwnValues.ts'
import { LIVE_TOPICS } from '../../../src/page-models/live/startLiveSession.ts'
import { changeLesson } from '../../support/changedRuns.ts'

/** Also checks that the live page accepts the URL. */
function pass(topicId, config = {}, actions = []) {
  const { build } = CORE_TOPICS.find(({ id }) => id === topicId)
  const { scenario, recording } = changeLesson(build, { config, actions, continues: false })
  const passed = passOwnValues(topicId, scenario, recording.frame(recording.length))
  expect(createLiveUrlCodec(LIVE_TOPICS[topicId]).parse(passed.urlState).errors).toEqual([])
  return passed
}

const replicas = (n) => ({ n, nodes: Array.from({ length: n }, (_, i) => `N${i + 1}`), placement: {} })
const submit = (framework, task) => ({ do: 'submit', framework, task: { cpus: 1, mem_gb: 1, ...task } })

test.each([
  ['quorum', { ...replicas(4), w: 1, r: 3 }, [], 'n=4&w=1&r=3'],
  ['chord', {}, [], ''],
  [
    'chord',
    { maintenance: { stabilize_ms: { min: 5000, max: 15_000 }, fixFingers_ms: 40_000 } },
    [],
    'period=10&fingers=4',
  ],
  ['mesos', {}, [submit('Hadoop', {})], ''],
  [
    'mesos',
    { frameworks: [{ name: 'Hadoop' }, { name: 'Spark' }] },
    [submit('Hadoop', { duration_s: 4 }), submit('Hadoop', { duration_s: 15 }), submit('Spark', { duration_s: 8 })],
    'task=15',
  ],
  [
    'mapreduce',
    { workers: 4, speculative: true },
    [{ do: 'addWorker' }, { do: 'addWorker' }, { do: 'crash', node: 'w1' }],
    'workers=6&backups=1',
  ],
  ['hdfs', { replication: 4, timeout_s: 24 }, [], 'replicas=4&timeout=24'],
])('the sliders of %s take the values of the user’s system (case %$)', (topicId, config, actions, urlState) => {
  expect(pass(topicId, config, actions)).toEqual({ urlState, adjustments: [] })
})

test('a value between two stops gets the nearer stop, or the higher stop if both are equally near', () => {
  expect(pass('hdfs', { timeout_s: 15 })).toEqual({
    urlState: 'replicas=3&timeout=12',
    adjustments: ['The live system sets the timeout to 12 s instead of 15 s.'],
  })
  expect(pass('mapreduce', { workers: 5 })).toEqual({
    urlState: 'workers=6&backups=0',
    adjustments: ['The live system sets the number of workers to 6 instead of 5.'],
  })
})

test('each value outside its slider’s range is reported', () => {
  expect(pass('quorum', { ...replicas(9), w: 8, r: 2 })).toEqual({
    urlState: 'n=7&w=7&r=2',
    adjustments: ['The live system sets N to 7 instead of 9.', 'The live system sets W to 7 instead of 8.'],
  })
})

test('quorums that count votes are not passed as numbers of replicas', () => {
  expect(pass('quorum', { votes: { N1: 3 }, w: 3, r: 3 })).toEqual({
    urlState: 'n=3',
    adjustments: [expect.stringContaining('weighted votes')],
  })
})
