import { range } from 'd3-array'
import { describe, expect, test } from 'vitest'
import { sentenceToText } from '../../../../src/engine/record/stepNote.ts'
import { getChordNodeMenuItems } from '../../../../src/labs/chord/components/nodeMenuItems.ts'
import { buildFingerTableOfSettledRing } from '../../../../src/labs/chord/model/fingerTable.ts'
import {
  createLookupPreviewer,
  namePointerOfHop,
  narrateLookupPreview,
} from '../../../../src/labs/chord/model/lookupPreview.ts'
import { describeSettledRing } from '../../../../src/labs/chord/model/settledRing.ts'
import { nodesWithWrongPointers } from '../../../../src/protocols/chord/checks/properties.ts'
import { analyzeChordRing } from '../../../../src/protocols/chord/checks/ringSurvey.ts'
import { chordSettingsOf } from '../../../../src/protocols/chord/settings.ts'
import { toCheckedDhtLookup } from '../../../../src/protocols/dht/lookupResults.ts'
import { changeLesson } from '../../../support/changedRuns.ts'

const join = (node: number, via = 3) => ({ do: 'join', node, via })
const crash = (node: number) => ({ do: 'crash', node })
const lookup = (from: number, key: number) => ({ do: 'lookup', from, key })
const build = (actions: object[], config = {}) =>
  changeLesson('chord-build', { config, actions, edit: (document) => ({ ...document, basedOn: 'chord-build' }) })
const SIX_NODES = [join(12), join(30), join(52)]

function expectRepaired({ run: { end } }: ReturnType<typeof build>, members: number[]) {
  const ring = analyzeChordRing(end)
  expect(ring.members).toEqual(members)
  expect(nodesWithWrongPointers(ring)).toEqual([])
  const ownerOf = (key: number) => members.find((id) => id >= key % 64) ?? members[0]
  for (const id of members) expect(end.state(id).fingers).toEqual(range(6).map((i) => ownerOf(id + 2 ** i)))
}

describe.each(['lecture', 'paper', 'corrected'])('autoRepair in the %s version', (variant) => {
  test.each([
    ['joins', SIX_NODES, [3, 12, 21, 30, 41, 52]],
    ['crashes of neighbors, one after the other', [...SIX_NODES, crash(21), crash(30)], [3, 12, 41, 52]],
    ['a departure', [...SIX_NODES, { do: 'leave', node: 41 }], [3, 12, 21, 30, 52]],
    ['a recovery beside a new node', [crash(21), join(25), { do: 'recover', node: 21 }], [3, 21, 25, 41]],
    [
      'the recovery of a node whose successors have gone',
      [...SIX_NODES, ...[21, 30, 41].map(crash), { do: 'recover', node: 21 }],
      [3, 12, 21, 52],
    ],
    ['the recovery of the only live node', [...[21, 41, 3].map(crash), { do: 'recover', node: 21 }], [21]],
    ['a join into a ring of one node', [crash(21), crash(41), join(50)], [3, 50]],
  ])('corrects all pointers and fingers after %s', (_, actions, members) => {
    expectRepaired(build(actions, { variant }), members)
  })

  test('completes two joins that overlap, wherever the second join starts', () => {
    const start = build([], { variant }).recording.length
    const { length } = build([join(30)], { variant }).recording
    for (let at_step = start + 1; at_step < length; at_step += 3)
      expectRepaired(build([join(30), { ...join(35), at_step }], { variant }), [3, 21, 30, 35, 41])
  })
})

test('without autoRepair, a crash starts no maintenance', () => {
  expect(build([crash(21)], { autoRepair: false }).run.end.state(3).successor).toBe(21)
})

test.each([
  ['a correct ring', {}, []],
  ['iterative lookups', { mode: 'iterative', variant: 'paper' }, []],
  ['successors only', { routing: 'successor' }, []],
  ['a crashed finger', { autoRepair: false }, [crash(41)]],
])('with %s, the preview of a dragged key is the route that its lookup takes', (_, changed, faults) => {
  const config = { nodes: [3, 12, 21, 30, 41, 52], ...changed }
  const { run, scenario } = build(faults, config)
  const preview = createLookupPreviewer(run.end, chordSettingsOf(scenario))
  const lookups = range(64).map((key) => lookup(3, key))
  const results = build([...faults, ...lookups], config)
    .run.end.operations.slice(1)
    .map(toCheckedDhtLookup)
  expect(results).toHaveLength(64)
  for (const { key, path, owner } of results) {
    const previewed = preview(3, key)
    expect([key, previewed.owner, 3, ...previewed.hops.map(({ next }) => next)]).toEqual([key, owner, ...path])
  }
})

test('a finished lookup keeps the route and the finger that its preview showed', () => {
  const { run, scenario } = build([...SIX_NODES, lookup(3, 47)])
  const settled = describeSettledRing(run.end, scenario.config, lookup(3, 47))
  expect(settled.lookup.hops.map(namePointerOfHop)).toEqual(['finger 5', 'successor'])
  expect(buildFingerTableOfSettledRing(run.end, settled, 6)).toMatchObject({ owner: 3, highlight: { first: 5 } })
  const previewed = createLookupPreviewer(run.end, chordSettingsOf(scenario))(3, 47)
  expect(settled.lookup).toEqual(previewed)
  expect(sentenceToText(narrateLookupPreview(previewed))).toBe(
    'A lookup from node 3 would find key 47 at node 52 in 2 hops.',
  )
})

test('a node’s menu leaves space for “Move along the ring”, and offers the entries that have an effect', () => {
  const { run, scenario } = build([lookup(3, 10), crash(41)], { variant: 'paper', autoRepair: false })
  const [at3, at21] = [3, 21].map((id) => getChordNodeMenuItems(id, run.end, scenario).map(({ label }) => label))
  expect([at3.length, at21.length]).toEqual([7, 7])
  expect(at3).toEqual(expect.arrayContaining(['Look up key 10 with successors', 'Reconcile']))
  expect(at21).toEqual(expect.arrayContaining(['Look up from here', 'Update']))
})

test('the finger table names the entry of the successor list that the first hop follows', () => {
  const findUsedSuccessor = (action) => {
    const { run, scenario } = build([join(52), action])
    return buildFingerTableOfSettledRing(run.end, describeSettledRing(run.end, scenario.config, action), 6)
      .usedSuccessor
  }
  expect(findUsedSuccessor(lookup(21, 58))).toBe(52)
  expect(findUsedSuccessor(lookup(3, 47))).toBeUndefined()
})

test('the outcome of a lesson blames a partition for failing lookups, although no pointer has changed', () => {
  const groups = [[4, 8, 15, 20, 35, 44, 58], [32]]
  const changed = changeLesson('chord-successor-lists', { actions: [{ do: 'partition', groups, at_step: 18 }] })
  expect(changed.conclusion).toBe(
    'Of all possible lookups, 66.7% would now reach the owner, because node 20 crashed and the network partition isolated node 32.',
  )
})
