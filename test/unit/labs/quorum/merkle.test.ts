import { describe, expect, test } from 'vitest'
import { formatAntiEntropyCost, formatCostOfSendingAllValues } from '../../../../src/labs/quorum/merkle/costText.ts'
import { merkleComparisonAt, plannedMerkleComparisonAt } from '../../../../src/labs/quorum/merkle/merkleComparison.ts'
import { layOutMerkleTrees } from '../../../../src/labs/quorum/merkle/treeShapes.ts'
import type { QuorumConfig } from '../../../../src/protocols/quorum/config.ts'
import { changeLesson } from '../../../support/changedRuns.ts'
import { publicScenario } from '../../../support/scenarios.ts'
import { recordedQuorum } from '../../protocols/quorum/support.ts'

/** Returns the tree comparison at every step of the scenario. */
function comparisons(depth = 3) {
  const scenario = publicScenario('quorum-merkle')
  const config = { ...(scenario.config as QuorumConfig), merkleDepth: depth }
  const recording = recordedQuorum({ ...scenario, config })
  return Array.from({ length: recording.length + 1 }, (_, cursor) =>
    merkleComparisonAt(recording.frame(cursor), undefined, config),
  )
}

/** Returns the final state of the first comparison, which found the difference. */
const first = (depth?: number) => {
  const all = comparisons(depth)
  const end = all.findIndex((item) => item?.copies !== undefined && item.copies > 0 && item.done)
  return all[end]
}

describe('comparing two Merkle trees (Dynamo 2007, section 4.7)', () => {
  test('children are compared only if their parent’s hashes differ', () => {
    const shown = first()
    const nodes = layOutMerkleTrees(shown as NonNullable<typeof shown>, 500, 160).trees[0]?.nodes ?? []
    const outcomes = new Map(nodes.map(({ path, outcome }) => [path, outcome]))
    expect(outcomes.size).toBe(15)
    for (const [path, outcome] of outcomes) {
      const parent = path === 'r' ? undefined : outcomes.get(path.slice(0, -1))
      expect(outcome !== 'unseen', path).toBe(parent === undefined || parent === 'different')
    }
    expect([...outcomes.values()].filter((item) => item === 'different')).toHaveLength(4)
  })

  test('the trees mirror each other, with the keys of each leaf between them', () => {
    const shown = first()
    const { trees } = layOutMerkleTrees(shown as NonNullable<typeof shown>, 800, 160)
    const { keys } = trees[0]
    const [left, right] = trees.map(({ nodes }) => new Map(nodes.map(({ path, at }) => [path, at])))
    for (const [path, at] of left ?? []) {
      expect(right?.get(path)).toEqual({ x: 800 - at.x, y: at.y })
    }
    expect(
      keys
        .map(({ text }) => text)
        .join(', ')
        .split(', ')
        .sort(),
    ).toEqual(['apple', 'beet', 'corn', 'dill', 'egg', 'fig', 'grape', 'ham'])
    expect(keys.filter(({ differs }) => differs).map(({ text }) => text)).toEqual(['corn, ham'])
  })

  test('before the comparison, the hashes differ exactly on the path to the missing key', () => {
    const scenario = publicScenario('quorum-merkle')
    const frame = recordedQuorum(scenario).frame(comparisons().findIndex(Boolean) - 1)
    const planned = plannedMerkleComparisonAt(frame, scenario.actions, scenario.config as QuorumConfig)
    const [left, right] = layOutMerkleTrees(planned, 800, 480).trees
    const differing = left.nodes.filter(({ label }, i) => label !== right.nodes[i].label)
    expect(differing.map(({ path }) => path).sort()).toEqual(['r', 'r0', 'r01', 'r011'])
    expect(right.keys.filter(({ differs }) => differs).map(({ text }) => text)).toEqual(['corn, no ham'])
    expect(left.hashes).toEqual(first().treeOf('N1'))
  })

  test('the cost is shown beside the cost of a full exchange', () => {
    const shown = first() as NonNullable<ReturnType<typeof first>>
    expect(shown).toMatchObject({ hashes: 7, copies: 2, messages: 6, keys: 8 })
    expect([formatAntiEntropyCost(shown), formatCostOfSendingAllValues(shown)]).toMatchInlineSnapshot(`
      [
        "7 hashes and 2 values in 6 messages",
        "instead of 8 values",
      ]
    `)
  })

  test('an unfinished comparison claims no saving', () => {
    expect(formatCostOfSendingAllValues(comparisons().find(Boolean))).toBe('not finished')
  })

  test('hashes in flight are distinguished from hashes that have been compared', () => {
    const outcomes = comparisons().map((shown) => shown?.outcome('r'))
    expect([...new Set(outcomes)]).toEqual([undefined, 'asked', 'different', 'same'])
  })

  test('a deep tree shows only the visited part, in a few rows', () => {
    const shown = first(8) as NonNullable<ReturnType<typeof first>>
    const { trees } = layOutMerkleTrees(shown, 500, 160)
    const { keys } = trees[0]
    const paths = trees[0]?.nodes.map(({ path }) => path) ?? []
    expect(Math.max(...paths.map((path) => path.length))).toBe(9)
    expect(paths.length).toBeLessThan(40)
    expect(keys.some(({ text, differs }) => differs && text.includes('ham'))).toBe(true)
  })

  test('if the rows are too close together for all keys, only the keys that differ are shown', () => {
    expect(layOutMerkleTrees(first(), 370, 118).trees[0].keys.map(({ differs }) => differs)).toEqual([true])
  })
})

test('a repaired leaf says that its key arrived after the hashes were compared', () => {
  const { run, keySteps } = changeLesson('quorum-merkle')
  const shown = merkleComparisonAt(run.recording.frame(keySteps[4].step), 'N2', run.scenario.config)
  const { trees } = layOutMerkleTrees(shown, 800, 480)
  expect(trees.map(({ keys }) => keys.find(({ differs }) => differs).text)).toEqual(['corn, ham', 'corn, got ham'])
})
