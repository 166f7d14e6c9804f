/** @module-tag slow */
import { range } from 'd3-array'
import { createElement } from 'react'
import { renderToStaticMarkup } from 'react-dom/server'
import { describe, expect, test } from 'vitest'
import { MesosFigure } from '../../../../src/labs/mesos/components/MesosFigure.tsx'
import { OfferCards } from '../../../../src/labs/mesos/components/OfferCards.tsx'
import { getAgentCellBox } from '../../../../src/labs/mesos/layout/agentGrid.ts'
import { locateOfferCard } from '../../../../src/labs/mesos/layout/offerCards.ts'
import { heightOfResourceCells, widthOfResourceCells } from '../../../../src/labs/mesos/layout/resourceCells.ts'
import { locateTaskCard } from '../../../../src/labs/mesos/layout/taskCards.ts'
import { estimateTextWidth } from '../../../../src/scene/graphics/fitText.ts'
import { padRect, rectsOverlap } from '../../../../src/scene/graphics/geometry.ts'
import { getMessageRectBetweenSteps } from '../../../../src/scene/graphics/messagePlacement.ts'
import { shortScenarioNames } from '../../../support/scenarios.ts'
import { mesosScenario } from '../../protocols/mesos/support.ts'
import { layOutMesosFrame, publicRun, recordedMesos } from './support.ts'

/** The stage on a laptop, beside a panel, above the drawer, on a projector, in narrow columns, and on a phone. */
const SIZES = [
  [1366, 552],
  [998, 552],
  [998, 384],
  [923, 365],
  [690, 520],
  [683, 420],
  [610, 350],
  [390, 400],
].map(([width, height]) => ({ width, height }))

const cluster = (agentCount: number, frameworkCount: number, settings = {}) =>
  mesosScenario(
    {
      agents: { count: agentCount, cpus: 6.5, mem_gb: 48 },
      registration: 'together',
      frameworks: Array.from({ length: frameworkCount }, (_, i) => ({
        name: i === 1 ? 'Recommendations' : `F${i}`,
        tasks: [{ cpus: 0.5 + (i % 2), mem_gb: 4, duration_s: 3, count: 2 }],
        ...settings,
      })),
    },
    [],
    { until_ms: agentCount > 1 ? 40 : 2500 },
  )

const RUNS = [
  ...shortScenarioNames.filter((name) => name.startsWith('mesos-')).map((name) => [name, () => publicRun(name)]),
  ['6 agents, 4 frameworks', () => recordedMesos(cluster(6, 4))],
  ['12 agents, 9 frameworks', () => recordedMesos(cluster(12, 9))],
  ['80 agents, 20 frameworks', () => recordedMesos(cluster(80, 20))],
  ['4 frameworks that take turns', () => recordedMesos(cluster(1, 4, { tasksPerOffer: 1 }))],
]

/** Returns the estimated box of each text in the figure. Inside the figure, groups are only translated. */
function textBoxesOf(scene, figure = MesosFigure) {
  const markup = renderToStaticMarkup(createElement(figure, { scene }))
  const origins = [{ x: 0, y: 0 }]
  const boxes = []
  for (const [, tag, attributes, text] of markup.matchAll(/<(g|\/g|text)\b([^>]*)>([^<]*)/g)) {
    const read = (name: string) => new RegExp(` ${name}="([^"]*)"`).exec(attributes)?.[1]
    const origin = origins.at(-1)
    if (tag === '/g') origins.pop()
    else if (tag === 'g') {
      const [x = 0, y = 0] = read('transform')?.slice('translate('.length, -1).split(' ').map(Number) ?? []
      origins.push({ x: origin.x + x, y: origin.y + y })
    } else {
      const size = Number(read('font-size'))
      const width = estimateTextWidth(text, size)
      const x = origin.x + Number(read('x')) - width * ({ middle: 0.5, end: 1 }[read('text-anchor')] ?? 0)
      boxes.push({ name: text, size, x, y: origin.y + Number(read('y')) - 0.9 * size, width, height: 1.1 * size })
    }
  }
  return boxes
}

const overlapsAmong = (boxes) => boxes.flatMap((box, i) => overlapsBetween([box], boxes.slice(i + 1)))
const overlapsBetween = (boxes, others) =>
  boxes.flatMap((box) => others.filter((other) => rectsOverlap(box, other)).map(({ name }) => `${box.name} / ${name}`))

/** Returns the boxes that a task covers on its way from the master to its agent. */
function sweepTask(card) {
  const { box, origin, place, scale, amount } = card
  const height = heightOfResourceCells(scale)
  const cells = {
    x: box.x + place.density.padding,
    y: place.middle - height / 2,
    width: widthOfResourceCells(scale, amount),
    height,
  }
  return range(1, 21).flatMap((i) => {
    const { growth, cardShift, cellsShift } = locateTaskCard(card, i / 20)
    const move = ({ x, y, width, height }, shift: number) => ({
      name: 'task in flight',
      x: origin.x + growth * (x - shift - origin.x),
      y: origin.y + growth * (y - origin.y),
      width: growth * width,
      height: growth * height,
    })
    return [move(box, cardShift), move(cells, cellsShift)]
  })
}

const sweepOffer = (card) => range(21).map((i) => ({ ...locateOfferCard(card, i / 20).box, name: 'offer in flight' }))

function findCollisions(run, cursor: number, size): string[] {
  const { layout, marks } = layOutMesosFrame(run, cursor, size)
  // The marks of a row are hidden while it shows their reasons.
  const offerCards = marks.offerCards.map((card) => ({
    ...card,
    rows: card.rows.map((row) => ({ ...row, marks: row.reasons.length > 0 ? row.reasons : row.marks, reasons: [] })),
  }))
  const figureTexts = textBoxesOf(marks)
  const texts = [...figureTexts, ...textBoxesOf({ ...marks, offerCards }, OfferCards)]
  const offers = offerCards.map(({ box, stage }) => ({ ...box, name: 'offer', stage }))
  // A band has no label while a task travels on it.
  const fixedTexts = textBoxesOf({
    ...marks,
    rows: marks.rows.map((row) => ({ ...row, isOffered: false })),
    taskCards: [],
  })
  const cards = marks.diagram
    ? []
    : [
        { ...layout.master, name: 'master' },
        ...[...marks.frameworks, ...marks.standbys].map(({ box, name }) => ({ ...box, name })),
        ...layout.agents.map(({ box, name }) => ({ ...box, name })),
        ...marks.taskCards.map(({ box }) => ({ ...box, name: 'task' })),
        ...offers.filter(({ stage }) => stage !== 'returned'),
      ]
  const squares = marks.map?.cells.map(({ name }, i) => ({ ...getAgentCellBox(marks.map.grid, i), name })) ?? []
  const messages = marks.messages.map((message) => ({
    ...padRect(getMessageRectBetweenSteps(message), -2),
    name: message.label,
    isDot: message.small,
  }))
  const labels = messages.filter(({ isDot }) => !isDot)
  const dots = messages.filter(({ isDot }) => isDot)
  const margin = marks.space.origin.x
  const isOutside = ({ x, y, width, height }) =>
    margin + x < 0 || y < 0 || margin + x + width > size.width || y + height > size.height
  return [
    ...overlapsAmong([...texts, ...labels]),
    ...overlapsAmong(cards),
    ...overlapsBetween(labels, [...cards, ...dots]),
    ...overlapsBetween(cards, squares),
    ...overlapsBetween(offers, figureTexts),
    ...overlapsBetween(marks.diagram ? [] : marks.taskCards.flatMap(sweepTask), fixedTexts),
    ...overlapsBetween(
      offerCards.flatMap(sweepOffer),
      [...marks.frameworks, ...layout.agents].map(({ box, name }) => ({ ...box, name })),
    ),
    ...[...texts, ...cards, ...squares, ...labels].filter(isOutside).map(({ name }) => `${name} is outside`),
    ...texts.filter((text) => text.size < 13).map(({ name }) => `${name} is too small`),
  ]
}

describe.each(RUNS)('%s', (_name, record) => {
  test('no text, card or message label overlaps another or leaves the stage, also in flight', () => {
    const run = record()
    // The steps at a milestone and two steps later show an offer, its answer, and the tasks in flight.
    const cursors = new Set(run.milestones.slice(0, 5).flatMap(({ step }) => [step, Math.min(run.length, step + 2)]))
    const found = new Map()
    for (const size of SIZES)
      for (const cursor of [...cursors, run.length])
        for (const collision of findCollisions(run, cursor, size))
          found.set(`${size.width}x${size.height}: ${collision}`, cursor)
    expect([...found].map((entry) => entry.join(' at step '))).toEqual([])
  })
})
