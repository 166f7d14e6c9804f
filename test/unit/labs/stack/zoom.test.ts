/** @module-tag slow */
import { describe, expect, test } from 'vitest'
import { worldOfSubprotocol } from '../../../../src/engine/compose/protocolPart.ts'
import type { World } from '../../../../src/engine/kernel/world.ts'
import { lastPseudocodeLineId } from '../../../../src/engine/record/step.ts'
import { sentenceToText } from '../../../../src/engine/record/stepNote.ts'
import { layOutChordRing } from '../../../../src/labs/chord/layout/ringShapes.ts'
import { layOutChordStage } from '../../../../src/labs/chord/layout/stageLayout.ts'
import { layOutHdfsFigureAtStep } from '../../../../src/labs/hdfs/layout/hdfsFrameLayout.ts'
import { layOutHdfsFigure } from '../../../../src/labs/hdfs/layout/hdfsLayout.ts'
import { buildHdfsViewModel } from '../../../../src/labs/hdfs/model/hdfsViewModel.ts'
import { layOutJobFigureAtStep } from '../../../../src/labs/mapreduce/layout/jobFrameLayout.ts'
import { layOutJobFigure } from '../../../../src/labs/mapreduce/layout/jobLayout.ts'
import { buildJobViewModel, countJobTasks } from '../../../../src/labs/mapreduce/model/jobViewModel.ts'
import { buildMesosScene } from '../../../../src/labs/mesos/scene.ts'
import { layOutQuorumShapes } from '../../../../src/labs/quorum/layout/quorumShapes.ts'
import { layOutQuorumStage } from '../../../../src/labs/quorum/layout/stageLayout.ts'
import { displayedOperationsAt } from '../../../../src/labs/quorum/model/displayedOperations.ts'
import { quorumParticipantsOf } from '../../../../src/labs/quorum/model/participants.ts'
import { createLayerRunExtractor } from '../../../../src/labs/stack/zoom/layerProjector.ts'
import { SINGLE_LAYER_VIEWS } from '../../../../src/labs/stack/zoom/lenses.ts'
import { getLoadedProtocol } from '../../../../src/narration/registry.ts'
import { findPseudocodeLine } from '../../../../src/narration/stepSentence.ts'
import type { MapReduceConfig } from '../../../../src/protocols/mapreduce/config.ts'
import type { QuorumConfig } from '../../../../src/protocols/quorum/config.ts'
import type { CombinedSystemsLayer } from '../../../../src/protocols/stack/layers.ts'
import { narrationForFrame } from '../../../../src/scene/caption.ts'
import { getDisplayedStepDetails } from '../../../../src/scene/frameFocus.ts'
import { createFigureSpace } from '../../../../src/scene/graphics/figureSpace.ts'
import { createStillSceneInput } from '../../../../src/scene/sceneInput.ts'
import { BranchTree } from '../../../../src/store/session/branchTree.ts'
import type { LoadedRun } from '../../../../src/store/session/openRun.ts'
import { formatLink, parseLink } from '../../../../src/store/url/link.ts'
import { describeStepEvent } from '../../../../src/ui/timeline/timelineText.ts'
import { publicScenario, publicScenarioNames } from '../../../support/scenarios.ts'

const runs = new Map<string, LoadedRun>()

/** Returns a run at its last step. The lenses have processed it incrementally while it grew, as they do on the page. */
function completeRun(name: string): LoadedRun {
  const known = runs.get(name)
  if (known !== undefined) return known
  const [protocol, scenario] = [getLoadedProtocol('stack'), publicScenario(name)]
  const tree = BranchTree.of(protocol, scenario)
  const recorder = tree.recorder(0)
  const { recording } = recorder
  const run = {
    source: { builtIn: name },
    protocol,
    scenario,
    tree,
    branch: 0,
    listing: [],
    recording,
    isRecording: false,
  }
  while (!recording.complete) {
    recorder.advance(37)
    const { length } = recording
    const opened = { ...run, length, cursor: length, frame: recording.frame(length) }
    for (const lens of SINGLE_LAYER_VIEWS) lens.project(opened)
    runs.set(name, opened)
  }
  return completeRun(name)
}

const at = (run: LoadedRun, cursor: number): LoadedRun => ({ ...run, cursor, frame: run.recording.frame(cursor) })

const SIZE = { width: 1008, height: 520 }
const ALL_ON = new Proxy({}, { get: () => true }) as never

const DRAW: Readonly<
  Record<CombinedSystemsLayer, (run: LoadedRun) => { readonly messages: readonly { readonly id: number }[] }>
> = {
  mapreduce({ frame, scenario }) {
    const config = scenario.config as MapReduceConfig
    const layout = layOutJobFigure(SIZE, 1, countJobTasks(frame as World<never>, config), 'map')
    return layOutJobFigureAtStep(frame, buildJobViewModel(frame, config), layout, undefined)
  },
  mesos({ frame }) {
    // The time chart would replace the cluster.
    const toggles = new Proxy({}, { get: (_, name) => name !== 'times' }) as never
    return buildMesosScene(createStillSceneInput(frame, undefined, SIZE, toggles))
  },
  hdfs({ frame, scenario }) {
    const picture = buildHdfsViewModel(frame, scenario.config as MapReduceConfig)
    return layOutHdfsFigureAtStep(
      frame,
      picture,
      layOutHdfsFigure(createFigureSpace(SIZE, 1), picture.racks),
      ALL_ON,
      undefined,
    )
  },
  chord({ frame }) {
    const config = { bits: 8, virtualNodes: 1, replicas: 1 }
    const { ring } = layOutChordStage(SIZE, 1, { config, hasDots: false, aside: 'cards' })
    return layOutChordRing(frame, getDisplayedStepDetails(frame), ring, undefined, ALL_ON)
  },
  quorum({ frame, scenario }) {
    const [config, shown] = [scenario.config as QuorumConfig, displayedOperationsAt(frame)]
    const participants = quorumParticipantsOf(frame, config, scenario.actions, shown.key)
    const layout = layOutQuorumStage(participants, SIZE)
    return layOutQuorumShapes({ ...config, frame, shown, participants, layout, toggles: ALL_ON })
  },
}

describe.each(SINGLE_LAYER_VIEWS)('inside $id', (lens) => {
  for (const name of publicScenarioNames.filter((name) => name.startsWith('stack-')))
    test(`each stop and each kind of background event in ${name} has a figure, a narration and a pseudocode line`, {
      tags: name === 'stack-new' ? [] : ['slow'],
    }, () => {
      const run = lens.project(completeRun(name))
      const errors: string[] = []
      // Background events repeat, so one step of each kind between two milestones is enough.
      const distinct = new Map(
        run.recording.steps.map((step) => {
          const passed = run.recording.milestones.filter((milestone) => milestone.step < step.index).length
          const kind = [passed, step.kind, Object(step.input).kind, Object(step.input).do].join()
          return [step.isRoutine ? kind : step.index, step]
        }),
      )
      for (const step of distinct.values()) {
        const shown = at(run, step.index)
        DRAW[lens.id as CombinedSystemsLayer](shown)
        const [caption, line] = [
          sentenceToText(narrationForFrame(shown.frame, run.protocol, '')),
          lastPseudocodeLineId(step),
        ]
        if (/undefined|NaN|\[object/.test(caption + describeStepEvent(step, run.protocol))) errors.push(caption)
        if (line !== undefined && findPseudocodeLine(run.listing, line) === undefined) errors.push(line)
      }
      expect([...new Set(errors)]).toEqual([])
    })

  test('the layer’s world is its part of the stack’s world, whether it is projected incrementally or at once', () => {
    const run = completeRun('stack-machine-dies')
    const facts = (world: World<unknown>) => [
      world.now_us,
      world.operations,
      world.addresses.map((node) => [node, world.status(node), world.state(node)]),
    ]
    for (let cursor = 0; cursor < run.length; cursor += 173) {
      const now = at(run, cursor)
      expect(facts(lens.project(now).frame)).toEqual(facts(worldOfSubprotocol(lens.part, now.frame)))
    }
    const [followed, atOnce] = [
      lens.project(run).recording,
      createLayerRunExtractor(lens.id as CombinedSystemsLayer)(run).recording,
    ]
    for (const list of ['messages', 'timers', 'operationRecords'] as const) expect(followed[list]).toEqual(atOnce[list])
  })

  test('stepping stops only at the layer’s own events and at the crash of a machine', () => {
    const stops = lens.project(completeRun('stack-machine-dies')).recording.steps.filter(({ isRoutine }) => !isRoutine)
    expect(
      stops.filter(({ node, kind }) => node === null || kind === 'crash').map(({ milestone }) => milestone?.id),
    ).toEqual(['crashMachine(w3)'])
    expect(stops.some(({ milestone }) => milestone?.kind === 'mapsDone')).toBe(lens.id === 'mapreduce')
  })
})

test('a node that receives a word is shown among the replicas of that word', { tags: ['slow'] }, () => {
  const run = createLayerRunExtractor('quorum')(completeRun('stack-replica-dies'))
  const handed = run.recording.steps.filter((step) => !step.isRoutine && lastPseudocodeLineId(step) === 'share.keep')
  expect(handed).not.toEqual([])
  for (const { index, node } of handed) {
    const { frame } = at(run, index)
    const { key } = displayedOperationsAt(frame)
    expect(sentenceToText(narrationForFrame(frame, run.protocol, ''))).toContain(key)
    expect(quorumParticipantsOf(frame, run.scenario.config as QuorumConfig, [], key).replicas).toContain(node)
  }
})

test('a link keeps the layer at the start, at an event and in a branch', () => {
  const run = completeRun('stack-machine-dies')
  const tree = run.tree.addBranch({ parent: 0, action: { do: 'crash', node: 'w1', at_step: 90 } })
  for (const target of [at(run, 0), run, { ...run, tree, branch: 1 }]) {
    const { cursor, branch } = target
    expect(parseLink(formatLink(target, 'hdfs') ?? '')).toMatchObject({
      link: { cursor, branch, layer: 'hdfs' },
    })
  }
  expect(parseLink('/stack/in-hdfs')).toMatchObject({ link: { scenario: { name: 'in-hdfs' } } })
})
