import { Frame } from '../../engine/record/frame.ts'
import type { Recording } from '../../engine/record/recording.ts'
import { propertySuiteOf } from '../../engine/run/protocol.ts'
import type { AnyProtocol } from '../../narration/story/labStory.ts'
import type { QuorumAction, QuorumConfig } from '../../protocols/quorum/config.ts'
import type { QuorumNodeName } from '../../protocols/quorum/messages.ts'
import { createFigureSpace, isNarrowBox } from '../../scene/graphics/figureSpace.ts'
import { memoizeLast } from '../../scene/memoizeLast.ts'
import type { SceneInput } from '../../scene/sceneInput.ts'
import { findViolationRanges } from '../../scene/timeline/violationRanges.ts'
import { layOutQuorumShapes, type QuorumShapes } from './layout/quorumShapes.ts'
import { divideQuorumStage, MIN_WIDTH_FOR_ASIDE } from './layout/stageAreas.ts'
import { layOutQuorumStage } from './layout/stageLayout.ts'
import { merkleComparisonAt, plannedMerkleComparisonAt } from './merkle/merkleComparison.ts'
import { consistencyAnomalyAt } from './model/consistencyAnomaly.ts'
import { type DisplayedPutAndGet, displayedOperationsAt } from './model/displayedOperations.ts'
import { getInitiallyDisplayedKey, quorumParticipantsOf } from './model/participants.ts'
import type { QuorumToggles } from './toggles.ts'

type QuorumSceneInput = SceneInput<unknown, QuorumConfig, keyof QuorumToggles, QuorumAction> & {
  readonly hasBeliefCard?: boolean
}

export type QuorumScene = ReturnType<typeof buildQuorumScene>

/** In a box that is larger than this, the whole figure is enlarged, by at most `maxZoom`. */
const FULL_SIZE = { width: 1200, height: 580, maxZoom: 1.5 } as const
/** A hidden box has no width, which would give the shapes negative sizes. */
const MIN_WIDTH = 100
/** With more nodes, the figure needs the whole width except while two Merkle trees are being compared. */
const MAX_NODES_BESIDE_TREES = 4

const lengthOf = (anomaly: ReturnType<typeof consistencyAnomalyAt>): number =>
  anomaly ? anomaly.label.length + anomaly.why.length : 0

/** Returns the length of the explanation at the run's last step, or undefined if no step violates an invariant. */
const measureFinalExplanation = memoizeLast(
  (protocol: AnyProtocol, recording: Recording, last: number, config: QuorumConfig) => {
    const { properties } = propertySuiteOf(protocol, { config })
    if (findViolationRanges(recording, properties, { first: 0, last }, config).length === 0) return undefined
    const frame = new Frame(recording, last)
    return lengthOf(consistencyAnomalyAt(recording, frame, displayedOperationsAt(frame)))
  },
)

const findOperationsToShow = memoizeLast((frame: Frame, config: QuorumConfig, actions: readonly QuorumAction[]) => {
  const found = displayedOperationsAt(frame)
  return { ...found, key: found.key ?? getInitiallyDisplayedKey(config, actions) }
})

/** Keeps the shapes of a frame when only the player's state changes, as at the end of an animation. */
const layOutFrame = memoizeLast(
  (
    frame: Frame,
    config: QuorumConfig,
    actions: readonly QuorumAction[],
    toggles: QuorumToggles,
    chosen: QuorumSceneInput['chosen'],
    isComparing: boolean,
    width: number,
    height: number,
  ) => {
    const shown = findOperationsToShow(frame, config, actions)
    const found = quorumParticipantsOf(frame, config, actions, shown.key, toggles.others ? config.nodes : [chosen])
    const participants = { ...found, hasVersions: found.hasVersions || toggles.timestamps }
    const layout = layOutQuorumStage(participants, { width: Math.max(MIN_WIDTH, width), height })
    // The last operation plays no part in anti-entropy, in hinted handoff, or in the start of a partition.
    const isOtherTopic = isComparing || frame.last?.kind === 'partition'
    const visible = {
      ...toggles,
      ways: toggles.ways && !isOtherTopic,
      sets: toggles.sets && !isOtherTopic && !shown.handoff,
    }
    return {
      ...layOutQuorumShapes({ ...config, frame, shown, participants, layout, toggles: visible, selected: chosen }),
      replicasOfKey: shown.key === undefined ? undefined : participants.replicas,
    }
  },
)

/** Lays out the replicas of a key between its writers and readers, and an aside such as two Merkle trees. */
export function buildQuorumScene(input: QuorumSceneInput) {
  const { frame, recording, config, actions, box, toggles, keySteps, chosen, selected } = input
  const fit = Math.min(FULL_SIZE.maxZoom, box.width / FULL_SIZE.width, box.height / FULL_SIZE.height)
  const space = createFigureSpace(box, Math.max(1, input.textScale, fit))
  const shown = findOperationsToShow(frame, config, actions)

  // If possible, the space for an explanation or for the trees is reserved at every step, so that no node moves.
  const reservedLength = input.protocol && measureFinalExplanation(input.protocol, recording, recording.length, config)
  // Written key steps and the belief card already explain a wrong result. A narrow box has no space to repeat an outcome.
  const isExplained =
    input.hasBeliefCard || keySteps?.every(({ isDerived }) => !isDerived) || (input.isOutcome && isNarrowBox(box))
  const hasExplanations = reservedLength !== undefined && toggles.captions && !isExplained
  const anomaly = hasExplanations && !shown.handoff ? consistencyAnomalyAt(recording, frame, shown) : undefined

  const comparison = merkleComparisonAt(frame, selected as QuorumNodeName | undefined, config)
  const isComparing = toggles.trees && comparison !== undefined
  const reservesTrees =
    (config.antiEntropy_s !== undefined || actions.some((action) => action.do === 'antiEntropy')) &&
    config.nodes.length <= MAX_NODES_BESIDE_TREES &&
    space.width >= MIN_WIDTH_FOR_ASIDE
  // Trees that come and go during an animation would move every node twice.
  const hasTrees = (toggles.trees && reservesTrees) || (isComparing && !input.isAnimating)
  const trees = hasTrees && (comparison ?? (!anomaly && plannedMerkleComparisonAt(frame, actions, config)))

  const content = hasTrees ? 'trees' : toggles.latency ? 'timeline' : hasExplanations ? 'explanation' : undefined
  const textLength = Math.max(reservedLength ?? 0, lengthOf(anomaly))
  const { figure, aside, fontSize } = divideQuorumStage(space, content, textLength)
  const shapes = layOutFrame(frame, config, actions, toggles, chosen, isComparing, figure.width, figure.height)
  return {
    space,
    shown,
    comparison,
    shapes,
    messages: shapes.messages,
    aside: aside && {
      rect: aside,
      fontSize,
      trees,
      timedOperation: toggles.latency && shown.put ? (shown.get ?? shown.put).id : undefined,
      anomaly: toggles.latency ? undefined : anomaly,
    },
    // The sentence of a single event highlights a changed value, which the figure also draws in amber.
    highlight: keySteps && chooseHighlight(shapes, shown),
    canMoveReadQuorum: input.canEdit && config.scheme !== 'leader',
  }
}

/** Returns the kind of mark that a key step is about. */
function chooseHighlight(
  { cards, regions }: QuorumShapes,
  { current, get }: DisplayedPutAndGet,
): 'failure' | 'message' | 'key' | undefined {
  if (cards.some(({ tone, changed }) => tone === 'failed' && changed)) return 'failure'
  if (!regions.some(({ kind }) => kind === 'write')) return undefined
  return current === 'get' && get?.status === 'pending' && get.answers.length === 0 ? 'message' : 'key'
}
