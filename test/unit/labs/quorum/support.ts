import type { Frame } from '../../../../src/engine/record/frame.ts'
import type { Scenario } from '../../../../src/engine/scenario/scenario.ts'
import { layOutQuorumShapes } from '../../../../src/labs/quorum/layout/quorumShapes.ts'
import type { QuorumParticipants } from '../../../../src/labs/quorum/layout/replicaRow.ts'
import { layOutQuorumStage } from '../../../../src/labs/quorum/layout/stageLayout.ts'
import { displayedOperationsAt } from '../../../../src/labs/quorum/model/displayedOperations.ts'
import { getInitiallyDisplayedKey, quorumParticipantsOf } from '../../../../src/labs/quorum/model/participants.ts'
import { DEFAULT_QUORUM_TOGGLES, type QuorumToggles } from '../../../../src/labs/quorum/toggles.ts'
import type { QuorumConfig } from '../../../../src/protocols/quorum/config.ts'
import type { Point } from '../../../../src/scene/graphics/geometry.ts'
import { publicScenario } from '../../../support/scenarios.ts'
import { recordedQuorum } from '../../protocols/quorum/support.ts'

/**
 * The figure's box on a laptop, beside a panel, above the drawer, in presenter mode, in a comparison, on a phone (also
 * above an explanation), on a phone in landscape, and beside an opened step.
 */
export const QUORUM_FIGURE_SIZES = [
  [1366, 552],
  [998, 552],
  [1366, 384],
  [900, 376],
  [664, 300],
  [390, 400],
  [390, 320],
  [844, 240],
  [690, 520],
].map(([width, height]) => ({ width, height }))

/** Returns the shapes of a frame at the given size, computed as on the page. */
export function layOutQuorumFrame(
  scenario: Scenario,
  frame: Frame<unknown>,
  size = QUORUM_FIGURE_SIZES[0],
  changedToggles: Partial<QuorumToggles> = {},
) {
  const config = scenario.config as QuorumConfig
  const toggles = { ...DEFAULT_QUORUM_TOGGLES, ...changedToggles }
  const found = displayedOperationsAt(frame)
  const shown = { ...found, key: found.key ?? getInitiallyDisplayedKey(config, scenario.actions) }
  const required = toggles.others ? config.nodes : []
  const participants = quorumParticipantsOf(frame, config, scenario.actions, shown.key, required)
  const layout = layOutQuorumStage(participants, size)
  return layOutQuorumShapes({ ...config, frame, shown, participants, layout, toggles })
}

/** Returns the given replicas with one writer and one reader. */
export const participantsNamed = (names: readonly string[]): QuorumParticipants => ({
  replicas: names,
  order: names,
  writers: ['writer'],
  readers: ['reader'],
  hasNotes: false,
  sides: [],
  isPartitioned: false,
})

/** Returns whether a point is inside a region's path. The corners of each polygon are the path's control points. */
export function isInsideRegion({ x, y }: Point, path: string): boolean {
  return path.split('Z').some((polygon) => {
    const corners = Array.from(polygon.matchAll(/Q([\d.-]+) ([\d.-]+)/g), (match) => match.slice(1).map(Number))
    const crossedEdges = corners.filter(([x1, y1], i) => y1 > y !== corners.at(i - 1)[1] > y && x < x1)
    return crossedEdges.length % 2 === 1
  })
}

/** Returns a built-in scenario with its complete recording. */
export function recordQuorumRun(name: string) {
  const scenario = publicScenario(name)
  const recording = recordedQuorum(scenario)
  return { scenario, recording, draw: (cursor: number) => layOutQuorumFrame(scenario, recording.frame(cursor)) }
}

/** Test options for a sweep over scenarios: only `quickName` runs in `npm test`. */
export const slowUnless = (name: string, quickName: string) => ({ tags: name === quickName ? [] : ['slow'] })
