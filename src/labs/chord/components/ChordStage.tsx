import { useMemo, useState } from 'react'
import { formatWithSeparators } from '../../../engine/text/plural.ts'
import type { DhtId } from '../../../protocols/dht/identifiers.ts'
import { toScreenPoint } from '../../../scene/graphics/figureSpace.ts'
import type { SceneInput } from '../../../scene/sceneInput.ts'
import { useCamera } from '../../../store/cameraStore.ts'
import { showLoadErrorNotice } from '../../../store/notices.ts'
import { scenarioOfCurrentBranch } from '../../../store/session/openRun.ts'
import { useSidebar } from '../../../store/sidebar.ts'
import { useNodeOfCard } from '../../../ui/beliefs/beliefContext.ts'
import { loadOnDemand } from '../../../ui/hooks/loadOnDemand.tsx'
import { FigureSpaceContext } from '../../../ui/marks/FigureHtmlBox.tsx'
import { useNotation } from '../../../ui/narration/useNotation.ts'
import { PartitionOutlines } from '../../../ui/stage/overlays/PartitionOutlines.tsx'
import { StageFigure } from '../../../ui/stage/StageFigure.tsx'
import { SummaryCardContainer } from '../../../ui/stage/SummaryCardContainer.tsx'
import { useOutcomeMoment } from '../../../ui/stage/useOutcomeMoment.ts'
import { useScene } from '../../../ui/stage/useScene.ts'
import { useSceneInput } from '../../../ui/stage/useSceneInput.ts'
import { useStage } from '../../../ui/stage/useStage.ts'
import { ZoomButtons } from '../../../ui/stage/zoom/ZoomButtons.tsx'
import { withoutStepMarks } from '../layout/gestureShapes.ts'
import { hasFingerRuler } from '../layout/ringMeasurements.ts'
import { findRingNodeAtPoint } from '../layout/ringShapes.ts'
import type { FingerIndexRange } from '../model/fingerRows.ts'
import { listChordToggles } from '../model/ringToggles.ts'
import { buildChordScene } from '../scene.ts'
import { type ChordRun, useChordRun } from '../typedRun.ts'
import { ChordActionBar } from './ChordActionBar.tsx'
import { ChordAside } from './ChordAside.tsx'
import styles from './ChordStage.module.css'
import { ChordTableView } from './ChordTableView.tsx'
import { GestureHint } from './GestureHint.tsx'
import { getChordNodeMenuItems } from './nodeMenuItems.ts'
import { DraggedKeyRange, KeyHandle } from './ring/keyDrag.tsx'
import { MachineKeyRangeArcs } from './ring/MachineKeyRangeArcs.tsx'
import { ClickableRing } from './ring/newNode.tsx'
import { createRingNodeDragBehavior, getMoveNodeMenuItems } from './ring/nodeDrag.tsx'
import { RingCanvas } from './ring/RingCanvas.tsx'
import { RingFigure } from './ring/RingFigure.tsx'
import { RingKeyboardHandles } from './ring/RingKeyboardHandles.tsx'
import { useRingCamera } from './ring/useRingCamera.ts'
import { useRingGestures } from './ring/useRingGestures.ts'
import { useVisibleLookupPaths } from './useVisibleLookupPaths.ts'

const { useValue: useFingerViews } = loadOnDemand(() => import('../fingers/fingerViews.ts'))
const showLoadError = () => showLoadErrorNotice('the finger tables')

/** The Chord stage: the ring with its finger table or node cards, the action bar and the chosen view. */
export function ChordStage() {
  const opened = useChordRun()
  return opened === undefined ? null : <Stage opened={opened} />
}

function Stage({ opened }: { opened: ChordRun }) {
  const [frame, moment] = useOutcomeMoment(opened)
  const { scenario } = opened
  const { config } = scenario
  const stage = useStage(useMemo(() => listChordToggles(config), [config]))
  const input = useSceneInput(opened, stage, frame)
  const { write, writeWithNames } = useNotation()
  const camera = useCamera((store) => store.camera)
  const isStatePaneOpen = useSidebar(({ pane }) => pane === 'State')
  const nodeOfCard = useNodeOfCard() as DhtId | undefined
  const [shownPaths] = useVisibleLookupPaths()
  const [hovered, setHovered] = useState<DhtId>()
  // A row of the finger table stays highlighted only until the step or the selected node changes.
  const [pointed, setPointed] = useState<
    Pick<SceneInput, 'frame' | 'chosen'> & { range?: FingerIndexRange | undefined }
  >()
  const { size, chosen } = stage
  const usesFingers = config.routing === 'finger'
  const fingerViews = useFingerViews(showLoadError, usesFingers)
  const pointedFingers = pointed?.frame === frame && pointed.chosen === chosen ? pointed.range : undefined
  const pointAtFingers = (range: FingerIndexRange | undefined) => setPointed(range && { frame, chosen, range })
  const { without, instead } = scenarioOfCurrentBranch(opened)
  const [isMutated, isMomentShown] = [(without ?? instead) !== undefined, moment?.isShown === true]
  const scene = useScene(stage, fingerViews?.buildFingerScene ?? buildChordScene, input, {
    camera,
    hovered,
    pointedFingers,
    shownPaths,
    isStatePaneOpen,
    isMomentShown,
    isMutated,
    nodeOfCard,
  })
  useRingCamera(stage, scene)
  const { findAddAction, lookup, keyHandle, isKeyDragged, keyboardHandles, getGripBehavior } = useRingGestures(
    opened,
    scene,
    input,
  )
  const inspected = stage.selected as DhtId | undefined
  const actions = useMemo(
    () => <ChordActionBar scenario={scenario} frame={opened.frame} selected={inspected} />,
    [scenario, opened.frame, inspected],
  )

  const shapes = isKeyDragged ? withoutStepMarks(scene.shapes, lookup?.from) : scene.shapes
  const allFingers = scene.panel === 'allFingers' && fingerViews && <fingerViews.AllFingersPanel scene={scene} />
  const { space, ring, toggles, selected, isMovable, summaryWidth } = scene
  const { viewport, newcomer } = shapes
  const { ids } = viewport.snapshot
  const corner = toScreenPoint(space, { x: ring.bounds.right, y: ring.bounds.bottom })
  const centre = toScreenPoint(space, ring.centre)
  return (
    <StageFigure
      stage={{ ...stage, selected: frame.status(selected as DhtId) === undefined ? undefined : selected }}
      space={space}
      views={[
        'Ring',
        ['Key ranges', 'ownership'],
        usesFingers ? ['All finger tables', 'allFingers'] : ['Successors', 'pointers'],
      ]}
      figureClass={`${isMovable ? styles.movable : ''} ${viewport.box ? styles.zoomed : ''} ${hasFingerRuler(shapes.measurements) ? styles.jump : ''}`}
      subject={scene.subject}
      label={write(
        `Ring of ${formatWithSeparators(ids.length)} nodes${newcomer ? `; node ${newcomer.id} has not joined yet` : ''}`,
      )}
      menuTitle={(id) => writeWithNames(`Node ${id}`)}
      ids={ids}
      moment={moment}
      overlay={<PartitionOutlines stage={stage} frame={frame} />}
      menuOf={(id) => [
        ...getChordNodeMenuItems(id as DhtId, opened.frame, scenario),
        ...(toggles.table ? [] : getMoveNodeMenuItems(shapes, id as DhtId)),
      ]}
      getDragBehavior={(target) => {
        if ('grip' in target) return getGripBehavior(target.grip)
        // On a ring that can be panned, dragging normally moves the view. The user must select a node before dragging
        // it.
        return !toggles.table && 'node' in target && (!isMovable || target.node === chosen)
          ? createRingNodeDragBehavior(shapes, target.node as DhtId)
          : undefined
      }}
      background={size && viewport.usesCanvas && <RingCanvas {...{ viewport, space, size, toggles }} />}
      nodeUnder={isMovable ? (at) => findRingNodeAtPoint(shapes, at) : undefined}
      onHover={viewport.usesCanvas ? (id) => setHovered(id as DhtId | undefined) : undefined}
      staticShapes={
        <ClickableRing box={stage.box} shapes={shapes} findAction={findAddAction} addsAtOnce={input.canBuild}>
          <g data-key-object={scene.fingers && scene.aside ? undefined : true}>
            <RingFigure
              marks={shapes}
              chosen={isKeyDragged ? undefined : scene.clicked}
              running={isKeyDragged ? undefined : scene.running}
              onPointAtFingers={scene.fingers && pointAtFingers}
              beneath={
                <>
                  {/* A ring on a canvas has too many machines to tell apart by color. */}
                  {viewport.usesCanvas || <MachineKeyRangeArcs world={frame} {...{ viewport, scenario }} />}
                  {isKeyDragged && <DraggedKeyRange shapes={shapes} frame={opened.frame} />}
                </>
              }
              keyHandle={
                keyHandle && <KeyHandle handle={keyHandle} headingSize={ring.sizes.text} isDragged={isKeyDragged} />
              }
            />
          </g>
        </ClickableRing>
      }
      messages={shapes.messages}
      isTableShown={toggles.table}
      tableView={
        allFingers || (
          <ChordTableView frame={frame} focus={scene.stepFocus} ids={ids} config={config} selected={inspected} />
        )
      }
      actions={actions}
    >
      {ids.length === 0 && !frame.next && (
        <p className={styles.empty} style={{ left: centre.x, top: centre.y, width: 1.5 * ring.radius }}>
          The ring is empty.<GestureHint>Click it to add a node, or type a list of nodes in Settings.</GestureHint>
        </p>
      )}
      {size && <RingKeyboardHandles handles={keyboardHandles} />}
      {usesFingers && !fingerViews && <div aria-busy="true" />}
      {size && !toggles.table && allFingers}
      {size && scene.panel !== 'allFingers' && (
        <FigureSpaceContext value={scene.textSpace}>
          <ChordAside scene={scene} opened={opened} onPointAtFingers={pointAtFingers} />
        </FigureSpaceContext>
      )}
      {size && summaryWidth !== undefined && (
        <div className={styles.summary} style={{ width: summaryWidth }}>
          <SummaryCardContainer className={styles.slot} />
        </div>
      )}
      {scene.hasZoomButtons && (
        <div className={styles.zoomArea} style={{ width: corner.x, height: corner.y }}>
          <ZoomButtons />
        </div>
      )}
    </StageFigure>
  )
}
