import { describe, expect, test } from 'vitest'
import { FINGER_TABLE_HEADING_HEIGHT, layOutFingerTable } from '../../../../src/labs/chord/layout/fingerTableLayout.ts'
import { layOutRingCaptions } from '../../../../src/labs/chord/layout/ringCaptions.ts'
import { layOutFingerStarts } from '../../../../src/labs/chord/layout/ringMeasurements.ts'
import { layOutChordStage } from '../../../../src/labs/chord/layout/stageLayout.ts'
import { buildFingerTableModel, findStepWhenFingerTableIsFull } from '../../../../src/labs/chord/model/fingerTable.ts'
import { chooseNodeWhoseFingersToShow } from '../../../../src/labs/chord/model/fingerTableOwner.ts'
import { findFinishedLookupDistances } from '../../../../src/labs/chord/model/lookupDistances.ts'
import { findRecentPointerChanges } from '../../../../src/labs/chord/model/pointerChanges.ts'
import { getDisplayedStepDetails } from '../../../../src/scene/frameFocus.ts'
import { publicScenario, recordedChord } from '../../../support/scenarios.ts'
import { openChordStage } from './stage.ts'

const fingers80 = recordedChord(publicScenario('chord-fingers-80'))

function tableAt(recording, step: number, bits: number, clicked?: number) {
  const frame = recording.frame(step)
  const focus = getDisplayedStepDetails(frame)
  return buildFingerTableModel(frame, focus, chooseNodeWhoseFingersToShow(frame, focus, clicked), bits)
}

describe('the finger table on the stage', () => {
  test('belongs to node 80 while that node joins and fills it', () => {
    const owners = [0, 4, 8, 12, 13, 14, 15, 16, 17].map((step) => tableAt(fingers80, step, 7).owner)
    expect(new Set(owners)).toEqual(new Set([80]))
  })

  test('belongs to the clicked node, or else to the node that searches its fingers', () => {
    expect(tableAt(fingers80, 17, 7, 45).owner).toBe(45)
    expect(tableAt(fingers80, 2, 7).owner).toBe(20)
    expect(tableAt(recordedChord(publicScenario('chord-lookup-54')), 2, 6)).toMatchObject({
      owner: 42,
      highlight: { first: 3, last: 3, tone: 'used' },
    })
  })

  test('when a lookup is lost, shows the finger that its sender chose', () => {
    const scenario = publicScenario('chord-lookup-54')
    const run = recordedChord({ ...scenario, actions: [...scenario.actions, { do: 'crash', node: 51, at_step: 2 }] })
    const { endStep } = run.messages.find(({ lost }) => lost)
    expect(tableAt(run, endStep, 6)).toMatchObject({ owner: 42, highlight: { first: 3, tone: 'used' } })
  })

  test('at a crash, belongs to the node whose finger led the last lookup to the crashed node', {
    tags: ['slow'],
  }, () => {
    const { recording, shapesAt } = openChordStage('chord-4096-nodes')
    const crash = recording.steps.find(({ kind }) => kind === 'crash')
    const wrong = shapesAt(crash.index).fingers.filter(({ tone }) => tone === 'wrong')
    expect(wrong).toMatchObject([{ from: 787168, to: 852989, label: 'finger 16' }])
  })

  test('highlights the fingers that the step sets', () => {
    expect([12, 13, 17].map((step) => tableAt(fingers80, step, 7).highlight)).toEqual([
      undefined,
      { first: 0, last: 4, tone: 'changed' },
      { first: 6, last: 6, tone: 'changed' },
    ])
  })

  test('marks the fingers that skip the new node 80 as stale', () => {
    expect([...tableAt(fingers80, 17, 7, 45).stale]).toEqual([0, 1, 2, 3, 4, 5])
    expect([...tableAt(fingers80, 17, 7, 80).stale]).toEqual([])
  })

  test('links to the step that completes the table only while the table is incomplete', () => {
    const steps = [0, 15, 17].map((step) =>
      findStepWhenFingerTableIsFull(fingers80.frame(step), tableAt(fingers80, step, 7)),
    )
    expect(steps).toEqual([17, 17, undefined])
  })
})

describe('the layout of a finger table', () => {
  const STAGES = [
    { width: 880, height: 400 },
    { width: 966, height: 456 },
    { width: 1440, height: 760 },
    { width: 664, height: 430 },
    { width: 390, height: 330 },
  ]
  const spaceOn = (stage, bits: number) => {
    const config = { bits, virtualNodes: 1, replicas: 1 }
    return layOutChordStage(stage, 1, { config, hasDots: false, aside: 'panel' }).aside
  }

  test('keeps its rows in place when a search begins, and shows the positions instead of the intervals', () => {
    const lookup = recordedChord(publicScenario('chord-lookup-42'))
    const [searching, idle] = [1, 0].map((step) =>
      layOutFingerTable(tableAt(lookup, step, 7), { width: 488, height: 370 }),
    )
    expect(searching.columns.map(({ name }) => name)).toEqual(['index', 'start', 'node', 'result'])
    expect(idle.columns.map(({ name }) => name)).toEqual(['index', 'start', 'node', 'interval'])
    expect(searching.columns.slice(0, 2)).toEqual(idle.columns.slice(0, 2))
    expect(searching.rowHeight).toBe(idle.rowHeight)
  })

  test.each(STAGES)('shows all 7 fingers of node 80 with their starts on a stage $width px wide', (stage) => {
    const { lines, columns } = layOutFingerTable(tableAt(fingers80, 17, 7), spaceOn(stage, 7))
    expect(lines.map(({ first, after }) => [first, after])).toEqual(
      [96, 96, 96, 96, 96, 112, 20].map((to, i) => [i, to]),
    )
    expect(columns.map(({ name }) => name)).toContain('start')
  })

  test('merges the equal fingers of a long table even if all rows would fit', () => {
    const base = publicScenario('chord-new')
    const recording = recordedChord({ ...base, config: { ...base.config, bits: 16, nodes: [0, 1000, 40000] } })
    const { lines } = layOutFingerTable(tableAt(recording, 0, 16, 0), { width: 488, height: 900 })
    expect(lines.map(({ first, last }) => `${first} to ${last}`)).toEqual(['0 to 9', '10 to 15'])
  })

  test.each(STAGES)('merges equal fingers, and loses none, with m = 32 on a stage $width px wide', (stage) => {
    const base = publicScenario('chord-new')
    const recording = recordedChord({
      ...base,
      config: { ...base.config, bits: 32, nodes: { count: 200, placement: 'random' } },
    })
    const table = tableAt(recording, 0, 32)
    const space = spaceOn(stage, 32)
    const { lines, shape, rowHeight } = layOutFingerTable(table, space)
    const expanded = lines.flatMap(({ first, last, after }) => Array(last - first + 1).fill(after))
    expect(expanded).toEqual(recording.frame(0).state(table.owner).fingers)
    expect(shape).toBe(stage.width < 560 ? 'strip' : 'rows')
    if (shape === 'rows')
      expect(FINGER_TABLE_HEADING_HEIGHT + lines.length * rowHeight).toBeLessThanOrEqual(space.height)
  })
})

test.each([0, 1, 2, 3, 4, 5, 6])('the start of finger %i is labeled when its row is highlighted', (i) => {
  const table = tableAt(fingers80, 17, 7)
  const { ring, shapesAt } = openChordStage('chord-fingers-80')
  const measurements = layOutFingerStarts(table, { first: i, last: i, tone: 'selected' }, ring)
  const captions = layOutRingCaptions({ ...shapesAt(17), measurements })
  expect(captions[0].text).toBe(`start ${table.rows[i].start}`)
})

test('the distances of all hops are known only when the lookup has ended', () => {
  const recording = recordedChord(publicScenario('chord-lookup-54'))
  const pathAt = (step: number) => findFinishedLookupDistances(recording.frame(step), 64)?.nodes.map(({ id }) => id)
  expect([2, 4, recording.length].map(pathAt)).toEqual([undefined, undefined, [8, 42, 51, 56]])
})

test('a lookup that is lost does not show the path of an earlier lookup beside the finger table', () => {
  const lookup = { do: 'lookup', from: 8, key: 54 }
  const actions = [lookup, { do: 'crash', node: 42 }, lookup]
  const { recording, shapesAt } = openChordStage('chord-lookup-54', undefined, {}, { actions })
  expect(shapesAt(recording.length).paths).toBeUndefined()
})

describe('the changes shown at the end of a run', () => {
  test('are the four pointers that join(50) changes', () => {
    const recording = recordedChord(publicScenario('chord-join-50'))
    expect(findRecentPointerChanges(recording.frame(recording.length)).changes).toEqual([
      { node: 44, field: 'successor', before: 58, after: 50 },
      { node: 58, field: 'predecessor', before: 44, after: 50 },
      { node: 50, field: 'successor', before: null, after: 58 },
      { node: 50, field: 'predecessor', before: null, after: 44 },
    ])
  })

  test('leave out an earlier join if the user has added a node', () => {
    const join = publicScenario('chord-join-50')
    const recording = recordedChord({ ...join, actions: [...join.actions, { ...join.actions[0], node: 25 }] })
    const { changes } = findRecentPointerChanges(recording.frame(recording.length), recordedChord(join).length + 1)
    expect(changes).toEqual([{ node: 25, field: 'successor', before: null, after: 32 }])
  })

  test('are not shown if the last step is a crash', () => {
    const join = publicScenario('chord-join-50')
    const recording = recordedChord({ ...join, actions: [...join.actions, { do: 'crash', node: 8 }] })
    expect(findRecentPointerChanges(recording.frame(recording.length))).toBeUndefined()
  })

  test('are only the changes since the crash, if a node crashed', () => {
    const recording = recordedChord(publicScenario('chord-broken-two-rings'))
    const { since, changes } = findRecentPointerChanges(recording.frame(recording.length))
    expect([since, changes.map(({ node, before, after }) => [node, before, after])]).toEqual([
      'crash',
      [
        [25, 31, 25],
        [60, 19, 60],
      ],
    ])
  })
})
