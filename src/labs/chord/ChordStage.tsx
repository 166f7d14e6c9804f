import { useMemo, useRef } from 'react'
import type { World } from '../../engine/kernel/world.ts'
import type { ChordConfig } from '../../protocols/chord/config.ts'
import type { ChordState } from '../../protocols/chord/messages.ts'
import type { Id } from '../../protocols/dht/identifiers.ts'
import { focusOf } from '../../scene/focus.ts'
import { shownScenario } from '../../store/explore/bending.ts'
import { useSession } from '../../store/session.ts'
import { useView } from '../../store/view.ts'
import { Figure } from '../../ui/Figure.tsx'
import { useFigureZoom } from '../../ui/figureZoom.ts'
import { useLayers } from '../../ui/useLayers.ts'
import { useSize } from '../../ui/useSize.ts'
import { ZoomButtons } from '../../ui/ZoomButtons.tsx'
import { ActionBar } from './ActionBar.tsx'
import styles from './ChordStage.module.css'
import { withRings } from './drawing/bestSuccessors.ts'
import { nodeAt, ringMarks, withPaths } from './drawing/marks.ts'
import { hasFullPanel, hasTwoColumns, MEDIUM, stageLayout, WIDE, withLetters } from './drawing/stageLayout.ts'
import { withWrong } from './drawing/wrongPointers.ts'
import { LookupPanel } from './figure/LookupPanel.tsx'
import { MachineArcs } from './figure/MachineArcs.tsx'
import { NodeCards } from './figure/NodeCards.tsx'
import { RingCanvas } from './figure/RingCanvas.tsx'
import { RingFigure } from './figure/RingFigure.tsx'
import { RingOverlay } from './figure/RingOverlay.tsx'
import { Survivors } from './figure/Survivors.tsx'
import { useInSight, useRingScene } from './figure/useRingScene.ts'
import { moveItems, nodeHold } from './hands/nodeHold.tsx'
import { layersOf } from './layers.ts'
import { nodeActions } from './nodeActions.ts'
import { useShownPaths } from './pathLayers.ts'
import { aroundRing, cardPlaces, IN_COLUMN } from './picture/cards.ts'
import { standingsOf } from './picture/ground.ts'
import { shownComparison, wrongAnswerAt } from './picture/lookups.ts'
import { isBroken } from './picture/rings.ts'
import { wrongText } from './picture/wrongAnswer.ts'
import { RingTable } from './RingTable.tsx'
import { useInspectedNode } from './useInspectedNode.ts'

/** Whether there is one ring is looked at after every step, as long as the nodes are so few. */
const MOST_SURVEYED = 64

/** The ring with its cards, actions and layer switches. */
export function ChordStage() {
  const opened = useSession((session) => session.opened)
  const presenting = useView((view) => view.presenting)
  const select = useView((view) => view.select)
  const chosen = useView((view) => view.selected) as Id | undefined
  const selected = useInspectedNode()
  const box = useRef<HTMLDivElement>(null)
  const size = useSize(box)
  const frame = opened?.frame
  const config = opened?.scenario.config as ChordConfig | undefined
  const bits = config?.bits ?? 6
  const lettered = (config?.virtualNodes ?? 1) > 1
  const pageZoom = useFigureZoom()
  // A phone's ring is drawn a little smaller.
  const zoom = size !== undefined && size.width < MEDIUM ? Math.min(0.88, pageZoom) : pageZoom
  const offered = layersOf(config?.routing)
  const layers = useLayers(offered)
  const layout = useMemo(() => {
    const plain = size && stageLayout(size, 2 ** bits, zoom, presenting)
    return plain && lettered ? withLetters(plain) : plain
  }, [size, bits, zoom, presenting, lettered])
  const focus = useMemo(() => frame && focusOf(frame), [frame])
  const hasTwo = size !== undefined && hasTwoColumns(size, zoom, presenting)
  const cards = useMemo(
    () => (frame ? cardPlaces(frame, chosen, hasTwo ? aroundRing(2 ** bits) : IN_COLUMN) : []),
    [frame, chosen, hasTwo, bits],
  )
  const comparison = useMemo(() => frame && config && shownComparison(frame, config), [frame, config])
  const wrong = useMemo(() => frame && wrongAnswerAt(frame), [frame])
  const broken = useMemo(
    () => frame !== undefined && frame.addresses.length <= MOST_SURVEYED && isBroken(frame),
    [frame],
  )
  const shown = useMemo(
    // The ways of compared lookups are drawn with their numbers. Where there is not one ring, what there is shows.
    () => ({
      ...layers,
      route: layers.route && comparison === undefined,
      pointers: layers.pointers || broken,
    }),
    [comparison, layers, broken],
  )
  const ring = useRingScene(box, {
    frame,
    focus,
    selected,
    layout,
    size,
    keys: layers.keys,
    table: layers.table,
  })
  const scene = ring.scene
  const scenario = opened && shownScenario(opened)
  const isBent = scenario?.without !== undefined || scenario?.instead !== undefined
  const mode = config?.mode
  const [shownPaths] = useShownPaths()
  const marks = useMemo(() => {
    const found =
      frame &&
      focus &&
      layout &&
      scene &&
      ringMarks(frame, focus, layout, selected, shown, scene, ring.hovered)
    if (found && comparison && mode) return withPaths(found, comparison, mode, shownPaths)
    const whole = found && frame && broken ? withRings(found, frame) : found
    return whole && frame && isBent && frame.next === undefined ? withWrong(whole, frame) : whole
  }, [
    frame,
    focus,
    layout,
    selected,
    shown,
    scene,
    ring.hovered,
    comparison,
    mode,
    shownPaths,
    broken,
    isBent,
  ])
  const world = frame as World<ChordState> | undefined
  const actions = useMemo(
    () => config && frame && <ActionBar config={config} frame={frame} selected={selected} />,
    [config, frame, selected],
  )
  useInSight(focus?.nodes[0] as Id | undefined, layout)
  if (
    opened === undefined ||
    frame === undefined ||
    world === undefined ||
    focus === undefined ||
    config === undefined
  )
    return null

  const ids = scene?.ground.ids ?? []
  const drawn = layers.table ? undefined : marks
  const newcomer = marks?.newcomer?.id
  // A phone has the figures about the whole ring in its state pane.
  const onPhone = size !== undefined && size.width < MEDIUM
  const hasSurvivors = !layers.table && !onPhone && !(presenting && size && size.width < WIDE)
  return (
    <Figure
      box={box}
      size={size}
      figureClass={`${styles.figure} ${ring.movable ? styles.movable : ''} ${scene?.box ? styles.zoomed : ''}`}
      label={`Ring of ${ids.length.toLocaleString('en')} nodes${newcomer === undefined ? '' : `; node ${newcomer} has not joined yet`}`}
      ids={ids}
      selected={selected}
      menuOf={(id) => [...nodeActions(id as Id, world, opened.scenario), ...moveItems(drawn, id as Id)]}
      holdOf={(thing) =>
        // Where a drag moves the camera, only the chosen node goes with it instead.
        drawn && 'node' in thing && (!ring.movable || thing.node === chosen)
          ? nodeHold(drawn, thing.node as Id)
          : undefined
      }
      ground={size && scene?.painted && <RingCanvas scene={scene} size={size} layers={layers} />}
      nodeUnder={ring.movable && marks ? (at) => nodeAt(marks, at) : undefined}
      onHover={ring.hover}
      still={
        marks && (
          <RingFigure
            marks={marks}
            chosen={chosen}
            beneath={
              // Above a canvas the machines of identifiers are too many to tell apart.
              marks.scene.painted || (
                <MachineArcs world={world} marks={marks} ids={ids} scenario={opened.scenario} />
              )
            }
            above={
              <RingOverlay frame={frame} focus={focus} marks={marks} config={config} keys={layers.keys} />
            }
          />
        )
      }
      messages={marks?.messages ?? []}
      zoom={zoom}
      twin={layers.table && <RingTable frame={frame} focus={focus} ids={ids} size={2 ** bits} />}
      layers={offered}
      actions={actions}
    >
      {!presenting && (
        <p className={styles.scale}>Identifiers 0 to {(2 ** bits - 1).toLocaleString('en')}, clockwise</p>
      )}
      {layout && ids.length === 0 && (
        <p
          className={styles.empty}
          style={{ left: layout.centre.x, top: layout.centre.y, width: 1.5 * layout.radius }}
        >
          The ring is empty. Add the first node to begin.
        </p>
      )}
      <div
        className={`${styles.cards} ${scene?.box ? styles.onRing : ''}`}
        data-columns={hasTwo ? 'two' : undefined}
      >
        {comparison ? (
          <LookupPanel
            comparison={comparison}
            frame={frame}
            scenario={opened.scenario}
            plot={onPhone ? undefined : hasTwo ? 224 : 246}
          />
        ) : (
          <NodeCards
            places={cards}
            world={world}
            focus={focus}
            standings={standingsOf(
              frame,
              cards.filter((id) => id !== undefined),
            )}
            selected={chosen}
            size={2 ** bits}
            full={size !== undefined && hasFullPanel(size.width, presenting)}
            onSelect={select}
          />
        )}
      </div>
      {wrong ? (
        <p
          className={styles.wrong}
          role="status"
          data-wrong-answer={wrong.key}
          data-columns={hasTwo ? 'two' : undefined}
        >
          {wrongText(wrong)}
        </p>
      ) : (
        hasSurvivors && (
          <div className={styles.note} data-columns={hasTwo ? 'two' : undefined}>
            <Survivors frame={frame} scenario={opened.scenario} broken={broken} />
          </div>
        )
      )}
      {!presenting && <ZoomButtons />}
    </Figure>
  )
}
