import { expect, test } from 'vitest'
import { narratedMapReduceProtocol } from '../../../src/narration/mapreduce/protocol.ts'
import { findPropertyStatusChanges } from '../../../src/scene/timeline/propertyHistory.ts'
import { publicScenario, recorded } from '../../support/scenarios.ts'

test('a job’s eventual property is not reported as violated when the job starts, and changes once, when it holds', () => {
  const recording = recorded(narratedMapReduceProtocol, publicScenario('mapreduce-hello-world'))
  const turns = narratedMapReduceProtocol.suite.properties.map((property, i) =>
    findPropertyStatusChanges(recording, property, i),
  )
  const named = Object.fromEntries(narratedMapReduceProtocol.suite.properties.map(({ name }, i) => [name, turns[i]]))
  expect(named.EachSplitCountedOnce).toEqual([])
  expect(named.CountsAddUp).toEqual([{ step: expect.any(Number), holds: true }])
})
