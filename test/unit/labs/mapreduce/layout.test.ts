import { describe, expect, test } from 'vitest'
import { findStepNumbersOfKeySteps } from '../../../../src/engine/record/keySteps.ts'
import { JOB_COLUMNS } from '../../../../src/labs/mapreduce/layout/columnWidths.ts'
import { findJobFigureBox, JOB_TEXT_SIZE, layOutJobFigure } from '../../../../src/labs/mapreduce/layout/jobLayout.ts'
import {
  layOutOutputRows,
  layOutReduceResult,
  layOutReducerRows,
} from '../../../../src/labs/mapreduce/layout/keyRows.ts'
import { layOutNodeChips } from '../../../../src/labs/mapreduce/layout/nodeChips.ts'
import { layOutTileGrid, type TaskTileState } from '../../../../src/labs/mapreduce/layout/taskTiles.ts'
import { bodyOfJobBox } from '../../../../src/labs/mapreduce/layout/text/boxText.ts'
import { currentJobFocus } from '../../../../src/labs/mapreduce/model/jobPhase.ts'
import type { PixelRect } from '../../../../src/scene/graphics/geometry.ts'
import { getMessageRectBetweenSteps, messageRect } from '../../../../src/scene/graphics/messagePlacement.ts'
import { pointOnTravelPath } from '../../../../src/scene/graphics/travelPath.ts'
import { publicScenario } from '../../../support/scenarios.ts'
import { arrivalStep, jobLayoutAt, jobViewModelAt, recordJob, runOf } from './support.ts'

const SIZES = [
  { width: 1366, height: 552 },
  { width: 998, height: 384 },
  { width: 1008, height: 564 },
  { width: 848, height: 440 },
  { width: 664, height: 440 },
  { width: 390, height: 425 },
  { width: 520, height: 160 },
] as const
const SHAPES = [
  { maps: 1, reducers: 1 },
  { maps: 4, reducers: 3 },
  { maps: 8, reducers: 6 },
  { maps: 12, reducers: 8 },
] as const

const overlaps = (a: PixelRect, b: PixelRect) =>
  a.x < b.x + b.width - 0.01 && b.x < a.x + a.width - 0.01 && a.y < b.y + b.height - 0.01 && b.y < a.y + a.height - 0.01

const FOCUSES = ['input', 'map', 'shuffle', 'output'] as const

const boxesOf = (layout) =>
  JOB_COLUMNS.filter((column) => column !== 'lanes').flatMap((column) =>
    Array.from({ length: 12 }, (_, i) => findJobFigureBox(layout, column, i) ?? []).flat(),
  )

function expectInsideAndApart(rects: readonly PixelRect[], area: PixelRect, where = '') {
  const isOutside = ({ x, y, width, height }: PixelRect) =>
    x < area.x - 0.01 ||
    y < area.y - 0.01 ||
    x + width > area.x + area.width + 0.01 ||
    y + height > area.y + area.height + 0.01
  expect(rects.filter(isOutside), where).toEqual([])
  expect(
    rects.filter((rect, i) => rects.slice(i + 1).some((other) => overlaps(rect, other))),
    where,
  ).toEqual([])
}

describe('the layout', () => {
  for (const size of SIZES) {
    for (const shape of SHAPES) {
      test(`${shape.maps} map tasks and ${shape.reducers} reducers at ${size.width} x ${size.height}: the boxes are on the stage and do not overlap`, () => {
        for (const focus of FOCUSES) {
          const layout = layOutJobFigure(size, 1, { ...shape, hasCombiner: true }, focus)
          const { space, top } = layout
          if (layout.scale === 'tiles') expect(boxesOf(layout)).toEqual([])
          expectInsideAndApart(boxesOf(layout), { x: 0, y: top, width: space.width, height: space.height - top })
        }
      })
    }
  }

  test('draws boxes for up to 8 x 6 tasks, and tiles for many more', () => {
    const scaleOf = (maps: number, reducers: number) => layOutJobFigure(SIZES[0], 1, { maps, reducers }, 'map').scale
    expect([scaleOf(0, 3), scaleOf(4, 3), scaleOf(8, 6)]).toEqual(['boxes', 'boxes', 'boxes'])
    expect([scaleOf(40, 3), scaleOf(4, 40)]).toEqual(['tiles', 'tiles'])
  })

  test('no text is smaller than 13 pixels times the text scale', () => {
    for (const size of SIZES)
      for (const zoom of [0.72, 1, 1.45, 2.08])
        for (const shape of [...SHAPES, { maps: 0, reducers: 0 }, { maps: 40, reducers: 3 }]) {
          const { pairFontSize, space } = layOutJobFigure(size, zoom, shape, 'output')
          expect(Math.min(pairFontSize, JOB_TEXT_SIZE) * space.zoom).toBeGreaterThanOrEqual(13 * Math.max(1, zoom))
        }
  })

  test.each([
    ['map', ['split', 'map', 'partition']],
    ['shuffle', ['partition', 'lanes', 'reduce']],
    ['output', ['reduce', 'result', 'output']],
  ] as const)('a narrow stage shows only the open columns of %s, at full width', (focus, shown) => {
    const { columns, space } = layOutJobFigure({ width: 390, height: 425 }, 1, { maps: 4, reducers: 3 }, focus)
    expect(JOB_COLUMNS.filter((column) => columns[column].width > 0)).toEqual(shown)
    expect(columns[shown[0]].x).toBeCloseTo(0)
    expect(columns[shown[2]].x + columns[shown[2]].width).toBeCloseTo(390 - 2 * space.origin.x)
  })

  test.each(['word-count', 'worker-crash', 'pairs', 'text-file', 'grep', 'matrix', 'secondary-sort'])(
    'at each key step of %s, keys and values stay in their boxes, and no label covers a box',
    { tags: ['slow'] },
    (name) => {
      const run = runOf(`mapreduce-${name}`)
      for (const step of findStepNumbersOfKeySteps(run.recording, run.scenario.beats, true))
        for (const size of SIZES) {
          const { layout, viewModel, partitionRows, messages, chips } = jobLayoutAt(run, step, size)
          const where = `step ${step} on ${size.width} x ${size.height}`
          const check = (column, index, tokensIn) => {
            const box = findJobFigureBox(layout, column, index)
            if (box) expectInsideAndApart(tokensIn(box), box, `${column} ${index} at ${where}`)
          }
          const tokensOf = ({ rows, note = [] }) => [...rows.flatMap(({ tokens }) => tokens), ...note]
          for (const [i, rows] of partitionRows.entries()) check('partition', i, () => tokensOf({ rows }))
          if (layout.focus === 'shuffle' || layout.focus === 'output')
            for (const { index, rows } of viewModel.reduces)
              check('reduce', index, (box) => {
                const list = layOutReducerRows(rows, box, layout)
                check('result', index, (result) => list.rows.flatMap((row) => layOutReduceResult(row, result, layout)))
                return tokensOf(list)
              })
          for (const file of viewModel.outputs)
            check('output', file.index, (box) => tokensOf(layOutOutputRows(file, box, layout)))
          const labels = messages
            .filter(({ small }) => !small)
            .map((message) => messageRect(message, 0, pointOnTravelPath(message.curve, message.rest)))
          const { origin } = layout.space
          expectInsideAndApart(
            [...labels, ...chips, ...boxesOf(layout)],
            { x: -origin.x, y: -origin.y, ...size },
            where,
          )
        }
    },
  )
})

describe('the row of nodes', () => {
  const services = ['client', 'namenode', 'master']
  const names = (count: number) => Array.from({ length: count }, (_, i) => `w${i + 1}`)

  for (const size of SIZES) {
    for (const count of [1, 6, 10, 40, 200]) {
      test(`${count} workers in ${size.width} pixels are on the stage and do not overlap`, { tags: ['slow'] }, () => {
        const layout = layOutJobFigure(size, 1, { maps: 4, reducers: 3 }, 'map')
        const chips = layOutNodeChips(layout, services, names(count))
        expect(chips.map(({ address }) => address)).toEqual([...services, ...names(count)])
        chips.forEach((chip, i) => {
          expect(chip.x).toBeGreaterThanOrEqual(0)
          expect(chip.x + chip.width).toBeLessThanOrEqual(layout.space.width + 0.01)
          expect(chips.slice(i + 1).filter((other) => overlaps(chip, other))).toEqual([])
        })
      })
    }
  }

  test('a small figure keeps its labels at 13 px, and its chips are wide enough for them', () => {
    const layout = layOutJobFigure({ width: 480, height: 240 }, 0.72, { maps: 4, reducers: 3 }, 'map')
    for (const { label = '', width } of layOutNodeChips(layout, services, names(6))) {
      expect(width).toBeGreaterThan(label.length * 7.4)
    }
  })
})

describe('messages on the figure', () => {
  for (const name of [
    'mapreduce-word-count',
    'mapreduce-worker-fails',
    'mapreduce-slow-worker',
    'mapreduce-text-file',
  ]) {
    test(`${name}: at every step, each message in flight has a capsule on the stage`, {
      tags: name === 'mapreduce-word-count' ? [] : ['slow'],
    }, () => {
      const recorded = runOf(name)
      for (let cursor = 0; cursor <= recorded.recording.length; cursor += 3) {
        const frame = recorded.recording.frame(cursor)
        const { messages, layout } = jobLayoutAt(recorded, cursor)
        expect([...new Set(messages.map(({ id }) => id))].sort((a, b) => a - b)).toEqual(
          [...frame.inFlight, ...frame.lostNow].map(({ id }) => id).sort((a, b) => a - b),
        )
        for (const { curve, rest, label } of messages) {
          const at = pointOnTravelPath(curve, rest)
          const where = `${label} at step ${cursor}`
          expect(at.x, where).toBeGreaterThan(0)
          expect(at.x, where).toBeLessThan(layout.space.width)
          expect(at.y, where).toBeGreaterThan(0)
          expect(at.y, where).toBeLessThan(layout.space.height)
        }
      }
    })
  }

  test('when tasks are drawn as tiles, each message in flight is also on the stage', { tags: ['slow'] }, () => {
    const scenario = publicScenario('mapreduce-word-count')
    const many = recordJob({ ...scenario, config: { ...(scenario.config as object), split_bytes: 3, reducers: 9 } })
    for (let cursor = 0; cursor <= many.recording.length; cursor += 5) {
      const { messages, layout, tiles } = jobLayoutAt(many, cursor)
      expect(tiles).toBeDefined()
      for (const { curve, rest, label } of messages) {
        const at = pointOnTravelPath(curve, rest)
        const within = at.x > 0 && at.x < layout.space.width && at.y > 0 && at.y < layout.space.height
        expect(within, `${label} at step ${cursor}`).toBe(true)
      }
    }
  })

  test('the narrated message is drawn on top, and the next message to arrive also has a label', () => {
    const recorded = runOf('mapreduce-word-count')
    const cursor = arrivalStep(recorded, 'piece') - 1
    const { messages } = jobLayoutAt(recorded, cursor)
    expect(messages.at(-1)).toMatchObject({ tone: 'told', small: false })
    expect(messages.filter(({ tone }) => tone === 'next')).toMatchObject([{ label: 'be, 2', small: false }])
  })

  test('heartbeats are drawn as dots', () => {
    const recorded = runOf('mapreduce-word-count')
    const { messages } = jobLayoutAt(recorded, arrivalStep(recorded, 'ping'))
    expect(messages.length).toBeGreaterThan(4)
    expect(messages.filter(({ tone }) => tone !== 'next').every(({ small }) => small === true)).toBe(true)
  })

  test('capsules of one step do not cover one another', () => {
    const recorded = runOf('mapreduce-word-count')
    const cursor = arrivalStep(recorded, 'blocks')
    const { messages } = jobLayoutAt(recorded, cursor)
    const boxes = messages.map((message) => getMessageRectBetweenSteps(message))
    expect(boxes).toHaveLength(4)
    boxes.forEach((box, i) => {
      for (const other of boxes.slice(i + 1)) expect(overlaps(box, other)).toBe(false)
    })
  })

  test('a small partition has one capsule for each pair, with the marked key in front', () => {
    const recorded = runOf('mapreduce-word-count')
    const cursor = arrivalStep(recorded, 'piece', ({ map, reducer }) => map === 2 && reducer === 'r0.0') - 1
    const { messages } = jobLayoutAt(recorded, cursor, SIZES[0], { hasNodes: false, markedKey: 'it' })
    const capsules = messages.filter(({ arrives }) => arrives).sort((a, b) => b.rest - a.rest)
    expect(capsules).toMatchObject([
      { label: 'it, 2', small: false },
      { label: 'be, 2', small: false },
    ])
  })

  test('the lanes of the marked key end side by side, and its enlarged pair covers no other lane of that key', () => {
    const recorded = runOf('mapreduce-word-count')
    const cursor = arrivalStep(recorded, 'piece', ({ map, reducer }) => map === 2 && reducer === 'r0.0') - 1
    const { messages, shuffle } = jobLayoutAt(recorded, cursor, SIZES[0], { hasNodes: false, markedKey: 'be' })
    const [arrived, moving] = shuffle.filter(({ hasMarkedKey }) => hasMarkedKey).map(({ curve }) => curve)
    expect(moving.to.y - arrived.to.y).toBeGreaterThan(10)
    const pair = getMessageRectBetweenSteps(
      messages.find(({ hasDiamond }) => hasDiamond),
      1.3,
    )
    const points = Array.from({ length: 50 }, (_, i) => pointOnTravelPath(arrived, i / 50))
    expect(points.filter((point) => overlaps(pair, { ...point, width: 1, height: 1 }))).toEqual([])
  })

  test('shuffled data travels along the line from its map task’s row to the reducer', () => {
    const recorded = runOf('mapreduce-word-count')
    const arrival = arrivalStep(recorded, 'piece')
    const { messages, shuffle } = jobLayoutAt(recorded, arrival - 1)
    const capsule = messages.find(({ arrives }) => arrives)
    const line = shuffle.find(({ map, reducer }) => map === 1 && reducer === 0)
    expect(capsule?.curve.from).toEqual(line?.curve.from)
    expect(capsule?.curve.to).toEqual(line?.curve.to)
  })
})

test('the open columns change only three times in a run without failures', { tags: ['slow'] }, () => {
  for (const name of ['mapreduce-word-count', 'mapreduce-text-file']) {
    const run = runOf(name)
    const focuses = run.recording.steps.map(({ index }) => currentJobFocus(jobViewModelAt(run, index)))
    expect(focuses.filter((focus, i) => focus !== focuses[i - 1])).toEqual(FOCUSES)
  }
})

describe('tiles', () => {
  test('2,000 tiles fit, with one SVG path per state', () => {
    const states: TaskTileState[] = Array.from({ length: 2000 }, (_, i) => (i < 500 ? 'done' : 'waiting'))
    const area = { x: 32, y: 100, width: 460, height: 380 }
    const { paths, counts, boxOf, side } = layOutTileGrid(states, area)
    expect(counts).toEqual({ waiting: 1500, running: 0, again: 0, done: 500 })
    expect(paths.done.match(/M/g)).toHaveLength(500)
    expect(paths.running).toBe('')
    expect(side).toBeGreaterThanOrEqual(4)
    const last = boxOf(1999) as PixelRect
    expect(last.y + last.height).toBeLessThanOrEqual(area.y + area.height)
    expect(boxOf(2000)).toBeUndefined()
  })
})

describe('the column titles', () => {
  const wordCount = runOf('mapreduce-word-count')

  test('while the input is written, its replicas have their own column title instead of a job phase', () => {
    const [writing, done] = [30, wordCount.recording.length].map((cursor) => jobLayoutAt(wordCount, cursor))
    expect(writing.titles[1].bar.x).toBe(writing.replicas[0].x)
    expect(done.titles).toHaveLength(6)
    expect(done.titles[1].name).not.toBe(writing.titles[1].name)
    expect([writing, done].map(({ titles }) => titles.map(({ name }) => name).join(' | '))).toMatchInlineSnapshot(`
      [
        "Input | Replicas | Combine | Shuffle | Output",
        "Input | Map | Combine | Shuffle | Reduce | Output",
      ]
    `)
  })
})

test('on a short phone stage, a reducer with few keys still has a line for them', () => {
  const job = { maps: 4, reducers: 3, keys: [6, 5, 2], hasNodes: false }
  const layout = layOutJobFigure({ width: 390, height: 184 }, 1, job, 'output')
  for (const row of layout.reduceRows)
    expect(bodyOfJobBox({ x: 0, width: 160, ...row }, layout).maxLines).toBeGreaterThan(0)
})
