import { describe, expect, test } from 'vitest'
import {
  findJobFigureBox,
  JOB_STAGE_NARROW_BREAKPOINT_PX,
  layOutJobFigure,
} from '../../../../src/labs/mapreduce/layout/jobLayout.ts'
import { layOutNodeChips } from '../../../../src/labs/mapreduce/layout/nodeChips.ts'
import { layOutTileGrid, type TaskTileState } from '../../../../src/labs/mapreduce/layout/taskTiles.ts'
import { findColumnGroupOfCurrentEvent } from '../../../../src/labs/mapreduce/layout/visibleSection.ts'
import { type PixelRect, pointOnCurve } from '../../../../src/scene/graphics/geometry.ts'
import { publicScenario } from '../../../support/scenarios.ts'
import { arrivalStep, jobLayoutAt, milestoneStep, recordJob, runOf } from './support.ts'

const SIZES = [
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

describe('the layout', () => {
  for (const size of SIZES) {
    for (const shape of SHAPES) {
      test(`${shape.maps} map tasks and ${shape.reducers} reducers at ${size.width} x ${size.height}: the boxes are on the stage and do not overlap`, () => {
        for (const part of ['map', 'shuffle', 'output'] as const) {
          const layout = layOutJobFigure(size, 1, shape, part)
          const columns = ['split', 'map', 'partition', 'reduce', 'output'] as const
          const boxes = columns.flatMap((column) =>
            Array.from({ length: column === 'reduce' || column === 'output' ? shape.reducers : shape.maps }, (_, i) =>
              findJobFigureBox(layout, column, i),
            ).filter((box) => box !== undefined),
          )
          if (layout.scale === 'tiles') expect(boxes).toEqual([])
          boxes.forEach((box, i) => {
            expect(box.y).toBeGreaterThanOrEqual(layout.titleY)
            expect(box.y + box.height).toBeLessThanOrEqual(size.height)
            for (const other of boxes.slice(i + 1)) expect(overlaps(box, other)).toBe(false)
          })
          if (size.width >= JOB_STAGE_NARROW_BREAKPOINT_PX) {
            expect(Math.max(...columns.map((c) => layout.columns[c].x + layout.columns[c].width))).toBeLessThanOrEqual(
              size.width,
            )
          }
        }
      })
    }
  }

  test('draws words and pairs for 4 x 3 tasks, pair counts for 8 x 6, and tiles for more', () => {
    const size = SIZES[0]
    const at = (maps: number, reducers: number) => layOutJobFigure(size, 1, { maps, reducers }, 'map')
    expect(at(4, 3)).toMatchObject({ scale: 'boxes', detailed: { maps: true, reduces: true } })
    expect(at(8, 6)).toMatchObject({ scale: 'boxes', detailed: { maps: false, reduces: true } })
    expect(at(0, 3).scale).toBe('boxes')
    expect(at(40, 3).scale).toBe('tiles')
    expect(at(4, 40).scale).toBe('tiles')
  })

  test('no text is smaller than 13 pixels', () => {
    for (const size of SIZES) {
      for (const zoom of [0.72, 1, 1.45]) {
        const { fontSizes } = layOutJobFigure(size, zoom, { maps: 4, reducers: 3 }, 'map')
        expect(Math.min(fontSizes.text, fontSizes.mono)).toBeGreaterThanOrEqual(13)
      }
    }
  })

  test('in presenter mode, no text is smaller than 1/40 of the screen height, and map tasks show their pairs', () => {
    for (const zoom of [2.08, 1.387]) {
      const size = { width: 900 * zoom, height: 372 * zoom }
      const at = (maps: number, reducers: number) =>
        layOutJobFigure(size, zoom, { maps, reducers }, 'map', { presenting: true })
      expect(at(4, 3).withPairs).toBe(true)
      for (const { fontSizes } of [at(4, 3), at(5, 2), at(8, 3), at(40, 3)])
        expect(Math.min(...Object.values(fontSizes))).toBeGreaterThanOrEqual(13 * zoom)
    }
  })

  test('a short stage leaves space for the actions below the columns', () => {
    for (const height of [280, 312, 340, 440]) {
      expect(layOutJobFigure({ width: 934, height }, 1, { maps: 4, reducers: 3 }, 'map').bottom).toBeLessThan(
        height - 58,
      )
    }
  })

  test('a narrow stage shows the columns of one phase at full width', () => {
    const shown = {
      map: ['split', 'partition'],
      shuffle: ['partition', 'reduce'],
      output: ['reduce', 'output'],
    } as const
    for (const part of ['map', 'shuffle', 'output'] as const) {
      const { columns, margin } = layOutJobFigure({ width: 390, height: 425 }, 1, { maps: 4, reducers: 3 }, part)
      const [first, last] = shown[part]
      expect(columns[first].x).toBeCloseTo(margin)
      expect(columns[last].x + columns[last].width).toBeCloseTo(390 - margin)
    }
  })
})

describe('the row of nodes', () => {
  const services = ['client', 'namenode', 'master']
  const names = (count: number) => Array.from({ length: count }, (_, i) => `w${i + 1}`)

  for (const size of SIZES) {
    for (const count of [1, 6, 10, 40, 200]) {
      test(`${count} workers in ${size.width} pixels are on the stage and do not overlap`, () => {
        const layout = layOutJobFigure(size, 1, { maps: 4, reducers: 3 }, 'map')
        const chips = layOutNodeChips(layout, services, names(count))
        expect(chips.map(({ address }) => address)).toEqual([...services, ...names(count)])
        chips.forEach((chip, i) => {
          expect(chip.x).toBeGreaterThanOrEqual(0)
          expect(chip.x + chip.width).toBeLessThanOrEqual(size.width + 0.01)
          expect(chips.slice(i + 1).filter((other) => overlaps(chip, other))).toEqual([])
        })
      })
    }
  }

  test('a small figure keeps its labels at 13 px, and its chips are wide enough for them', () => {
    const layout = layOutJobFigure({ width: 480, height: 240 }, 0.72, { maps: 4, reducers: 3 }, 'map', {
      presenting: true,
    })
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
        expect(messages.map(({ id }) => id).sort((a, b) => a - b)).toEqual(
          [...frame.inFlight, ...frame.lostNow].map(({ id }) => id).sort((a, b) => a - b),
        )
        for (const { curve, rest, label } of messages) {
          const at = pointOnCurve(curve, rest)
          const where = `${label} at step ${cursor}`
          expect(at.x, where).toBeGreaterThan(0)
          expect(at.x, where).toBeLessThan(layout.size.width)
          expect(at.y, where).toBeGreaterThan(0)
          expect(at.y, where).toBeLessThan(layout.size.height)
        }
      }
    })
  }

  test('when tasks are drawn as tiles, each message in flight is also on the stage', () => {
    const scenario = publicScenario('mapreduce-word-count')
    const many = recordJob({ ...scenario, config: { ...(scenario.config as object), split_bytes: 3, reducers: 9 } })
    for (let cursor = 0; cursor <= many.recording.length; cursor += 5) {
      const { messages, layout, tiles } = jobLayoutAt(many, cursor)
      expect(tiles).toBeDefined()
      for (const { curve, rest, label } of messages) {
        const at = pointOnCurve(curve, rest)
        const within = at.x > 0 && at.x < layout.size.width && at.y > 0 && at.y < layout.size.height
        expect(within, `${label} at step ${cursor}`).toBe(true)
      }
    }
  })

  test('the narrated message is drawn on top, and the next message to arrive also has a label', () => {
    const recorded = runOf('mapreduce-word-count')
    const cursor = arrivalStep(recorded, 'piece') - 1
    const { messages } = jobLayoutAt(recorded, cursor)
    expect(messages.at(-1)).toMatchObject({ tone: 'told', small: false })
    expect(messages.filter(({ tone }) => tone === 'next')).toMatchObject([{ label: '("be", 2)', small: false }])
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
    const boxes = messages.map(({ curve, rest, width }): PixelRect => {
      const at = pointOnCurve(curve, rest)
      return { x: at.x - width / 2, y: at.y - 14, width, height: 28 }
    })
    expect(boxes).toHaveLength(4)
    boxes.forEach((box, i) => {
      for (const other of boxes.slice(i + 1)) expect(overlaps(box, other)).toBe(false)
    })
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

describe('the phase that a narrow stage shows', () => {
  const recorded = runOf('mapreduce-word-count')
  const partAt = (cursor: number) => {
    const frame = recorded.recording.frame(cursor)
    return findColumnGroupOfCurrentEvent(frame)
  }

  test('follows the event, and does not change for heartbeats', () => {
    expect(partAt(0)).toBe('map')
    expect(partAt(arrivalStep(recorded, 'write'))).toBe('map')
    expect(partAt(arrivalStep(recorded, 'ping'))).toBe('map')
    expect(partAt(arrivalStep(recorded, 'piece'))).toBe('shuffle')
    expect(partAt(milestoneStep(recorded, 'shuffleDone()'))).toBe('shuffle')
    expect(partAt(recorded.recording.length)).toBe('output')
  })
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

describe('messages between the nodes and the columns', () => {
  const wordCount = runOf('mapreduce-word-count')

  test('no capsule or dot covers a column title', { tags: ['slow'] }, () => {
    for (const size of [
      { width: 1008, height: 564 },
      { width: 848, height: 440 },
    ]) {
      for (let cursor = 0; cursor <= wordCount.recording.length; cursor++) {
        const { messages, titles } = jobLayoutAt(wordCount, cursor, size)
        for (const { curve, rest, width, small, label } of messages) {
          const { x, y } = pointOnCurve(curve, rest)
          const height = small ? 11 : 28
          const box = { x: x - width / 2, y: y - height / 2, width, height }
          const covered = titles.filter((title) => overlaps(box, title)).map(({ name }) => name)
          expect(covered, `${label} at step ${cursor} on ${size.width} x ${size.height}`).toEqual([])
        }
      }
    }
  })

  test('while the input is written, its replicas have their own column title instead of a job phase', () => {
    const [writing, done] = [30, wordCount.recording.length].map((cursor) => jobLayoutAt(wordCount, cursor))
    const { split, map, reduce, output } = writing.layout.columns
    expect(writing.titles.map(({ band }) => band.x)).toEqual([split.x, map.x, reduce.x, output.x])
    expect(done.titles).toHaveLength(6)
    expect(done.titles[1].name).not.toBe(writing.titles[1].name)
    expect([writing, done].map(({ titles }) => titles.map(({ name }) => name).join(' | '))).toMatchInlineSnapshot(`
      [
        "Input | Replicas | Reduce | Output",
        "Input | Map | Partition | Shuffle | Reduce | Output",
      ]
    `)
  })

  test('presenter mode leaves a gap between the last column and the code', () => {
    const size = { width: 1229, height: 900 }
    const end = (presenting: boolean) => {
      const { output } = layOutJobFigure(size, 1.45, { maps: 4, reducers: 3 }, 'map', { presenting }).columns
      return output.x + output.width
    }
    expect(end(false) - end(true)).toBeCloseTo(32)
  })
})
