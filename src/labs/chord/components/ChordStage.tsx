import { use, useMemo } from 'react'
import { isNodeUp } from '../../../engine/kernel/world.ts'
import { formatWithSeparators } from '../../../engine/text/plural.ts'
import type { DhtId } from '../../../protocols/dht/identifiers.ts'
import { findNodeThatRuns } from '../../../scene/frameFocus.ts'
import { ComparedRunLetterContext } from '../../../store/compareSide.ts'
import { currentConclusion } from '../../../store/player/keySteps.ts'
import { useIsStudying, useLectureTask } from '../../../store/presentedStop.ts'
import { compareWithOriginalRun } from '../../../store/session/compareWithOriginalRun.ts'
import { scenarioOfCurrentBranch } from '../../../store/session/openRun.ts'
import { STAGE_PHONE_BREAKPOINT_px } from '../../../ui/stage/fitFigureIntoStage.ts'
import { PartitionOutlines } from '../../../ui/stage/overlays/PartitionOutlines.tsx'
import { StageFigure } from '../../../ui/stage/StageFigure.tsx'
import { isAtEndOfRun, SummaryCardContainer } from '../../../ui/stage/SummaryCardContainer.tsx'
import { NodeMenusInStackLayerContext } from '../../../ui/stage/stackLayerContext.ts'
import { useOutcomeMoment } from '../../../ui/stage/useOutcomeMoment.ts'
import { useStage } from '../../../ui/stage/useStage.ts'
import { ZoomButtons } from '../../../ui/stage/zoom/ZoomButtons.tsx'
import { areRingNodesDrawnAsDots } from '../../dht/ring/ringNodes.ts'
import { hasFingerRuler } from '../layout/ringMeasurements.ts'
import { findRingNodeAtPoint } from '../layout/ringShapes.ts'
import { layOutChordStage } from '../layout/stageLayout.ts'
import { buildChordStageShapes } from '../layout/stageShapes.ts'
import { isRingBroken } from '../model/ringCycles.ts'
import { listChordToggles } from '../model/ringToggles.ts'
import { chooseNodeWhoseSuccessorsToShow } from '../model/successorLists.ts'
import { type ChordRun, useChordRun } from '../typedRun.ts'
import { ChordActionBar } from './ChordActionBar.tsx'
import { ChordAside } from './ChordAside.tsx'
import styles from './ChordStage.module.css'
import { ChordTableView } from './ChordTableView.tsx'
import { getChordNodeMenuItems, getChordTaskMenuItems } from './nodeMenuItems.ts'
import { MachineKeyRangeArcs } from './ring/MachineKeyRangeArcs.tsx'
import { createRingNodeDragBehavior, getMoveNodeMenuItems } from './ring/nodeDrag.tsx'
import { RingCanvas } from './ring/RingCanvas.tsx'
import { RingFigure } from './ring/RingFigure.tsx'
import { usePanToActiveRingNode, useRingViewport } from './ring/useRingViewport.ts'
import { useChordFocus } from './useChordFocus.ts'
import { useChordSidePanel } from './useChordSidePanel.ts'
import { useVisibleLookupPaths } from './useVisibleLookupPaths.ts'

/** After every step, the stage checks whether the ring has split, unless the ring has more nodes than this. */
const MAX_NODES_FOR_SPLIT_CHECK = 64

/** The Chord stage: the ring with its finger table or node cards, the action bar and the View menu. */
export function ChordStage() {
  const opened = useChordRun()
  return opened === undefined ? null : <Stage opened={opened} />
}

function Stage({ opened }: { opened: ChordRun }) {
  const [frame, moment] = useOutcomeMoment(opened)
  const scenario = scenarioOfCurrentBranch(opened)
  const { config } = opened.scenario

  const stage = useStage(useMemo(() => listChordToggles(config), [config]))
  const { box, size, presenting, toggles } = stage
  const clicked = stage.chosen as DhtId | undefined
  const inspected = stage.selected as DhtId | undefined
  const [shownPaths] = useVisibleLookupPaths()
  const broken = useMemo(() => frame.addresses.length <= MAX_NODES_FOR_SPLIT_CHECK && isRingBroken(frame), [frame])

  // A chapter's headline says what to look at, so its last step does not sum up the whole run.
  const isStudying = useIsStudying()
  const isTask = useLectureTask() !== undefined
  const isAtEnd = isAtEndOfRun(opened) && !isStudying
  const isOutcome = isAtEnd && currentConclusion(opened) !== undefined
  const panel = useChordSidePanel(opened, frame, stage, isAtEnd)
  const { fingers, comparison } = panel
  const hasLists = panel.kind === 'lists'
  // The selection of a live node asks for that node's card.
  const isAboutOutcome = isOutcome && (clicked === undefined || !isNodeUp(frame, clicked))
  // On a phone, an outcome's sentence is long, and cards would leave the ring too small to show its cause.
  const isCrowded = isAboutOutcome && (size?.width ?? 0) < STAGE_PHONE_BREAKPOINT_px
  const asideContent = panel.kind ? 'panel' : toggles.cards && !isCrowded ? 'cards' : 'none'
  const hasDots = areRingNodesDrawnAsDots(frame.addresses.length)
  const { recording, length } = opened
  const nodes = useMemo(() => recording.addressesAt(length) as readonly DhtId[], [recording, length])
  const stageLayout = useMemo(
    () => size && layOutChordStage(size, stage.zoom, { config, hasDots, nodes, aside: asideContent, isAtEnd }),
    [size, stage.zoom, config, hasDots, nodes, asideContent, isAtEnd],
  )
  const { ring: layout, aside, summaryWidth } = stageLayout ?? {}
  const hasPageControls =
    !presenting && use(ComparedRunLetterContext) === undefined && use(NodeMenusInStackLayerContext) === undefined

  const hasNotes =
    !toggles.table && isAboutOutcome && broken && hasPageControls && !hasDots && !moment?.isShown && !panel.kind
  const facts = useMemo(() => (hasNotes ? compareWithOriginalRun(opened) : []), [hasNotes, opened])

  const { stepFocus, focus, subject, slots, runChanges, hasHeadline } = useChordFocus(opened, frame, clicked, {
    hasCards: !panel.kind,
    isAtEnd: isAtEnd && !toggles.stores && !moment?.isShown && !frame.featuredMessages,
    isBelowRing: aside?.isBelowRing === true,
  })
  const listOwner = hasLists ? chooseNodeWhoseSuccessorsToShow(frame, clicked ?? subject) : undefined
  const running =
    runChanges || (isOutcome && frame.featuredMessages) || (hasLists && subject !== undefined)
      ? undefined
      : findNodeThatRuns(stepFocus.lastStep)
  const selected = listOwner ?? fingers?.table.owner ?? inspected
  const ring = useRingViewport(box, { frame, focus, selected, layout, size, toggles })
  const { scene, hovered, movable } = ring
  const view = useMemo(
    () => ({ toggles, selected, clicked, hovered, shownPaths, hasHeadline, isOutcome }),
    [toggles, selected, clicked, hovered, shownPaths, hasHeadline, isOutcome],
  )
  const showsFallbacks = toggles.fallbacks && isAtEnd && !panel.kind && !moment?.isShown
  const inputs = useMemo(
    () => ({ ...view, frame, scenario, focus, comparison, broken, showsFallbacks, runChanges, fingers }),
    [view, frame, scenario, focus, comparison, broken, showsFallbacks, runChanges, fingers],
  )
  const shapes = useMemo(() => scene && buildChordStageShapes(scene, inputs), [scene, inputs])
  const actions = useMemo(
    () => <ChordActionBar config={config} frame={opened.frame} selected={inspected} />,
    [config, opened.frame, inspected],
  )
  usePanToActiveRingNode(stepFocus.nodes[0] as DhtId | undefined, layout)

  const ids = scene?.snapshot.ids ?? []
  const visibleShapes = toggles.table ? undefined : shapes
  const newcomer = shapes?.newcomer?.id
  const zoom = layout?.zoom ?? 1
  const isJump = hasFingerRuler(shapes?.measurements)
  const isAboutDistance = isJump || shapes?.measurements?.arcs.some(({ tone }) => tone === 'key')
  const isAboutKeyRange = hasHeadline && clicked === undefined && shapes?.interval?.tone === 'key'
  // Amber marks a change. Without one, a headline is about the blue interval or the blue finger.
  const isAboutTest =
    hasHeadline &&
    focus.changes.length === 0 &&
    (shapes?.interval?.tone === 'test' || fingers?.highlight?.tone === 'used')

  // A chapter's chart of hop counts is about the whole ring, so zoom buttons would only distract from it.
  const isOverview = isStudying && panel.kind === 'hopCounts' && !scene?.box

  return (
    <StageFigure
      stage={{ ...stage, selected: frame.status(selected as DhtId) === undefined ? undefined : selected }}
      figureClass={`${movable ? styles.movable : ''} ${scene?.box ? styles.zoomed : ''} ${isJump ? styles.jump : ''}`}
      subject={isAboutDistance || isAboutKeyRange ? 'key' : isAboutTest && 'message'}
      label={`Ring of ${formatWithSeparators(ids.length)} nodes${newcomer === undefined ? '' : `; node ${newcomer} has not joined yet`}`}
      ids={ids}
      moment={moment}
      overlay={<PartitionOutlines stage={stage} frame={frame} />}
      menuOf={(id) =>
        (isTask && getChordTaskMenuItems(id as DhtId, frame, opened.scenario)) || [
          ...getChordNodeMenuItems(id as DhtId, opened.frame, opened.scenario),
          ...getMoveNodeMenuItems(visibleShapes, id as DhtId),
        ]
      }
      getDragBehavior={(target) =>
        // On a ring that can be panned, dragging normally moves the view. The user must select a node before dragging
        // it.
        visibleShapes && 'node' in target && (!movable || target.node === clicked)
          ? createRingNodeDragBehavior(visibleShapes, target.node as DhtId)
          : undefined
      }
      background={size && scene?.usesCanvas && <RingCanvas scene={scene} size={size} toggles={toggles} />}
      nodeUnder={movable && shapes ? (at) => findRingNodeAtPoint(shapes, at) : undefined}
      onHover={ring.hover}
      staticShapes={
        shapes && (
          <g data-key-object={fingers ? undefined : true}>
            <RingFigure
              marks={shapes}
              chosen={clicked}
              running={running as DhtId | undefined}
              onPointAtFingers={fingers?.select}
              beneath={
                // Only a very large ring is drawn on a canvas. It has too many machines to tell apart by color, so the
                // colored arcs that show each machine's key ranges are left out.
                shapes.scene.usesCanvas || (
                  <MachineKeyRangeArcs world={frame} scene={shapes.scene} scenario={opened.scenario} />
                )
              }
            />
          </g>
        )
      }
      messages={shapes?.messages}
      zoom={zoom}
      tableView={<ChordTableView frame={frame} focus={stepFocus} ids={ids} config={config} selected={inspected} />}
      actions={actions}
    >
      {layout && ids.length === 0 && !frame.next && (
        <p className={styles.empty} style={{ left: layout.centre.x, top: layout.centre.y, width: 1.5 * layout.radius }}>
          The ring is empty. Add a node, or type a list of nodes in Settings.
        </p>
      )}
      <ChordAside
        {...{ inputs, panel, aside, slots, listOwner, ids, hasPageControls, facts, shapes }}
        scenario={opened.scenario}
      />
      {/* An outcome's table needs the wider sidebar. */}
      {summaryWidth !== undefined && !isOutcome && hasPageControls && !toggles.table && (
        <div className={styles.summary} style={{ width: summaryWidth }}>
          <SummaryCardContainer className={styles.slot} />
        </div>
      )}
      {!presenting && !isOverview && (
        <div className={styles.zoomArea} style={{ width: layout?.bounds?.right, height: layout?.bounds?.bottom }}>
          <ZoomButtons />
        </div>
      )}
    </StageFigure>
  )
}
