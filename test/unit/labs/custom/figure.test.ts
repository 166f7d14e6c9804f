import { describe, expect, test } from 'vitest'
import { layOutFieldRows, measureCardText } from '../../../../src/labs/custom/layout/cardLines.ts'
import { layOutCustomProtocolFigure } from '../../../../src/labs/custom/layout/customLayout.ts'
import { getNodeBoxRect } from '../../../../src/labs/custom/layout/nodeBoxes.ts'
import { layOutNetworkPartitionBorder } from '../../../../src/labs/custom/layout/partitionLayout.ts'
import { padRect, rectsOverlap } from '../../../../src/scene/graphics/geometry.ts'

const field = (name, value, oldValue?) => ({ name, value, oldValue, isDurable: false, isLost: false })
const NESTED = "{A: [10, 20], B: [], C: [{ballot: 3, value: 'red'}]}"
const FIELDS = [field('phase', '2'), field('channels', NESTED), field('chosen', "'red'", 'null')]
const sample = (node, fields = FIELDS) => ({ node, contents: [{ fields }], hasTimers: true })
const samples = (count, name = 'N') => Array.from({ length: count }, (_, i) => sample(`${name}${i}`))

const SPACES = {
  desktop: [900, 370],
  'beside the editor': [700, 230],
  'beside the editor in a short window': [700, 150],
  phone: [366, 380],
}

describe.each(Object.entries(SPACES))('the figure, %s', (_name, [width, height]) => {
  test.each([1, 2, 3, 4, 5, 6, 7, 8, 9, 25, 50])('%i nodes and their state fit without overlapping', (count) => {
    for (const name of ['N', 'participant_']) {
      const { nodes, note, selectedCard } = layOutCustomProtocolFigure(samples(count, name), width, height)
      expect(nodes).toHaveLength(count)
      const rects = [note, selectedCard, ...nodes.flatMap((box) => [box.card ?? getNodeBoxRect(box), box.caption])]
        .filter((rect) => rect !== undefined)
        .map((rect) => padRect(rect, -0.01))
      const isInside = (rect) =>
        rect.x >= 0 && rect.y >= 0 && rect.x + rect.width <= width && rect.y + rect.height <= height
      expect(rects.filter((rect) => !isInside(rect))).toEqual([])
      expect(rects.filter((a) => rects.some((b) => a !== b && rectsOverlap(a, b)))).toEqual([])
    }
  })
})

test.each([2, 3, 4, 5, 6, 7])('on a desktop, %i nodes have cards on both sides of the network', (count) => {
  const { nodes } = layOutCustomProtocolFigure(samples(count), 1130, 464)
  expect(new Set(nodes.map(({ facing }) => JSON.stringify(facing))).size).toBe(2)
})

const topRowOf = (cluster) =>
  layOutCustomProtocolFigure(cluster, 1130, 464)
    .nodes.filter(({ facing }) => facing.y === 1)
    .map(({ node }) => node)

test('nodes with the same fields share a row', () => {
  const [proposer, acceptor] = [[field('ballot', '1')], [field('maxBal', '0')]]
  const cluster = ['P1', 'A1', 'A2', 'A3', 'P2'].map((node) => sample(node, node[0] === 'P' ? proposer : acceptor))
  expect(topRowOf(cluster)).toEqual(['P1', 'P2'])
})

test('the groups of a view stay whole, even if the rows differ in length', () => {
  const cluster = samples(6).map(({ node }, i) => ({ node, contents: [{ fields: [], group: i === 0 ? 'a' : 'b' }] }))
  expect(topRowOf(cluster)).toEqual(['N0'])
})

test('the border of a partition runs between the two sides', () => {
  const layout = layOutCustomProtocolFigure(samples(4), 1130, 520)
  const { y, height, width } = layout.network
  expect(layOutNetworkPartitionBorder(undefined, layout)).toEqual([])
  const ends = layOutNetworkPartitionBorder(
    [
      ['N0', 'N1'],
      ['N2', 'N3'],
    ],
    layout,
  ).flat()
  for (const end of ends) expect(end.y).toBeCloseTo(y + height / 2)
  expect(Math.min(...ends.map(({ x }) => x))).toBeCloseTo(0)
  expect(Math.max(...ends.map(({ x }) => x))).toBeCloseTo(width)
})

describe('the rows of a card', () => {
  test('a long value wraps if there are spare lines, and is shortened otherwise', () => {
    const texts = (lineCount) => layOutFieldRows(FIELDS, 220, lineCount)[1].lines.flatMap(({ text }) => text ?? [])
    expect(texts(8).join(' ')).toBe(NESTED)
    expect(texts(3)).toEqual([expect.stringMatching(/^\{A: .*…$/)])
  })

  test('a changed field stays visible with its old value if only one line fits', () => {
    expect(layOutFieldRows(FIELDS, 220, 1)).toMatchObject([
      { name: 'chosen', lines: [{ oldText: 'null', text: "'red'" }] },
    ])
  })

  test('a shortened list shows the item that the step appended', () => {
    const old = "['first', 'second', 'third', 'fourth'"
    const [{ lines }] = layOutFieldRows([field('log', `${old}, 'fifth']`, `${old}]`)], 180, 1)
    expect(lines).toEqual([{ text: "… 'fifth']" }])
  })

  test('a long name and a long value never overlap', () => {
    const [{ name, lines }] = layOutFieldRows([field('n'.repeat(80), '9'.repeat(5000), '1')], 150, 1)
    expect(measureCardText(name + lines[0].text)).toBeLessThan(150)
  })
})
