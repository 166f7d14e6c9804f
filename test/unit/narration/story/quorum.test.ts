import { readdirSync, readFileSync } from 'node:fs'
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { buildQuorumSliderScenario } from '../../../../src/experiments/quorum/sliders/sliderScenario.ts'
import { explain } from '../../../../src/index.ts'
import { displayedOperationsAt } from '../../../../src/labs/quorum/model/displayedOperations.ts'
import {
  applyRandomFaults,
  changeLesson,
  dropInLesson,
  findFlawsOfExplanation,
  findUnsupportedClaims,
  randomFaults,
} from '../../../support/changedRuns.ts'

const LESSONS = readdirSync('public/scenarios')
  .filter((file) => file.startsWith('quorum-'))
  .map((file) => file.replace('.json', ''))

const append = (...actions) => ({ edit: (document) => ({ ...document, actions: [...document.actions, ...actions] }) })

test.each([
  [
    'put-k14',
    { actions: [{ do: 'crash', node: 'N4', at_step: 4 }] },
    /write of V14 times out with 1 of W = 2.*N4 crashed.*N3 refused the write.*no acknowledgment from N4/,
  ],
  [
    'sliders',
    { config: { w: 3 } },
    /^The write of v2 times out with 2 of W = 3 acknowledgments, because a message “v2” was lost and because of the setting “W = 3”\. The writer got no acknowledgment from N3 in time\.$/,
  ],
  [
    'read-repair',
    { actions: [{ do: 'drop', message: 13, at_step: 13 }] },
    /^The loss of the message “V14” from the reader to node N3 alters no value in the table\.$/,
  ],
  [
    'sloppy',
    { actions: [{ do: 'crash', node: 'd', at_step: 10 }] },
    /^The second read returns NIL instead of 1, because nodes d, a and c crashed\. The read quorum \(a and c\) does not overlap the sloppy write quorum \(b and d\)\.$/,
  ],
  [
    'read-repair',
    { config: { read: 'none' } },
    /^In the end, the value V14 is missing on 1 of 3 replicas, because of the setting “no read repair”\.$/,
  ],
  ['overlap', { config: { r: 1 } }, /returns V1 instead of V2.*\(N2\) does not overlap.*W \+ R ≤ N/],
  ['lost-update', {}, /returns book instead of book\+pen.*bob has a wrong clock.*later timestamp/],
  ['leader-lost', {}, /returns NIL instead of 1.*N1 crashed.*without waiting for a follower.*leader N2 did not have/],
  [
    'lost-update',
    { actions: [{ do: 'delay', message: 7, ms: 1042, at_step: 5 }] },
    /^The read returns book\+pen instead of book, because the message “ack” from node N3 to alice was delayed\. Client bob wrote 1\.1 s after alice, which outweighs the clock skew of 500 ms \(last write wins\)\.$/,
  ],
  ['new-then-old', {}, /returns NIL after an earlier read returned 1.*delayed.*only N2 and N3/],
  ['merkle', append({ do: 'wipe', node: 'N3' }, { do: 'antiEntropy', node: 'N1', with: 'N3' }), /sends 8 values/],
  [
    'lost-copy',
    append({ do: 'wipe', node: 'N2' }),
    /^The acknowledged write of value 1 is lost, because nodes N2 and N1 lost their disks and node N3 refused writes\. As before, the first read returns NIL instead of 1\.$/,
  ],
])(
  'the conclusion of quorum-%s with %j gives the outcome and its cause',
  { tags: ['slow'] },
  (name, change, expected) => {
    const changed = changeLesson(`quorum-${name}`, change)
    expect(changed.conclusion).toMatch(expected)
    expect(findFlawsOfExplanation(changed)).toEqual([])
  },
)

test('a read that misses a write without a result has a conclusion', { tags: ['slow'] }, () => {
  const faults = [
    { kind: 'crash', when: 476, target: 864 },
    { kind: 'drop', when: 747, target: 352 },
  ]
  expect(findFlawsOfExplanation(applyRandomFaults('quorum-new-then-old', faults))).toEqual([])
})

test.each(LESSONS)('%s has a flawless explanation', { tags: ['slow'] }, (name) => {
  expect(findFlawsOfExplanation(changeLesson(name))).toEqual([])
})

const isFailure = ({ status }) => status === 'failed' || status === 'unavailable'
const WITNESSES = {
  writeFails: (operation) => operation.do === 'put' && isFailure(operation),
  readFails: (operation) => operation.do === 'get' && isFailure(operation),
  neverReturns: ({ status }) => status === 'pending',
  siblings: ({ siblings }) => siblings !== undefined,
  staleRead: ({ outcome }) => outcome === 'stale' || outcome === 'NIL',
  lostUpdate: ({ outcome }) => outcome === 'stale',
  freshRead: ({ outcome }) => outcome === 'fresh',
  writeSucceeds: ({ outcome }) => outcome === 'stored',
}

const settings = fc.record(
  {
    w: fc.integer({ min: 1, max: 3 }),
    r: fc.integer({ min: 1, max: 3 }),
    read: fc.constantFrom('asyncRepair', 'blockingRepair', 'writeBack'),
    versions: fc.constant('vectorClock'),
    unreachable: fc.constant('answerLocal'),
    hintedHandoff: fc.constant(true),
  },
  { requiredKeys: [] },
)

test('the conclusion of a randomly changed run agrees with its result', { tags: ['slow'] }, async () => {
  await fc.assert(
    fc.property(fc.constantFrom(...LESSONS), randomFaults, settings, (name, faults, config) => {
      const changed = applyRandomFaults(name, faults, /leader|order-lost/.test(name) ? {} : { config })
      const { kind, conclusion, result } = changed
      const { operations } = result as unknown as { operations: { do: string; value: string | null }[] }
      expect([...findFlawsOfExplanation(changed), ...findUnsupportedClaims(changed)]).toEqual([])
      if (kind in WITNESSES) expect(operations.some(WITNESSES[kind]), conclusion).toBe(true)
      for (const [, value] of conclusion.matchAll(/read (?:retries and )?returns (?:the latest value )?([\w+]+)/g))
        expect(operations.filter((one) => one.do === 'get').map((one) => one.value ?? 'NIL')).toContain(value)
    }),
    { numRuns: 100, seed: 104 },
  )
})

test('a conclusion about an earlier read names the step at which that read returned', () => {
  const { conclusion, moment, run } = changeLesson('quorum-stale-read', { config: { n: 5 } })
  const [, ordinal] = /(first|second) read returns v1 instead of v2/.exec(conclusion)
  expect(moment.subject).toBe(`the ${ordinal} read`)
  expect(displayedOperationsAt(run.recording.frame(moment.step)).get.copy.value).toBe('v1')
  expect(displayedOperationsAt(run.end).get.copy.value).toBe('v2')
})

test('a read that the user adds after a failure leads the conclusion', () => {
  const at_step = changeLesson('quorum-stale-read').run.recording.length
  const actions = [{ do: 'get', key: 'k14', client: 'reader', at_step }]
  const { conclusion, moment } = changeLesson('quorum-stale-read', { config: { r: 2 }, actions })
  expect(conclusion).toMatch(/^The fourth read returns the latest value v2/)
  expect(moment).toBeUndefined()
})

test.each([
  ['writeBack', 'write-back', 'read repair'],
  ['blockingRepair', 'read repair', 'write-back'],
])('with the policy %s, the writes of a read are called %s', (read, name, otherName) => {
  const { run } = changeLesson('quorum-write-back', { config: { read } })
  const { sentStep } = run.recording.messages.find(({ message }) => message.kind === 'repair')
  const actions = ['N2', 'N3'].map((node, i) => ({ do: 'crash', node, at_step: sentStep + i }))
  const conclusion = changeLesson('quorum-write-back', { config: { read }, actions }).answer('read:3')
  expect(conclusion).toContain(name)
  expect(conclusion).not.toContain(otherName)
})

test('after a failed write, the figure shows that write, and the table shows the read', () => {
  const { conclusion, moment, reading } = dropInLesson('quorum-put-k14', ({ to }) => to === 'N1')
  expect(conclusion).toMatch(/^The write of V14 times out/)
  expect(moment).toBeUndefined()
  expect(reading('read:2')).toBe('Returns NIL')
})

test('a fallback node that has handed its hint over is not said to have missed the write', () => {
  const { recording } = changeLesson('quorum-sloppy').run
  const at_step = recording.messages.find(({ message }) => message.kind === 'handedOff').endStep
  const { conclusion } = changeLesson('quorum-sloppy', { actions: [{ do: 'crash', node: 'a', at_step }] })
  expect(conclusion).toContain('d, which no longer had the value 1')
})

test('after a lost disk, a fresh read is explained by the replica that kept the value', () => {
  const edit = (file) => ({ ...file, actions: file.actions.map(({ from: _from, ...action }) => action) })
  expect(changeLesson('quorum-lost-copy', { config: { r: 3 }, edit }).answer('read:3')).toContain(
    'N2, which kept the value',
  )
})

test('a harmless crash does not hide the lost update of its lesson', () => {
  const at_step = changeLesson('quorum-lost-update').keySteps[2].step
  const { conclusion } = changeLesson('quorum-lost-update', { actions: [{ do: 'crash', node: 'N1', at_step }] })
  expect(conclusion).toContain('clock')
})

test('a repair after a failed comparison is credited to a later round', () => {
  const { keySteps } = dropInLesson('quorum-merkle', ({ message }) => 'round' in message)
  expect(keySteps.map(({ headline }) => headline).join()).toContain('a later round')
})

const moveSliders = (sizes, change = {}) => {
  const { config, actions } = buildQuorumSliderScenario(sizes)
  return changeLesson('quorum-sliders', { edit: (file) => ({ ...file, config: { ...config, ...change }, actions }) })
}

test.each([
  { n: 3, w: 2, r: 1 },
  { n: 5, w: 2, r: 2 },
  { n: 9, w: 4, r: 5 },
])(
  'the sliders at %j explain the stale read, and the suggested R answers its question',
  { tags: ['slow'] },
  (sizes) => {
    const { conclusion, suggestion } = moveSliders(sizes)
    expect(conclusion).toMatch(/^The read returns v1 instead of v2.*does not overlap the write quorum.*W \+ R ≤ N/)
    expect(suggestion.label).toBe(`Set R = ${sizes.n - sizes.w + 1}`)
    expect(moveSliders(sizes, suggestion.config).answer(suggestion.measure)).toMatch(
      /^The read returns the latest value v2.*W \+ R > N/,
    )
  },
)

test('sliders whose quorums overlap lead to a conclusion about the overlap', { tags: ['slow'] }, () => {
  expect(moveSliders({ n: 5, w: 2, r: 4 }).conclusion).toMatch(
    /^Writes now tolerate 3 failures instead of 1, because of the settings “N = 5” and “R = 4”\.$/,
  )
})

test.each([
  ['overlap', { config: { r: 1 } }, /^3 of 9 reads are stale/],
  ['lost-copy', { config: { r: 3 } }, /^The first read returns the latest value 1/],
  ['put-k14', { config: { w: 3 } }, /^The write of V14 fails/],
  ['stale-read', { config: { r: 5 } }, /^The first read returns the latest value v2/],
  [
    'read-repair',
    { config: { read: 'none' } },
    /^In the end, the value V14 is missing on 1 of 3 replicas, because of the setting “no read repair”\.$/,
  ],
  ['write-back', { config: { read: 'none' } }, /^The second read returns NIL/],
  ['cap-stock', { config: { unreachable: 'answerLocal' } }, /^The first read returns 5 instead of 4/],
  ['cap-views', { config: { unreachable: 'refuse' } }, /^The second read times out/],
  ['order-lost', append({ do: 'put', client: 'bob', key: 'x', value: 'c' }), /every replica stores the value c/],
])('the conclusion answers the “Try this” question of quorum-%s', { tags: ['slow'] }, (name, change, expected) => {
  const { lesson } = JSON.parse(readFileSync(`public/scenarios/quorum-${name}.json`, 'utf8'))
  expect(changeLesson(`quorum-${name}`, change).answer(lesson.suggestion.measure)).toMatch(expected)
})

test('a write that follows a read of the earlier value is not told as a conflict', async () => {
  const { keySteps } = await explain(readFileSync('test/cases/what-if/quorum-overwrite-told-as-conflict.json', 'utf8'))
  expect(keySteps.find(({ step }) => step === 60).headline).toMatch(/returns the latest value 3.*overlaps/)
})

test('the requests of a crashed client never start', () => {
  const { conclusion } = changeLesson('quorum-n3-alone-nil', { actions: [{ do: 'crash', node: 'reader', at_step: 3 }] })
  expect(conclusion).toBe('1 read never starts, because the reader crashed.')
})
