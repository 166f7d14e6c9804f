import { isNodeUp } from '../../engine/kernel/world.ts'
import { distinctItems, isNotUndefined } from '../../engine/text/collections.ts'
import type { ChordConfig } from '../../protocols/chord/config.ts'
import type { ChordState } from '../../protocols/chord/messages.ts'
import { getOrCompute } from '../../protocols/collections.ts'
import type { DhtId } from '../../protocols/dht/identifiers.ts'
import { findNodeThatRuns, getDisplayedStepDetails } from '../../scene/frameFocus.ts'
import { type Camera, DEFAULT_CAMERA } from '../../scene/graphics/camera.ts'
import type { FigureSpace, Size } from '../../scene/graphics/figureSpace.ts'
import { isNarrowBox, toFigurePoint } from '../../scene/graphics/figureSpace.ts'
import { memoizeLast } from '../../scene/memoizeLast.ts'
import type { SceneInput } from '../../scene/sceneInput.ts'
import { areRingNodesDrawnAsDots } from '../dht/ring/ringNodes.ts'
import type { SizedRingLayout } from '../dht/ring/ringSizes.ts'
import { findMainChordNode } from './beliefs/mainNode.ts'
import { buildRepairShapes, focusOnRepair, isServingUser, REPAIR_TOGGLES } from './layout/repairShapes.ts'
import { hasFingerRuler } from './layout/ringMeasurements.ts'
import type { ChordRingShapes } from './layout/ringShapes.ts'
import { computeRingViewport, MAX_NODES_AND_KEYS_IN_SVG } from './layout/ringViewport.ts'
import { buildSettledRingShapes } from './layout/settledRingShapes.ts'
import type { ChordStageContent, RingAsideLayout } from './layout/stageLayout.ts'
import { layOutChordStage } from './layout/stageLayout.ts'
import type { ChordStageInputs } from './layout/stageShapes.ts'
import { buildChordStageShapes } from './layout/stageShapes.ts'
import { assignNodeCardSlots } from './model/cardSlots.ts'
import type { FingerIndexRange } from './model/fingerRows.ts'
import { buildFingerTableModel, buildFingerTableOfSettledRing } from './model/fingerTable.ts'
import { chooseNodeWhoseFingersToShow } from './model/fingerTableOwner.ts'
import { addStartOfHandover, getStepDetailsWithHeadline, listHeadlineNodes } from './model/headlineNodes.ts'
import type { VisibleLookupPaths } from './model/lookupComparison.ts'
import { findVisibleSameKeyLookupPair } from './model/lookupComparison.ts'
import { findRecentPointerChanges } from './model/pointerChanges.ts'
import { isRingBroken } from './model/ringCycles.ts'
import type { RingSnapshot } from './model/ringSnapshot.ts'
import { buildRingSnapshot, isSameRingSnapshot, listStoredRingKeys } from './model/ringSnapshot.ts'
import type { ChordStageToggleValues } from './model/ringToggles.ts'
import { describeSelectionOnSettledRing, describeSettledRing, type SettledRing } from './model/settledRing.ts'
import { chooseNodeWhoseSuccessorsToShow } from './model/successorLists.ts'

export type ChordSceneInput = SceneInput<ChordState, ChordConfig, keyof ChordStageToggleValues>

/** The user's own state of the view. */
export interface ChordViewState {
  /** In screen pixels. */
  readonly camera?: Camera
  readonly hovered?: DhtId | undefined
  /** The fingers that the user points at, in the table or on the ring. */
  readonly pointedFingers?: FingerIndexRange | undefined
  readonly shownPaths?: VisibleLookupPaths
  readonly isStatePaneOpen?: boolean
  /** Whether the user looks at the earlier event that the outcome is about. */
  readonly isMomentShown?: boolean
  /** Whether the user has changed the pseudocode. */
  readonly isMutated?: boolean
  /** The node whose beliefs are shown beside the figure. */
  readonly nodeOfCard?: DhtId | undefined
}

export type ChordScene = ReturnType<typeof buildChordScene>

/** After every step, the scene checks whether the ring has split, unless the ring has more nodes than this. */
const MAX_NODES_FOR_SPLIT_CHECK = 64

/** The card of beliefs shows what these panels and the node cards show. */
const PANELS_OF_NODES: readonly (string | undefined)[] = ['fingers', 'lists', undefined]

/** Chooses the panel beside the ring. If `kind` is undefined, the node cards take its place. */
function choosePanel(
  { frame, config, toggles, chosen, actions, canBuild }: ChordSceneInput,
  isAtEnd: boolean,
  isStatePaneOpen: boolean,
  settled: SettledRing | undefined,
  isRepairing: boolean,
) {
  const pair =
    toggles.comparison && !isRepairing && !toggles.allFingers ? findVisibleSameKeyLookupPair(frame, config) : undefined
  // A user who drags a key back to an earlier position has not asked for a comparison.
  const comparison = canBuild && pair?.lookups[1]?.repeatNote ? undefined : pair
  const focus = settled?.focus ?? getDisplayedStepDetails(frame)
  // The table of the node that a lookup is about to reach lets a student choose the next hop before the node does.
  const receiver = toggles.receiver ? frame.inFlight[0]?.to : undefined
  const preferred = chosen ?? (isRepairing ? findMainChordNode(frame) : receiver)
  const owner = settled?.subject ?? chooseNodeWhoseFingersToShow(frame, focus, preferred as DhtId | undefined)
  const table = settled
    ? buildFingerTableOfSettledRing(frame, settled, config.bits)
    : owner === undefined
      ? undefined
      : buildFingerTableModel(frame, focus, owner, config.bits)
  const isChosen = chosen !== undefined

  function chooseKind() {
    if (toggles.table) return undefined
    if (toggles.allFingers) return 'allFingers'
    if (toggles.lists) return 'lists'
    if (toggles.hopCounts) return 'hopCounts'
    // The State pane has the same chart.
    const hasMachines = config.virtualNodes > 1 && 'count' in config.nodes
    if (hasMachines && !isStatePaneOpen && !(frame.last && frame.next) && !isChosen) return 'load'
    const isSearching = table?.search !== undefined
    // The cards explain an unfinished join, or one that stabilizes by itself, better than the new node's empty table.
    const isAboutJoin =
      isAtEnd ||
      (!isSearching && actions.some((action) => 'stabilize' in action && action.stabilize && action.node === owner))
    // While the user builds a ring, the table always stays, so that the ring does not move between two clicks.
    const isNeedless = !canBuild && isAboutJoin && !isChosen && table?.rows.every(({ after }) => after === undefined)
    const showsFingers = config.routing === 'finger' ? toggles.fingers && !isNeedless : isSearching
    if (table && showsFingers && (!comparison || isSearching || isChosen)) return 'fingers'
    return comparison && 'comparison'
  }
  const kind = chooseKind()
  return {
    kind,
    comparison,
    table: kind === 'fingers' ? table : undefined,
  } as const
}

/** In "Build your own", the end of the run shows the result of the user's last action, or the selected node. */
function findSettledRing(input: ChordSceneInput) {
  const { frame, config, chosen, actions, userChanges, canBuild, isAtEnd } = input
  if (!canBuild || !isAtEnd || frame.next || frame.featuredMessages) return undefined
  if (chosen !== undefined && isNodeUp(frame, chosen)) return describeSelectionOnSettledRing(chosen as DhtId)
  return describeSettledRing(frame, config, userChanges.at(-1)?.action ?? actions.at(-1))
}

/** At the end of a run, the cards sum up its changes, unless the figure is about one request or one message. */
function findChangesToSumUp({ frame, toggles, userChanges }: ChordSceneInput) {
  if (toggles.stores || frame.featuredMessages || 'key' in (userChanges.at(-1)?.action ?? {})) return undefined
  return findRecentPointerChanges(frame, userChanges.findLast(({ action }) => action.do === 'join')?.step.index)
}

/** Chooses the nodes and changes to highlight. `stepFocus` is about the step, and `focus` adds the nodes with cards. */
function chooseFocus(
  input: ChordSceneInput,
  aside: RingAsideLayout | undefined,
  hasCards: boolean,
  isEndShown: boolean,
) {
  const { frame, keySteps = [] } = input
  // A guided screen chooses its marks with toggles, because further arrows could answer its questions.
  const written = keySteps.filter(({ isDerived }) => !isDerived && input.canExplore)
  const headlines = new Map(written.map((keyStep) => [keyStep.step, keyStep]))
  const stepFocus = addStartOfHandover(getStepDetailsWithHeadline(frame, headlines), input)
  const named = listHeadlineNodes(frame, headlines)
  const liveNamed = named.filter((id) => isNodeUp(frame, id))
  // The panel explains how the node of this step has rebuilt its list, so that node goes first.
  const subject = liveNamed.find((id) => id === frame.last?.node) ?? liveNamed[0]
  if (!hasCards) return { stepFocus, subject, slots: [], runChanges: undefined, focus: stepFocus }
  const runChanges = isEndShown ? findChangesToSumUp(input) : undefined
  const changes = runChanges?.changes ?? stepFocus.changes
  const step = { ...stepFocus, changes, nodes: runChanges ? changes.map(({ node }) => node) : stepFocus.nodes }
  const slots = assignNodeCardSlots(frame, input.chosen as DhtId | undefined, step, aside?.isBelowRing, headlines)
  const nodes = distinctItems([...step.nodes, ...slots, ...named]).filter(isNotUndefined)
  return { stepFocus, subject, slots, runChanges, focus: { ...step, nodes } }
}

/** Makes the decisions that do not depend on the camera or the pointer. */
function describeStep(
  input: ChordSceneInput,
  isStatePaneOpen: boolean,
  isMomentShown: boolean,
  nodeOfCard: DhtId | undefined,
) {
  const { frame, recording, config, box, textScale, keySteps = [] } = input
  const question = input.keyStep?.isQuestion ? input.keyStep : undefined
  const cache = getRunCache(recording)
  const clicked = input.chosen as DhtId | undefined
  // A guided screen's headline says what to look at, so its last step does not sum up the whole run.
  const isAtEnd = input.isAtEnd && input.canExplore
  const isOutcome = isAtEnd && input.isOutcome
  // The selection of a live node asks for that node's card.
  const isAboutOutcome = isOutcome && (clicked === undefined || !isNodeUp(frame, clicked))
  const broken = frame.addresses.length <= MAX_NODES_FOR_SPLIT_CHECK && isRingBroken(frame)
  const candidate = broken ? undefined : findSettledRing(input)
  const isRepairing =
    input.canBuild && !input.keyStep && (input.isAnimating || isAtEnd) && !candidate && !isServingUser(frame)
  const toggles = isRepairing ? { ...input.toggles, ...REPAIR_TOGGLES } : input.toggles
  const panel = choosePanel(input, isAtEnd, isStatePaneOpen, candidate, isRepairing)
  const isReplacedByCard = nodeOfCard !== undefined && PANELS_OF_NODES.includes(panel.kind)
  // The cards and the other panels have their own marks on the ring.
  const settled = panel.kind === 'fingers' || panel.kind === 'allFingers' ? candidate : undefined
  // In a narrow box, an outcome's sentence is long, and cards would leave the ring too small to show its cause.
  const hasCards = toggles.cards && !(isAboutOutcome && isNarrowBox(box))
  const awaitsTable = config.routing === 'finger' && input.togglesAroundQuestion?.some(({ fingers = true }) => fingers)
  const ownContent = panel.kind ? 'panel' : hasCards ? 'cards' : awaitsTable ? 'reserved' : 'none'
  const content = isReplacedByCard ? (panel.kind ? 'beliefs' : 'none') : ownContent
  const hasDots = areRingNodesDrawnAsDots(frame.addresses.length)
  const hasLists = panel.kind === 'lists'
  const layout = cache.layOut(box, textScale, config, recording.length, hasDots, content, panel.kind, isAtEnd)
  const showsEnd = isAtEnd && !isMomentShown && !panel.kind
  const { subject, ...highlights } = chooseFocus(input, layout.aside, !panel.kind, showsEnd)
  const listOwner = hasLists ? chooseNodeWhoseSuccessorsToShow(frame, clicked ?? subject) : undefined
  const isAboutOtherNodes =
    settled || highlights.runChanges || (isOutcome && frame.featuredMessages) || (hasLists && subject !== undefined)
  const cursor = input.isAtEnd ? recording.length : frame.cursor
  const canShowDetails = input.canEdit && input.canInspect && !toggles.table
  const snapshot = cache.keepIfSame(buildRingSnapshot(frame, highlights.focus))
  return {
    ...layout,
    ...highlights,
    focus: settled?.focus ?? (isRepairing ? focusOnRepair(highlights.focus, nodeOfCard) : highlights.focus),
    settled,
    isRepairing,
    frame,
    config,
    toggles,
    clicked,
    listOwner,
    broken,
    isOutcome,
    snapshot,
    panel: panel.kind,
    comparison: settled ? undefined : panel.comparison,
    // The table's comparison of each finger with the key would answer a question about the next hop.
    table: question && panel.table ? { ...panel.table, search: undefined, soughtKey: undefined } : panel.table,
    keysGivenInQuestion: question && (question.subjects.keys ?? []),
    selected: isRepairing ? clicked : (listOwner ?? panel.table?.owner ?? (input.selected as DhtId | undefined)),
    running: isRepairing
      ? nodeOfCard
      : isAboutOtherNodes
        ? undefined
        : (findNodeThatRuns(highlights.stepFocus.lastStep) as DhtId | undefined),
    hasHeadline: keySteps.some(({ step, isDerived }) => step === cursor && !isDerived),
    showsFallbacks: toggles.fallbacks && showsEnd,
    /** Whether notes on the evidence of the outcome may replace the cards. */
    hasNotes: canShowDetails && showsEnd && isAboutOutcome && broken && !hasDots,
    // An outcome's table needs the wider sidebar.
    summaryWidth: canShowDetails && !isOutcome ? layout.summaryWidth : undefined,
    /** Between two key steps, each passing step would show the cards of other nodes, too briefly to read. */
    holdsCards: input.isAnimating && !panel.kind && frame.cursor < (input.keyStep?.step ?? 0),
    isMovable: areRingNodesDrawnAsDots(snapshot.ids.length) && !toggles.table,
    usesCanvas:
      snapshot.ids.length + (toggles.keys ? listStoredRingKeys(snapshot).length : 0) > MAX_NODES_AND_KEYS_IN_SVG,
  }
}

const describeLastStep = memoizeLast(describeStep)

/** The viewport stays the same object while the ring does not change, so that a large ring is not painted again. */
function createRunCache(recording: ChordSceneInput['recording']) {
  let last: RingSnapshot | undefined
  return {
    layOut: memoizeLast(
      (
        box: Size,
        textScale: number,
        config: ChordConfig,
        length: number,
        hasDots: boolean,
        aside: ChordStageContent['aside'],
        panel: ChordStageContent['panel'],
        isAtEnd: boolean,
      ) => {
        const nodes = recording.addressesAt(length) as readonly DhtId[]
        return layOutChordStage(box, textScale, { config, nodes, hasDots, aside, panel, isAtEnd })
      },
    ),
    keepIfSame(snapshot: RingSnapshot) {
      if (last === undefined || !isSameRingSnapshot(last, snapshot)) last = snapshot
      return last
    },
    view: memoizeLast(
      (snapshot: RingSnapshot, ring: SizedRingLayout, camera: Camera, space: FigureSpace, usesCanvas: boolean) =>
        computeRingViewport(snapshot, ring, { ...camera, ...toFigurePoint(space, camera) }, space, usesCanvas),
    ),
  }
}

/** Two runs can be on the page at once, so each has its own cache. */
const runCaches = new WeakMap<object, ReturnType<typeof createRunCache>>()
const getRunCache = (recording: ChordSceneInput['recording']) =>
  getOrCompute(runCaches, recording, () => createRunCache(recording))

/** Returns the kind of mark that the sentence is about, so that its highlight gets that mark's color. */
function findHighlightSubject(
  { interval, measurements }: ChordRingShapes,
  inputs: ChordStageInputs,
): 'key' | 'message' | undefined {
  const { hasHeadline, clicked, focus, fingers } = inputs
  if (hasFingerRuler(measurements) || measurements?.arcs.some(({ tone }) => tone === 'key')) return 'key'
  if (!hasHeadline) return undefined
  if (clicked === undefined && interval?.tone === 'key') return 'key'
  // Amber marks a change. Without one, a headline is about the blue interval or the blue finger.
  const isTest = interval?.tone === 'message' || fingers?.highlight?.tone === 'used'
  return isTest && focus.changes.length === 0 ? 'message' : undefined
}

/** Lays out the ring with its marks, and chooses the cards or the panel beside it. */
export function buildChordScene(input: ChordSceneInput, view: ChordViewState = {}) {
  const { camera = DEFAULT_CAMERA, pointedFingers, shownPaths = 'both', isStatePaneOpen = false } = view
  const { table, snapshot, usesCanvas, ...step } = describeLastStep(
    input,
    isStatePaneOpen,
    view.isMomentShown ?? false,
    view.nodeOfCard,
  )
  const { ring, space, textSpace, isMovable } = step
  const viewport = getRunCache(input.recording).view(
    snapshot,
    ring,
    isMovable ? camera : DEFAULT_CAMERA,
    space,
    usesCanvas,
  )
  const highlight = pointedFingers ? { ...pointedFingers, tone: 'selected' as const } : table?.highlight
  const fingers = table && { table, highlight }
  const hovered = usesCanvas ? view.hovered : undefined
  const inputs = { ...step, fingers, hovered, shownPaths, isMutated: view.isMutated, isTight: space !== textSpace }
  const shapes = step.settled
    ? buildSettledRingShapes(viewport, inputs, step.settled)
    : step.isRepairing
      ? buildRepairShapes(viewport, inputs)
      : buildChordStageShapes(viewport, inputs)
  // A guided screen's chart of hop counts is about the whole ring, so zoom buttons would only distract from it.
  const isOverview = !input.canExplore && step.panel === 'hopCounts' && !viewport.box
  return {
    ...step,
    fingers,
    shapes,
    subject: findHighlightSubject(shapes, inputs),
    hasZoomButtons: input.canInspect && !isOverview,
  }
}
