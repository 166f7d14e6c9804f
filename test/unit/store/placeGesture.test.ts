import { describe, expect, test } from 'vitest'
import { Recorder } from '../../../src/engine/record/recorder.ts'
import { getMomentOnClock } from '../../../src/store/clock/clock.ts'
import { holdClock } from '../../../src/store/clock/clockState.ts'
import { toggleClock } from '../../../src/store/clock/toggleClock.ts'
import { jumpToStep } from '../../../src/store/player/player.ts'
import { BranchTree } from '../../../src/store/session/branchTree.ts'
import { builtRunOf } from '../../../src/store/session/builtRunOf.ts'
import { performAction } from '../../../src/store/session/performAction.ts'
import { mainSession } from '../../../src/store/session/session.ts'
import {
  listNoticeTitles,
  openBuilder,
  opened,
  reload,
  setUpBuilderPage,
  timeOnClock_us,
  waitForRecording,
  watch,
} from '../../support/builder.ts'

setUpBuilderPage()

async function act(actions) {
  expect(performAction(actions)).toBe(true)
  await waitForRecording()
}

const crash = (node) => ({ do: 'crash', node })
const listGestures = () => builtRunOf(opened()).gestures.map(({ actions }) => actions.map(({ node }) => node).join())
const listCrashes = () => opened().recording.steps.filter(({ kind }) => kind === 'crash')

describe('a gesture', () => {
  test('between two steps happens at the time on the clock', async () => {
    await openBuilder('mapreduce-build')
    watch(2000)
    while (timeOnClock_us() < opened().frame.now_us + 100_000) watch(20)
    const release = holdClock()
    const time_us = timeOnClock_us()
    release()
    await act(crash('w1'))
    expect(listCrashes()).toMatchObject([{ time_us, index: opened().cursor }])
  })

  test('on a settled system has no step number, and is on screen at once', async () => {
    await openBuilder('mapreduce-hdfs-build')
    watch()
    await act([crash('w1'), crash('w2')])
    expect(builtRunOf(opened()).gestures[0].actions.map(({ at_step }) => at_step)).toEqual([undefined, undefined])
    expect(['w1', 'w2'].map((node) => opened().frame.status(node))).toEqual(['crashed', 'crashed'])
  })

  test('can follow another at the same moment, also at step 0', async () => {
    await openBuilder('mapreduce-build')
    toggleClock()
    await act(crash('w1'))
    await act(crash('w2'))
    expect(listCrashes()).toMatchObject([1, 2].map((index) => ({ index, time_us: 0 })))
    expect(listGestures()).toEqual(['w1', 'w2'])
  })

  test('of several actions keeps their order while the system only waits for timers', async () => {
    await openBuilder('mapreduce-build')
    watch(4000)
    const { step } = getMomentOnClock()
    await act([crash('w1'), { do: 'recover', node: 'w1' }])
    const steps = opened().recording.steps.filter(({ kind }) => kind === 'crash' || kind === 'recover')
    expect(steps).toMatchObject([{ kind: 'crash', index: step + 1 }, { kind: 'recover' }])
  })

  test('during the timeout of an earlier crash keeps that crash', async () => {
    await openBuilder('mapreduce-hdfs-build')
    watch()
    await act(crash('w1'))
    watch(1000)
    await act(crash('w3'))
    const [first, second] = listCrashes()
    expect(second.time_us).toBeGreaterThan(first.time_us)
    expect([listGestures(), listNoticeTitles('info')]).toEqual([['w1', 'w3'], []])
  })

  test('at an earlier step removes the later gestures, and says so', async () => {
    await openBuilder('chord-build')
    watch()
    const start = opened().length
    for (const node of [10, 50]) {
      await act({ do: 'join', node, via: 3 })
      watch()
    }
    jumpToStep(start + 1)
    await act(crash(41))
    expect([listGestures(), listNoticeTitles('info')]).toEqual([['10', '41'], ['Your later actions were removed']])
  })
})

test('a changed run reuses the earlier steps only if it starts alike', async () => {
  await openBuilder('chord-build')
  const { protocol, scenario, recording } = opened()
  const recordFirstStep = (changed) => {
    const recorder = BranchTree.continuing(protocol, changed, { recording, cursor: 2 }).recorder(0)
    recorder.advance(2)
    return recorder.recording.step(2)
  }
  expect(recordFirstStep({ ...scenario, actions: [...scenario.actions, crash(21)] })).toBe(recording.step(2))
  const slower = { ...scenario, network: { ...scenario.network, latency_ms: 77 } }
  const fresh = new Recorder(protocol, slower)
  fresh.advance(2)
  expect(recordFirstStep(slower).time_us).toBe(fresh.recording.step(2).time_us)
})

test('after a reload, Undo removes one gesture at a time, and Redo restores it', async () => {
  await openBuilder('mapreduce-hdfs-build')
  watch()
  await act([crash('w1'), crash('w2')])
  const { length } = opened()
  watch(1000)
  await act(crash('w3'))
  await reload()
  const { undo, redo } = mainSession.getState()
  const states = []
  for (const move of [undo, undo, undo, redo, redo]) {
    move()
    await waitForRecording()
    states.push([listGestures(), opened().source.builtIn])
    if (listGestures().length === 1) expect(opened().length).toBe(length)
  }
  expect(states).toEqual([
    [['w1,w2'], undefined],
    [[], 'mapreduce-hdfs-build'],
    [[], 'mapreduce-hdfs-build'],
    [['w1,w2'], undefined],
    [['w1,w2', 'w3'], undefined],
  ])
})
