import { isNodeUp } from '../../../engine/kernel/world.ts'
import { analyzeChordRing } from '../../../protocols/chord/checks/ringSurvey.ts'
import type { ChordConfig } from '../../../protocols/chord/config.ts'
import { type ChordMessage, formatChordMessageLabel } from '../../../protocols/chord/messages.ts'
import { type DhtId, findKeyOwner } from '../../../protocols/dht/identifiers.ts'
import { liveDhtNodes } from '../../../protocols/dht/liveNodes.ts'
import type { DisplayedStepDetails } from '../../../scene/frameFocus.ts'
import { distance } from '../../../scene/graphics/geometry.ts'
import { areRingNodesDrawnAsDots } from '../../dht/ring/ringNodes.ts'
import { RING_MESSAGE_CURVATURES, ringMessageCurve } from '../../dht/ring/ringPointers.ts'
import { getFirstFingerNumber } from '../model/fingerRows.ts'
import type { FingerTableWithHighlight } from '../model/fingerTable.ts'
import { fingerRangesOverlap } from '../model/fingerTable.ts'
import type { SameKeyLookupPair, VisibleLookupPaths } from '../model/lookupComparison.ts'
import { findLookupDistances, findOpeningRequest } from '../model/lookupDistances.ts'
import type { RecentPointerChanges } from '../model/pointerChanges.ts'
import type { ChordStageToggleValues } from '../model/ringToggles.ts'
import {
  findIntervalTestedInStep,
  findUnavailableKeyRange,
  getKeyRangeInterval,
  type ShadedInterval,
} from '../model/stepInterval.ts'
import type { ChordFrame } from '../typedRun.ts'
import { createSuccessorArrowBuilder, withFallbackArrows, withFirstLiveSuccessorArrows } from './bestSuccessors.ts'
import type { FingerArrow } from './fingerArrows.ts'
import type { RingKeyShape } from './keyShapes.ts'
import type { CompletedHopArrow } from './messageShapes.ts'
import { createRingNodeRadiusGetter } from './nodeShapes.ts'
import type { RingPointerArrow } from './pointerArrows.ts'
import { layOutKeysBesideNodes } from './replicaShapes.ts'
import { layOutRingCaptions } from './ringCaptions.ts'
import { layOutDistanceArcs, layOutFingerStarts, layOutHalvingArcs } from './ringMeasurements.ts'
import { type ChordRingShapes, layOutChordRing, withComparedLookupPaths } from './ringShapes.ts'
import type { RingViewport } from './ringViewport.ts'

/** The inputs that determine which shapes the Chord stage draws. */
export interface ChordStageInputs {
  readonly frame: ChordFrame
  readonly config: ChordConfig
  /** Whether the user has changed the pseudocode. */
  readonly isMutated?: boolean | undefined
  readonly focus: DisplayedStepDetails
  readonly toggles: ChordStageToggleValues
  readonly selected: DhtId | undefined
  readonly hovered: DhtId | undefined
  readonly comparison: SameKeyLookupPair | undefined
  readonly shownPaths: VisibleLookupPaths
  /** Whether the nodes form no ring, or more than one. */
  readonly broken: boolean
  /** Whether to draw how the successor lists bypass the crashed nodes. */
  readonly showsFallbacks?: boolean
  /** At the end of a run, its changes. `focus` then holds these changes instead of the changes of one step. */
  readonly runChanges: RecentPointerChanges | undefined
  /** The finger table beside the ring, if there is one. */
  readonly fingers: FingerTableWithHighlight | undefined
  /** Whether the sentence is a key step's headline, which does not describe every message that the step sends. */
  readonly hasHeadline: boolean
  /** Whether the sentence is the conclusion of the run. */
  readonly isOutcome?: boolean
  /** Whether the ring fills a small box, in which larger keys beside it would be cut off. */
  readonly isTight?: boolean
  /** During a question, the keys that it gives. The position of any other sought key would show the key's owner. */
  readonly keysGivenInQuestion?: readonly string[] | undefined
  /** The node that the user has clicked. */
  readonly clicked: DhtId | undefined
}

/** Around a smaller ring, there is no space for arcs. */
const MIN_RADIUS_FOR_MEASUREMENTS = 113
/** These messages change nothing that the ring shows, so one toggle hides them. */
const BOOKKEEPING_KINDS: readonly ChordMessage['kind'][] = ['ack', 'release']
const LIT_FINGER_TONES: readonly FingerArrow['tone'][] = ['new', 'test', 'selected']

/** Chooses the marks that explain the current step, lays them out and labels them. */
export function buildChordStageShapes(viewport: RingViewport, inputs: ChordStageInputs): ChordRingShapes {
  const { frame, config, focus, toggles, broken, runChanges, fingers, clicked } = inputs
  // While the first lookup searches a finger table, it has nothing to be compared with, so it is drawn like any lookup.
  // So is a repeated lookup, because the table takes the place of the panel that tells the two paths apart.
  const [, second] = inputs.comparison?.lookups ?? []
  const comparison = (second ? fingers && second.repeatNote : fingers?.table.search) ? undefined : inputs.comparison
  const { layout } = viewport
  const { mode, replicas } = config
  const isPointingAtRow = fingers?.highlight?.tone === 'selected'
  const distances = findLookupDistances(frame, layout.size)
  const interval = toggles.interval ? chooseShadedInterval(inputs) : undefined
  const isAtStart = frame.last === undefined
  const isAboutFingers =
    toggles.receiver || Boolean(fingers?.table.search ?? fingers?.highlight ?? (isAtStart || !(interval ?? distances)))
  const shown = {
    ...toggles,
    // Compared lookups have their own numbered paths, so hide the plain arrows of the "Lookup path" toggle.
    // A headline that sums up the repairs of a run is not about its last request.
    route: toggles.route && comparison === undefined && !(inputs.hasHeadline && runChanges),
    pointers: toggles.pointers || broken,
    fingers: fingers !== undefined && (isAboutFingers || clicked !== undefined),
    lists: toggles.lists === true && !(interval ?? distances) && !areRingNodesDrawnAsDots(viewport.snapshot.ids.length),
  }
  let shapes = layOutChordRing(frame, focus, layout, inputs.selected, shown, viewport, inputs.hovered, interval)

  // A headline about a new finger or successor says nothing about the next request, which would cover the new arrow.
  const hidesNextRequest = inputs.hasHeadline && shapes.fingers.some(({ tone }) => tone === 'new')
  const messages = shapes.messages.filter(
    ({ sentNow, isFeatured, kind }) =>
      toggles.messages &&
      !(toggles.acks === false && BOOKKEEPING_KINDS.includes(kind)) &&
      (isFeatured || !(sentNow && hidesNextRequest)),
  )
  const isLookup = (distances !== undefined && !isAtStart) || shapes.route.length > 0
  // Unchanged pointers would cross the finger arrows and the arcs around the ring.
  const hidesUnchanged = fingers !== undefined && !shown.pointers && (isAboutFingers || distances !== undefined)
  // When a node asks for its successor's predecessor, its own predecessor arrow would look like the answer.
  const isAsking = frame.inFlight.some(
    ({ from, message }) => from === frame.last?.node && (message as ChordMessage).kind === 'askPredecessor',
  )
  const isPointerShown = ({ kind, tone, from, to }: RingPointerArrow) => {
    // The arrows of a successor list include the successor.
    if (shown.lists && !shown.pointers) return kind === 'predecessor' && tone === 'new' && runChanges === undefined
    if (tone === 'new' || tone === 'old') return tone === 'new' || runChanges === undefined
    if (hidesUnchanged) return false
    // The predecessor of whichever node ran last says nothing about a lost message or a broken ring.
    if (kind === 'predecessor' && inputs.isOutcome && (broken || frame.featuredMessages) && tone !== 'wrong')
      return toggles.predecessors || from === clicked
    // Before the first step, only the successor of the node that acts first says what will happen.
    if (isAtStart && from !== clicked) return kind === 'successor' ? shown.pointers || !interval : toggles.predecessors
    // Without a last step, the focus describes a headline, which is about other pointers.
    const isDistracting = isAsking || interval?.to === frame.state(from)?.successor || focus.lastStep === undefined
    if (kind === 'predecessor') return !isLookup && (!isDistracting || toggles.predecessors || from === clicked)
    const isAboutTarget = from === to || to === interval?.to || focus.nodes.includes(to)
    return shown.pointers || tone === 'wrong' || from === clicked || isAboutTarget
  }
  const keys = shapes.keys.map(
    (shape): RingKeyShape =>
      shape.tone === 'faint' && runChanges?.receivedKeys.has(shape.key) ? { ...shape, tone: 'plain' } : shape,
  )
  shapes = {
    ...shapes,
    pointers: toggles.neighbors || shown.pointers ? shapes.pointers.filter(isPointerShown) : [],
    fingers: fingers ? highlightFingers(shapes, fingers, isLookup && !toggles.receiver) : shapes.fingers,
    keys: keys.filter(({ key, at, tone }) => {
      if (tone === 'target' && inputs.keysGivenInQuestion?.includes(String(key)) === false) return false
      // Idle keys would disturb the patterns that tell the machines apart, and they play no part in a search of fingers.
      if (toggles.stores || ((layout.lettered || (fingers && distances)) && tone === 'faint')) return false
      if (tone === 'identifier' && (hidesNextRequest || !toggles.messages || runChanges)) return false
      // A key that was moved off the ring to clear a node would collide with that node's replicas, or with the arcs.
      return distance(at, layout.centre) < layout.radius + 1 || (replicas === 1 && !(fingers && tone === 'faint'))
    }),
    messages: messages.map((message) =>
      fingers?.highlight?.tone === 'used' &&
      fingers.table.owner === message.from &&
      fingers.table.rows[fingers.highlight.first]?.after === message.to
        ? { ...message, reason: `finger ${fingers.highlight.last + getFirstFingerNumber(frame)}` }
        : message,
    ),
    replicaScale: toggles.stores && !inputs.isTight ? 1.25 : 1,
    replicas: [],
  }
  if (toggles.keys && (replicas > 1 || toggles.stores))
    shapes = { ...shapes, replicas: layOutKeysBesideNodes(frame, focus, shapes, toggles.stores) }
  const isNamedByMark = (id: DhtId) =>
    id === interval?.to ||
    shapes.fingers.some(({ to, tone }) => to === id && (shown.lists || LIT_FINGER_TONES.includes(tone)))
  // The sender of a hidden message would look like the target of a finger.
  const hidesSender = shown.fingers && !toggles.messages
  shapes = {
    ...shapes,
    nodes: shapes.nodes.map((node) => ({ ...node, active: isNamedByMark(node.id) || (node.active && !hidesSender) })),
  }
  if (comparison) shapes = withComparedLookupPaths(shapes, comparison, mode, inputs.shownPaths)
  else if (broken) shapes = withFirstLiveSuccessorArrows(shapes, frame)
  else if (inputs.showsFallbacks) shapes = withFallbackArrows(shapes, frame)
  if (toggles.outdated)
    shapes = { ...shapes, pointers: shapes.pointers.map((arrow) => ({ ...arrow, tone: 'background' })) }
  if (toggles.outdated || (inputs.isMutated && !comparison && frame.next === undefined))
    shapes = withWrongSuccessorArrows(shapes, frame)
  if (!toggles.neighbors) shapes = { ...shapes, pointers: shapes.pointers.filter(({ tone }) => tone !== 'old') }

  const hasOtherSubject = runChanges || shown.fingers || shown.lists || toggles.predecessors
  if (shown.route && toggles.messages && !hasOtherSubject && shapes.route.length === 0)
    shapes = { ...shapes, route: layOutArrivedMessage(shapes, focus) }

  if (fingers && isSpaceAroundRingFree(shapes)) {
    if (distances && !isPointingAtRow) {
      if (toggles.halving) shapes = { ...shapes, measurements: layOutHalvingArcs(fingers.table, layout) }
      else if (toggles.distances) shapes = { ...shapes, measurements: layOutDistanceArcs(distances, layout) }
    } else if (toggles.starts && isAboutFingers) {
      shapes = { ...shapes, measurements: layOutFingerStarts(fingers.table, fingers.highlight, layout) }
    }
  }
  return { ...shapes, captions: layOutRingCaptions(shapes, runChanges) }
}

/**
 * Returns the interval of the row that the user points at, the tested interval, or a key range: that of a crashed
 * node, that of the clicked node, or that of the node whose key the run will read first.
 */
function chooseShadedInterval({
  frame,
  toggles,
  fingers,
  clicked,
  runChanges,
  isOutcome,
  keysGivenInQuestion,
}: ChordStageInputs): ShadedInterval | undefined {
  if (fingers?.highlight?.tone === 'selected') {
    const { table, highlight } = fingers
    const [from, to] = [table.rows[highlight.first]?.start, table.rows[highlight.last]?.end] as [DhtId, DhtId]
    return { from, to, notation: `[${from}, ${to})`, includedEnd: 'from', heading: 'finger interval', tone: 'strong' }
  }
  const unavailable = isOutcome && !fingers && findUnavailableKeyRange(frame)
  // A node that the user has crashed from its menu is still selected.
  if (unavailable && (clicked ?? unavailable.to) === unavailable.to) return unavailable
  const tested = runChanges ? undefined : findIntervalTestedInStep(frame.last, frame.recording)
  if (tested || fingers || toggles.lists) return tested
  const opening = keysGivenInQuestion ? undefined : findOpeningRequest(frame)
  const owner = clicked ?? (opening?.do === 'get' ? findKeyOwner(opening.key, liveDhtNodes(frame)) : undefined)
  if (owner === undefined || !isNodeUp(frame, owner)) return undefined
  return getKeyRangeInterval(owner, frame.state(owner)?.predecessor)
}

/** Gives the finger of the highlighted row its color. During a lookup, dims the other fingers. */
function highlightFingers(
  { fingers, messages }: ChordRingShapes,
  { table, highlight }: NonNullable<ChordStageInputs['fingers']>,
  isLookup: boolean,
): FingerArrow[] {
  return fingers.flatMap((finger): FingerArrow[] => {
    const result = finger.range && table.search?.results.get(finger.range.last)
    if (result === 'dead') return [{ ...finger, tone: 'wrong' }]
    const isPastKey = finger.to !== table.search?.key && result === 'no'
    if (!(highlight && finger.range && fingerRangesOverlap(finger.range, highlight)))
      return [isLookup && finger.tone === 'plain' ? { ...finger, isPastKey, tone: 'faint' } : finger]
    if (highlight.tone === 'changed') return [finger]
    // The message that follows a finger is the finger's arrow, so a second arrow would only hide it.
    const isFollowed = messages.some(({ from, to }) => from === finger.from && to === finger.to)
    return highlight.tone === 'used' && isFollowed
      ? []
      : [{ ...finger, tone: highlight.tone === 'used' ? 'test' : 'selected' }]
  })
}

/** Keeps the path of the message that the step has received, unless other arrows fill the inside of the ring. */
function layOutArrivedMessage(
  { viewport: { layout, box }, nodes, messages, pointers }: ChordRingShapes,
  { lastStep }: DisplayedStepDetails,
): CompletedHopArrow[] {
  const isInsideFree =
    messages.length === 0 && !pointers.some(({ kind, tone }) => kind === 'predecessor' && tone === 'new')
  if (lastStep?.kind !== 'message' || !isInsideFree || box) return []
  const [from, to] = [lastStep.from as DhtId, lastStep.node as DhtId]
  const message = lastStep.input as ChordMessage
  if (BOOKKEEPING_KINDS.includes(message.kind)) return []
  const label = formatChordMessageLabel(message)
  const radiusOf = createRingNodeRadiusGetter(nodes)
  const curve = ringMessageCurve(layout, from, to, radiusOf(from), radiusOf(to), RING_MESSAGE_CURVATURES[0])
  return [{ name: `arrived ${from} ${to}`, curve, hop: undefined, isScallop: false, isCramped: false, label }]
}

export function isSpaceAroundRingFree({
  viewport,
  nodes,
  pointers,
  paths = [],
  replicas = [],
}: ChordRingShapes): boolean {
  return (
    viewport.layout.radius >= MIN_RADIUS_FOR_MEASUREMENTS &&
    !areRingNodesDrawnAsDots(viewport.snapshot.ids.length) &&
    nodes.every(({ hasLabelInside }) => hasLabelInside) &&
    replicas.length === 0 &&
    // A changed pointer needs the color that a ruler would take for its jumps.
    pointers.every(({ kind, tone }) => kind !== 'successor' && tone !== 'new') &&
    paths.every(({ side }) => side === 'inside')
  )
}

/**
 * Highlights the successor pointers that are wrong, because they are outdated or because the user has changed the
 * pseudocode. Beside each wrong pointer, a dotted arrow shows the correct successor.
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
