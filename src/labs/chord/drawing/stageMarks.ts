import type { Frame } from '../../../engine/record/frame.ts'
import type { Scenario } from '../../../engine/scenario/scenario.ts'
import type { ChordConfig } from '../../../protocols/chord/config.ts'
import type { DhtId } from '../../../protocols/dht/identifiers.ts'
import type { FrameFocus } from '../../../scene/focus.ts'
import { isRingDense } from '../../../scene/ringNodes.ts'
import type { Layers } from '../layers.ts'
import type { ShownPaths } from '../pathLayers.ts'
import type { Comparison } from '../picture/lookups.ts'
import { withRings } from './bestSuccessors.ts'
import { type RingMarks, ringMarks, withPaths } from './marks.ts'
import type { RingScene } from './ringScene.ts'
import { withWrong } from './wrongPointers.ts'

/** The inputs that determine which shapes the Chord stage draws. */
export interface StageContent {
  readonly frame: Frame<unknown>
  readonly scenario: Scenario
  readonly focus: FrameFocus
  readonly layers: Layers
  readonly selected: DhtId | undefined
  readonly hovered: DhtId | undefined
  readonly comparison: Comparison | undefined
  readonly shownPaths: ShownPaths
  /** Whether the nodes form no ring, or more than one. */
  readonly broken: boolean
  /** Whether `focus` holds the changes of the whole run instead of one step. */
  readonly showsWholeRun: boolean
  readonly hasFingerTable: boolean
}

export function stageMarks(scene: RingScene, content: StageContent): RingMarks {
  const { frame, scenario, focus, layers, selected, hovered, comparison, broken } = content
  const shown = {
    ...layers,
    // Compared lookups have their own numbered paths, so hide the route.
    route: layers.route && comparison === undefined,
    pointers: layers.pointers || broken,
    fingers: content.hasFingerTable,
  }
  const all = ringMarks(frame, focus, scene.layout, selected, shown, scene, hovered)
  if (comparison) return withPaths(all, comparison, (scenario.config as ChordConfig).mode, content.shownPaths)
  // Unchanged pointers would cross the finger arrows and intervals.
  const hidesUnchanged = content.hasFingerTable && !shown.pointers && hasFreeOutside(all)
  const pointers = all.pointers.filter(
    ({ tone }) => !(tone === 'old' && content.showsWholeRun) && !(tone === 'plain' && hidesUnchanged),
  )
  // The hatched key range means that keys are moving now, so hide it in the overview of the whole run.
  const arcs = all.arcs.filter(({ tone }) => !(tone === 'moving' && content.showsWholeRun))
  const calm = { ...all, pointers, arcs }
  const marks = broken ? withRings(calm, frame) : calm
  const isMutated = scenario.without !== undefined || scenario.instead !== undefined
  return isMutated && frame.next === undefined ? withWrong(marks, frame) : marks
}

/** Returns whether the space around the ring is free of node labels and lookup paths. */
export function hasFreeOutside({ scene: { snapshot, layout }, paths = [] }: RingMarks): boolean {
  return !isRingDense(snapshot.ids.length) && !layout.lettered && paths.every(({ side }) => side === 'inside')
}
