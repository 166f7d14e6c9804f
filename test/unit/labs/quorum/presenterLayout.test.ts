import { describe, expect, test } from 'vitest'
import {
  layOutQuorumForPresenterMode,
  merkleTreesSizeInPresenterMode,
} from '../../../../src/labs/quorum/layout/presenterLayout.ts'

/** The stage in presenter mode without the code, at 1920 x 1080 and at 1280 x 720. */
const STAGES = [
  { size: { width: 1871, height: 781 }, zoom: 2.078 },
  { size: { width: 1279, height: 513 }, zoom: 1.385 },
]
const five = { replicas: ['N1', 'N2', 'N3', 'N4', 'N5'], others: [], bottom: ['reader'] }
const three = { replicas: ['N1', 'N2', 'N3'], others: [], bottom: [] }

describe('a wide and short stage', () => {
  test.each(STAGES)('at $size.width x $size.height, the notes go on a side that has no client', ({ size, zoom }) => {
    const beside = layOutQuorumForPresenterMode(five, size, zoom, false)
    expect(beside).toMatchObject({ notes: 'beside', trees: false, figure: { height: size.height } })
    expect(beside?.figure.width).toBeLessThan(size.width - 200 * zoom)
    const under = layOutQuorumForPresenterMode(three, size, zoom, false)
    expect(under).toMatchObject({ notes: 'under', trees: false, figure: { width: size.width } })
    expect(under?.figure.height).toBeLessThan(size.height - 60 * zoom)
  })

  test.each(STAGES)(
    'at $size.width x $size.height, a few replicas leave half of the stage for their Merkle trees',
    (stage) => {
      const { size, zoom } = stage
      const halves = layOutQuorumForPresenterMode(three, size, zoom, true)
      expect(halves).toMatchObject({ trees: true, notes: 'beside' })
      if (halves === undefined) throw new Error('The stage is not divided.')
      const trees = merkleTreesSizeInPresenterMode(halves, size, zoom)
      expect(halves.figure.width + trees.width).toBeLessThanOrEqual(size.width)
      expect(trees.height).toBeGreaterThan(300 * zoom)
      expect(layOutQuorumForPresenterMode(five, size, zoom, true)?.trees).toBe(false)
    },
  )

  test('a stage is not divided if it has code beside it, is tall or is narrow', () => {
    for (const size of [
      { width: 1229, height: 781 },
      { width: 1920, height: 1100 },
      { width: 800, height: 400 },
    ])
      expect(layOutQuorumForPresenterMode(five, size, size.width === 1229 ? 1.45 : 2.078, false)).toBeUndefined()
  })
})
