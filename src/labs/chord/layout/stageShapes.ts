import { analyzeChordRing } from '../../../protocols/chord/checks/ringSurvey.ts'
import type { DhtId } from '../../../protocols/dht/identifiers.ts'
import type { DisplayedStepDetails } from '../../../scene/frameFocus.ts'
import { areRingNodesDrawnAsDots } from '../../dht/ring/ringNodes.ts'
import type { VisibleLookupPaths } from '../components/useVisibleLookupPaths.ts'
import type { SameKeyLookupPair } from '../model/lookupComparison.ts'
import type { ChordToggleValues } from '../model/ringToggles.ts'
import type { ChordFrame, ChordScenario } from '../typedRun.ts'
import { createSuccessorArrowBuilder, withFirstLiveSuccessorArrows } from './bestSuccessors.ts'
import type { RingPointerArrow } from './pointerArrows.ts'
import { type ChordRingShapes, layOutChordRing, withComparedLookupPaths } from './ringShapes.ts'
import type { RingViewport } from './ringViewport.ts'

/** The inputs that determine which shapes the Chord stage draws. */
export interface ChordStageInputs {
  readonly frame: ChordFrame
  readonly scenario: ChordScenario
  readonly focus: DisplayedStepDetails
  readonly toggles: ChordToggleValues
  readonly selected: DhtId | undefined
  readonly hovered: DhtId | undefined
  readonly comparison: SameKeyLookupPair | undefined
  readonly shownPaths: VisibleLookupPaths
  /** Whether the nodes form no ring, or more than one. */
  readonly broken: boolean
  /** Whether `focus` holds the changes of the whole run instead of one step. */
  readonly showsWholeRun: boolean
  readonly hasFingerTable: boolean
}

export function buildChordStageShapes(scene: RingViewport, content: ChordStageInputs): ChordRingShapes {
  const { frame, scenario, focus, toggles, selected, hovered, comparison, broken, showsWholeRun, hasFingerTable } =
    content
  const shown = {
    ...toggles,
    // Compared lookups have their own numbered paths, so hide the plain arrows of the "Lookup path" toggle.
    route: toggles.route && comparison === undefined,
    pointers: toggles.pointers || broken,
    fingers: hasFingerTable,
  }
  const all = layOutChordRing(frame, focus, scene.layout, selected, shown, scene, hovered)
  if (comparison) return withComparedLookupPaths(all, comparison, scenario.config.mode, content.shownPaths)
  // While the finger table is shown, hide the pointers that this step does not change. They would cross the finger
  // arrows and intervals.
  const hidesUnchanged = hasFingerTable && !shown.pointers && hasNoLabelsOrPathsOutsideRing(all)
  const pointers = all.pointers.filter(
    ({ tone }) => !(tone === 'old' && showsWholeRun) && !(tone === 'plain' && hidesUnchanged),
  )
  // A hatched key range means that its keys are moving in this step. That would be misleading when the figure shows the
  // changes of the whole run, so hide the hatching then.
  const arcs = all.arcs.filter(({ tone }) => !(tone === 'moving' && showsWholeRun))
  const filtered = { ...all, pointers, arcs }
  const shapes = broken ? withFirstLiveSuccessorArrows(filtered, frame) : filtered
  const isMutated = scenario.without !== undefined || scenario.instead !== undefined
  return isMutated && frame.next === undefined ? withWrongSuccessorArrows(shapes, frame) : shapes
}

/** Returns whether the space around the ring is free of node labels and lookup paths. */
export function hasNoLabelsOrPathsOutsideRing({ scene: { snapshot, layout }, paths = [] }: ChordRingShapes): boolean {
  return (
    !areRingNodesDrawnAsDots(snapshot.ids.length) && !layout.lettered && paths.every(({ side }) => side === 'inside')
  )
}

/**
 * Highlights the successor pointers that are wrong at the end of a run because the user has changed or disabled a line
 * of the pseudocode. Beside each wrong pointer, a dotted arrow shows the correct successor.
 */
function withWrongSuccessorArrows(shapes: ChordRingShapes, frame: ChordFrame): ChordRingShapes {
  const { live, states } = analyzeChordRing(frame)
  const arrow = createSuccessorArrowBuilder(shapes)
  const wrong = live.flatMap((id, i) => {
    const successor = states.get(id)?.successor ?? null
    const correct = live[(i + 1) % live.length] as DhtId
    return successor === null || successor === correct
      ? []
      : [arrow(`old ${id}`, 'old', id, correct), arrow(`wrong ${id}`, 'wrong', id, successor)]
  })
  const isReplaced = ({ kind, from }: RingPointerArrow) =>
    kind === 'successor' && wrong.some((item) => item.from === from)
  return { ...shapes, pointers: [...shapes.pointers.filter((pointer) => !isReplaced(pointer)), ...wrong] }
}
