import { readFileSync } from 'node:fs'
import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import {
  applyRandomFaults,
  changeLesson,
  dropInLesson,
  findFlawsOfExplanation,
  findUnsupportedClaims,
  randomFaults,
} from '../../../support/changedRuns.ts'

const LESSONS = ['write', 'read', 'silent', 'append', 'rebalance'].map((name) => `mapreduce-hdfs-${name}`)
const crash = (node, at_step) => ({ actions: [{ do: 'crash', node, at_step }] })

describe('the conclusion of an HDFS run', () => {
  test.each([
    ['write', crash('w4', 17), /write of book.txt succeeds after.*w4 crashed. Node w3 waited 10.3 s for w4/],
    ['write', crash('namenode', 21), /write of book.txt fails, because the namenode crashed/],
    [
      'write',
      crash('w1', 6),
      /^The write of book\.txt never starts, because node w1 crashed\. The read of book\.txt fails\.$/,
    ],
    ['write', crash('w1', 17), /write of book.txt fails, because node w1 crashed/],
    ['write', crash('client', 16), /^The read of book\.txt never starts, because the client crashed\.$/],
    ['silent', crash('w4', 57), /^Block blk_1 had no live replica for 24 s, because nodes w4, w1 and w3 crashed\.$/],
    [
      'write',
      { config: { replication: 4 } },
      /^Every block has (\d) live replicas? instead of 3, because of the setting “\1 replica/,
    ],
    [
      'append',
      {},
      /^Record “rec 4” is stored more than once, because node w4 crashed\. An append timed out and was retried\.$/,
    ],
    ['append', crash('w1', 36), /“rec 2” is stored more than once, because node w1 crashed\./],
    [
      'append',
      crash('w2', 36),
      /^The 2nd append to log\.txt succeeds after 62\.9 s instead of 1\.2 s, because node w2 crashed\. A new primary had to wait until the lease of w2 expired\.$/,
    ],
  ])('of %s with %j gives the outcome and the cause', { tags: ['slow'] }, (name, change, expected) => {
    const changed = changeLesson(`mapreduce-hdfs-${name}`, change)
    expect(changed.conclusion).toMatch(expected)
    expect(findFlawsOfExplanation(changed)).toEqual([])
  })

  test.each([
    ['write', /^Every available block survives a rack failure\.$/],
    ['read', /^The 3rd read of book.txt fails.*only replica of blk_1 is on w1/],
    ['append', /^No record is stored more than once, because of the setting “2 replicas per block”\.$/],
    ['rebalance', /^Datanode w5 receives 2 blocks instead of 4, because of the setting “2 replicas per block”\.$/],
  ])('answers the question at the end of the lesson %s', { tags: ['slow'] }, (lesson, expected) => {
    const name = `mapreduce-hdfs-${lesson}`
    const { measure, rerun } = JSON.parse(readFileSync(`public/scenarios/${name}.json`, 'utf8')).lesson.suggestion
    expect(changeLesson(name, { config: rerun.config }).answer(measure)).toMatch(expected)
  })

  test.each([
    [
      { do: 'write', file: 'a.txt', bytes: 100 },
      /^The write of a\.txt succeeds\. HDFS split its 100 bytes into 2 blocks, and 3 datanodes acknowledged each block\.$/,
    ],
    [
      { do: 'append', file: 'book.txt', bytes: 5 },
      /^The append to book\.txt succeeds\. The primary w1 chose offset 160, and every replica wrote the record there\.$/,
    ],
    [{ do: 'read', file: 'x.txt', offset: 0, length: 4 }, /^The read of x\.txt fails\. x\.txt does not exist\.$/],
    [
      { do: 'rebalance' },
      /^The balancer moves 0 blocks\. Every live datanode is already close to the mean disk usage of 0%\.$/,
    ],
  ])('starts with the request %j, which gets no column', (request, expected) => {
    const at_step = changeLesson('mapreduce-hdfs-write').recording.length
    const { conclusion, causes } = changeLesson('mapreduce-hdfs-write', { actions: [{ ...request, at_step }] })
    expect(conclusion).toMatch(expected)
    expect(causes).toEqual([])
  })

  describe('leaves to a key step that a block survives the crash of its sender', { tags: ['slow'] }, () => {
    const findCaveat = ({ keySteps }) => keySteps.find(({ label }) => label === 'Simplification')
    const findTransfer = (name, kind) =>
      changeLesson(name).run.recording.messages.find(
        ({ from, to, message }) => Object(message).kind === kind && from !== to && String(from).includes('w'),
      )

    test.each([
      ['mapreduce-hdfs-write', 'write'],
      ['mapreduce-hdfs-write', 'data'],
      ['mapreduce-hdfs-silent', 'replica'],
      ['mapreduce-hdfs-append', 'push'],
      ['mapreduce-word-count', 'write'],
      ['stack-word-count', 'write'],
    ])('in %s, for a message of kind %s', (name, kind) => {
      const { from, sentStep } = findTransfer(name, kind)
      const changed = changeLesson(name, crash(/w\d/.exec(String(from))[0], sentStep))
      expect(findCaveat(changed).headline).toMatch(/(blk_\d+|a record) reaches .+ although its sender .+ has crashed/)
      expect(findFlawsOfExplanation(changed)).toEqual([])
    })

    test('but not if the block had arrived, or is lost', () => {
      const { id, from, to, sentStep, endStep } = findTransfer('mapreduce-hdfs-write', 'write')
      const drop = { do: 'drop', message: id, at_step: sentStep + 1 }
      const changes = [crash(from, endStep), crash(to, sentStep), { actions: [...crash(from, sentStep).actions, drop] }]
      for (const change of changes) expect(findCaveat(changeLesson('mapreduce-hdfs-write', change))).toBeUndefined()
    })
  })

  test.each([
    ['write', 1],
    ['write', 2],
    ['read', 2],
  ])(
    'of %s with %i replicas warns first, and suggests a run that loses a block',
    { tags: ['slow'] },
    (lesson, replication) => {
      const [name, config] = [`mapreduce-hdfs-${lesson}`, { replication }]
      const { conclusion, suggestion, recording } = changeLesson(name, { config })
      expect(conclusion).toMatch(
        /^Every block has (\d) live replicas? instead of 3, because of the setting “\1 replica/,
      )
      expect(suggestion.actions).toHaveLength(replication)
      const actions = suggestion.actions.map((action, i) => ({ ...action, at_step: recording.length + i }))
      const crashed = changeLesson(name, { config, actions })
      expect(crashed.kind).toBe('blockUnavailable')
      expect(findFlawsOfExplanation(crashed)).toEqual([])
    },
  )

  test('does not blame a short delay for a timeout that a crash caused', () => {
    const { recording } = changeLesson('mapreduce-hdfs-read').run
    const { id, sentStep } = recording.messages.findLast(({ message }) => Object(message).kind === 'locate')
    const changed = changeLesson('mapreduce-hdfs-read', {
      actions: [{ do: 'delay', message: id, ms: 50, at_step: sentStep }],
    })
    expect(changed.conclusion).toMatch(
      /^The delay of the message “locate 1st block of book\.txt” from the client to the namenode alters only times, by less than 5%\.$/,
    )
  })

  test.each([...LESSONS, 'mapreduce-challenge-lost-block'])('of %s has no flaw', { tags: ['slow'] }, (name) => {
    expect(findFlawsOfExplanation(changeLesson(name))).toEqual([])
  })

  test('agrees with the result after random faults and settings', { tags: ['slow'] }, async () => {
    const check = (name, replication, faults) => {
      const changed = applyRandomFaults(name, faults, { config: { replication } })
      const { kind, conclusion, run, result } = changed
      expect(findFlawsOfExplanation(changed)).toEqual([])
      expect(findUnsupportedClaims(changed)).toEqual([])
      const isUp = (node) => run.end.status(node) === 'up'
      const counts = Object(result).blocks.map(({ replicas }) => replicas.filter(isUp).length)
      if (conclusion.includes('Every block has')) expect(Math.min(...counts)).toBeGreaterThanOrEqual(replication)
      if (kind === 'crashTolerance') expect(counts).not.toContain(0)
      if (run.end.networkPartition !== undefined) return
      if (kind === 'blockUnavailable') expect(counts).toContain(0)
      if (kind === 'namenodeUnavailable') expect(isUp('namenode')).toBe(false)
    }
    const property = fc.property(fc.constantFrom(...LESSONS), fc.integer({ min: 1, max: 4 }), randomFaults, check)
    await fc.assert(property, { seed: 50, numRuns: 25 })
  })
})

test('the key steps say why a reader gets no block after the writer has crashed', () => {
  const { keySteps } = changeLesson('mapreduce-hdfs-write', crash('w1', 17))
  const headlineOf = (label) => keySteps.find((step) => step.label === label).headline
  expect(headlineOf('Locate')).toMatch(/returns no block, because w1 crashed before it reported the 1st block/)
  expect(headlineOf('Marked dead')).toMatch(/longer than the timeout of 9 s/)
})

test('a placement names the datanode that the writer has excluded', () => {
  const { keySteps } = dropInLesson(
    'mapreduce-hdfs-write',
    ({ to, message }) => to === 'w4' && message.kind === 'write',
  )
  expect(keySteps.findLast(({ label }) => label === 'Placement').headline).toContain('has excluded w4')
})

test('a conclusion about the user’s read shows that read, and not a later read of the lesson', () => {
  const at_step = changeLesson('mapreduce-hdfs-read').keySteps[2].step
  const actions = [{ do: 'read', file: 'book.txt', offset: 100, length: 100, at_step }]
  const { conclusion, moment, run } = changeLesson('mapreduce-hdfs-read', { actions })
  expect(conclusion).toContain('returns 28 bytes')
  expect(run.recording.step(moment.step).facts).toContainEqual(expect.objectContaining({ kind: 'fileRead', bytes: 28 }))
})

test('a conclusion about the user’s retried read shows that read', () => {
  const actions = [{ do: 'read', file: 'book.txt', offset: 3, length: 5, at_step: 57 }]
  const { kind, moment, run } = changeLesson('mapreduce-hdfs-silent', { actions })
  expect(kind).toBe('requestRetried')
  expect(run.recording.step(moment.step).facts).toContainEqual(expect.objectContaining({ kind: 'fileRead', bytes: 5 }))
})

test('a replica that is down too is not said to have served a read', () => {
  const at_step = changeLesson('mapreduce-hdfs-read').recording.operationRecords.at(-3).invokedStep
  const actions = ['w1', 'w3'].map((node, i) => ({ do: 'crash', node, at_step: at_step + i }))
  expect(changeLesson('mapreduce-hdfs-read', { actions }).conclusion).toContain('the first of 2 timeouts')
})

test('the outcome has the live replicas of each block, also of a file that is still open', () => {
  const changed = changeLesson('mapreduce-hdfs-write', crash('namenode', 33))
  expect([1, 2, 3].map((position) => changed.reading(`replicas:book.txt ${position}`))).toEqual(['3', '3', undefined])
})

test('an HDFS partition is not blamed alone for a timeout that the lesson’s crash causes too', () => {
  const groups = [['w1'], ['w2', 'w3', 'w4', 'w5', 'w6', 'client', 'master', 'namenode']]
  const { conclusion } = changeLesson('mapreduce-hdfs-read', { actions: [{ do: 'partition', groups, at_step: 65 }] })
  expect(conclusion).toMatch(/^The network partition alters no value in the table\.$/)
})

test('a move from a crashed datanode is only ordered', () => {
  const at_step = changeLesson('mapreduce-hdfs-rebalance').keySteps[2].step
  const { keySteps } = changeLesson('mapreduce-hdfs-rebalance', { actions: [{ do: 'crash', node: 'w1', at_step }] })
  expect(keySteps.find(({ label }) => label === 'Rebalance').headline).toMatch(/orders a move.*not noticed the crash/)
})
