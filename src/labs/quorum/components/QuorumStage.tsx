import { use, useMemo } from 'react'
import { propertySuiteOf } from '../../../engine/run/protocol.ts'
import type { QuorumNodeName } from '../../../protocols/quorum/messages.ts'
import { getDisplayedStepDetails } from '../../../scene/frameFocus.ts'
import { estimateTextWidth, truncateLabel } from '../../../scene/graphics/fitText.ts'
import { findViolationRanges } from '../../../scene/timeline/violationRanges.ts'
import { ComparedRunLetterContext } from '../../../store/compareSide.ts'
import { isEmbedded } from '../../../store/embedded.ts'
import { currentKeyStepHeadline } from '../../../store/player/keySteps.ts'
import { usePlayer } from '../../../store/player/player.ts'
import type { ElementSize } from '../../../ui/hooks/useElementSize.ts'
import { useMediaQuery } from '../../../ui/hooks/useMediaQuery.ts'
import { STAGE_PHONE_BREAKPOINT_px } from '../../../ui/stage/fitFigureIntoStage.ts'
import { StageFigure } from '../../../ui/stage/StageFigure.tsx'
import { NodeMenusInStackLayerContext } from '../../../ui/stage/stackLayerContext.ts'
import { useStage } from '../../../ui/stage/useStage.ts'
import { buildQuorumNodeMenu } from '../actions/nodeActions.ts'
import { QuorumActionBar } from '../actions/QuorumActionBar.tsx'
import { layOutQuorumForPresenterMode, merkleTreesSizeInPresenterMode } from '../layout/presenterLayout.ts'
import { layOutQuorumShapes } from '../layout/quorumShapes.ts'
import { layOutQuorumStage, type QuorumStageLayout, SHORT_SCREEN_MEDIA_QUERY } from '../layout/stageLayout.ts'
import { MerkleTrees } from '../merkle/MerkleTrees.tsx'
import { merkleComparisonAt } from '../merkle/merkleComparison.ts'
import { positionMerkleTrees } from '../merkle/treesPosition.ts'
import { consistencyAnomalyAt } from '../model/consistencyAnomaly.ts'
import { displayedOperationsAt } from '../model/displayedOperations.ts'
import { getInitiallyDisplayedKey, quorumParticipantsOf } from '../model/participants.ts'
import { QuorumCodePane } from '../panes/QuorumCodePane.tsx'
import { QUORUM_TOGGLES } from '../toggles.ts'
import type { QuorumRun } from '../typedRun.ts'
import { useQuorumRun } from '../typedRun.ts'
import { PartitionDrawingOverlay } from './PartitionGesture.tsx'
import { QuorumFigure } from './QuorumFigure.tsx'
import styles from './QuorumStage.module.css'
import { QuorumTableView } from './QuorumTableView.tsx'
import { QuorumRepliesTable } from './RepliesTable.tsx'
import { createReadQuorumDragBehavior, MOVE_READ_QUORUM_MENU_ITEM } from './readQuorumDrag.tsx'

/** Shows the replicas of a key with the clients above and below them, and the code and replies at the bottom. */
export function QuorumStage() {
  const opened = useQuorumRun()
  return opened && <Stage opened={opened} />
}

function Stage({ opened }: { opened: QuorumRun }) {
  const { frame, scenario, recording, length, protocol } = opened
  const { config } = scenario
  const stage = useStage(QUORUM_TOGGLES)
  // `chosen` is the node that the user has clicked, and only this node gets a double ring. If the user has clicked
  // none, `selected` is the node of the current event.
  const { size, zoom, presenting, selected, chosen, toggles } = stage
  const isKeyStepMode = usePlayer((player) => player.steppingMode === 'keySteps')
  const asTabs = useMediaQuery(TABBED_SIDEBAR_QUERY)
  const isLow = useMediaQuery(SHORT_SCREEN_MEDIA_QUERY)

  const shown = useMemo(() => {
    const found = displayedOperationsAt(frame)
    return { ...found, key: found.key ?? getInitiallyDisplayedKey(config, scenario.actions) }
  }, [frame, config, scenario])
  const participants = useMemo(
    () => quorumParticipantsOf(frame, config, scenario.actions, shown.key),
    [frame, config, shown, scenario],
  )
  // Whether any step of the run violates an invariant. This is recomputed only when the recording grows.
  const hasViolation = useMemo(
    () =>
      findViolationRanges(
        recording,
        propertySuiteOf(protocol, { config }).properties,
        { first: 0, last: length },
        config,
      ).length > 0,
    [recording, length, protocol, config],
  )
  // Look for partitions and anti-entropy in the current branch's scenario, because it includes the user's actions.
  const branch = opened.tree.branch(opened.branch).scenario
  const hasAction = (action: string) => branch.actions.some((candidate) => candidate.do === action)
  const hasPartition = hasAction('partition')
  const hasAntiEntropy = hasAction('antiEntropy') || config.antiEntropy_s !== undefined
  const presenterLayout = useMemo(
    () => (presenting && size ? layOutQuorumForPresenterMode(participants, size, zoom, hasAntiEntropy) : undefined),
    [presenting, participants, size, zoom, hasAntiEntropy],
  )
  // Whether the figure takes the full height. When two runs are compared side by side, the table of replies is hidden
  // and the figure uses its space.
  const fills = use(ComparedRunLetterContext) !== undefined && !hasAntiEntropy
  const heightAboveFooter = size ? figureHeight(size, zoom, presenting, asTabs) : 0
  const drawnHeight = size && fills ? size.height - 8 : heightAboveFooter
  // The height reserved for the explanation of a wrong result. If any step of the run violates an invariant, the space
  // is reserved at every step, so that the figure does not move when the explanation appears.
  const strip = hasViolation && size && !isLow && !presenterLayout ? stripHeight(size) : 0
  const comparison = useMemo(
    () => merkleComparisonAt(frame, selected as QuorumNodeName | undefined, config),
    [frame, config, selected],
  )
  const trees =
    comparison && size && !presenterLayout
      ? positionMerkleTrees(size, size.height - heightAboveFooter, { zoom, presenting, asTabs })
      : undefined
  const hasTrees = trees !== undefined || (presenterLayout?.trees === true && comparison !== undefined)
  const { width, height } = presenterLayout?.figure ?? {
    width: size?.width,
    height: drawnHeight - (trees?.over ?? strip),
  }
  const shapes = useMemo(() => {
    if (width === undefined) return undefined
    const layout = layOutQuorumStage(participants, width, height, zoom, presenting)
    const focus = getDisplayedStepDetails(frame)
    return layOutQuorumShapes(
      { ...config, frame, focus, shown, cast: participants, layout, selected: chosen, labelled: hasPartition },
      hasTrees ? { sets: false, ways: false } : toggles,
    )
  }, [frame, shown, participants, width, height, zoom, presenting, chosen, toggles, hasTrees, config, hasPartition])

  const ids = frame.addresses
  const hasCorner = !participants.isPartitioned && shapes && size && isCornerFree(shapes.layout, size, shown.key)
  const hasFreeCorners = participants.top.length <= 1 && participants.sides.length === 0 && trees === undefined
  const hasStrip = strip > 0 && trees === undefined
  const hasReason = presenterLayout
    ? !hasTrees
    : (hasFreeCorners && !isLow && size && size.width >= MIN_SIDE_EXPLANATION_WIDTH) || hasStrip
  // In presenter mode, a key step's headline already explains the wrong result, so the figure does not repeat it.
  const isExplainedByHeadline = presenting && isKeyStepMode && currentKeyStepHeadline(opened) !== undefined
  const anomaly = hasReason && !isExplainedByHeadline ? consistencyAnomalyAt(opened, shown) : undefined
  const placed = shown.key === undefined ? undefined : participants.replicas
  const subject = shown.key !== undefined && (hasCorner || presenterLayout) && !toggles.table && (
    <p className={styles.subject}>
      Replicas of <b title={shown.key}>{truncateLabel(shown.key, MAX_KEY_LENGTH)}</b>
    </p>
  )
  const reason = anomaly && !toggles.table && (
    <p
      className={hasStrip ? styles.strip : styles.problem}
      style={hasStrip ? { top: drawnHeight - strip } : undefined}
      data-trouble={anomaly.kind}
    >
      <b>{anomaly.label}:</b> {anomaly.why}
    </p>
  )
  const drag =
    shapes && placed && config.scheme !== 'leader' && !toggles.table && !use(NodeMenusInStackLayerContext)
      ? createReadQuorumDragBehavior(shown, placed, shapes.layout)
      : undefined
  const answers = (
    <div className={styles.answers}>
      <QuorumRepliesTable frame={frame} shown={shown} replicas={presenterLayout && participants.replicas} />
    </div>
  )
  return (
    <StageFigure
      stage={stage}
      label={`Quorum system. Storage nodes: ${config.nodes.length}. Clients: ${ids.length - config.nodes.length}.`}
      ids={ids}
      menuTitle={String}
      menuOf={(id) => [
        ...buildQuorumNodeMenu(id as QuorumNodeName, frame, config),
        ...(drag && id === shown.get?.client ? [MOVE_READ_QUORUM_MENU_ITEM] : []),
      ]}
      getDragBehavior={(thing) => ('grip' in thing ? drag : undefined)}
      staticShapes={shapes && <QuorumFigure marks={shapes} zoom={zoom} hasGrips={drag !== undefined && !isEmbedded} />}
      messages={shapes?.messages}
      tableView={
        <QuorumTableView frame={frame} shown={shown} config={config} placed={placed} comparison={comparison} />
      }
      actions={<QuorumActionBar />}
    >
      {presenterLayout && size ? (
        <div
          className={styles.notes}
          data-notes={presenterLayout.notes}
          style={presenterLayout.notes === 'beside' ? { left: width } : { top: height }}
        >
          {subject}
          {hasTrees && comparison ? (
            <MerkleTrees
              shown={comparison}
              zoom={zoom}
              {...merkleTreesSizeInPresenterMode(presenterLayout, size, zoom)}
            />
          ) : (
            answers
          )}
          {reason}
        </div>
      ) : (
        <>
          {subject}
          {reason}
        </>
      )}
      {!presenting && (
        <div className={styles.code}>
          <QuorumCodePane />
        </div>
      )}
      {!presenterLayout && !fills && trees === undefined && answers}
      {trees && comparison && !toggles.table && (
        <div className={styles.comparison} style={{ left: trees.left, bottom: trees.bottom }}>
          <MerkleTrees shown={comparison} zoom={zoom} {...trees} />
        </div>
      )}
      {shapes && !toggles.table && <PartitionDrawingOverlay layout={shapes.layout} frame={frame} />}
    </StageFigure>
  )
}

/** The maximum number of characters of the key in the stage's caption. */
const MAX_KEY_LENGTH = 10
/** Matches screens on which the sidebar becomes tabs below the stage. The code is then one of the tabs. */
const TABBED_SIDEBAR_QUERY = 'screen and (max-width: 899px) and (min-height: 600px)'
/** If the stage is at least this high, both the code and the table of replies fit below the figure. */
const MIN_FULL_FOOTER_HEIGHT = 480

/** If the stage is at least this wide, the explanation of a wrong result fits beside the writer's box. */
const MIN_SIDE_EXPLANATION_WIDTH = 860

/** The margin and font size of the caption "Replicas of KEY" in the upper right corner. */
const CORNER = { margin: 36, fontSize: 15 }

/** Whether the upper right corner, which shows the key, is free of client boxes. */
function isCornerFree({ boxes, height }: QuorumStageLayout, { width }: ElementSize, key = ''): boolean {
  const labelWidth = estimateTextWidth(`Replicas of ${truncateLabel(key, MAX_KEY_LENGTH)}`, CORNER.fontSize)
  return [...boxes.values()].every(
    ({ at, width: wide }) => at.y > height / 2 || at.x + wide / 2 < width - CORNER.margin - labelWidth,
  )
}

/** Returns the height reserved below the figure for the explanation of a wrong result. */
function stripHeight({ width }: ElementSize): number {
  if (width >= MIN_SIDE_EXPLANATION_WIDTH) return 0
  return width < STAGE_PHONE_BREAKPOINT_px ? 70 : 44
}

/** Returns the height of the figure: the space above the code, or above the replies in presenter mode. */
function figureHeight({ width, height }: ElementSize, zoom: number, presenting: boolean, asTabs: boolean): number {
  if (width < STAGE_PHONE_BREAKPOINT_px) return height
  if (presenting) return height - 110 * zoom
  if (asTabs) return height - 70
  if (height >= MIN_FULL_FOOTER_HEIGHT) return height - 178
  // The footer is shorter without the replies table.
  return height - (width < MIN_SIDE_EXPLANATION_WIDTH ? 98 : 120)
}
