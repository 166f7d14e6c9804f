import { isNodeUp } from '../../../engine/kernel/world.ts'
import { distinctItems, isNotUndefined } from '../../../engine/text/collections.ts'
import type { DhtId } from '../../../protocols/dht/identifiers.ts'
import { createFigureSpace } from '../../../scene/graphics/figureSpace.ts'
import type { PixelRect } from '../../../scene/graphics/geometry.ts'
import { layOutRingCaptions } from '../layout/ringCaptions.ts'
import type { ChordRingShapes } from '../layout/ringShapes.ts'
import { PANEL_WIDTH } from '../layout/stageLayout.ts'
import { buildChordStageShapes, type ChordStageInputs, isSpaceAroundRingFree } from '../layout/stageShapes.ts'
import { listActionStarts } from '../model/actionStarts.ts'
import { buildFingerTableModel } from '../model/fingerTable.ts'
import { findLookupDistances } from '../model/lookupDistances.ts'
import type { PreviewedHop } from '../model/lookupPreview.ts'
import { buildChordScene, type ChordScene, type ChordSceneInput, type ChordViewState } from '../scene.ts'
import { type AllFingers, describeAllFingers } from './allFingers.ts'
import { chooseFingerChanges, layOutChangedFingers, layOutStartsAndRanges } from './changedFingerShapes.ts'
import { listHopsOfRequest } from './followedFingers.ts'
import { addHalfDistances, type HalfDistance, layOutDistancesToPredecessor, listHalfDistances } from './halfDistance.ts'

export interface AllFingersView extends AllFingers {
  readonly rect: PixelRect
  /** The hops of the lookup on the ring. */
  readonly hops: readonly PreviewedHop[]
  readonly hidesTruth: boolean
  /** Whether the ring beside the tables marks half the distance to a key's predecessor. */
  readonly hasHalfDistances?: boolean
}

export type FingerScene = ChordScene & { readonly allFingers?: AllFingersView }

const MARGIN = { side: 12, top: 6 } as const

/** Whether the user is asked something, by a key step or in Predict mode. */
const isAsking = ({ keyStep, frame }: ChordSceneInput): boolean => keyStep?.isQuestion === true || !frame.revealsFuture

/** Returns the step after which changes are marked. */
function findBaseline({ frame, keyStep, keySteps, canBuild }: ChordSceneInput, isOnClock: boolean): number {
  const { recording, cursor } = frame
  if (keyStep?.isQuestion) return cursor
  // The clock skips most steps of a repair, so the changes stay marked until the next action.
  if (canBuild && isOnClock) return (listActionStarts(recording, cursor).at(-1)?.index ?? 1) - 1
  if (keyStep && keySteps) return Math.min(cursor, keySteps.findLast(({ step }) => step < keyStep.step)?.step ?? 0)
  return Math.max(0, cursor - 1)
}

const withCaptions = (shapes: ChordRingShapes): ChordRingShapes => ({ ...shapes, captions: layOutRingCaptions(shapes) })

const isLookupShown = ({ isRepairing, settled, frame, config }: ChordScene): boolean =>
  !isRepairing && !settled && findLookupDistances(frame, 2 ** config.bits) !== undefined

/** The key's predecessor tells where a lookup will end, so it stays hidden during a question. */
const listVisibleHalves = ({ toggles, settled, frame }: ChordScene, input: ChordSceneInput): HalfDistance[] =>
  toggles.distances && !settled && !isAsking(input) ? listHalfDistances(frame) : []

function withHalfDistances(
  shapes: ChordRingShapes,
  scene: ChordScene,
  halves: readonly HalfDistance[],
): ChordRingShapes {
  const hasSpace = shapes.measurements
    ? shapes.measurements.arcs.every(({ distance }) => distance !== undefined)
    : scene.isMovable && !shapes.viewport.box && !shapes.paths
  const measurements = hasSpace && halves.length > 0 && addHalfDistances(shapes, halves)
  return measurements ? withCaptions({ ...shapes, measurements }) : shapes
}

/** Beside all tables, the ring shows one thing: a lookup, the selected node's fingers, or the fingers that changed. */
function layOutRingBesideTables(scene: ChordScene, input: ChordSceneInput, all: AllFingers): ChordRingShapes {
  const { frame, config, clicked, isRepairing, settled } = scene
  const { viewport } = scene.shapes
  const build = (toggles: Partial<ChordStageInputs['toggles']>, others?: Partial<ChordStageInputs>) =>
    buildChordStageShapes(viewport, {
      ...scene,
      hovered: undefined,
      shownPaths: 'both',
      toggles: { ...scene.toggles, ...toggles },
      ...others,
    })
  if (isLookupShown(scene)) {
    const plain = build({ neighbors: false, interval: false })
    const shapes = withCaptions({ ...plain, keys: plain.keys.filter(({ tone }) => tone === 'target') })
    const halves = listVisibleHalves(scene, input)
    if (halves.length === 0 || !isSpaceAroundRingFree(shapes)) return withHalfDistances(shapes, scene, halves)
    const measurements = layOutDistancesToPredecessor(halves, viewport.layout)
    return withHalfDistances({ ...shapes, measurements }, scene, halves)
  }
  if (settled?.lookup) return scene.shapes

  const isNodeChosen = clicked !== undefined && isNodeUp(frame, clicked)
  const changes = chooseFingerChanges(frame, isNodeChosen ? all.tables.filter(({ id }) => id === clicked) : all.tables)
  if (isNodeChosen && changes.length === 0 && !isRepairing) {
    const table = buildFingerTableModel(frame, { ...scene.focus, changes: [] }, clicked, config.bits)
    const fingers = { table, highlight: undefined }
    return build({ messages: !settled && scene.toggles.messages, interval: false }, { fingers, selected: clicked })
  }
  // A new node's first fingers have nothing to do with the range that moved.
  const isFilling = changes.length > 0 && changes.every(({ old }) => old === null)
  const ranges = isFilling || viewport.box ? [] : all.movedRanges
  if (changes.length === 0 && ranges.length === 0) return scene.shapes

  const isAtKeyStep = input.keyStep !== undefined && frame.cursor >= input.keyStep.step
  const isAboutFingers = (changes.length > 0 && !isRepairing) || (isAtKeyStep && scene.hasHeadline)
  const named = new Set(changes.flatMap(({ from, to }) => [from, to]))
  // With the table of the node that changes now, the step's messages keep clear of its new arrows.
  const owner = isRepairing || settled ? undefined : changes.find(({ isChanging }) => isChanging)?.from
  const table = owner === undefined ? undefined : buildFingerTableModel(frame, scene.stepFocus, owner, config.bits)
  const ofStep = table ? build({}, { fingers: { table, highlight: table.highlight }, selected: owner }) : scene.shapes
  const shapes = isAboutFingers ? keepOnlyEvents({ ...scene, shapes: ofStep }, isAtKeyStep, named) : scene.shapes
  return withCaptions({
    ...shapes,
    fingers: layOutChangedFingers(shapes, frame, changes),
    measurements: layOutStartsAndRanges(
      shapes,
      changes.length > 0 || !isAtKeyStep ? changes : findStaleStarts(input, all),
      ranges,
    ),
  })
}

/** Returns the starts of the stale fingers of the node that the key step is about. */
function findStaleStarts({ keyStep }: ChordSceneInput, { tables }: AllFingers): { readonly starts: DhtId[] }[] {
  const fingers = tables.find(({ id }) => id === keyStep?.subjects.nodes?.[0])?.fingers ?? []
  const starts = fingers.filter(({ isStale }) => isStale).map(({ start }) => start)
  return starts.length > 0 ? [{ starts }] : []
}

/** Removes the marks that would cross the arrows of the changed fingers. */
function keepOnlyEvents({ shapes, toggles }: ChordScene, isAtKeyStep: boolean, named: Set<DhtId>): ChordRingShapes {
  const hidesMessages = isAtKeyStep && named.size > 0
  return {
    ...shapes,
    nodes: named.size > 0 ? shapes.nodes.map((node) => ({ ...node, active: named.has(node.id) })) : shapes.nodes,
    pointers: shapes.pointers.filter(({ tone }) => toggles.pointers || tone === 'new' || tone === 'old'),
    messages: shapes.messages.filter(({ isFeatured }) => isFeatured || !hidesMessages),
    keys: [],
    route: [],
    interval: undefined,
  }
}

/** Adds the marks of a run that uses fingers to Chord's scene: the half distances, and the view "All finger tables". */
export function buildFingerScene(input: ChordSceneInput, view: ChordViewState = {}): FingerScene {
  const { frame, config, box, textScale } = input
  const scene = buildChordScene(input, view)
  if (scene.panel !== 'allFingers')
    return { ...scene, shapes: withHalfDistances(scene.shapes, scene, listVisibleHalves(scene, input)) }
  const space = createFigureSpace(box, textScale)
  // A narrow box has no space for both, so the tables replace the ring.
  const isAlone = space.width < PANEL_WIDTH.minBox
  const hops = input.keyStep?.isQuestion
    ? []
    : isLookupShown(scene)
      ? listHopsOfRequest(frame)
      : (scene.settled?.lookup?.hops ?? [])
  const hidesTruth = isAsking(input)
  const all = describeAllFingers(frame, {
    bits: config.bits,
    since: findBaseline(input, scene.isRepairing || scene.settled !== undefined),
    featured: distinctItems([scene.clicked, ...hops.map(({ from }) => from)]).filter(isNotUndefined),
    hidesTruth,
  })
  const tables = { ...all, hops, hidesTruth }
  if (scene.aside && !isAlone) {
    const hasHalfDistances = isLookupShown(scene) && listVisibleHalves(scene, input).length > 0
    return {
      ...scene,
      shapes: layOutRingBesideTables(scene, input, all),
      allFingers: { ...tables, hasHalfDistances, rect: scene.aside },
    }
  }
  const rect = {
    x: MARGIN.side,
    y: MARGIN.top,
    width: space.width - 2 * MARGIN.side,
    height: space.height - MARGIN.top,
  }
  return {
    ...scene,
    toggles: { ...scene.toggles, table: true },
    textSpace: space,
    isMovable: false,
    hasZoomButtons: false,
    allFingers: { ...tables, rect },
  }
}
