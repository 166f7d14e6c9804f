/** @module-tag slow */
import { readFileSync } from 'node:fs'
import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import {
  changeLesson,
  dropInLesson,
  findFlawsOfExplanation,
  findUnsupportedClaims,
  randomFaults,
} from '../../../support/changedRuns.ts'
import { applyRandomFaultsToStack } from '../../../support/stackFaults.ts'

/** The crash of a machine takes one step for each of its four nodes. */
const crash = (step, machines) => machines.map((node, i) => ({ do: 'crash', node, at_step: step + 4 * i }))

describe('the conclusion of a run of all layers', () => {
  test.each([
    [crash(220, ['w4']), /takes 34.9 s instead of 10.4 s, because w4 crashed.*jobtracker ran 2 tasks again/],
    [crash(150, ['w1', 'w2', 'w3']), /job fails, because w1, w2 and w3 crashed. No live datanode/],
    [
      crash(1090, ['w4', 'w5', 'w6']),
      /^The store lacks 3 of 13 counts, because w4, w5 and w6 crashed\. Some counts have only 1 of N = 3 replicas\.$/,
    ],
    [[{ do: 'get', key: 'be', at_step: 1090 }], /“be” returns 4.*w6, w1 and w2/],
  ])('with %j gives the outcome and the cause', (actions, expected) => {
    const changed = changeLesson('stack-word-count', { actions })
    expect(changed.conclusion).toMatch(expected)
    expect(findFlawsOfExplanation(changed)).toEqual([])
  })

  test.each(['stack-word-count', 'stack-machine-dies', 'stack-replica-dies', 'stack-new'])(
    'of %s has no flaw',
    (name) => {
      expect(findFlawsOfExplanation(changeLesson(name))).toEqual([])
    },
  )

  test('says first that smaller quorums can miss a count', () => {
    const { parts } = changeLesson('stack-word-count').scenario.config
    const config = { parts: { ...parts, quorum: { ...parts.quorum, w: 1 } } }
    expect(changeLesson('stack-word-count', { config }).conclusion).toMatch(/^A read can miss .* W \+ R = 1 \+ 2/)
  })

  test('blames the lost output of a reducer for the missing counts', () => {
    const changed = dropInLesson('stack-word-count', ({ message }) => message.kind === 'results')
    expect(changed.conclusion).toMatch(
      /^The read of “rose” returns no count, because the message “output of reducer 2” from worker w5 to the store client was lost\. The store lacks 2 of 13 counts\.$/,
    )
    expect(changed.reading('read:rose')).toBe('No count')
  })

  test.each([
    ['stack-word-count', { do: 'get', key: 'be' }, /^The read of “be” returns 4.*read quorum of w6 and w1 answered/],
    ['stack-machine-dies', { do: 'recover', node: 'w3' }, /^All five layers use w3 again, because w3 recovered\.$/],
    [
      'stack-replica-dies',
      { do: 'crash', node: 'w6' },
      /^The store has all 13 counts\. w1, w2 and w3 got new replicas after Chord repaired its ring\.$/,
    ],
  ])('answers the question of %s', (name, action, expected) => {
    const actions = [{ ...action, at_step: changeLesson(name).recording.length }]
    const { lesson } = JSON.parse(readFileSync(`public/scenarios/${name}.json`, 'utf8'))
    expect(changeLesson(name, { actions }).answer(lesson.suggestion.measure)).toMatch(expected)
  })

  test('names only the faults that matter, and agrees with the invariants, after random faults', async () => {
    const check = (faults) => {
      const changed = applyRandomFaultsToStack('stack-word-count', faults)
      expect(findFlawsOfExplanation(changed)).toEqual([])
      expect(findUnsupportedClaims(changed)).toEqual([])
      const holds = changed.run.end.verdicts.every((verdict) => verdict.holds)
      if (holds) expect(['counts', 'replicas'].map(changed.reading)).toEqual(['13 of 13', '3'])
      else expect(changed.kind).not.toBe('countsStored')
    }
    await fc.assert(fc.property(randomFaults, check), { seed: 50, numRuns: 6 })
  })
})
