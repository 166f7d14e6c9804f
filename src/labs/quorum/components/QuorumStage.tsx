import { Suspense, use, useMemo } from 'react'
import { Frame } from '../../../engine/record/frame.ts'
import { propertySuiteOf } from '../../../engine/run/protocol.ts'
import type { QuorumNodeName } from '../../../protocols/quorum/messages.ts'
import { convertMessagesToScreenPixels } from '../../../scene/graphics/messagePlacement.ts'
import { findViolationRanges } from '../../../scene/timeline/violationRanges.ts'
import { isEmbedded } from '../../../store/embedded.ts'

import { currentConclusion, keyStepsOfRun } from '../../../store/player/keySteps.ts'
import { usePlayer, useSteppingMode, useTargetKeyStep } from '../../../store/player/player.ts'
import { lazyComponent } from '../../../ui/lazyComponent.ts'
import { STAGE_PHONE_BREAKPOINT_px } from '../../../ui/stage/fitFigureIntoStage.ts'
import { StageFigure } from '../../../ui/stage/StageFigure.tsx'
import { NodeMenusInStackLayerContext } from '../../../ui/stage/stackLayerContext.ts'
import { useOutcomeMoment } from '../../../ui/stage/useOutcomeMoment.ts'
import { useStage } from '../../../ui/stage/useStage.ts'
import { buildQuorumNodeMenu } from '../actions/nodeActions.ts'
import { QuorumActionBar } from '../actions/QuorumActionBar.tsx'
import { layOutQuorumShapes } from '../layout/quorumShapes.ts'
import { divideQuorumStage, MIN_WIDTH_FOR_ASIDE } from '../layout/stageAreas.ts'
import { layOutQuorumStage } from '../layout/stageLayout.ts'
import { MerkleTrees } from '../merkle/MerkleTrees.tsx'
import { merkleComparisonAt, plannedMerkleComparisonAt } from '../merkle/merkleComparison.ts'
import { consistencyAnomalyAt } from '../model/consistencyAnomaly.ts'
import { displayedOperationsAt } from '../model/displayedOperations.ts'
import { getInitiallyDisplayedKey, quorumParticipantsOf } from '../model/participants.ts'
import { QUORUM_TOGGLES } from '../toggles.ts'
import type { QuorumRun } from '../typedRun.ts'
import { useQuorumRun } from '../typedRun.ts'
import { PartitionDrawingOverlay } from './PartitionGesture.tsx'
import figureStyles from './QuorumFigure.module.css'
import { QuorumFigure } from './QuorumFigure.tsx'
import styles from './QuorumStage.module.css'
import { createReadQuorumDragBehavior, MOVE_READ_QUORUM_MENU_ITEM } from './readQuorumDrag.tsx'

const AckTimeline = lazyComponent(async () => (await import('./AckTimeline.tsx')).AckTimeline)
const QuorumTableView = lazyComponent(async () => (await import('./QuorumTableView.tsx')).QuorumTableView)

/** Shows the replicas of a key, with the write quorum coming from above and the read quorum from below. */
export function QuorumStage() {
  const opened = useQuorumRun()
  return opened && <Stage opened={opened} />
}

/** On a stage that is larger than this, the whole figure is enlarged, by at most `maxZoom`. */
const FULL_SIZE = { width: 1200, height: 580, maxZoom: 1.5 } as const
/** With more nodes, the figure needs the whole width except while two Merkle trees are being compared. */
const MAX_NODES_BESIDE_TREES = 4
/** The height of the captions above and below the Merkle trees. */
const TREES_CAPTION_HEIGHT = 46

function Stage({ opened }: { opened: QuorumRun }) {
  const [frame, moment] = useOutcomeMoment(opened)
  const { scenario } = opened
  const { config } = scenario
  const stage = useStage(QUORUM_TOGGLES)
  // `chosen` is the node that the user has clicked, and only this node gets a double ring. If the user has clicked
  // none, `selected` is the node of the current event.
  const { size, selected, chosen, toggles } = stage
  const { width = 0, height = 0 } = size ?? {}
  const zoom = Math.max(1, stage.zoom, Math.min(FULL_SIZE.maxZoom, width / FULL_SIZE.width, height / FULL_SIZE.height))
  const isKeyStepMode = usePlayer((player) => player.steppingMode === 'keySteps')
  // Written headlines already explain a wrong result, so the figure does not repeat it.
  const hasHeadlines = isKeyStepMode && keyStepsOfRun(opened).every(({ isDerived }) => !isDerived)
  const reservedLength = useFinalExplanationLength(opened)
  // Beside the conclusion and its summary, a phone has no space for a second explanation.
  const isCrowded = width < STAGE_PHONE_BREAKPOINT_px && currentConclusion(opened) !== undefined
  const hasExplanations = reservedLength !== undefined && toggles.captions && !hasHeadlines && !isCrowded
  // The current branch's scenario includes the user's actions.
  const { actions } = opened.tree.branch(opened.branch).scenario

  const shown = useMemo(() => {
    const found = displayedOperationsAt(frame)
    return { ...found, key: found.key ?? getInitiallyDisplayedKey(config, scenario.actions) }
  }, [frame, config, scenario])
  const participants = useMemo(() => {
    const found = quorumParticipantsOf(frame, config, actions, shown.key, toggles.others ? config.nodes : [chosen])
    return { ...found, hasVersions: found.hasVersions || toggles.timestamps }
  }, [frame, config, actions, shown, toggles, chosen])
  const comparison = useMemo(
    () => merkleComparisonAt(frame, selected as QuorumNodeName | undefined, config),
    [frame, config, selected],
  )
  // If possible, the space for the trees or for an explanation is reserved at every step, so that no node moves.
  const reservesTrees =
    (config.antiEntropy_s !== undefined || actions.some((action) => action.do === 'antiEntropy')) &&
    config.nodes.length <= MAX_NODES_BESIDE_TREES &&
    width / zoom >= MIN_WIDTH_FOR_ASIDE
  // Trees that come and go during an animation would move every node twice.
  const isAnimating = useTargetKeyStep() !== undefined
  const hasTrees = toggles.trees && (reservesTrees || (comparison !== undefined && !isAnimating))
  const asideContent = hasTrees ? 'trees' : toggles.latency ? 'timeline' : hasExplanations ? 'explanation' : undefined
  const anomaly =
    hasExplanations && !shown.handoff
      ? consistencyAnomalyAt({ ...opened, frame, cursor: frame.cursor }, shown)
      : undefined
  const textLength = Math.max(reservedLength ?? 0, lengthOf(anomaly))
  const { figure, aside, fontSize } = useMemo(
    () => divideQuorumStage({ width: width / zoom, height: height / zoom }, asideContent, textLength),
    [width, height, zoom, asideContent, textLength],
  )
  const isComparing = toggles.trees && comparison !== undefined
  const shapes = useMemo(() => {
    if (figure.width === 0) return undefined
    const layout = layOutQuorumStage(participants, figure)
    // The last operation plays no part in anti-entropy, in hinted handoff, or in the start of a partition.
    const isOtherTopic = isComparing || frame.last?.kind === 'partition'
    const visible = {
      ...toggles,
      ways: toggles.ways && !isOtherTopic,
      sets: toggles.sets && !isOtherTopic && !shown.handoff,
    }
    return layOutQuorumShapes({ ...config, frame, shown, participants, layout, toggles: visible, selected: chosen })
  }, [frame, shown, participants, figure, chosen, toggles, isComparing, config])
  // The sentence of a single event highlights a changed value, which the figure also draws in amber.
  const isKeyStep = useSteppingMode() === 'keySteps'
  const isAboutQuorum = isKeyStep && shapes?.regions.some(({ kind }) => kind === 'write')
  const isAboutRead = shown.current === 'get' && shown.get?.status === 'pending' && shown.get.answers.length === 0
  const hasJustFailed = isKeyStep && shapes?.cards.some(({ tone, changed }) => tone === 'failed' && changed)
  const messages = useMemo(() => shapes && convertMessagesToScreenPixels(shapes.messages, zoom), [shapes, zoom])

  const ids = frame.addresses

  const trees = hasTrees && (comparison ?? (!anomaly && plannedMerkleComparisonAt(frame, actions, config)))
  const placed = shown.key === undefined ? undefined : participants.replicas
  const drag =
    shapes && placed && config.scheme !== 'leader' && !toggles.table && !use(NodeMenusInStackLayerContext)
      ? createReadQuorumDragBehavior(shown, placed, shapes.layout, zoom)
      : undefined
  return (
    <StageFigure
      stage={stage}
      zoom={zoom}
      figureClass={isKeyStep ? figureStyles.keyStep : ''}
      subject={hasJustFailed ? 'failure' : isAboutQuorum && (isAboutRead ? 'message' : 'key')}
      label={`Quorum system. Storage nodes: ${config.nodes.length}. Clients: ${ids.length - config.nodes.length}.`}
      ids={ids}
      moment={moment}
      menuTitle={String}
      menuOf={(id) => [
        ...buildQuorumNodeMenu(id as QuorumNodeName, opened.frame, config),
        ...(drag && id === shown.get?.client ? [MOVE_READ_QUORUM_MENU_ITEM] : []),
      ]}
      getDragBehavior={(thing) => ('grip' in thing ? drag : undefined)}
      staticShapes={
        shapes && <QuorumFigure shapes={shapes} zoom={zoom} isReadQuorumDraggable={drag !== undefined && !isEmbedded} />
      }
      messages={messages}
      tableView={
        <Suspense>
          <QuorumTableView frame={frame} shown={shown} config={config} placed={placed} comparison={comparison} />
        </Suspense>
      }
      actions={<QuorumActionBar />}
    >
      {shapes && aside && !toggles.table && (
        <div
          className={styles.aside}
          style={{
            left: aside.x,
            top: aside.y,
            width: aside.width,
            height: aside.height,
            zoom,
            fontSize,
          }}
        >
          {trees ? (
            <MerkleTrees shown={trees} width={aside.width} height={aside.height - TREES_CAPTION_HEIGHT} />
          ) : toggles.latency ? (
            <Suspense>
              {shown.put && <AckTimeline frame={frame} id={(shown.get ?? shown.put).id} showsWait={toggles.results} />}
            </Suspense>
          ) : (
            anomaly && (
              <p data-trouble={anomaly.kind}>
                <b>{anomaly.label}:</b> {anomaly.why}
              </p>
            )
          )}
        </div>
      )}
      {shapes && !toggles.table && <PartitionDrawingOverlay layout={shapes.layout} zoom={zoom} frame={frame} />}
    </StageFigure>
  )
}

const lengthOf = (anomaly: ReturnType<typeof consistencyAnomalyAt>): number =>
  anomaly ? anomaly.label.length + anomaly.why.length : 0

/** Returns the length of the explanation at the run's last step, or undefined if no step violates an invariant. */
function useFinalExplanationLength({
  recording,
  length,
  protocol,
  scenario: { config },
}: QuorumRun): number | undefined {
  return useMemo(() => {
    const { properties } = propertySuiteOf(protocol, { config })
    if (findViolationRanges(recording, properties, { first: 0, last: length }, config).length === 0) return undefined
    const frame = new Frame(recording, length)
    return lengthOf(consistencyAnomalyAt({ frame, recording, cursor: length }, displayedOperationsAt(frame)))
  }, [recording, length, protocol, config])
}
