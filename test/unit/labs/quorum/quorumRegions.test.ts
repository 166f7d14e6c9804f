import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import {
  layOutQuorumOverlaps,
  layOutQuorumRegion,
  quorumRegionPath,
} from '../../../../src/labs/quorum/layout/quorumRegions.ts'
import { layOutQuorumStage } from '../../../../src/labs/quorum/layout/stageLayout.ts'
import { isInsideRegion, participantsNamed, QUORUM_FIGURE_SIZES } from './support.ts'

const names = ['a', 'b', 'c', 'd', 'e']
const layout = layOutQuorumStage(participantsNamed(names), { width: 1366, height: 552 })
const [writer] = layout.cards

describe('the region of a quorum', () => {
  test('covers its client’s card and exactly its members, and no other card', { tags: ['slow'] }, async () => {
    await fc.assert(
      fc.property(fc.constantFrom(...QUORUM_FIGURE_SIZES), fc.subarray(names), fc.boolean(), (size, members, many) => {
        const clients = many ? { writers: ['alice', 'bob', 'carol'], readers: ['alice', 'bob'] } : {}
        const stage = layOutQuorumStage({ ...participantsNamed(names), ...clients }, size)
        for (const card of stage.cards) {
          const path = quorumRegionPath(card, members, stage)
          expect(stage.cards.filter(({ at }) => isInsideRegion(at, path))).toEqual([card])
          // Check the whole circle: its center, top and bottom.
          for (const dy of [0, -stage.radius, stage.radius])
            expect(
              [...stage.positions].flatMap(([name, { x, y }]) => (isInsideRegion({ x, y: y + dy }, path) ? name : [])),
            ).toEqual(members)
        }
      }),
    )
  })

  test('grows from the earlier members to a new member', () => {
    const region = layOutQuorumRegion(writer, { members: ['c', 'e'], earlier: ['c'], title: '', size: '' }, layout)
    const covers = (name: string, path: string) => isInsideRegion(layout.positions.get(name), path)
    expect([covers('c', region.earlierPath), covers('e', region.earlierPath)]).toEqual([true, false])
    expect([0, 0.2, 1].map((progress) => covers('e', region.pathAt(progress)))).toEqual([false, false, true])
  })

  test('shows only the size if the card is too narrow for the whole label', () => {
    const content = { members: [], title: 'Write quorum', size: 'W = 2' }
    const labels = [330, 100].map((width) => layOutQuorumRegion({ ...writer, width }, content, layout).label)
    expect(labels).toEqual(['Write quorum, W = 2', 'W = 2'])
  })

  test('adjacent shared replicas form one overlap, which is new only if none of them was shared before', () => {
    expect(layOutQuorumOverlaps(['a', 'b', 'd'], layout, ['a'])).toMatchObject([
      { names: ['a', 'b'], isNew: false },
      { names: ['d'], isNew: true },
    ])
  })
})

test('the regions of disjoint quorums do not touch between two replicas', () => {
  const stage = layOutQuorumStage(participantsNamed(['a', 'b', 'c']), { width: 1366, height: 460 })
  const [write, read] = [
    quorumRegionPath(stage.cards[0], ['a', 'b'], stage),
    quorumRegionPath({ ...stage.cards[1], at: { ...stage.cards[1].at, x: stage.positions.get('c').x } }, ['c'], stage),
  ]
  const [from, to] = [stage.positions.get('b'), stage.positions.get('c')]
  const points = Array.from({ length: Math.ceil(to.x - from.x) }, (_, dx) => ({ x: from.x + dx, y: from.y }))
  expect(points.filter((point) => isInsideRegion(point, write) && isInsideRegion(point, read))).toEqual([])
})
