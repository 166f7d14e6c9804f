import { expect, test } from 'vitest'
import { getLoadedProtocol } from '../../../src/narration/registry.ts'
import { findViolationRanges } from '../../../src/scene/timeline/violationRanges.ts'
import { publicText, read, recordedChord } from '../../support/scenarios.ts'

function findRanges(...actions) {
  const document = JSON.parse(publicText('chord-join-50'))
  const recording = recordedChord(read({ ...document, actions: [...document.actions, ...actions] }))
  const { properties } = getLoadedProtocol('chord').suite
  return { recording, ranges: findViolationRanges(recording, properties, { first: 0, last: recording.length }, {}) }
}

test('an invariant is marked at the steps where it is violated', () => {
  expect(findRanges().ranges).toEqual([])
  const { recording, ranges } = findRanges({ do: 'crash', node: 35 })
  expect(ranges).toEqual([{ from: recording.steps.find(({ kind }) => kind === 'crash').index, to: recording.length }])
})
