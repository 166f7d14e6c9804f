import { expect, test } from 'vitest'
import raftElectionExperiment from '../../../../src/experiments/raft/election.ts'
import { buildExperimentCharts } from '../../../../src/labs/experiments/model/charts.ts'
import { describeRaftViolation } from '../../../../src/labs/raft/model/describeViolation.ts'
import { narratedRaftProtocol } from '../../../../src/narration/raft/protocol.ts'
import { withTitleDescribingEdits } from '../../../../src/narration/story/editDescription.ts'
import { findFirstInvariantViolations } from '../../../../src/scene/firstViolations.ts'
import { describeStepEvent } from '../../../../src/ui/timeline/timelineText.ts'
import { runExperiment } from '../../../support/experiments.ts'
import { publicScenario, recorded } from '../../../support/scenarios.ts'

test.each([
  ['figure-8', 'commit.ownTerm', { LeaderCompleteness: ['S5', '2'], StateMachineSafety: ['S1', 'S5', '2'] }],
  ['figure-7', 'append.match', { LogMatching: ['L', '11', '4'] }],
  ['split-vote', 'vote.once', { ElectionSafety: ['2'] }],
  ['read-index', 'serve.confirm', { Linearizable: ['A', '1'] }],
])('%s without %s explains the violation, and has no violation with that line', (name, line, evidence) => {
  const violations = (without: string[]) => {
    const recording = recorded(narratedRaftProtocol, { ...publicScenario(`raft-${name}`), without })
    return Object.fromEntries(
      findFirstInvariantViolations(recording, narratedRaftProtocol.suite.properties).map(({ property, step }) => [
        property.name,
        describeRaftViolation(property.name, recording.frame(step)),
      ]),
    )
  }
  const found = violations([line])
  for (const [property, facts] of Object.entries(evidence))
    for (const fact of facts) expect(found[property]).toContain(fact)
  expect(Object.values(found)).toMatchSnapshot()
  expect(violations([])).toEqual({})
})

test('the summary names a line that is disabled or restored', () => {
  const original = publicScenario('raft-request')
  const mutated = { ...original, without: ['restart.vote'] }
  const { text } = narratedRaftProtocol
    .listing(original)
    .flatMap(({ lines }) => lines)
    .find(({ id }) => id === 'restart.vote')
  const summaries = [
    withTitleDescribingEdits(narratedRaftProtocol, { ...mutated, seed: 99 }, original),
    withTitleDescribingEdits(narratedRaftProtocol, original, mutated),
  ].map(({ summary }) => summary.replace(original.title, '<title>'))
  expect(summaries).toEqual([expect.stringContaining(text), expect.stringContaining(text)])
  expect(summaries[0]).toContain('99')
  expect(summaries).toMatchInlineSnapshot(`
    [
      "This is “<title>”, but with seed 99 instead of 1, and without “read votedFor from disk”.",
      "This is “<title>”, but with “read votedFor from disk” restored.",
    ]
  `)
})

test('the table of steps names a client’s request', () => {
  const { steps } = recorded(narratedRaftProtocol, publicScenario('raft-request'))
  const start = steps.find(({ node, input }) => node === 'S1' && input?.do === 'start')
  const request = steps.find(({ node, input }) => node === 'A' && input?.do === 'request')
  expect(describeStepEvent(request, narratedRaftProtocol)).toContain(request.input.asked.value)
  expect([start, request].map((step) => describeStepEvent(step, narratedRaftProtocol))).toMatchInlineSnapshot(`
    [
      "S1 starts",
      "A starts put x = 3",
    ]
  `)
})

test('a sweep omits the points of elections that timed out, and says so', async () => {
  const results = await Promise.all(
    [0, 50].map((spread_ms) => runExperiment(raftElectionExperiment.name, { spread_ms, trials: 2 })),
  )
  const [{ curves }] = buildExperimentCharts(raftElectionExperiment, { sweep: 0, results }, [])
  expect(curves[0].points.map(([x]) => x)).toEqual([50])
  expect(curves.at(-1).points.map(([, y]) => y)).toEqual([10_000, 10_000])
  expect(curves.at(-1).source).toMatchInlineSnapshot(
    `"no leader within 10 s. Measuring stops at this limit, so these points are not shown: the median at 0; the 99th percentile at 0"`,
  )
})
