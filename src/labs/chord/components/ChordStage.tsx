import { type CSSProperties, useMemo } from 'react'
import type { DhtId } from '../../../protocols/dht/identifiers.ts'
import { getDisplayedStepDetails } from '../../../scene/frameFocus.ts'
import { scenarioOfCurrentBranch } from '../../../store/session/openRun.ts'
import { STAGE_PHONE_BREAKPOINT_px, STAGE_WIDE_BREAKPOINT_px } from '../../../ui/stage/fitFigureIntoStage.ts'
import { StageFigure } from '../../../ui/stage/StageFigure.tsx'
import { isAtEndOfRun, SummaryCardContainer } from '../../../ui/stage/SummaryCardContainer.tsx'
import { useStage } from '../../../ui/stage/useStage.ts'
import { ZoomButtons } from '../../../ui/stage/zoom/ZoomButtons.tsx'
import { findRingNodeAtPoint } from '../layout/ringShapes.ts'
import type { RingSidePanelLayout } from '../layout/sidePanelLayout.ts'
import { hasFullWidthNodeCards, hasNodeCardsOnBothSides } from '../layout/stageLayout.ts'
import { buildChordStageShapes, hasNoLabelsOrPathsOutsideRing } from '../layout/stageShapes.ts'
import { findCurrentWrongLookupResult, findVisibleSameKeyLookupPair } from '../model/lookupComparison.ts'
import { findPointerChangesSinceCrashOrStart } from '../model/pointerChanges.ts'
import { isRingBroken } from '../model/ringCycles.ts'
import { listChordToggles } from '../model/ringToggles.ts'
import { describeWrongLookup } from '../model/wrongLookupResult.ts'
import type { ChordRun } from '../typedRun.ts'
import { useChordRun } from '../typedRun.ts'
import { ChordActionBar } from './ChordActionBar.tsx'
import { ChordNodeCards } from './ChordNodeCards.tsx'
import styles from './ChordStage.module.css'
import { ChordTableView } from './ChordTableView.tsx'
import { FingerIntervalsOnRing } from './finger-table/FingerIntervalsOnRing.tsx'
import { FingerTablePanel } from './finger-table/FingerTablePanel.tsx'
import { useFingerTable } from './finger-table/useFingerTable.ts'
import { LookupPathComparisonPanel } from './LookupPathComparisonPanel.tsx'
import { LookupSuccessRateNotice } from './LookupSuccessRateNotice.tsx'
import { getChordNodeMenuItems } from './nodeMenuItems.ts'
import { ChangedPointersNote } from './ring/ChangedPointersNote.tsx'
import { MachineKeyRangeArcs } from './ring/MachineKeyRangeArcs.tsx'
import { createRingNodeDragBehavior, getMoveNodeMenuItems } from './ring/nodeDrag.tsx'
import { RingAnnotations } from './ring/RingAnnotations.tsx'
import { RingCanvas } from './ring/RingCanvas.tsx'
import { RingFigure } from './ring/RingFigure.tsx'
import { usePanToActiveRingNode, useRingViewport } from './ring/useRingViewport.ts'
import { SuccessorListPanel } from './successor-lists/SuccessorListPanel.tsx'
import { useChordStageLayout } from './useChordStageLayout.ts'
import { useInspectedChordNode } from './useInspectedNode.ts'
import { useVisibleLookupPaths } from './useVisibleLookupPaths.ts'

/** After every step, the stage checks whether the ring has split, unless the ring has more nodes than this. */
const MAX_NODES_FOR_SPLIT_CHECK = 64
const CRASH_ACTIONS: readonly string[] = ['crash', 'fail', 'failPart']

/** The Chord stage: the ring with its finger table or node cards, the action bar and the View menu. */
export function ChordStage() {
  const opened = useChordRun()
  return opened === undefined ? null : <Stage opened={opened} />
}

const toPanelStyle = ({ width, height, right, scale }: RingSidePanelLayout) =>
  ({ width, height, right, '--scale': scale }) as CSSProperties

function Stage({ opened }: { opened: ChordRun }) {
  const { frame } = opened
  const scenario = scenarioOfCurrentBranch(opened)
  const { config } = opened.scenario
  const identifiers = 2 ** config.bits
  const inspected = useInspectedChordNode()
  const stage = useStage(useMemo(() => listChordToggles(config), [config]))
  const { box, size, presenting, toggles } = stage
  const clicked = stage.chosen as DhtId | undefined
  const [shownPaths] = useVisibleLookupPaths()
  const comparison = useMemo(() => findVisibleSameKeyLookupPair(frame, config), [frame, config])
  const wrongAnswer = useMemo(() => findCurrentWrongLookupResult(frame), [frame])
  const broken = useMemo(() => frame.addresses.length <= MAX_NODES_FOR_SPLIT_CHECK && isRingBroken(frame), [frame])

  const candidate = useFingerTable(frame, clicked, config.bits)
  const isSearching = candidate?.table.search !== undefined
  const showsFingers = config.routing === 'finger' ? toggles.fingers : isSearching
  // The side panel shows the first of these that applies:
  // 1. The successor lists, if the user has turned them on.
  // 2. The finger table, if the user has clicked a node, a node is searching its fingers, or no lookups are compared.
  // 3. The compared lookups.
  const hasLists = toggles.lists === true && !toggles.table
  const hasTable =
    showsFingers && !hasLists && !toggles.table && (comparison === undefined || isSearching || clicked !== undefined)
  const fingers = hasTable ? candidate : undefined
  const hasSidePanel = hasLists || fingers !== undefined || (comparison !== undefined && !toggles.table)
  const { ring: layout, side, summary } = useChordStageLayout(stage, config, hasSidePanel, frame.addresses.length) ?? {}

  const isAtEnd = isAtEndOfRun(opened)
  const runChanges = useMemo(
    () => (isAtEnd && !hasSidePanel ? findPointerChangesSinceCrashOrStart(frame) : undefined),
    [isAtEnd, hasSidePanel, frame],
  )
  const showsWholeRun = runChanges !== undefined

  const stepFocus = useMemo(() => getDisplayedStepDetails(frame), [frame])
  const focus = useMemo(() => {
    if (runChanges === undefined) return stepFocus
    const { changes } = runChanges
    return { ...stepFocus, changes, nodes: [...new Set(changes.map(({ node }) => node))] }
  }, [stepFocus, runChanges])

  const selected = fingers?.table.owner ?? inspected
  const ring = useRingViewport(box, { frame, focus, selected, layout, size, toggles })
  const { scene, hovered, movable } = ring
  const hasFingerTable = fingers !== undefined
  const shapes = useMemo(() => {
    if (scene === undefined) return undefined
    return buildChordStageShapes(scene, {
      frame,
      scenario,
      focus,
      toggles,
      selected,
      hovered,
      comparison,
      shownPaths,
      broken,
      showsWholeRun,
      hasFingerTable,
    })
  }, [
    scene,
    frame,
    scenario,
    focus,
    toggles,
    selected,
    hovered,
    comparison,
    shownPaths,
    broken,
    showsWholeRun,
    hasFingerTable,
  ])
  const actions = useMemo(
    () => <ChordActionBar config={config} frame={frame} selected={inspected} />,
    [config, frame, inspected],
  )
  usePanToActiveRingNode(stepFocus.nodes[0] as DhtId | undefined, layout)

  const ids = scene?.snapshot.ids ?? []
  const visibleShapes = toggles.table ? undefined : shapes
  const newcomer = shapes?.newcomer?.id
  const zoom = layout?.zoom ?? 1
  const width = size?.width ?? 0
  const isPhone = width < STAGE_PHONE_BREAKPOINT_px
  const columns = size && !side && hasNodeCardsOnBothSides(size, zoom, presenting) ? 'two' : undefined
  const hasOuterIntervals = hasFingerTable && shapes !== undefined && hasNoLabelsOrPathsOutsideRing(shapes)
  // Whether to show the notice about crashed nodes and the lookup success rate. On a phone, this notice appears in the
  // State pane instead.
  const showsSuccessRate =
    !toggles.table &&
    !hasLists &&
    !isPhone &&
    (side !== undefined || !presenting || width >= STAGE_WIDE_BREAKPOINT_px) &&
    frame.addresses.some((id) => frame.status(id) === 'crashed')
  const notice = wrongAnswer ? (
    <p className={styles.wrong} role="status" data-wrong-answer={wrongAnswer.key}>
      {describeWrongLookup(wrongAnswer)}
    </p>
  ) : (
    showsSuccessRate && <LookupSuccessRateNotice frame={frame} scenario={opened.scenario} broken={broken} />
  )
  const panelNotice = side !== undefined && !side.panel.isBelowRing && !hasLists && notice
  const lookups = comparison && (
    <LookupPathComparisonPanel comparison={comparison} frame={frame} scenario={opened.scenario} hasPlot={!isPhone} />
  )
  const rightOfRing = side ? width - side.bounds.right : 0
  return (
    <StageFigure
      stage={{ ...stage, selected: frame.status(selected as DhtId) === undefined ? undefined : selected }}
      figureClass={`${hasSidePanel ? '' : styles.figure} ${movable ? styles.movable : ''} ${scene?.box ? styles.zoomed : ''}`}
      label={`Ring of ${ids.length.toLocaleString('en')} nodes${newcomer === undefined ? '' : `; node ${newcomer} has not joined yet`}`}
      ids={ids}
      menuOf={(id) => [
        ...getChordNodeMenuItems(id as DhtId, frame, opened.scenario),
        ...getMoveNodeMenuItems(visibleShapes, id as DhtId),
      ]}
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
          <g data-key-object={hasFingerTable ? undefined : true}>
            <RingFigure
              marks={shapes}
              chosen={fingers?.table.owner ?? clicked}
              hasInnerDial={hasOuterIntervals}
              beneath={
                // Only a very large ring is drawn on a canvas. It has too many machines to tell apart by color, so the
                // colored arcs that show each machine's key ranges are left out.
                shapes.scene.usesCanvas || (
                  <MachineKeyRangeArcs world={frame} scene={shapes.scene} scenario={opened.scenario} />
                )
              }
              above={
                <>
                  {fingers && side && (
                    <FingerIntervalsOnRing
                      view={fingers}
                      marks={shapes}
                      bounds={side.bounds}
                      isOutside={hasOuterIntervals}
                    />
                  )}
                  <RingAnnotations
                    frame={frame}
                    focus={stepFocus}
                    marks={shapes}
                    config={config}
                    keys={toggles.keys}
                    hasFingerStart={!hasOuterIntervals}
                  />
                  {runChanges && <ChangedPointersNote marks={shapes} {...runChanges} />}
                </>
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
      {!presenting && !side && !(isAtEnd && summary) && (
        <p className={styles.scale}>Identifiers 0 to {(identifiers - 1).toLocaleString('en')}, clockwise</p>
      )}
      {layout && ids.length === 0 && (
        <p className={styles.empty} style={{ left: layout.centre.x, top: layout.centre.y, width: 1.5 * layout.radius }}>
          The ring is empty. Add a node, or type a list of nodes in the Nodes field.
        </p>
      )}
      {side ? (
        <div
          className={`${styles.side} ${scene?.box ? styles.onRing : ''}`}
          style={toPanelStyle(side.panel)}
          data-below-ring={side.panel.isBelowRing || undefined}
        >
          {fingers ? (
            <FingerTablePanel
              view={fingers}
              frame={frame}
              panel={side.panel}
              notice={panelNotice}
              expectsNotice={opened.scenario.actions.some((action) => CRASH_ACTIONS.includes(action.do))}
            />
          ) : hasLists ? (
            <SuccessorListPanel frame={frame} focus={stepFocus} ids={ids} />
          ) : (
            <div className={styles.lookups}>
              {lookups}
              {panelNotice}
            </div>
          )}
        </div>
      ) : (
        <div className={`${styles.cards} ${scene?.box ? styles.onRing : ''}`} data-columns={columns} data-cards>
          {lookups ?? (
            <ChordNodeCards
              frame={frame}
              focus={focus}
              size={identifiers}
              hasTwoColumns={columns !== undefined}
              isFull={hasFullWidthNodeCards(width, presenting)}
              showsKeys={showsWholeRun}
            />
          )}
        </div>
      )}
      {notice && !panelNotice && (
        <div className={`${styles.notice} ${presenting ? '' : styles.besideActions}`} data-columns={columns}>
          {notice}
        </div>
      )}
      {summary !== undefined && !toggles.table && (
        <div className={styles.summary} style={{ width: summary }}>
          <SummaryCardContainer className={styles.slot} />
        </div>
      )}
      {!presenting && (
        <div className={styles.zoomArea} style={{ right: rightOfRing }}>
          <ZoomButtons />
        </div>
      )}
    </StageFigure>
  )
}
