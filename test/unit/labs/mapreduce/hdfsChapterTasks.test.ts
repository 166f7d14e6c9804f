import { cross } from 'd3-array'
import { createElement } from 'react'
import { renderToStaticMarkup } from 'react-dom/server'
import { expect, test } from 'vitest'
import { evaluateTaskInRun } from '../../../../src/engine/lecture/task.ts'
import { RackParts } from '../../../../src/labs/hdfs/components/RackParts.tsx'
import { BlockSizeChart } from '../../../../src/labs/hdfs/diagrams/BlockSizeChart.tsx'
import { layOutDatanodes } from '../../../../src/labs/hdfs/layout/diskBlocks.ts'
import { layOutHdfsFigure } from '../../../../src/labs/hdfs/layout/hdfsLayout.ts'
import { placeRackParts } from '../../../../src/labs/hdfs/layout/rackParts.ts'
import { colorOfBlock } from '../../../../src/labs/hdfs/model/blockColor.ts'
import { findPermanentlyFailedNodes } from '../../../../src/labs/hdfs/model/datanodeNotes.ts'
import { listFileStrips } from '../../../../src/labs/hdfs/model/fileStrips.ts'
import {
  buildHdfsViewModel,
  countLiveReplicas,
  hasUsableReplica,
} from '../../../../src/labs/hdfs/model/hdfsViewModel.ts'
import { describeRepairRace } from '../../../../src/labs/hdfs/model/repairHistory.ts'
import { reserveBlockPositionsForRun } from '../../../../src/labs/hdfs/model/reservedSlots.ts'
import {
  estimateNamenodeMemory_gb,
  NAMENODE_MEMORY_gb,
  stackBlocks,
  summarizeFirstBlockPlacement,
} from '../../../../src/labs/hdfs/model/tradeOffs.ts'
import { getLoadedProtocol } from '../../../../src/narration/registry.ts'
import { simulateStandby } from '../../../../src/page-models/hdfs/standby.ts'
import { createFigureSpace } from '../../../../src/scene/graphics/figureSpace.ts'
import { publicLecture } from '../../../support/lectures.ts'
import { recordJob } from './support.ts'

const stops = (await publicLecture('chapter-hdfs')).sections.flatMap((section) => section.stops)

function taskOf(stopTitle: string) {
  const { scenario, beats } = stops.find(({ title }) => title === stopTitle)
  return { scenario, ...beats.find(({ task }) => task).task }
}

function play(goals, attempt) {
  const { recording, config } = recordJob(attempt)
  return {
    recording,
    met: evaluateTaskInRun(goals, getLoadedProtocol('mapreduce'), attempt, 10_000).map(({ met }) => met),
    ...buildHdfsViewModel(recording.frame(recording.length), config),
  }
}

test('the goals of the placement task agree with the figure for every choice of racks', () => {
  const { scenario, goals, settings } = taskOf('Place the replicas')
  for (const [second_replica_rack, third_replica_rack] of cross(settings[0].values, settings[1].values)) {
    const config = { ...scenario.config, second_replica_rack, third_replica_rack }
    const view = play(goals, { ...scenario, config })
    const { met, blocks, datanodes } = view
    const racks = blocks[0].locations.map(({ datanode }) => datanodes.find(({ name }) => name === datanode).rack)
    expect(racks).toEqual(['r1', second_replica_rack, third_replica_rack])
    expect(met).toEqual([racks.includes('r2'), racks[2] === 'r2'])
    const board = summarizeFirstBlockPlacement(view, view.recording)
    expect([board.racks, board.crossings === 1]).toEqual([racks, met[1]])
  }
})

const restartScenario = stops.find(({ title }) => title === 'Without the namenode').scenario

test('a restarted namenode knows only the locations that block reports have named', () => {
  const { recording, config } = recordJob(restartScenario)
  const viewAt = (step: number) => buildHdfsViewModel(recording.frame(step), config)
  const locationsAt = (step: number) =>
    recording
      .frame(step)
      .state('namenode')
      .files['log.txt'].map(({ replicas }) => replicas.join(' '))
  const [crash, restart] = ['crash', 'recover'].map((kind) => recording.steps.find((step) => step.kind === kind).index)
  const report = recording.steps.find(({ index, from }) => index > restart && from === 'w4').index
  expect(locationsAt(crash - 1)).toEqual(['w1 w4 w5', 'w4 w2 w3', 'w2 w5 w6'])
  expect(locationsAt(restart)).toEqual(['', '', ''])
  expect(locationsAt(report)).toEqual(['w1 w4', 'w4', ''])
  expect(locationsAt(recording.length)).toEqual(['w1 w4 w5', 'w4 w2 w3', 'w2 w5 w3'])
  expect([restart, report, recording.length].map((step) => viewAt(step).reporters)).toEqual([[], ['w1', 'w4'], []])
  expect(hasUsableReplica(viewAt(restart), 'blk_1')).toBe(true)
})

const [write] = restartScenario.actions
const crashAndRecover = ['crash', 'recover'].map((action) => ({ do: action, node: 'namenode' }))

test('a restarted namenode orders no copy of a replica whose block report is only late', () => {
  const actions = [
    write,
    { do: 'crash', node: 'w5' },
    ...crashAndRecover,
    { do: 'advance', seconds: 8 },
    { do: 'recover', node: 'w5' },
  ]
  const { recording } = recordJob({ ...restartScenario, actions })
  expect(recording.steps.filter(({ input }) => input?.kind === 'copy')).toEqual([])
})

test.each([true, undefined])(
  'with forgets_locations %s, a run ends with all locations known',
  { tags: ['slow'] },
  (forgets_locations) => {
    const config = { ...restartScenario.config, forgets_locations }
    const { blocks } = play([], { ...restartScenario, config, actions: [write, ...crashAndRecover] })
    expect(blocks.map(({ locations }) => locations.length)).toEqual([3, 3, 3])
  },
)

test.each(['garbage', 'coming', 'lost'])('a replica with the status %s does not keep a block intact', (status) => {
  expect(hasUsableReplica({ datanodes: [{ isUp: true, blocks: [{ id: 'blk_1', status }] }] }, 'blk_1')).toBe(false)
})

test('every stop has the same racks, except the stop that shows why one rack is not enough', () => {
  const others = stops.filter(({ title }) => title !== 'All replicas in one rack')
  const workers = others.flatMap(({ scenario }) => scenario?.config.workers ?? [])
  const places = new Set(workers.map(({ name, rack }) => `${name} ${rack}`))
  expect([...places].sort()).toEqual(['w1 r1', 'w2 r1', 'w3 r1', 'w4 r2', 'w5 r2', 'w6 r2'])
})

test('in the stop "Replacing a replica", w1 crashes once and is dead after 9 s', () => {
  const { recording, config } = recordJob(stops.find(({ title }) => title === 'Replacing a replica').scenario)
  expect(recording.steps.map(({ kind }) => kind).filter((kind) => /crash|recover/.test(kind))).toEqual(['crash'])
  const { index } = recording.steps.find(({ input }) => input?.kind === 'copy')
  const [w1] = buildHdfsViewModel(recording.frame(index), config).datanodes
  expect(w1).toMatchObject({ isMarkedDead: true, silent_s: 9 })
})

test('a goal of the repair task is met at the step of its crash, long before the run ends', () => {
  const { scenario, goals } = taskOf('Replacing a replica')
  const attempt = { ...scenario, actions: [...scenario.actions, { do: 'crash', node: 'w4', at_ms: 21_000 }] }
  const crash = recordJob(attempt).recording.steps.findLast(({ kind }) => kind === 'crash')
  const verdicts = evaluateTaskInRun(goals, getLoadedProtocol('mapreduce'), attempt, 10_000)
  expect(verdicts.map(({ metAtStep }) => metAtStep)).toEqual([expect.any(Number), undefined, crash.index, undefined])
})

test('a write survives every offered crash, and the goal agrees with the racks in the figure', () => {
  const { scenario, goals } = taskOf('A crash during a write')
  const { recording } = recordJob(scenario)
  const at_ms = Math.ceil(recording.steps.filter(({ input }) => input?.kind === 'allocated')[1].time_us / 1000)
  for (const node of scenario.allowed[0].nodes) {
    const actions = [...scenario.actions, { do: 'crash', node, at_ms }]
    const { met, datanodes, lastRequest } = play(goals, { ...scenario, actions })
    const holders = datanodes.filter(({ isUp, blocks }) => isUp && blocks.some(({ id }) => id === 'blk_2'))
    expect(lastRequest.words, node).toBe('has written log.txt')
    expect(met, node).toEqual([new Set(holders.map(({ rack }) => rack)).size === 1])
  }
})

test('the write that the crash of w4 interrupts stores blk_1 on w1 and w5', () => {
  const { scenario, goals } = taskOf('A crash during a write')
  const holders = play(goals, scenario).datanodes.filter(({ blocks }) => blocks.some(({ id }) => id === 'blk_1'))
  expect(holders.map(({ name }) => name)).toEqual(['w1', 'w5'])
})

test.each([
  ['The placement rule', 'blk_1', ['w1']],
  ['The placement rule', 'blk_3', ['w2']],
  ['The most urgent repair', 'blk_2', ['w1', 'w3', 'w5']],
])('after the crashes of the stop %j, the running datanodes with %s are %j', (stopTitle, block, expected) => {
  const { scenario } = stops.find(({ title }) => title === stopTitle)
  const { datanodes } = play([], scenario)
  const holders = datanodes.filter(({ isUp, blocks }) => isUp && blocks.some(({ id }) => id === block))
  expect(holders.map(({ name }) => name)).toEqual(expected)
})

test('the goals of the block size task agree with the chart for every size', () => {
  const { scenario, goals, settings } = taskOf('Choose the block size')
  for (const block_bytes of settings[0].values) {
    const view = play(goals, { ...scenario, config: { ...scenario.config, block_bytes } })
    const [file] = listFileStrips(view)
    const disks = stackBlocks(file, view.datanodes)
    const fullest = Math.max(...disks.map(({ bytes }) => bytes))
    expect(view.met).toEqual([
      fullest === file.bytes / disks.length,
      estimateNamenodeMemory_gb(view.blocks.length) <= NAMENODE_MEMORY_gb,
    ])
    expect(goals.map(({ says }) => Number(says.match(/\d+/)))).toEqual([disks.length, NAMENODE_MEMORY_gb])
    expect(fullest).toBeGreaterThanOrEqual(file.bytes / disks.length)
  }
})

test('the first task stores the file exactly if a block fits on a disk, and always shows the whole file', () => {
  const { scenario, goals, settings } = taskOf('A file that outgrows its disk')
  for (const block_bytes of settings[0].values) {
    const view = play(goals, { ...scenario, config: { ...scenario.config, block_bytes } })
    const [file] = listFileStrips(view)
    const disks = stackBlocks(file, view.datanodes)
    const fits = block_bytes <= disks[0].disk
    expect([view.met, file.bytes, disks.length]).toEqual([[fits], 768 * 2 ** 20, 6])
    expect(disks.reduce((total, { bytes }) => total + bytes, 0)).toBe(fits ? file.bytes : 0)
    expect(disks.filter(({ bytes, disk }) => bytes > disk)).toEqual([])
  }
})

test.each([0, 20_000])(
  'in the repair task, a pause of %i ms between the crashes decides the result',
  { tags: ['slow'] },
  (pause_ms) => {
    const { scenario, goals } = taskOf('Replacing a replica')
    const { nodes } = scenario.allowed[0]
    for (const last of nodes) {
      const order = [...nodes.filter((node) => node !== last), last]
      const crashes = order.map((node) => ({ do: 'crash', node, at_ms: 21_000 + (node === last ? pause_ms : 0) }))
      const { met, blocks } = play(goals, { ...scenario, actions: [...scenario.actions, ...crashes] })
      expect(met, last).toEqual([pause_ms > 0, true, true, true])
      expect(countLiveReplicas(blocks[0]) > 0, last).toBe(pause_ms > 0)
    }
  },
)

test('a block that is still in transfer is drawn as wide as its stored replicas', () => {
  const { recording, config } = recordJob(restartScenario)
  const widthsAt = (step: number) => {
    const view = buildHdfsViewModel(recording.frame(step), config)
    const layout = layOutHdfsFigure(createFigureSpace({ width: 1366, height: 552 }, 1), view.racks, {
      hasNamenode: true,
      hasClient: true,
    })
    const slots = reserveBlockPositionsForRun(recording, config)
    return layOutDatanodes(layout, view, { disks: false, daemons: false }, slots).flatMap(({ blockShapes }) =>
      blockShapes.filter(({ id }) => id === 'blk_3').map(({ width }) => width),
    )
  }
  const allocated = recording.steps.filter(({ input }) => input?.kind === 'allocated')[2].index
  expect(widthsAt(allocated)).toHaveLength(3)
  expect(widthsAt(allocated)).toEqual(widthsAt(recording.steps.find(({ kind }) => kind === 'crash').index))
})

test('the client’s failed read loses its reason when the namenode recovers', () => {
  const { recording, config } = recordJob(restartScenario)
  const { index } = recording.steps.find(({ kind }) => kind === 'recover')
  const [before, after] = [index - 1, index].map(
    (step) => buildHdfsViewModel(recording.frame(step), config).lastRequest,
  )
  expect(before.failure).toBeDefined()
  expect([after.words, after.failure]).toEqual(['could not read log.txt earlier', undefined])
})

test('a read directly after a restart waits for the block reports, and then succeeds', () => {
  const actions = [write, ...crashAndRecover, { do: 'read', file: write.file, length: write.bytes }]
  const { recording, config } = recordJob({ ...restartScenario, actions })
  expect(recording.steps.flatMap(({ facts }) => facts.map(({ kind }) => kind))).toContain('requestIgnoredInSafeMode')
  expect(buildHdfsViewModel(recording.frame(recording.length), config).lastRequest.words).toBe('has read log.txt')
})

test('a recovery does not hide the reason for a failure that is unrelated to the crash', () => {
  const { lastRequest } = play([], { ...restartScenario, actions: [write, write, ...crashAndRecover] })
  expect(lastRequest.failure).toBe('log.txt already exists')
})

test.each([
  [true, 0],
  [undefined, 3],
])('with forgets_locations %s, a crashed namenode shows %i locations of a block', (forgets_locations, count) => {
  const config = { ...restartScenario.config, forgets_locations }
  const { blocks } = play([], { ...restartScenario, config, actions: [write, crashAndRecover[0]] })
  expect(blocks.map(({ locations }) => locations.length)).toEqual([count, count, count])
})

test('a deletion directly after a restart waits for the block reports, and then succeeds', () => {
  const actions = [write, ...crashAndRecover, { do: 'delete', file: write.file }]
  const { recording, files } = play([], { ...restartScenario, actions })
  expect(recording.steps.flatMap(({ facts }) => facts.map(({ kind }) => kind))).toContain('requestIgnoredInSafeMode')
  expect(files).toEqual([])
})

test('only a node that never recovers counts as a disk failure', () => {
  const { recording } = recordJob(restartScenario)
  const { index } = recording.steps.findLast(({ kind }) => kind === 'crash')
  expect([...findPermanentlyFailedNodes(recording.frame(index))]).toEqual(['w6'])
})

test.each([
  [0, 'blk_1 is lost. Its last disk failed before the namenode had ordered a copy.'],
  [1, 'blk_1 is lost. Its last disk failed before the copy to w2 was finished.'],
  [2, 'blk_1 has 2 live replicas.'],
])('if w4 and w5 fail %i waits after w3, the race ends with %j', (waits, ending) => {
  const { scenario } = taskOf('Replacing a replica')
  const record = (...crashes) => recordJob({ ...scenario, actions: [...scenario.actions, ...crashes] }).recording
  const repaired = record().steps.find(({ facts }) => facts.some(({ kind }) => kind === 'fullyReplicated'))
  const first = { do: 'crash', node: 'w3', at_step: repaired.index }
  const recording = record(first)
  const raceAt = (step: number) => describeRepairRace(recording.frame(step), recording.steps, 9)
  const crash = recording.steps.findLast(({ kind }) => kind === 'crash').index
  const steps = [crash, raceAt(crash).endStep, raceAt(raceAt(crash).endStep).endStep]
  expect(steps.map((step) => raceAt(step).text)).toEqual([
    'blk_1 has 2 live replicas. The namenode will order a copy in 9 s.',
    'blk_1 has 2 live replicas. The copy to w2 is 0% done.',
    'blk_1 has 3 live replicas, so it is safe.',
  ])
  const ended = record(first, ...['w4', 'w5'].map((node, i) => ({ do: 'crash', node, at_step: steps[waits] + i })))
  expect(describeRepairRace(ended.frame(ended.length), ended.steps, 9).text).toBe(ending)
})

test('the namenode orders the copy of the block with one live replica first', () => {
  const { recording } = recordJob(stops.find(({ title }) => title === 'The most urgent repair').scenario)
  const { transfers } = recording.steps
    .flatMap(({ facts }) => facts)
    .find(({ kind }) => kind === 'reReplicationStarted')
  expect(transfers.map(({ block, live }) => `${block} ${live}`)).toEqual(['blk_2 1', 'blk_1 2', 'blk_3 2'])
})

test.each([
  ['on', 'on', 'succeeds', 'succeeds'],
  ['on', 'off', 'waits', 'succeeds'],
  ['off', 'on', 'notFound', 'notFound'],
  ['off', 'off', 'notFound', 'notFound'],
] as const)('with the edit log %s and reports %s, a read from the standby: %s, later %s', (log, reports, ...reads) => {
  const [before, failover, later] = (['before', 'failover', 'later'] as const).map((phase) =>
    simulateStandby({ log, reports, phase, edit: 'done' }),
  )
  expect([before.read, failover.read, later.read]).toEqual(['succeeds', ...reads])
  // The active namenode writes its log even if the standby does not replay it.
  expect(before.edits.map(({ id }) => id)).toEqual(before.active.map(({ id }) => id))
  expect(failover.standby.some(({ file }) => file)).toBe(log === 'on')
  expect(failover.standby.flatMap(({ locations }) => locations)).toHaveLength(reports === 'on' ? 9 : 0)
  expect(later.standby.map(({ locations }) => locations)).toEqual(before.active.map(({ locations }) => locations))
})

test('a new block reaches the active namenode first, and the standby after the replay', () => {
  const stages = (['logged', 'replayed', 'done'] as const).map((edit) => {
    const { active, standby, newBlock } = simulateStandby({ log: 'on', reports: 'off', phase: 'before', edit })
    return [active.length, standby.length, newBlock]
  })
  expect(stages).toEqual([
    [3, 2, 'blk_3'],
    [3, 3, 'blk_3'],
    [3, 3, undefined],
  ])
})

test.each(['logged', 'replayed'] as const)('after the failure, edit=%s has no effect', (edit) => {
  const settings = { log: 'on', reports: 'on', phase: 'failover' } as const
  expect(simulateStandby({ ...settings, edit })).toEqual(simulateStandby({ ...settings, edit: 'done' }))
})

test('the power supply of a single rack fails only when all its machines are down', () => {
  const { recording, config } = recordJob(stops.find(({ title }) => title === 'All replicas in one rack').scenario)
  const firstCrash = recording.steps.find(({ kind }) => kind === 'crash').index
  const labels = [firstCrash, recording.length].map((step) => {
    const viewModel = buildHdfsViewModel(recording.frame(step), config)
    const layout = layOutHdfsFigure(createFigureSpace({ width: 970, height: 550 }, 1), viewModel.racks, {
      hasNamenode: false,
    })
    const drawing = { layout, viewModel, rackParts: placeRackParts(layout) }
    return /[^>]*Power supply/.exec(renderToStaticMarkup(createElement(RackParts, { drawing })))?.[0]
  })
  expect(labels).toEqual(['Power supply', '✕ Power supply'])
})

test('neighboring blocks differ in color, and a label after the ID does not change the color', () => {
  expect(['blk_1', 'blk_2', 'blk_3', 'blk_7', 'blk_2 from w3', undefined].map((id) => colorOfBlock(id))).toEqual([
    0, 1, 2, 0, 1, 0,
  ])
})

test('the block size chart gives no read time for a file whose write ran out of space', () => {
  const { scenario } = taskOf('A file that outgrows its disk')
  const config = { ...scenario.config, block_bytes: 256 * 2 ** 20 }
  const viewModel = play([], { ...scenario, config, actions: [{ ...scenario.actions[0], bytes: 2 ** 31 }] })
  const [file] = listFileStrips(viewModel)
  const props = { file, viewModel, net_mb_s: 100, size: { width: 970, height: 550 }, toggles: { readPath: true } }
  const chart = renderToStaticMarkup(createElement(BlockSizeChart, props))
  expect(chart).toContain('The write has failed: 6 of 8 blocks placed')
  expect(chart).not.toContain('Parallel read')
})
