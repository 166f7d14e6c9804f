import { readdirSync } from 'node:fs'
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { ThreadsSnapshot } from '../../../../src/protocols/threads/snapshot.ts'
import { changeLesson, findFlawsOfExplanation, findUnsupportedClaims } from '../../../support/changedRuns.ts'
import { publicText } from '../../../support/scenarios.ts'

const LESSONS = readdirSync('public/scenarios').flatMap((file) => /^(threads-.*)\.json$/.exec(file)?.[1] ?? [])

test.each(LESSONS)('%s has a well-formed explanation', (name) => {
  expect(findFlawsOfExplanation(changeLesson(name))).toEqual([])
})

test.each([
  [
    'threads-counter',
    {},
    /^The counter ends at 1 instead of 2\. B overwrote another thread’s update after reading an old value\.$/,
  ],
  [
    'threads-counter',
    { config: { threads: 4, rounds: 2 } },
    /^The counter ends at 4 instead of 8, because of the setting “4 threads” and the setting “2 rounds”\.$/,
  ],
  [
    'threads-barber',
    {},
    /^The threads deadlock\. The bell rang after the barber had checked the chairs but before he slept, so the signal was lost\.$/,
  ],
  [
    'threads-buffer',
    { config: { variant: 'lockFirst' } },
    /^The threads deadlock, because of the setting “lock\(\) before down\(\)”\.$/,
  ],
  [
    'threads-counter-lock',
    { edit: (old) => ({ ...old, without: ['add.unlock'] }) },
    /^The threads deadlock, because of the disabled line “unlock\(m\)”\.$/,
  ],
  [
    'threads-counter-lock',
    { actions: [{ do: 'crash', node: 'A', at_step: 8 }] },
    /^Thread B is blocked forever, because thread A crashed\.$/,
  ],
])('%s with %j states the outcome and its cause', (name, change, expected) => {
  expect(changeLesson(name, change).conclusion).toMatch(expected)
})

test('each question names the value that answers it', () => {
  for (const name of LESSONS) {
    const suggestion = JSON.parse(publicText(name)).lesson?.suggestion
    if (suggestion && !suggestion.path)
      expect(
        changeLesson(name).outcome.find(({ id }) => id === suggestion.measure),
        name,
      ).toHaveProperty('explain')
  }
})

test('a single choice of the next thread is not a cause', () => {
  const actions = 'AAABBB'.split('').map((node) => ({ do: 'run', node }))
  const { conclusion, causes } = changeLesson('threads-counter', { edit: (old) => ({ ...old, actions }) })
  expect(conclusion).toMatch(
    /^The counter ends at 2\. In this interleaving no thread wrote between another thread’s read and write\.$/,
  )
  expect(causes).toEqual([])
})

// Threads have no network, so killing a thread is their only fault.
test('the conclusion of a run with a killed thread agrees with its result', { tags: ['slow'] }, async () => {
  await fc.assert(
    fc.property(
      fc.constantFrom(...LESSONS),
      fc.nat(),
      fc.nat(),
      fc.integer({ min: 1, max: 2 }),
      (name, when, target, rounds) => {
        const config = { rounds }
        const { recording, end } = changeLesson(name, { config }).run
        const threads = end.addresses.filter((address) => address !== 'memory')
        const at_step = recording.stopAfter(threads.length + (when % recording.length))
        const kill = {
          do: 'crash',
          node: threads[target % threads.length],
          at_step: Math.min(at_step, recording.length),
        }
        const changed = changeLesson(name, { config, actions: [kill] })
        const { outcome, deadlocked, blockedByKilled = [] } = changed.result
        expect([...findFlawsOfExplanation(changed), ...findUnsupportedClaims(changed)]).toEqual([])
        expect(changed.outcome.some(({ explain }) => explain?.([]).kind === 'blockedByKilled')).toBe(
          blockedByKilled.length > 0,
        )
        if (changed.kind === 'deadlock') expect(deadlocked).not.toEqual([])
        if (changed.kind === 'threadKilled') expect(outcome).toBe('a thread was killed')
        if (changed.kind === 'unfinished') expect(outcome).toBeNull()
      },
    ),
    { seed: 104, numRuns: 60 },
  )
})

test('a run with a random seed and a disabled line has a well-formed explanation', { tags: ['slow'] }, async () => {
  await fc.assert(
    fc.property(fc.constantFrom(...LESSONS), fc.nat(1000), fc.nat(), (name, seed, pick) => {
      const { code } = new ThreadsSnapshot(changeLesson(name).run.end)
      const ids = [...code.lines.keys()].filter((id) => /\.(?:lock|unlock|up|down|signal)$/.test(id))
      const without = ids.length === 0 ? [] : [ids[pick % ids.length]]
      const changed = changeLesson(name, { edit: (old) => ({ ...old, seed, without, actions: [] }) })
      expect([...findFlawsOfExplanation(changed), ...findUnsupportedClaims(changed)]).toEqual([])
    }),
    { seed: 104, numRuns: 40 },
  )
})
