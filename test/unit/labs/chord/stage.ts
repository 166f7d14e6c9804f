import { computeRingViewport } from '../../../../src/labs/chord/layout/ringViewport.ts'
import { layOutChordStage } from '../../../../src/labs/chord/layout/stageLayout.ts'
import { buildChordStageShapes } from '../../../../src/labs/chord/layout/stageShapes.ts'
import { buildFingerTableModel } from '../../../../src/labs/chord/model/fingerTable.ts'
import { chooseNodeWhoseFingersToShow } from '../../../../src/labs/chord/model/fingerTableOwner.ts'
import { findVisibleSameKeyLookupPair } from '../../../../src/labs/chord/model/lookupComparison.ts'
import { isRingBroken } from '../../../../src/labs/chord/model/ringCycles.ts'
import { buildRingSnapshot } from '../../../../src/labs/chord/model/ringSnapshot.ts'
import { type ChordStageToggleValues, listChordToggles } from '../../../../src/labs/chord/model/ringToggles.ts'
import { chooseNodeWhoseSuccessorsToShow } from '../../../../src/labs/chord/model/successorLists.ts'
import { areRingNodesDrawnAsDots } from '../../../../src/labs/dht/ring/ringNodes.ts'
import type { ChordScenario } from '../../../../src/protocols/chord/config.ts'
import { getDisplayedStepDetails } from '../../../../src/scene/frameFocus.ts'
import { publicScenario, recordedChord } from '../../../support/scenarios.ts'

/** The box of the figure and its text scale in each of the page's layouts. */
export const BOXES = {
  desktop: { width: 1366, height: 552, textScale: 1 },
  sidePanel: { width: 966, height: 552, textScale: 1 },
  bothPanels: { width: 966, height: 384, textScale: 1 },
  presenter: { width: 1871, height: 781, textScale: 2.078 },
  phone: { width: 390, height: 400, textScale: 1 },
}

/** Returns a function that lays out a step of a built-in scenario as the stage does when no node is clicked. */
export function openChordStage(name: string, box = BOXES.desktop, overrides = {}, scenarioChanges = {}) {
  const scenario = { ...publicScenario(name), ...scenarioChanges } as ChordScenario
  const recording = recordedChord(scenario)
  const { config } = scenario
  const toggles = { ...Object.fromEntries(listChordToggles(config).map(({ name, on }) => [name, on])), ...overrides }
  const hasTable = config.routing === 'finger'
  const hasDots = areRingNodesDrawnAsDots(recording.frame(0).addresses.length)
  const layout = layOutChordStage(box, box.textScale, {
    config,
    hasDots,
    nodes: recording.addressesAt(recording.length),
    aside: hasTable ? 'panel' : 'cards',
  })
  function shapesAt(step: number) {
    const frame = recording.frame(step)
    const focus = getDisplayedStepDetails(frame)
    const owner = hasTable ? chooseNodeWhoseFingersToShow(frame, focus, undefined) : undefined
    const table = owner === undefined ? undefined : buildFingerTableModel(frame, focus, owner, config.bits)
    return buildChordStageShapes(computeRingViewport(buildRingSnapshot(frame, focus), layout.ring), {
      frame,
      config,
      focus,
      toggles: toggles as ChordStageToggleValues,
      selected: toggles.lists ? chooseNodeWhoseSuccessorsToShow(frame, undefined) : owner,
      clicked: undefined,
      hovered: undefined,
      hasHeadline: false,
      comparison: findVisibleSameKeyLookupPair(frame, config),
      shownPaths: 'both',
      broken: isRingBroken(frame),
      runChanges: undefined,
      fingers: table && { table, highlight: table.highlight },
    })
  }
  return { ...layout, recording, shapesAt }
}
