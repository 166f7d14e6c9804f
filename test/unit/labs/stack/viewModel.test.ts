import { beforeAll, expect, test } from 'vitest'
import { isRoutineStep } from '../../../../src/engine/record/step.ts'
import { withMachineCount, withSubprotocolConfig } from '../../../../src/labs/stack/edits.ts'
import { layOutCombinedSystemsMessages } from '../../../../src/labs/stack/layout/messages.ts'
import { layOutCombinedSystems } from '../../../../src/labs/stack/layout/stackLayout.ts'
import { layOutCellTiles } from '../../../../src/labs/stack/layout/tiles.ts'
import { getCrashEffectsOnLayers } from '../../../../src/labs/stack/model/crashEffects.ts'
import { machineOutagesOf } from '../../../../src/labs/stack/model/outages.ts'
import { buildCombinedSystemsViewModel } from '../../../../src/labs/stack/model/stackViewModel.ts'
import { describeStatusOfEachLayer } from '../../../../src/labs/stack/model/statusText.ts'
import { narratedCombinedSystemsProtocol } from '../../../../src/narration/stack/protocol.ts'
import { layerConsidersMachineAlive } from '../../../../src/protocols/stack/layers.ts'
import { pointOnTravelPath } from '../../../../src/scene/graphics/travelPath.ts'
import { numbersIn } from '../../../support/numbersIn.ts'
import { publicScenario, recorded } from '../../../support/scenarios.ts'

const scenario = publicScenario('stack-machine-dies')
let recording: ReturnType<typeof recorded>
let outage: ReturnType<typeof machineOutagesOf>[number]
beforeAll(() => {
  recording = recorded(narratedCombinedSystemsProtocol, scenario)
  outage = machineOutagesOf(recording)[0]
}, 300_000)

const tasksIn = (text: string) => text.match(/\b[mr]\d+/g)
const at = (step: number) =>
  buildCombinedSystemsViewModel(
    recording.frame(step),
    scenario.config,
    step < outage.crashStep.index ? undefined : outage,
  )
const marked = (mark: string) => at(recording.milestones.find(({ id }) => id === mark).step)

test('each layer detects the crash in the step in which it stops relying on the machine, with Chord first and HDFS last', () => {
  const costs = getCrashEffectsOnLayers(at(recording.length))
  for (const { layer, detectionStep } of costs)
    expect(
      [-1, 0].map((by) => layerConsidersMachineAlive(recording.frame(detectionStep.index + by), layer, 'w3')),
    ).toEqual([true, false])
  expect(costs.toSorted((a, b) => a.undetected_s - b.undetected_s).map(({ layer }) => layer)).toEqual([
    'chord',
    'quorum',
    'mesos',
    'mapreduce',
    'hdfs',
  ])
  const [job, , hdfs] = costs
  expect([job.lost, job.repair].map(tasksIn)).toEqual([
    ['m0', 'm1'],
    ['m0', 'm1'],
  ])
  expect(job.detectionStep.input.kind).toBe('lost')
  expect([hdfs.lost, hdfs.repair].map(numbersIn)).toEqual([[3, 12], [3]])
  expect([job.lost, job.repair, job.why, hdfs.lost, hdfs.repair]).toMatchInlineSnapshot(`
    [
      "m0, m1",
      "restarted m0, m1",
      "Mesos reported a lost task",
      "3 of 12 replicas",
      "3 re-replicated",
    ]
  `)
})

test('the table reveals no event in advance, and later work does not change the recovery time of Mesos', () => {
  for (const cost of getCrashEffectsOnLayers(marked('crashMachine(w3)')))
    expect(cost).toMatchObject({
      detectionStep: undefined,
      isUndetected: true,
      repair: undefined,
      recoveryTime: undefined,
    })
  expect(getCrashEffectsOnLayers(marked('crashMachine(w3)')).map(({ when }) => when)).toMatchInlineSnapshot(`
    [
      "not yet",
      "not yet",
      "not yet",
      "not yet",
      "not yet",
    ]
  `)
  expect(getCrashEffectsOnLayers(marked('mapsDone()'))[1].recoveryTime).toMatch(/^\d\.\d s$/)
  expect(getCrashEffectsOnLayers(marked('jobDone()'))[1].recoveryTime).toBe(
    getCrashEffectsOnLayers(marked('mapsDone()'))[1].recoveryTime,
  )
})

test('HDFS never detects a crash if the machine recovers quickly', { tags: ['slow'] }, () => {
  const brief = recorded(narratedCombinedSystemsProtocol, {
    ...scenario,
    actions: [
      { do: 'crash', node: 'w3', at_ms: 500 },
      { do: 'recover', node: 'w3', at_ms: 900 },
    ],
  })
  const [, , hdfs] = getCrashEffectsOnLayers(
    buildCombinedSystemsViewModel(brief.frame(brief.length), scenario.config, machineOutagesOf(brief)[0]),
  )
  expect(hdfs).toMatchObject({ detectionStep: undefined, isUndetected: false, undetected_s: 0.4 })
  expect([hdfs.when, hdfs.why]).toMatchInlineSnapshot(`
    [
      "never",
      "w3 recovered before the crash was detected",
    ]
  `)
})

test('the repairs after one crash are not attributed to another crash', { tags: ['slow'] }, () => {
  const twice = recorded(narratedCombinedSystemsProtocol, {
    ...scenario,
    actions: [
      { do: 'submit' },
      { do: 'crash', node: 'w3', at_ms: 2000 },
      { do: 'recover', node: 'w3', at_ms: 2100 },
      { do: 'crash', node: 'w3' },
    ],
  })
  const [first, second] = machineOutagesOf(twice).map((item) =>
    getCrashEffectsOnLayers(buildCombinedSystemsViewModel(twice.frame(twice.length), scenario.config, item)).map(
      ({ repair }) => repair,
    ),
  )
  expect([tasksIn(first[0]), first[2]]).toEqual([['m0', 'm1'], undefined])
  expect([second[0], second[2]]).toEqual([undefined, expect.stringMatching(/\d/)])
})

test('a task is traced down to its block, and a get to its result', () => {
  expect(marked('rerunTask(m0)').currentTask).toEqual({ task: 'm0', machine: 'w1', block: 'blk_1' })
  const [answer] = describeStatusOfEachLayer(marked('getOk(4)')).quorum
  expect(answer).toMatch(/rose\D+4/)
  expect(answer).toMatchInlineSnapshot(`"get("rose") → 4"`)
})

test('the answer to a request is marked as old after a later crash', () => {
  const later = { ...outage, crashStep: { ...outage.crashStep, index: recording.length } }
  const model = buildCombinedSystemsViewModel(recording.frame(recording.length), scenario.config, later)
  expect(describeStatusOfEachLayer(model).quorum[0]).toBe('get("rose") earlier: 4')
})

test('tiles that are too small for their labels give way to one tile for the cell', () => {
  const cell = { x: 0, y: 0, width: 56, height: 24 }
  expect(layOutCellTiles(cell, 3, 1)[0].width).toBeCloseTo(52 / 3)
  expect(layOutCellTiles(cell, 5, 1)[0]).toBe(cell)
})

test('at every stop, the messages are inside the figure and the narrated message has a label', {
  tags: ['slow'],
}, () => {
  const plan = layOutCombinedSystems(scenario.config, 860, 350)
  const faulty = recording.steps.filter((step) => {
    const messages = isRoutineStep(step) ? [] : layOutCombinedSystemsMessages(at(step.index), plan, true)
    const isInside = messages
      .map(({ curve, rest }) => pointOnTravelPath(curve, rest))
      .every(({ x, y }) => x > 0 && x < 860 && y > 0 && y < 350)
    return !isInside || messages.findLast(({ tone }) => tone === 'told')?.small
  })
  expect(faulty.map(({ index }) => index)).toEqual([])
})

test('reducing the number of machines also reduces N and W', () => {
  expect(withMachineCount(withSubprotocolConfig(scenario, 'quorum', { n: 6, w: 5 }), 4).config.parts.quorum).toEqual({
    n: 4,
    w: 4,
    r: 2,
  })
})

test('with N = 1, the quorum layer considers a running machine alive', { tags: ['slow'] }, () => {
  const unreplicated = { ...withSubprotocolConfig(scenario, 'quorum', { n: 1, w: 1, r: 1 }), actions: [] }
  expect(
    layerConsidersMachineAlive(recorded(narratedCombinedSystemsProtocol, unreplicated).frame(0), 'quorum', 'w3'),
  ).toBe(true)
})
