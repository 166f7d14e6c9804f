import { expect, test } from 'vitest'
import { summarizeComparison } from '../../../src/app/compare/compareText.ts'
import { formatComparisonUrlState, parseComparisonUrlState } from '../../../src/app/compare/compareUrlState.ts'
import { diffFrames } from '../../../src/app/compare/frameDifferences.ts'
import { alignRunPair, type ComparedRun, mapValuesOfBothRuns } from '../../../src/app/compare/runPairing.ts'
import type { LoadedComparedRun } from '../../../src/app/compare/useLoadedComparedRun.ts'
import type { ScenarioAction } from '../../../src/engine/scenario/scenario.ts'
import { getLoadedProtocol } from '../../../src/narration/registry.ts'
import { layOutBranchTree } from '../../../src/scene/timeline/branchTreeLayout.ts'
import { publicScenario, recorded } from '../../support/scenarios.ts'

function run(name: string, change = (actions: readonly ScenarioAction[]) => actions): ComparedRun {
  const original = publicScenario(name)
  const scenario = { ...original, actions: change(original.actions) }
  const protocol = getLoadedProtocol(scenario.lab)
  return { protocol, scenario, recording: recorded(protocol, scenario) }
}

const atEnd = (...runs: [ComparedRun, ComparedRun]) =>
  diffFrames(
    runs,
    mapValuesOfBothRuns(runs, ({ recording }) => recording.frame(recording.length)),
  )

test.each([
  ['chord-join-50', 'chord-lost-notify'],
  ['overlays-can-lookup', 'overlays-can-failure'],
  ['quorum-leader-lost', 'quorum-leader-kept'],
  ['mesos-two-frameworks', 'mesos-remainder'],
  ['mapreduce-pairs', 'mapreduce-pairs-combined'],
  ['tiers-fan-out', 'tiers-hedged'],
  ['threads-counter', 'threads-counter-lock'],
])(
  '%s has no differences from itself, and comparing it with %s skips no stop of either run',
  { tags: ['slow'] },
  (first, second) => {
    const [a, again, b] = [run(first), run(first), run(second)]
    expect(alignRunPair([a, again]).divergences).toEqual([])
    expect(atEnd(a, again)).toMatchObject({ nodes: [], checks: [] })
    const { alignment, divergences } = alignRunPair([a, b])
    expect(divergences).not.toEqual([])
    mapValuesOfBothRuns([a, b], ({ recording }, side) => {
      let cursor = 0
      for (let position = 1; position <= alignment.length; position++) {
        if (!alignment.isWaitingAt(side, position)) cursor = recording.stopAfter(cursor)
        expect(alignment.cursorAt(side, position)).toBe(cursor)
      }
      expect(recording.stopAfter(cursor)).toBe(cursor)
    })
  },
)

test('an unnoticed crash makes the runs differ in one step and one value', () => {
  const a = run('chord-join-50')
  const b = run('chord-join-50', (actions) => [...actions, { do: 'crash', node: 8, at_step: 2 }])
  expect(alignRunPair([a, b]).divergences).toEqual([{ from: 3, to: 3 }])
  expect(atEnd(a, b).values).toMatchObject([{ node: 8, what: 'status' }])
})

test('states that differ before the events do are reported as such, with one row for a key store', () => {
  const sides = mapValuesOfBothRuns(
    ['chord-join-50', 'chord-lost-notify'],
    (name) => ({ ...run(name), lab: { id: 'chord' } }) as LoadedComparedRun,
  )
  const differences = diffFrames(
    sides,
    mapValuesOfBothRuns(sides, ({ recording }) => recording.frame(3)),
  )
  expect(summarizeComparison(sides, alignRunPair(sides), 3, differences, true)).toMatchInlineSnapshot(
    `"Both runs have the same events before step 11, but their states are not the same: 1 invariant and 7 nodes already differ."`,
  )
  expect(differences.values[0]).toMatchInlineSnapshot(`
    {
      "node": 4,
      "rank": 0,
      "values": [
        "key 2 = V2, key 61 = V61",
        "none",
      ],
      "what": "stored keys",
    }
  `)
})

test('runs of two labs are aligned at the marks that they share', () => {
  const marks = ['put(1)', 'of one alone', 'get']
  const runs = [
    run('quorum-leader-lost'),
    run('chord-join-50', (actions) =>
      actions.map((action, i) => ({ ...action, mark: marks[i] ?? 'later', mark_id: undefined })),
    ),
  ] as const
  const { actions, alignment } = alignRunPair(runs)
  const met = actions.map(({ position }) =>
    mapValuesOfBothRuns(
      runs,
      ({ recording }, side) => recording.step(alignment.cursorAt(side, position))?.milestone?.id,
    ),
  )
  expect(met).toEqual([
    ['put(1)', 'put(1)'],
    ['get', 'get'],
  ])
  expect(atEnd(...runs).values).toEqual([])
})

test.each(['', 'at/4', 'a/b/0/eNq/vs/c/~eNq/2', 'a/b/vs/c/d/at/0'])(
  'the URL state "%s" survives a round trip',
  (rest) => {
    const own = ['/x/y', '/x/z'] as const
    expect(formatComparisonUrlState(parseComparisonUrlState(rest, own), own)).toBe(rest)
  },
)

test('in the branch tree, a branch that forks before its parent starts is attached to the trunk, and no lines cross', () => {
  const fork = (id: number, parent: number, at_step: number) => ({
    id,
    origin: { parent, action: { at_step } },
  })
  expect(layOutBranchTree([{ id: 0, origin: undefined }, fork(1, 0, 5), fork(2, 1, 2), fork(3, 1, 9)])).toEqual([
    { id: 0, from: 0, forks: [0.5, 0.25], passing: [] },
    { id: 1, from: 0.5, forks: [0.75], passing: [0.25] },
    { id: 3, from: 0.75, forks: [], passing: [0.25] },
    { id: 2, from: 0.25, forks: [], passing: [] },
  ])
})

test('an invariant that only one of two labs has is not reported as a difference', () => {
  const { label } = getLoadedProtocol('raft').suite.properties.find(({ name }) => name === 'Linearizable')
  expect(atEnd(run('quorum-leader-lost'), run('raft-leader-kept')).checks).toMatchObject([{ label }])
})
