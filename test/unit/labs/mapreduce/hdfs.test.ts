import { range, ticks } from 'd3-array'
import { createElement } from 'react'
import { renderToStaticMarkup } from 'react-dom/server'
import { beforeAll, describe, expect, test } from 'vitest'
import type { Frame } from '../../../../src/engine/record/frame.ts'
import { sentenceToText } from '../../../../src/engine/record/stepNote.ts'
import { HdfsBlockIcon } from '../../../../src/labs/hdfs/components/HdfsBlockIcon.tsx'
import { HdfsFigure } from '../../../../src/labs/hdfs/components/HdfsFigure.tsx'
import { buildHdfsMenu } from '../../../../src/labs/hdfs/controls/menuItems.ts'
import { describeHdfsNode } from '../../../../src/labs/hdfs/describeHdfsNode.ts'
import { pointsOfHop } from '../../../../src/labs/hdfs/layout/corridorMarks.ts'
import { type HdfsFigureAtStep, layOutHdfsFigureAtStep } from '../../../../src/labs/hdfs/layout/hdfsFrameLayout.ts'
import { layOutHdfsFigure } from '../../../../src/labs/hdfs/layout/hdfsLayout.ts'
import { buildHdfsViewModel } from '../../../../src/labs/hdfs/model/hdfsViewModel.ts'
import {
  evaluatePlacementCandidates,
  explainPlacementRule,
  explainReplicaLocations,
  formatPlacementCandidateStatus,
} from '../../../../src/labs/hdfs/model/placementReasons.ts'
import { describeDataRead } from '../../../../src/labs/hdfs/model/readResult.ts'
import { reserveBlockPositionsForRun } from '../../../../src/labs/hdfs/model/reservedSlots.ts'
import thumbnail from '../../../../src/labs/mapreduce/JobThumbnail.tsx'
import { formatPlacementReason } from '../../../../src/narration/hdfs/formatPlacementReason.ts'
import { computeDiskFailuresPageResults } from '../../../../src/page-models/hdfs/diskFailures.ts'
import { createDatanodesInRacks } from '../../../../src/problems/hdfs/fileWrite.ts'
import type { HdfsMessage } from '../../../../src/protocols/hdfs/messages.ts'
import type { NamenodeState } from '../../../../src/protocols/hdfs/state.ts'
import { workerConfigsOf } from '../../../../src/protocols/mapreduce/config.ts'
import { NAMENODE } from '../../../../src/protocols/mapreduce/state.ts'
import { createFigureSpace } from '../../../../src/scene/graphics/figureSpace.ts'
import { distance, type PixelRect, pointOnCurve, rectCenter } from '../../../../src/scene/graphics/geometry.ts'
import { getMessageRectBetweenSteps } from '../../../../src/scene/graphics/messagePlacement.ts'
import { pointOnTravelPath } from '../../../../src/scene/graphics/travelPath.ts'
import { numbersIn } from '../../../support/numbersIn.ts'
import { publicScenario } from '../../../support/scenarios.ts'
import { arrivalStep, milestoneStep, type RecordedJob, recordJob, runOf, stepWhere } from './support.ts'

const silent = runOf('mapreduce-hdfs-silent')
/** The step in which the namenode orders re-replication of the blocks on the two dead datanodes. */
let ordered: number
beforeAll(() => {
  ordered = milestoneStep(silent, 'markDead(w1, w3)')
})

const viewModelAt = ({ recording, config }: RecordedJob, cursor: number) =>
  buildHdfsViewModel(recording.frame(cursor) as Frame<unknown>, config)

const TOGGLES = {
  files: true,
  racks: true,
  metadata: true,
  pipeline: true,
  readPath: true,
  reasons: true,
  disks: true,
  heartbeats: true,
  daemons: false,
}

function drawingAt(
  recorded: RecordedJob,
  cursor: number,
  size = { width: 1008, height: 564 },
  toggles = {},
): HdfsFigureAtStep {
  const picture = viewModelAt(recorded, cursor)
  const layout = layOutHdfsFigure(createFigureSpace(size, 1), picture.racks)
  return layOutHdfsFigureAtStep(
    recorded.recording.frame(cursor),
    picture,
    layout,
    { ...TOGGLES, ...toggles },
    undefined,
  )
}

test('without the namenode, the figure has no lines or messages that lead to it', () => {
  const draw = (cursor: number, hasNamenode: boolean) => {
    const picture = viewModelAt(silent, cursor)
    const layout = layOutHdfsFigure(createFigureSpace({ width: 1008, height: 564 }, 1), picture.racks, { hasNamenode })
    return layOutHdfsFigureAtStep(silent.recording.frame(cursor), picture, layout, TOGGLES, undefined)
  }
  const written = milestoneStep(silent, 'fileWritten(log.txt)')
  for (const [cursor, part] of [
    [ordered, 'messages'],
    [written, 'links'],
  ] as const) {
    expect(draw(cursor, true)[part]).not.toEqual([])
    expect(draw(cursor, false)[part]).toEqual([])
  }
})

const hopsOf = ({ hops }: HdfsFigureAtStep) => hops.map(({ from, to, status }) => `${from} ${to} ${status}`)

const overlaps = (a: PixelRect, b: PixelRect) =>
  a.x < b.x + b.width - 0.01 && b.x < a.x + a.width - 0.01 && a.y < b.y + b.height - 0.01 && b.y < a.y + a.height - 0.01

for (const name of ['silent', 'rebalance', 'append'])
  test(`hdfs-${name}: every block has a fixed position that no other block shares`, {
    tags: name === 'silent' ? [] : ['slow'],
  }, () => {
    const recorded = runOf(`mapreduce-hdfs-${name}`)
    const { recording, config } = recorded
    const seating = reserveBlockPositionsForRun(recording, config)
    const positions = new Map<string, string>()
    for (let cursor = 0; cursor <= recording.length; cursor++) {
      const { viewModel, layout, toggles } = drawingAt(recorded, cursor)
      const { table, datanodes } = layOutHdfsFigureAtStep(
        recording.frame(cursor),
        viewModel,
        layout,
        toggles,
        undefined,
        seating,
      )
      const marks = [
        ...table.rows.flatMap(({ block, x, y }) => (block ? [[block.id, `${x} ${y}`]] : [])),
        ...datanodes.flatMap((datanode) =>
          datanode.blockShapes.map(({ id, x, y }) => [`${id} ${datanode.viewModel.name}`, `${x} ${y}`]),
        ),
      ]
      for (const [block, at] of marks) if (!positions.has(block)) positions.set(block, at)
      expect(marks.filter(([block, at]) => positions.get(block) !== at)).toEqual([])
      expect(new Set(marks.map(([, at]) => at)).size).toBe(marks.length)
    }
    expect(positions.size).toBeGreaterThan(6)
  })

describe('the view model of HDFS', () => {
  const blockStatuses = (cursor: number, datanode: string) =>
    viewModelAt(silent, cursor)
      .racks.flatMap(({ datanodes }) => datanodes)
      .find(({ name }) => name === datanode)
      ?.blocks.map(({ id, status }) => `${id} ${status}`)

  test('a block lists its live replicas, its replicas on dead datanodes, and the replica being copied', () => {
    const { files, lacking, currentBlocks } = viewModelAt(silent, ordered)
    expect(files[0]?.blocks[0]?.locations.map(({ datanode, status }) => `${datanode} ${status}`)).toEqual([
      'w1 dead',
      'w3 dead',
      'w4 live',
      'w5 coming',
    ])
    expect(lacking.map((lack) => lack.block)).toEqual(['blk_1', 'blk_2', 'blk_3'])
    expect(currentBlocks).toEqual(['blk_1'])
    expect(lacking[0].copy).toMatchObject({ from: 'w4', to: 'w5', reason: { kind: 'otherRack' } })
    expect(explainPlacementRule(lacking[0].copy.reason)).toMatchInlineSnapshot(
      `"This datanode is in a different rack, so the block survives a rack failure."`,
    )
  })

  test('a disk keeps a replica that the namenode no longer counts until the namenode orders its deletion', () => {
    expect(blockStatuses(ordered, 'w1')).toEqual(['blk_1 lost', 'blk_3 lost'])
    expect(blockStatuses(ordered, 'w5')).toEqual(['blk_3 stored', 'blk_1 coming'])
    const deleted = arrivalStep(silent, 'deleted')
    expect(blockStatuses(deleted, 'w5')).toContain('blk_3 garbage')
    expect(blockStatuses(silent.recording.length, 'w5')).not.toContain('blk_3 garbage')
  })

  test('a datanode is shown as silent for the simulated time since its last heartbeat', { tags: ['slow'] }, () => {
    const silence = (cursor: number) =>
      viewModelAt(silent, cursor).racks.flatMap(({ datanodes }) => datanodes.map(({ silent_s }) => silent_s))
    const fallen = milestoneStep(silent, 'w1 and w3 fall silent')
    expect(silence(fallen)).toEqual([0, 0, 0, 0, 0, 0])
    const standing = viewModelAt(silent, fallen).racks.flatMap(({ datanodes }) => datanodes)
    expect(standing.flatMap(({ name, isUp }) => (isUp ? [] : [name]))).toEqual(['w1', 'w3'])
    const { steps } = silent.recording
    const heard = steps.findLast(({ from, input }) => from === 'w1' && (input as HdfsMessage).kind === 'heartbeat')
    for (const { index, time_us } of steps.slice(ordered))
      expect(silence(index)[0]).toBe(Math.floor((time_us - heard.time_us) / 1e6))
    expect(silence(ordered)).toEqual([12, 0, 12, 0, 0, 0])
    expect(describeHdfsNode('w1', silent.recording.frame(ordered), viewModelAt(silent, ordered))).toMatchInlineSnapshot(
      `"2 blocks; no heartbeat for 12 s"`,
    )
  })

  test('the data that a user has read is shown', () => {
    const written = runOf('mapreduce-hdfs-write')
    const { lastRequest } = viewModelAt(written, written.recording.length)
    expect(lastRequest).toMatchObject({ file: 'book.txt', isOver: true, text: 'book.tx 0000048\nbook.tx 0000064\n' })
    expect(lastRequest.words).toMatchInlineSnapshot(`"has read book.txt"`)
    expect(describeDataRead(viewModelAt(written, written.recording.length))[0]).toBe('Read bytes 48 to 79')
  })

  test('a read of appended records names them, and the block with the duplicate is the current block', () => {
    const appended = runOf('mapreduce-hdfs-append')
    const viewModel = viewModelAt(appended, appended.recording.length)
    expect(describeDataRead(viewModel)[0]).toBe('Read: rec 2, rec 3, rec 4, rec 4')
    const read = appended.recording.steps.find(({ facts }) => facts.some(({ kind }) => kind === 'fileRead'))
    expect(viewModelAt(appended, read.index).currentBlocks).toEqual(['blk_2'])
  })

  test('the last step repairs another block, so only a conclusion returns to the block with the duplicate', () => {
    const { recording, config } = runOf('mapreduce-hdfs-append')
    const end = recording.frame(recording.length)
    expect(buildHdfsViewModel(end, config).currentBlocks).toEqual(['blk_1'])
    expect(buildHdfsViewModel(end, config, true).currentBlocks).toEqual(['blk_2'])
  })

  test.each([
    [44, 22, 'Read bytes 44 to 65'],
    [0, 200, 'Read bytes 0 to 111'],
  ])('a read at offset %i of %i bytes names no records, because it also returns other data', (offset, length, text) => {
    const lesson = runOf('mapreduce-hdfs-append')
    const actions = lesson.scenario.actions.map((action) =>
      action.do === 'read' ? { ...action, offset, length } : action,
    )
    const run = { ...lesson, recording: recordJob({ ...lesson.scenario, actions }).recording }
    expect(describeDataRead(viewModelAt(run, run.recording.length))[0]).toBe(text)
  })

  test('a finished append is shown at the client', { tags: ['slow'] }, () => {
    const appended = runOf('mapreduce-hdfs-append')
    const { lastRequest } = viewModelAt(
      appended,
      stepWhere(appended, ({ milestone }) => milestone?.kind === 'recordAppended'),
    )
    expect(lastRequest).toMatchObject({ isOver: true })
    expect(lastRequest.words).toMatchInlineSnapshot(`"has appended to log.txt"`)
  })

  test('the reasons for a replica’s placement match the namenode’s, and computing them changes no state', () => {
    const namenode = silent.recording.frame(ordered).state(NAMENODE) as NamenodeState
    const before = namenode.nextDatanode
    const [first, , third] = viewModelAt(silent, ordered).lacking.map((lack) =>
      evaluatePlacementCandidates(namenode, lack),
    )
    const statuses = (reasons) => Object.fromEntries(reasons.map(({ datanode, status }) => [datanode, status]))
    expect(statuses(first)).toEqual({
      w1: 'dead',
      w2: 'eligible',
      w3: 'dead',
      w4: 'hasReplica',
      w5: 'chosen',
      w6: 'eligible',
    })
    expect(statuses(third)).toEqual({
      w1: 'dead',
      w2: 'hasReplica',
      w3: 'dead',
      w4: 'wrongRack',
      w5: 'hasReplica',
      w6: 'chosen',
    })
    expect(third[3].rack).toBe('r2')
    expect(
      [first, third].map((reasons) => reasons.map(formatPlacementCandidateStatus).join(', ')),
    ).toMatchInlineSnapshot(`
      [
        "dead, eligible, dead, has replica, chosen, eligible",
        "dead, has replica, dead, rack r2, has replica, chosen",
      ]
    `)
    expect(namenode.nextDatanode).toBe(before)
  })
})

describe('the reason for a replica’s location', () => {
  const reasonsIn = (name: string, block: string) => {
    const { recording, config } = runOf(name)
    return Object.fromEntries(explainReplicaLocations(recording.frame(recording.length), block, config))
  }

  test('is given for written, re-replicated, rebalanced and appended blocks', { tags: ['slow'] }, () => {
    expect(reasonsIn('mapreduce-hdfs-write', 'blk_1')).toEqual({
      w1: formatPlacementReason({ kind: 'writer' }),
      w3: formatPlacementReason({ kind: 'otherRack' }),
      w4: formatPlacementReason({ kind: 'sameRack', node: 'w3' }),
    })
    expect(reasonsIn('mapreduce-hdfs-silent', 'blk_1')).toMatchObject({
      w5: formatPlacementReason({ kind: 'otherRack' }),
    })
    expect(numbersIn(reasonsIn('mapreduce-hdfs-rebalance', 'blk_4').w5)).toContain(30)
    expect(Object.keys(reasonsIn('mapreduce-hdfs-append', 'blk_2'))).toEqual(['w2', 'w3', 'w4', 'w1'])
  })
})

describe('the layout of HDFS', () => {
  const { config } = silent
  for (const [datanodes, racks] of [
    [2, 1],
    [6, 3],
    [20, 5],
    [20, 1],
    [90, 9],
  ] as const) {
    test(`with ${datanodes} datanodes in ${racks} racks, no cards overlap at any stage size`, {
      tags: ['slow'],
    }, () => {
      const workers = createDatanodesInRacks(racks, datanodes / racks).map((place) => ({
        ...place,
        slots: 2,
        speed: 1,
      }))
      const spread = { ...config, workers }
      expect(new Set(workerConfigsOf(spread).map(({ rack }) => rack)).size).toBe(racks)
      const recorded = recordJob({ ...silent.scenario, config: spread, actions: [] })
      for (const size of [
        { width: 1008, height: 564 },
        { width: 664, height: 335 },
        { width: 360, height: 300 },
      ]) {
        const { layout } = drawingAt(recorded, 0, size)
        const boxes: PixelRect[] = [layout.client, layout.namenode, ...layout.cards]
        expect(layout.cards).toHaveLength(datanodes)
        boxes.forEach((box, i) => {
          expect(box.x).toBeGreaterThanOrEqual(0)
          expect(box.x + box.width).toBeLessThanOrEqual(size.width)
          expect(box.y + box.height).toBeLessThanOrEqual(size.height)
          for (const other of boxes.slice(i + 1)) expect(overlaps(box, other)).toBe(false)
        })
      }
    })
  }

  test('capsules of simultaneous copies cover neither each other nor the namenode', () => {
    for (const cursor of [ordered, arrivalStep(silent, 'copy') + 2]) {
      const { messages, layout } = drawingAt(silent, cursor)
      const boxes = messages
        .filter(({ small }) => !small)
        .map(({ curve, rest, width }) => {
          const { x, y } = pointOnTravelPath(curve, rest)
          return { x: x - width / 2, y: y - 14, width, height: 28 }
        })
      expect(boxes).toHaveLength(3)
      boxes.forEach((box, i) => {
        for (const other of [layout.namenode, layout.client, ...boxes.slice(i + 1)]) {
          expect(overlaps(box, other)).toBe(false)
        }
      })
    }
  })

  test('on a phone, the namenode still counts the replicas of each block', () => {
    const { table } = drawingAt(silent, ordered, { width: 390, height: 400 })
    expect([...table.columns.keys()]).toEqual(['block', 'locations', 'count'])
    expect(table.hiddenCount).toBe(0)
  })

  test('the empty slots of a disk of known size are its free space', () => {
    const rebalanced = runOf('mapreduce-hdfs-rebalance')
    const { datanodes } = drawingAt(rebalanced, rebalanced.recording.length)
    expect(datanodes.map(({ free }) => free.length)).toEqual([5, 5, 5, 5, 6])
  })

  test('a pipeline fills hop by hop, gives the reason for each datanode, and is then acknowledged', () => {
    const write = runOf('mapreduce-hdfs-write')
    const planned = drawingAt(write, arrivalStep(write, 'allocated') - 1)
    expect(hopsOf(planned)).toEqual(['client w1 planned', 'w1 w3 planned', 'w3 w4 planned'])
    expect([...planned.roles.keys()]).toEqual(['w1', 'w3', 'w4'])
    const forwarded = drawingAt(write, arrivalStep(write, 'write'))
    expect(hopsOf(forwarded)).toEqual(['client w1 done', 'w1 w3 moving', 'w3 w4 planned'])
    const { hops } = drawingAt(write, arrivalStep(write, 'stored'))
    expect(hops.every(({ status, transfer }) => status === 'done' && transfer.isAcknowledging)).toBe(true)
    expect(hops.map(({ ack }) => ack)).toEqual(['ahead', 'ahead', 'behind'])
  })

  test('a read that times out moves to the next replica', () => {
    const read = runOf('mapreduce-hdfs-read')
    const lost = stepWhere(read, ({ kind, node }) => kind === 'lost' && node === 'w1')
    expect(hopsOf(drawingAt(read, lost))).toEqual(['w1 client failed'])
    const retried = stepWhere(read, ({ kind, node }) => kind === 'timer' && node === 'client')
    expect(hopsOf(drawingAt(read, retried))).toEqual(['w3 client planned'])
  })

  test.each(['w4', 'w1', NAMENODE])(
    'every step is drawn after %s crashes during a write',
    { tags: ['slow'] },
    (node) => {
      const { scenario } = runOf('mapreduce-hdfs-write')
      const recorded = recordJob({ ...scenario, actions: [...scenario.actions, { do: 'crash', node, at_step: 17 }] })
      for (let cursor = 17; cursor <= Math.min(120, recorded.recording.length); cursor++) {
        const drawing = drawingAt(recorded, cursor)
        const svg = renderToStaticMarkup(createElement(HdfsFigure, { scene: { ...drawing, callouts: [] } }))
        expect(svg).not.toMatch(/NaN|Infinity|="-\d/)
      }
    },
  )

  test('data is distinguished from control messages, and heartbeats can be hidden', () => {
    const sent = drawingAt(silent, arrivalStep(silent, 'copy'))
    expect(sent.messages.filter(({ isData }) => isData).map(({ label }) => label)).toEqual([
      expect.stringContaining('blk_1'),
    ])
    expect(sent.messages.find(({ isData }) => isData).label).toMatchInlineSnapshot(`"replica of blk_1"`)
    const { viewModel, layout, messages } = drawingAt(silent, 1)
    const toggles = { ...TOGGLES, heartbeats: false }
    expect(messages).toHaveLength(1)
    expect(layOutHdfsFigureAtStep(silent.recording.frame(1), viewModel, layout, toggles, undefined).messages).toEqual(
      [],
    )
  })

  test('with many blocks, the namenode shows the page of its table that has the current block', {
    tags: ['slow'],
  }, () => {
    const actions = [{ do: 'write', client: 'client', file: 'a.txt', bytes: 64 * 60 }]
    const recorded = recordJob({ ...publicScenario('mapreduce-hdfs-silent'), actions })
    const { table, datanodes } = drawingAt(recorded, arrivalStep(recorded, 'complete') - 1)
    expect(table.rows.map(({ block }) => block?.id)).toContain('blk_60')
    expect(table.hiddenCount).toBeGreaterThan(40)
    expect(table.rows.filter(({ block }) => !block)).toEqual([])
    expect(datanodes.flatMap(({ blockShapes }) => blockShapes)).toHaveLength(180)
  })

  test('the thumbnail of a run without a job has the datanodes and their blocks, but no text', () => {
    const frame = silent.recording.frame(ordered) as Frame<unknown>
    const svg = renderToStaticMarkup(
      createElement(thumbnail.Drawing, { frame, config: silent.config, width: 300, height: 150 }),
    )
    const blocks = viewModelAt(silent, ordered).racks.flatMap(({ datanodes }) =>
      datanodes.flatMap((datanode) => datanode.blocks),
    )
    expect(svg.match(/data-standing=/g)).toHaveLength(8)
    expect(svg.match(/data-block=/g)).toHaveLength(blocks.length)
    expect(svg).not.toMatch(/<text|<title| style=/)
  })
})

test('the datanodes of a pipeline have a slot for the block as soon as the namenode has chosen them', () => {
  const write = runOf('mapreduce-hdfs-write')
  const { datanodes } = viewModelAt(write, arrivalStep(write, 'allocated') - 1)
  const waiting = datanodes.filter(({ blocks }) => blocks.some(({ status }) => status === 'coming'))
  expect(waiting.map(({ name }) => name)).toEqual(['w1', 'w3', 'w4'])
})

test('the first hop of a write pipeline does not touch the next hop', () => {
  for (const width of [700, 1008]) {
    const { hops } = drawingAt(silent, arrivalStep(silent, 'write'), { width, height: 564 })
    const [first, second] = hops.map(({ route }) => ticks(0, 1, 100).map((t) => pointOnCurve(route, t)))
    expect(Math.min(...first.flatMap((a) => second.map((b) => distance(a, b))))).toBeGreaterThan(6)
  }
})

test('only the hop between two racks is a slow link', () => {
  const write = runOf('mapreduce-hdfs-write')
  const { hops, uplinks } = drawingAt(write, arrivalStep(write, 'write'), undefined, { uplinks: true })
  expect(hops.filter(({ route }) => uplinks.includes(route))).toMatchObject([{ from: 'w1', to: 'w3' }])
  const idle = drawingAt(write, 0, undefined, { uplinks: true })
  const switches = idle.rackParts.map(({ box }) => box)
  expect(switches).toHaveLength(3)
  expect(idle.uplinks.map(({ from, to }) => [from.x, to.x])).toEqual(
    [0, 1].map((i) => [switches[i].x + switches[i].width, switches[i + 1].x]),
  )
})

test('the count of missed heartbeats reaches its limit when the namenode marks a datanode dead', () => {
  const missedAt = (cursor: number) => viewModelAt(silent, cursor).datanodes[0].missedHeartbeats
  const { heartbeatLimit } = viewModelAt(silent, ordered)
  expect([missedAt(ordered - 1), missedAt(ordered)]).toEqual([heartbeatLimit - 1, heartbeatLimit])
})

test('without the client, the namenode is centered, and its line to a silent datanode counts the timeout', () => {
  const viewModel = viewModelAt(silent, ordered - 1)
  const layout = layOutHdfsFigure(createFigureSpace({ width: 1366, height: 564 }, 1), viewModel.racks, {
    hasClient: false,
  })
  const frame = silent.recording.frame(ordered - 1)
  const { captions } = layOutHdfsFigureAtStep(frame, viewModel, layout, TOGGLES, undefined)
  expect(layout.namenode.x + layout.namenode.width / 2).toBe(1366 / 2)
  expect(captions.map(({ text }) => text)).toContain('2 of 3 heartbeats missed')
})

test('packets replace the block on its pipeline, and the first packet is farthest along', () => {
  const drawing = drawingAt(silent, arrivalStep(silent, 'write'), undefined, { packets: true })
  const svg = renderToStaticMarkup(createElement(HdfsFigure, { scene: { ...drawing, callouts: [] } }))
  expect(drawing.messages.filter(({ isData }) => isData)).toEqual([])
  expect([...svg.matchAll(/data-packet[^>]*>(\d)/g)].map(([, number]) => number).join('')).toBe('789456123')
})

test.each([374, 700, 1366])('at a width of %i px, the hops of a write have numbers that cover no card', (width) => {
  const { hopNumbers, layout } = drawingAt(silent, arrivalStep(silent, 'allocated'), { width, height: 564 })
  expect(hopNumbers.map(({ number }) => number)).toEqual([1, 2, 3])
  expect(hopNumbers.filter(({ box }) => layout.cards.some((card) => overlaps(box, card)))).toEqual([])
})

test('the numbers of a pipeline sit on their hops, but not under a moving block', () => {
  const { hopNumbers, hops } = drawingAt(silent, arrivalStep(silent, 'allocated'), { width: 1366, height: 564 })
  const isOnLine = hops.map(({ route }, i) =>
    Array.from({ length: 101 }, (_, k) => pointOnCurve(route, k / 100)).some(
      (point) => distance(rectCenter(hopNumbers[i].box), point) < 1,
    ),
  )
  expect(isOnLine).toEqual([false, true, true])
})

test('the area of a block on a disk is in proportion to its size', () => {
  const actions = [{ do: 'write', file: 'a.txt', bytes: 170 }]
  const written = recordJob({ ...publicScenario('mapreduce-hdfs-silent'), actions })
  const { datanodes } = drawingAt(written, written.recording.length, { width: 1366, height: 564 })
  const shapes = datanodes.flatMap(({ blockShapes }) => blockShapes)
  expect(new Set(shapes.map(({ bytes }) => bytes)).size).toBe(2)
  expect(new Set(shapes.map(({ width, height, bytes }) => ((width * height) / bytes).toFixed(3))).size).toBe(1)
})

test('disks fail independently, so about 63% have failed after their mean lifetime', async () => {
  const { failed } = await computeDiskFailuresPageResults('days=1000')
  expect(Math.abs(Number(failed) - 632)).toBeLessThan(45)
})

test('an acknowledgment travels along hops without numbers', () => {
  const { hops, hopNumbers } = drawingAt(silent, arrivalStep(silent, 'stored'))
  expect(hops.map(({ ack }) => ack !== undefined)).toEqual([true, true, true])
  expect(hopNumbers).toEqual([])
})

test('the path of a replica appears when its order has arrived, and only the current block’s order stands out', () => {
  const { hops, messages } = drawingAt(silent, ordered)
  expect(hops).toEqual([])
  expect(messages.filter(({ tone }) => tone !== 'waiting').map(({ label }) => label)).toEqual(['copy blk_1 to w5'])
  expect(hopsOf(drawingAt(silent, arrivalStep(silent, 'copy')))).toEqual(['w4 w5 moving'])
})

test('the heartbeat lines end with the detection of the failure', () => {
  expect(drawingAt(silent, ordered - 1).links).not.toEqual([])
  expect(drawingAt(silent, milestoneStep(silent, 'fullyReplicated()')).links).toEqual([])
})

test.each([700, 1008, 1302])(
  'at a width of %i px, the name of a pipeline stays in place while the block moves',
  (width) => {
    const write = runOf('mapreduce-hdfs-write')
    const boxes = range(arrivalStep(write, 'allocated'), arrivalStep(write, 'stored')).flatMap((cursor) =>
      drawingAt(write, cursor, { width, height: 520 }).captions.flatMap(({ tone, box }) => (tone === 'key' ? box : [])),
    )
    expect(boxes.length).toBeGreaterThan(2)
    for (const box of boxes) expect(box).toEqual(boxes[0])
  },
)

describe('a crash while the first block travels to its last datanode', () => {
  const crash = (node: string) => {
    const write = runOf('mapreduce-hdfs-write')
    const at_step = arrivalStep(write, 'write', ({ at }) => at === 2)
    const actions = [...write.scenario.actions, { do: 'crash', node, at_step }, { do: 'advance', seconds: 150 }]
    return recordJob({ ...write.scenario, actions })
  }

  test('stops the acknowledgment at the crashed datanode, whose missed heartbeats are then shown', () => {
    const run = crash('w3')
    const lost = stepWhere(run, ({ kind, from, node }) => kind === 'lost' && from === 'w4' && node === 'w3')
    expect(hopsOf(drawingAt(run, lost - 1))).toEqual(['w3 w4 done'])
    expect(hopsOf(drawingAt(run, lost))).toEqual(['w3 w4 failed'])
    const { hops, links } = drawingAt(run, milestoneStep(run, 'markDead(w3)'))
    expect(hops).toEqual([])
    expect(links.filter(({ isBroken }) => isBroken)).toMatchObject([{ name: 'w3', missedHeartbeats: 3 }])
  })

  test('leaves no pending replica on a datanode that the pipeline has ended without', () => {
    const run = crash('w4')
    const { locations } = viewModelAt(run, arrivalStep(run, 'stored')).blocks[0]
    expect(locations.map(({ datanode }) => datanode)).toEqual(['w1', 'w3'])
  })

  test('leaves no pending replica on a crashed writer, and the empty read is explained', () => {
    const run = crash('w1')
    const locationsAt = (cursor: number) =>
      viewModelAt(run, cursor).blocks[0].locations.map(({ datanode, status }) => `${datanode} ${status}`)
    expect(locationsAt(arrivalStep(run, 'copy'))).toEqual(['w3 live', 'w4 live', 'w2 coming'])
    expect(locationsAt(run.recording.length)).toEqual(['w3 live', 'w4 live', 'w2 live'])
    expect(describeDataRead(viewModelAt(run, run.recording.length))[0]).toMatch(/file was unfinished/)
  })
})

test('on a phone, the namenode’s reply does not cover the pipeline that it announces', () => {
  const write = runOf('mapreduce-hdfs-write')
  const { messages, hops } = drawingAt(write, arrivalStep(write, 'allocated') - 1, { width: 390, height: 420 })
  const reply = getMessageRectBetweenSteps(messages.find(({ small }) => !small))
  expect(hops.flatMap(pointsOfHop).filter((point) => overlaps(point, reply))).toEqual([])
})

test('each of the six messages of a pipeline has its own step, whose sentence and cards name its sender', () => {
  const write = runOf('mapreduce-hdfs-write')
  const { recording } = write
  const first = recording.timelinePositionOf(arrivalStep(write, 'allocated'))
  const steps = range(first, first + 7).map((position) => {
    const cursor = recording.stopAt(position)
    const { messages, activeCards } = drawingAt(write, cursor, { width: 690, height: 520 })
    const says = sentenceToText(recording.step(cursor).notes.find((note) => note.says).says)
    return [
      /^.*?w\d/.exec(says)[0],
      messages.map(({ label }) => label).join(),
      [...activeCards].map(String).sort().join(' '),
    ]
  })
  expect(steps).toEqual([
    ['The client on w1', 'blk_1', 'client namenode w1'],
    ['Datanode w1', 'blk_1', 'client w1 w3'],
    ['Datanode w3', 'blk_1', 'w1 w3 w4'],
    ['Datanode w4', 'ack blk_1', 'w3 w4'],
    ['Datanode w3', 'ack blk_1', 'w1 w3 w4'],
    ['Datanode w1', 'ack blk_1', 'client w1 w3'],
    ['The client on w1', 'add 2nd block of book.txt', 'client namenode w1'],
  ])
})

test('only the data of a read is called data, and not its request', () => {
  const read = runOf('mapreduce-hdfs-read')
  const captionsBefore = (kind: 'read' | 'data') =>
    drawingAt(read, arrivalStep(read, kind) - 1).captions.map(({ text }) => text)
  expect(captionsBefore('read')).not.toContain('data')
  expect(captionsBefore('data')).toContain('data')
})

test('a block can be read once its file is written, and has that action from the start', () => {
  const write = runOf('mapreduce-hdfs-write')
  const firstItems = [arrivalStep(write, 'stored'), write.recording.length].map((cursor) => {
    const [{ label, disabled = false }] = buildHdfsMenu(
      'blk_1',
      write.recording.frame(cursor),
      viewModelAt(write, cursor),
      undefined,
    )
    return [label, disabled]
  })
  expect(firstItems).toEqual([
    ['Read blk_1', true],
    ['Read blk_1', false],
  ])
})

describe('the replicas on a disk', { tags: ['slow'] }, () => {
  const SIZES = [
    [1366, 552],
    [690, 520],
    [390, 480],
    [390, 360],
    [360, 300],
    [844, 240],
  ].map(([width, height]) => ({ width, height }))
  const writeBlocks = (count: number) =>
    recordJob({
      ...publicScenario('mapreduce-hdfs-silent'),
      actions: [{ do: 'write', client: 'client', file: 'a.txt', bytes: 64 * count - 40 }],
    })

  test.each([
    ...['write', 'rebalance', 'append', 'cluster'].map(
      (name) => [name, () => runOf(`mapreduce-hdfs-${name}`)] as const,
    ),
    ...[6, 12, 60].map((count) => [`${count} blocks`, () => writeBlocks(count)] as const),
  ])('%s: show their block’s number at every size, or are counted', (name, record) => {
    const recorded = record()
    for (const size of SIZES) {
      const { datanodes } = drawingAt(recorded, recorded.recording.length, size, { daemons: name === 'cluster' })
      for (const { blockShapes, hidden, viewModel } of datanodes) {
        expect(blockShapes.length + (hidden?.count ?? 0)).toBe(viewModel.blocks.length)
        for (const box of blockShapes) {
          const markup = renderToStaticMarkup(createElement(HdfsBlockIcon, { box, id: box.id, look: 'plain' }))
          expect(markup, `${size.width} x ${size.height}`).toMatch(new RegExp(`>(blk_)?${box.id.slice(4)}</text>`))
        }
      }
    }
  })

  test('include the current block if the disk is crowded', () => {
    const recorded = writeBlocks(60)
    const { datanodes } = drawingAt(recorded, arrivalStep(recorded, 'complete') - 2, { width: 390, height: 360 })
    const holders = datanodes.filter(({ blockShapes }) => blockShapes.some(({ id }) => id === 'blk_60'))
    expect(holders.map(({ hidden }) => hidden.count > 0)).toEqual([true, true, true])
  })
})
