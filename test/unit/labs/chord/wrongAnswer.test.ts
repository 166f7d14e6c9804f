import { expect, test } from 'vitest'
import {
  findCurrentWrongLookupResult,
  findSameKeyLookupPair,
  formatLookupProgress,
} from '../../../../src/labs/chord/model/lookupComparison.ts'
import { describeWrongLookup } from '../../../../src/labs/chord/model/wrongLookupResult.ts'
import type { ChordConfig } from '../../../../src/protocols/chord/config.ts'
import { chordScenario, type Document, recordedChord } from '../../../support/scenarios.ts'

/** The ring from the Chord paper, with successor lists of length 1. */
const config = {
  nodes: [1, 8, 14, 21, 32, 38, 42, 48, 51, 56],
  routing: 'finger',
  variant: 'paper',
  successors: 1,
}
const crashes = [14, 21, 32].map((node) => ({ do: 'crash', node }))
const lookup = { do: 'lookup', from: 8, key: 30 }

function wrongAtEnd(actions: readonly Document[]) {
  const recording = recordedChord(chordScenario(actions, { config }))
  return findCurrentWrongLookupResult(recording.frame(recording.length))
}

test('an answer from a node that does not own the key is reported as wrong, with the correct owner', () => {
  const wrong = { key: 30, answered: 42, owner: 38 }
  expect(wrongAtEnd([...crashes, lookup])).toEqual(wrong)
  expect(describeWrongLookup(wrong)).toMatchInlineSnapshot(
    `"Wrong result: the lookup of key 30 ended at node 42, but the owner is node 38."`,
  )
  expect(wrongAtEnd([...crashes, { do: 'get', from: 8, key: 30 }])).toEqual(wrong)
})

test('nothing is reported for a correct answer, or after the next event', () => {
  expect(wrongAtEnd([lookup])).toBeUndefined()
  expect(wrongAtEnd([...crashes, { ...lookup, key: 40 }])).toBeUndefined()
  expect(wrongAtEnd([...crashes, lookup, { do: 'crash', node: 56 }])).toBeUndefined()
})

test('a compared lookup is marked as wrong based on the ring at the time of its answer', () => {
  const scenario = chordScenario([lookup, ...crashes, lookup], { config })
  const recording = recordedChord(scenario)
  const { lookups = [] } =
    findSameKeyLookupPair(recording.frame(recording.length), scenario.config as ChordConfig) ?? {}
  expect(lookups).toMatchObject([
    { hops: 2, wrong: undefined },
    { hops: 1, wrong: { key: 30, owner: 38 } },
  ])
  expect(lookups.map(formatLookupProgress)).toMatchInlineSnapshot(`
    [
      "Fingers: 2 hops",
      "Fingers again, after 3 nodes crashed: 1 hop, wrong result (node 38 owns key 30)",
    ]
  `)
})
