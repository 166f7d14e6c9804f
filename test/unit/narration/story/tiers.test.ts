import { readdirSync, readFileSync } from 'node:fs'
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import {
  applyRandomFaults,
  changeLesson,
  findFlawsOfExplanation,
  findUnsupportedClaims,
  randomFaults,
} from '../../../support/changedRuns.ts'

const LESSONS = readdirSync('public/scenarios')
  .filter((file) => file.startsWith('tiers-'))
  .map((file) => file.replace('.json', ''))

describe('the conclusion of a run of the cloud tiers', () => {
  it('explains an empty page and a failed rebuild by the crash of the database', () => {
    const { conclusion, answer } = changeLesson('tiers-request', { actions: [{ do: 'crash', node: 'db', at_step: 7 }] })
    expect(conclusion).toMatch(
      /^User u3 gets page 99 without its content after 604 ms, because the database crashed\. The data was not in the cache/,
    )
    expect(answer('rebuild')).toMatch(/^The index is not rebuilt, because the database crashed/)
  })

  it.each([
    [
      'tiers-stale',
      /^User u1’s update of page 1 fails after 204 ms, because of the setting “updates that wait for all replicas”\. The database stored the update, but the web server got no ack from replica 1b in time\.$/,
    ],
    ['tiers-update', /confirmed after 6 ms.*in the background/],
    ['tiers-cold-cache', /^The database serves 0 reads instead of 3/],
    ['tiers-request', /^The database serves 2 reads instead of 1/],
    ['tiers-hedged', /8 extra reads instead of 1/],
    ['tiers-hot-key', /^The busiest shard gets 3 reads\. Shard 1 stores page 1, which was requested 3 times\.$/],
    ['tiers-lost-shard', /timed out on replica 2b, and then read from replica 2c/],
  ])('answers the question of %s', (name, expected) => {
    const { rerun, measure } = JSON.parse(readFileSync(`public/scenarios/${name}.json`, 'utf8')).lesson.suggestion
    expect(changeLesson(name, { config: rerun.config }).answer(measure)).toMatch(expected)
  })

  it('does not blame only the loss of a reply that would have come too late anyway', () => {
    const { messages } = changeLesson('tiers-hedged').run.recording
    const late = messages.find(({ message, from }) => message.kind === 'part' && from === '3a')
    const actions = [{ do: 'drop', message: late.id, at_step: late.sentStep }]
    expect(changeLesson('tiers-hedged', { actions }).conclusion).toMatch(
      /^The loss of the message “part\(1\)” from replica 3a to web server w2 alters no value in the table\.$/,
    )
  })

  it('blames the loss of a slow reply that the page was waiting for', () => {
    const { messages } = changeLesson('tiers-fan-out').run.recording
    const slow = messages.find(({ message, from }) => message.kind === 'part' && from === '3a')
    const actions = [{ do: 'drop', message: slow.id, at_step: slow.sentStep }]
    expect(changeLesson('tiers-fan-out', { actions }).conclusion).toMatch(
      /219 ms instead of 108 ms, because the message .* was lost/,
    )
  })

  it('explains the retry after a recovery, and not the slower request before it', () => {
    const config = { replicas: 3 }
    const { suggestion, run } = changeLesson('tiers-lost-shard', { config })
    const actions = suggestion.actions.map((action, i) => ({ ...action, at_step: run.recording.length + i }))
    expect(changeLesson('tiers-lost-shard', { config, actions }).conclusion).toMatch(
      /^User u2 gets page 1 after 19 ms instead of 90 ms, because /,
    )
  })

  it('suggests hedging only after a slow read, and shows when the hedge timer never fires', () => {
    expect(changeLesson('tiers-cold-cache').suggestion.label).toMatch(/Hedge/)
    expect(changeLesson('tiers-cold-cache', { config: { warm: true } }).suggestion.label).not.toMatch(/Hedge/)
    const config = { warm: true, hedge_ms: 40, replicas: 2 }
    expect(changeLesson('tiers-cold-cache', { config }).reading('hedgedReads')).toBe('0')
  })

  it('warns first about a single replica, and suggests a read that loses it', () => {
    const config = { replicas: 1 }
    const { conclusion, suggestion, recording } = changeLesson('tiers-hot-key', { config })
    expect(conclusion).toMatch(/^A single crash would send a shard’s reads to the database/)
    const actions = suggestion.actions.map((action, i) => ({ ...action, at_step: recording.length + i }))
    expect(changeLesson('tiers-hot-key', { config, actions }).kind).toBe('secondTier')
  })

  it.each(LESSONS)('is well formed for %s', (name) => {
    expect(findFlawsOfExplanation(changeLesson(name))).toEqual([])
  })

  it('agrees with the result after random faults and settings', { tags: ['slow'], timeout: 120_000 }, async () => {
    const names = fc.constantFrom(
      'tiers-request',
      'tiers-cold-cache',
      'tiers-hedged',
      'tiers-lost-shard',
      'tiers-update',
    )
    const settings = fc.record({
      replicas: fc.constantFrom(2, 3),
      hedge_ms: fc.constantFrom(0, 10, 40),
      slow: fc.constantFrom(0, 0.25),
      warm: fc.boolean(),
      updates: fc.constantFrom('wait', 'background'),
    })
    const isOfKind = {
      unanswered: ({ latency_ms }) => latency_ms === null,
      incomplete: ({ missing }) => missing > 0,
      stale: ({ stale }) => stale,
    }
    await fc.assert(
      fc.property(names, settings, randomFaults, (name, config, faults) => {
        const changed = applyRandomFaults(name, faults, { config })
        const { kind, conclusion, result } = changed
        expect(findFlawsOfExplanation(changed)).toEqual([])
        expect(findUnsupportedClaims(changed)).toEqual([])
        if (!conclusion.startsWith('User ')) return
        const time = /^[^,]* after (\d+) ms/.exec(conclusion)?.[1]
        const isNamed =
          isOfKind[kind] ??
          (({ missing, latency_ms }) => missing === 0 && [undefined, `${Math.round(latency_ms)}`].includes(time))
        expect(
          result.operations.some((operation) => conclusion.startsWith(`User ${operation.user}`) && isNamed(operation)),
        ).toBe(true)
      }),
      { seed: 86, numRuns: 80 },
    )
  })
})
