import { range } from 'd3-array'
import { expect, test } from 'vitest'
import { areSeparatedByPartition } from '../../../../src/engine/network/partition.ts'
import { sentenceToText } from '../../../../src/engine/record/stepNote.ts'
import { resultSnapshotOfFrame } from '../../../../src/engine/run/resultSnapshot.ts'
import { quorumBuilderRules as rules } from '../../../../src/labs/quorum/builder/rules.ts'
import { describeSettledRun } from '../../../../src/scene/builder/builderSentence.ts'
import type { QuorumResult } from '../../protocols/quorum/support.ts'
import { buildRandomSystem, buildSystem, crash, OPENING_STEPS, READ, recover, WRITE } from './builtSystem.ts'

const during = (action: object, offset = 1) => ({ ...action, at_step: OPENING_STEPS + offset })
const activityAt = ({ recording, scenario }, step: number) =>
  sentenceToText(rules.describeActivity(recording.frame(step), scenario))
const partition = {
  do: 'partition',
  groups: [
    ['writer', 'N1', 'N2'],
    ['reader', 'N3'],
  ],
}

test.each([
  [[], 'The write of v1 succeeded. The read used N1 and N2 and returned v1. All 3 replicas store v1.'],
  [
    [crash('N1')],
    'You crashed replica N1. The clients can reach only N2 and N3, enough for W = 2 and R = 2. All 3 replicas store v1.',
  ],
  [
    [partition],
    'You partitioned the network. The reader can reach only N3, too few for W = 2 or R = 2. All 3 replicas store v1.',
  ],
  [
    [WRITE, during(crash('N3'))],
    'You started a write of v2, then crashed replica N3. The write of v2 succeeded. N1 and N2 store v2, but N3 stores v1.',
  ],
  [
    [WRITE, during(crash('N2')), during(crash('N3'), 2)],
    'You started a write of v2, then crashed replica N2, then crashed replica N3. The write of v2 timed out with 1 of 2 acknowledgments. N1 stores v2, but N2 and N3 store v1.',
  ],
  [
    [WRITE, during(crash('writer'))],
    'You started a write of v2, then crashed the writer. The write of v2 had no result when the writer crashed. All 3 replicas store v2.',
  ],
  [
    [WRITE, during(READ)],
    'You started a write of v2, then started a read. The write of v2 succeeded. The read was concurrent with the write of v2 and returned v2. All 3 replicas store v2.',
  ],
  [[{ do: 'wipe', node: 'N1' }], 'You erased the disk of replica N1. N2 and N3 store v1, but N1 stores no value.'],
  [
    [crash('N3'), WRITE, recover('N3'), { ...READ, r: 1, from: ['N3'] }],
    'You started a read with R = 1 that asks N3 first. The read used N3 and returned v1, which is stale. N1 and N2 store v2, but N3 stores v1.',
  ],
  [
    [partition, { ...READ, from: ['N3'] }],
    'You started a read that asks N3 first. The read timed out with 1 of 2 responses. All 3 replicas store v1.',
  ],
  [
    [{ ...crash('writer'), at_step: 8 }],
    'You crashed the writer. Before the writer crashed, the write of v1 succeeded. The read used N1 and N2 and returned v1. All 3 replicas store v1.',
  ],
  [
    [{ do: 'antiEntropy', node: 'N2', with: 'N1', at_step: 0 }],
    'You started anti-entropy between N2 and N1. Anti-entropy updated no replica. The write of v1 succeeded. The read used N1 and N2 and returned v1. All 3 replicas store v1.',
  ],
  [
    [WRITE, during({ do: 'antiEntropy', node: 'N2', with: 'N1' })],
    'You started a write of v2, then started anti-entropy between N2 and N1. The write of v2 succeeded. Anti-entropy updated no replica. All 3 replicas store v2.',
  ],
  [
    [
      { ...crash('N3'), at_step: 8 },
      { ...READ, at_step: 9 },
    ],
    'You crashed replica N3, then started a read. All 3 requests succeeded, 1 of them before N3 crashed. One read used N1 and N2 and returned v1. All 3 replicas store v1.',
  ],
  [
    [
      { do: 'wipe', node: 'N1' },
      { do: 'antiEntropy', node: 'N2', with: 'N1' },
    ],
    'You started anti-entropy between N2 and N1. Anti-entropy updated N1. All 3 replicas store v1.',
  ],
  [
    [{ ...WRITE, at_step: 0 }],
    'You started a write of v2. All 3 requests succeeded. The write of v2 succeeded. The write of v1 was the last write to start. All 3 replicas store v1.',
  ],
])('the settled sentence after %j', (actions, sentence) => {
  expect(sentenceToText(describeSettledRun(rules, buildSystem(actions)))).toBe(sentence)
})

test('the sentence on the clock describes the requests, and first a wait in vain', () => {
  expect(activityAt(buildSystem([]), 0)).toBe(
    'No replica stores a value. The clients can reach all 3 replicas, enough for W = 2 and R = 2.',
  )
  expect(activityAt(buildSystem([]), 1)).toBe('The writer writes v1 to key K14 and waits for W = 2 acknowledgments.')
  expect(activityAt(buildSystem([WRITE, during(READ)]), OPENING_STEPS + 2)).toBe(
    'The writer writes v2 to key K14. At the same time, the reader reads key K14.',
  )
  const crashes = buildSystem([WRITE, during(crash('N2')), during(crash('N3'), 2)])
  expect([2, 3].map((offset) => activityAt(crashes, OPENING_STEPS + offset))).toEqual([
    'N2 has crashed, but the writer does not know. The write can still get a quorum from the other replicas.',
    'N2 and N3 have crashed, but the writer does not know. The write will wait until the timeout.',
  ])
})

test('a timeout takes three seconds to watch', () => {
  for (const timeout_ms of [200, 1000])
    expect(timeout_ms / rules.findRate(buildSystem([], { timeout_ms }).scenario)).toBe(3000)
})

test('after random gestures, the sentences agree with the result and the frames', () => {
  const NODES = String.raw`(N\d(?:(?:, | and )N\d)*)`
  const namesIn = (text: string) => text.match(/N\d/g)
  const counts = new Map<string, number>()
  const forEachClaim = (text: string, pattern: string, check: (...groups: string[]) => void) => {
    counts.set(pattern, counts.get(pattern) ?? 0)
    for (const [, ...groups] of text.matchAll(new RegExp(pattern, 'g'))) {
      counts.set(pattern, counts.get(pattern) + 1)
      check(...groups)
    }
  }
  for (const built of range(180).map(buildRandomSystem)) {
    const { protocol, recording, end, gestures } = built
    const text = sentenceToText(describeSettledRun(rules, built))
    const { operations, replicas } = resultSnapshotOfFrame(protocol, end) as unknown as QuorumResult
    const statusOfWrite = (value: string) => operations.find((one) => one.do === 'put' && one.value === value).status
    expect(text).not.toMatch(/because|undefined|chose “/)
    forEachClaim(text, String.raw`[Tt]he write of (v\d) (succeeded|timed out|had no result)`, (value, result) =>
      expect(statusOfWrite(value)).toBe({ succeeded: 'ok', 'timed out': 'unavailable' }[result] ?? 'pending'),
    )
    forEachClaim(text, String.raw`returned (v\d|NIL)(\.|, which is stale)`, (value, ending) => {
      const reads = operations.filter(
        (one) => one.do === 'get' && one.status === 'ok' && (one.value ?? 'NIL') === value,
      )
      // The opening write has succeeded, so NIL is stale too.
      expect(reads.map(({ outcome }) => outcome !== 'fresh')).toContain(ending !== '.')
    })
    forEachClaim(text, String.raw`${NODES} stores? (v\d|no value)(?! \|)`, (names, value) => {
      for (const name of namesIn(names)) expect(replicas.K14[name]?.value ?? 'no value').toBe(value)
    })
    forEachClaim(text, `The (writer|reader) can reach only ${NODES}`, (client, names) =>
      expect(namesIn(names)).toEqual(
        ['N1', 'N2', 'N3'].filter(
          (name) => end.status(name) === 'up' && !areSeparatedByPartition(end.networkPartition, client, name),
        ),
      ),
    )
    for (const step of range(recording.length)) {
      const activity = activityAt(built, step)
      forEachClaim(activity, `${NODES} ha(?:s|ve) crashed`, (names) => {
        for (const name of namesIn(names)) expect(recording.frame(step).status(name)).toBe('crashed')
      })
      // A later gesture can change how the request ends.
      if (step < gestures.at(-1).step) continue
      forEachClaim(activity, String.raw`the (\w+) does not know\. The \w+ will wait until the timeout`, (client) =>
        expect(recording.steps.slice(step).some(({ kind, node }) => kind === 'timer' && node === client)).toBe(true),
      )
    }
  }
  expect([...counts].filter(([, count]) => count < 3)).toEqual([])
})
