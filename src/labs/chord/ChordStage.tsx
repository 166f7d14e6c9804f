import { type CSSProperties, useMemo, useRef } from 'react'
import type { World } from '../../engine/kernel/world.ts'
import type { ChordConfig } from '../../protocols/chord/config.ts'
import type { ChordState } from '../../protocols/chord/messages.ts'
import type { DhtId } from '../../protocols/dht/identifiers.ts'
import { frameFocus } from '../../scene/focus.ts'
import { currentBranchScenario } from '../../store/explore/bending.ts'
import type { OpenRun } from '../../store/opened.ts'
import { useSession } from '../../store/session.ts'
import { useView } from '../../store/view.ts'
import { StageFigure } from '../../ui/Figure.tsx'
import { isAtEndOfRun, SummarySlot } from '../../ui/SummarySlot.tsx'
import { useLayerVisibility } from '../../ui/useLayers.ts'
import { useElementSize } from '../../ui/useSize.ts'
import { ZoomButtons } from '../../ui/ZoomButtons.tsx'
import { ActionBar } from './ActionBar.tsx'
import styles from './ChordStage.module.css'
import { nodeAt } from './drawing/marks.ts'
import { hasFullPanel, hasTwoColumns, MEDIUM, WIDE } from './drawing/stageLayout.ts'
import { hasFreeOutside, stageMarks } from './drawing/stageMarks.ts'
import { ChangedPointersNote } from './figure/ChangedPointersNote.tsx'
import { FingerIntervals } from './figure/FingerIntervals.tsx'
import { FingerTablePanel } from './figure/FingerTablePanel.tsx'
import { LookupPanel } from './figure/LookupPanel.tsx'
import { MachineArcs } from './figure/MachineArcs.tsx'
import { RingCanvas } from './figure/RingCanvas.tsx'
import { RingFigure } from './figure/RingFigure.tsx'
import { RingOverlay } from './figure/RingOverlay.tsx'
import { StageCards } from './figure/StageCards.tsx'
import { Survivors } from './figure/Survivors.tsx'
import { useFingerTable } from './figure/useFingerTable.ts'
import { useInSight, useRingScene } from './figure/useRingScene.ts'
import { moveItems, nodeHold } from './hands/nodeHold.tsx'
import { layersOf } from './layers.ts'
import { nodeActions } from './nodeActions.ts'
import { useShownPaths } from './pathLayers.ts'
import { shownComparison, wrongAnswerAt } from './picture/lookups.ts'
import { isBroken } from './picture/rings.ts'
import { runChangesAt } from './picture/runChanges.ts'
import { wrongText } from './picture/wrongAnswer.ts'
import { RingTable } from './RingTable.tsx'
import { useInspectedNode } from './useInspectedNode.ts'
import { useStagePlan } from './useStagePlan.ts'

/** Larger rings are not checked for splits after every step. */
const MAX_SURVEYED = 64
/** In pixels before zoom. */
const PLOT_WIDTH = 246
const CRASH_ACTIONS: readonly string[] = ['crash', 'fail', 'failPart']

/** The Chord stage: the ring with its finger table or node cards, the action bar and the View menu. */
export function ChordStage() {
  const opened = useSession((session) => session.opened)
  return opened === undefined ? null : <Stage opened={opened} />
}

function Stage({ opened }: { opened: OpenRun }) {
  const { frame } = opened
  const world = frame as World<ChordState>
  const scenario = currentBranchScenario(opened)
  const config = opened.scenario.config as ChordConfig
  const identifiers = 2 ** config.bits
  const presenting = useView((view) => view.presenting)
  const clicked = useView((view) => view.selected) as DhtId | undefined
  const inspected = useInspectedNode()
  const box = useRef<HTMLDivElement>(null)
  const size = useElementSize(box)
  const offered = layersOf(config.routing)
  const layers = useLayerVisibility(offered)
  const [shownPaths] = useShownPaths()
  const comparison = useMemo(() => shownComparison(frame, config), [frame, config])
  const wrong = useMemo(() => wrongAnswerAt(frame), [frame])
  const broken = useMemo(() => frame.addresses.length <= MAX_SURVEYED && isBroken(frame), [frame])

  const candidate = useFingerTable(frame, clicked, config.bits)
  const isSearching = candidate?.table.search !== undefined
  const fingersMatter = config.routing === 'finger' ? layers.fingers : isSearching
  // The compared lookups share the side panel with the finger table. The table wins when a node is clicked or searches
  // its fingers.
  const hasTable = fingersMatter && !layers.table && (comparison === undefined || isSearching || clicked !== undefined)
  const fingers = hasTable ? candidate : undefined
  const hasSidePanel = fingers !== undefined || (comparison !== undefined && !layers.table)
  const plan = useStagePlan(size, config, hasSidePanel, frame.addresses.length)
  const layout = plan?.ring
  const side = plan?.side

  const isAtEnd = isAtEndOfRun(opened)
  const runChanges = useMemo(
    () => (isAtEnd && !hasSidePanel ? runChangesAt(frame) : undefined),
    [isAtEnd, hasSidePanel, frame],
  )
  const showsWholeRun = runChanges !== undefined
  const stepFocus = useMemo(() => frameFocus(frame), [frame])
  const focus = useMemo(() => {
    if (runChanges === undefined) return stepFocus
    const { changes } = runChanges
    return { ...stepFocus, changes, nodes: [...new Set(changes.map(({ node }) => node))] }
  }, [stepFocus, runChanges])

  const selected = fingers?.table.owner ?? inspected
  const ring = useRingScene(box, {
    frame,
    focus,
    selected,
    layout,
    size,
    keys: layers.keys,
    table: layers.table,
  })
  const { scene, hovered } = ring
  const hasFingerTable = fingers !== undefined
  const marks = useMemo(
    () =>
      scene &&
      stageMarks(scene, {
        frame,
        scenario,
        focus,
        layers,
        selected,
        hovered,
        comparison,
        shownPaths,
        broken,
        showsWholeRun,
        hasFingerTable,
      }),
    [
      scene,
      frame,
      scenario,
      focus,
      layers,
      selected,
      hovered,
      comparison,
      shownPaths,
      broken,
      showsWholeRun,
      hasFingerTable,
    ],
  )
  const actions = useMemo(
    () => <ActionBar config={config} frame={frame} selected={inspected} />,
    [config, frame, inspected],
  )
  useInSight(stepFocus.nodes[0] as DhtId | undefined, layout)

  const ids = scene?.snapshot.ids ?? []
  const drawn = layers.table ? undefined : marks
  const newcomer = marks?.newcomer?.id
  const zoom = layout?.zoom ?? 1
  const width = size?.width ?? 0
  const columns = size && !side && hasTwoColumns(size, zoom, presenting) ? 'two' : undefined
  const hasOuterIntervals = hasFingerTable && marks !== undefined && hasFreeOutside(marks)
  // On a phone, the statistics of the whole ring appear in the State pane instead.
  const hasSurvivors =
    !layers.table &&
    width >= MEDIUM &&
    (side !== undefined || !presenting || width >= WIDE) &&
    frame.addresses.some((id) => frame.status(id) === 'crashed')
  const notice = wrong ? (
    <p className={styles.wrong} role="status" data-wrong-answer={wrong.key}>
      {wrongText(wrong)}
    </p>
  ) : (
    hasSurvivors && <Survivors frame={frame} scenario={opened.scenario} broken={broken} />
  )
  const panelNotice = side !== undefined && !side.panel.isBelowRing && notice
  const lookups = comparison && (
    <LookupPanel
      comparison={comparison}
      frame={frame}
      scenario={opened.scenario}
      plot={width < MEDIUM ? undefined : PLOT_WIDTH}
    />
  )
  const rightOfRing = side ? width - side.bounds.right : 0
  return (
    <StageFigure
      box={box}
      size={size}
      figureClass={`${hasSidePanel ? '' : styles.figure} ${ring.movable ? styles.movable : ''} ${scene?.box ? styles.zoomed : ''}`}
      label={`Ring of ${ids.length.toLocaleString('en')} nodes${newcomer === undefined ? '' : `; node ${newcomer} has not joined yet`}`}
      ids={ids}
      selected={frame.status(selected as DhtId) === undefined ? undefined : selected}
      menuOf={(id) => [...nodeActions(id as DhtId, world, opened.scenario), ...moveItems(drawn, id as DhtId)]}
      getDragBehavior={(thing) =>
        // If dragging pans the camera, only the selected node can be dragged.
        drawn && 'node' in thing && (!ring.movable || thing.node === clicked)
          ? nodeHold(drawn, thing.node as DhtId)
          : undefined
      }
      background={size && scene?.usesCanvas && <RingCanvas scene={scene} size={size} layers={layers} />}
      nodeUnder={ring.movable && marks ? (at) => nodeAt(marks, at) : undefined}
      onHover={ring.hover}
      staticLayer={
        marks && (
          <g data-key-object={hasFingerTable ? undefined : true}>
            <RingFigure
              marks={marks}
              chosen={fingers?.table.owner ?? clicked}
              hasInnerDial={hasOuterIntervals}
              beneath={
                // A ring that is drawn on a canvas has too many machines to tell apart.
                marks.scene.usesCanvas || (
                  <MachineArcs world={world} marks={marks} ids={ids} scenario={opened.scenario} />
                )
              }
              above={
                <>
                  {fingers && side && (
                    <FingerIntervals view={fingers} marks={marks} bounds={side.bounds} isOutside={hasOuterIntervals} />
                  )}
                  <RingOverlay
                    frame={frame}
                    focus={stepFocus}
                    marks={marks}
                    config={config}
                    keys={layers.keys}
                    hasFingerStart={!hasOuterIntervals}
                  />
                  {runChanges && <ChangedPointersNote marks={marks} {...runChanges} />}
                </>
              }
            />
          </g>
        )
      }
      messages={marks?.messages ?? []}
      zoom={zoom}
      tableView={layers.table && <RingTable frame={frame} focus={stepFocus} ids={ids} size={identifiers} />}
      layers={offered}
      actions={actions}
    >
      {!presenting && !side && !(isAtEnd && plan?.summary) && (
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
          style={
            {
              width: side.panel.width,
              height: side.panel.height,
              right: side.panel.right,
              '--scale': side.panel.scale,
            } as CSSProperties
          }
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
            <StageCards
              frame={frame}
              focus={focus}
              size={identifiers}
              hasTwoColumns={columns !== undefined}
              isFull={hasFullPanel(width, presenting)}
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
      {plan?.summary !== undefined && !layers.table && (
        <div className={styles.summary} style={{ width: plan.summary }}>
          <SummarySlot className={styles.slot} />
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
