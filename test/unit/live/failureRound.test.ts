import { cross } from 'd3-array'
import { expect, test } from 'vitest'
import { evaluateTaskOnPage } from '../../../src/engine/lecture/task.ts'
import {
  computeLiveHdfsPageResults,
  concludeFailureRound,
  FAILURE_ROUND_LENGTH_s,
  failureRoundTopic,
  listFailureOutcomes,
  recordFailureRound,
} from '../../../src/page-models/hdfs/live/failureRound.ts'
import { publicLecture } from '../../support/lectures.ts'

test.each([
  [2, 24, ['No copy wasted', 'Repaired in 27 s', '1 block lost']],
  [3, 12, ['3 copies wasted', 'Repaired in 18 s', 'Repaired in 21 s']],
  [3, 24, ['No copy wasted', 'Repaired in 30 s', 'Repaired in 33 s']],
  [3, 48, ['No copy wasted', 'Not repaired yet', '1 block lost']],
])('with %i replicas and a timeout of %i s, the events of a round end with %j', (replicas, timeout, expected) => {
  const outcomes = listFailureOutcomes(recordFailureRound(replicas, timeout), FAILURE_ROUND_LENGTH_s)
  expect(outcomes.map(({ text }) => text)).toEqual(expected)
})

test('only a round that meets every goal ends with a conclusion', () => {
  const conclude = (replicas, timeout) =>
    concludeFailureRound(recordFailureRound(replicas, timeout), { replicas, timeout })
  expect(conclude(3, 24).headline).toMatch(/No block is lost.*24 s timeout.*3 replicas/)
  expect([conclude(2, 24), conclude(3, 12), conclude(4, 24)]).toEqual([undefined, undefined, undefined])
})

test('a round reveals no outcome early, and never replaces a lost block', () => {
  const frames = recordFailureRound(2, 48)
  expect(listFailureOutcomes(frames, 40).map((outcome) => outcome?.kind)).toEqual(['passed', 'pending', undefined])
  const losses = frames.map(({ lost }) => lost)
  expect(losses).toEqual(losses.toSorted((a, b) => a - b))
  expect(losses.at(-1)).toBe(2)
})

test('only a whole round with 3 replicas and a timeout of 24 s solves the last task', { tags: ['slow'] }, async () => {
  const { goals } = (await publicLecture('chapter-hdfs')).sections.at(-1).stops.at(-1).beats[0].task
  const [replicaStops, timeoutStops] = failureRoundTopic.sliders.map(({ stops }) => stops)
  const solutions = []
  for (const [replicas, timeout] of cross(replicaStops, timeoutStops))
    for (const round of [0, FAILURE_ROUND_LENGTH_s]) {
      const url = `replicas=${replicas}&timeout=${timeout}&round=${round}`
      if (evaluateTaskOnPage(goals, await computeLiveHdfsPageResults(url)).every(({ met }) => met)) solutions.push(url)
    }
  expect(solutions).toEqual(['replicas=3&timeout=24&round=120'])
})
