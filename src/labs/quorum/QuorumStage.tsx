import { use, useMemo, useRef } from 'react'
import type { QuorumConfig } from '../../protocols/quorum/config.ts'
import type { QuorumNodeName } from '../../protocols/quorum/messages.ts'
import { frameFocus } from '../../scene/focus.ts'
import { findViolationRanges } from '../../scene/violations.ts'
import { isEmbedded } from '../../store/embedded.ts'
import { useSession } from '../../store/session.ts'
import { CompareSideContext } from '../../store/versus/side.ts'
import { useView } from '../../store/view.ts'
import { StageFigure } from '../../ui/Figure.tsx'
import { useFigureZoom } from '../../ui/figureZoom.ts'
import { StackLayerContext } from '../../ui/inLayer.ts'
import { useMediaQuery } from '../../ui/timeline/useMedia.ts'
import { useLayerVisibility } from '../../ui/useLayers.ts'
import { useSelectedNode } from '../../ui/useSelectedNode.ts'
import { type ElementSize, useElementSize } from '../../ui/useSize.ts'
import { ActionBar } from './ActionBar.tsx'
import { LOW_SCREEN, layOut, type StageLayout } from './drawing/layout.ts'
import { quorumMarks } from './drawing/marks.ts'
import { projectionOf, treesBeside } from './drawing/projection.ts'
import { Answers } from './figure/Answers.tsx'
import { CutGesture } from './figure/CutGesture.tsx'
import { QuorumFigure } from './figure/QuorumFigure.tsx'
import { MOVE_READ_SET, readSetHold } from './hands/readSetHold.tsx'
import { LAYERS } from './layers.ts'
import { comparisonAt, storedByBoth } from './merkle/comparison.ts'
import { treesPlace } from './merkle/place.ts'
import { Trees } from './merkle/Trees.tsx'
import { nodeActions } from './nodeActions.ts'
import { castOf, firstKey } from './picture/cast.ts'
import { shownOf } from './picture/shown.ts'
import { troubleAt } from './picture/trouble.ts'
import { QuorumCode } from './QuorumCode.tsx'
import styles from './QuorumStage.module.css'
import { QuorumTable } from './QuorumTable.tsx'
import { cut } from './words.ts'

/** Shows the replicas of a key with the clients above and below them, and the code and replies at the bottom. */
export function QuorumStage() {
  const opened = useSession((session) => session.opened)
  const presenting = useView((view) => view.presenting)
  const selected = useSelectedNode()
  // Only a node that the user selected gets a double ring. The inspector also follows the current event.
  const chosen = useView((view) => view.selected)
  const box = useRef<HTMLDivElement>(null)
  const size = useElementSize(box)
  const zoom = useFigureZoom()
  const asTabs = useMediaQuery(TABS)
  const isLow = useMediaQuery(LOW_SCREEN)
  const frame = opened?.frame
  const scenario = opened?.scenario
  const layers = useLayerVisibility(LAYERS)
  const focus = useMemo(() => frame && frameFocus(frame), [frame])
  const shown = useMemo(() => {
    if (frame === undefined || scenario === undefined) return undefined
    const found = shownOf(frame)
    const key = found.key ?? firstKey(scenario.config as QuorumConfig, scenario.actions)
    return { ...found, key }
  }, [frame, scenario])
  const cast = useMemo(
    () =>
      frame && shown && scenario
        ? castOf(frame, scenario.config as QuorumConfig, scenario.actions, shown.key)
        : undefined,
    [frame, shown, scenario],
  )
  const config = scenario?.config as QuorumConfig
  const recording = opened?.recording
  const length = opened?.length ?? 0
  // Recomputed when the recording grows, not at every step.
  const isEverWrong = useMemo(
    () =>
      recording !== undefined &&
      findViolationRanges(recording, opened?.protocol.suite.properties ?? [], { first: 0, last: length }, config)
        .length > 0,
    [recording, length, opened?.protocol, config],
  )
  // The scenario of the current branch includes the user's actions.
  const branch = opened?.tree.branch(opened.branch).scenario
  const isEver = (action: string) => branch?.actions.some((one) => one.do === action) ?? false
  const isEverCut = isEver('partition')
  const isEverCompared = isEver('antiEntropy') || config?.antiEntropy_s !== undefined
  const projection = useMemo(
    () => (presenting && cast && size ? projectionOf(cast, size, zoom, isEverCompared) : undefined),
    [presenting, cast, size, zoom, isEverCompared],
  )
  // In a side-by-side comparison, the figure also uses the space of the replies table.
  const fills = use(CompareSideContext) !== undefined && !isEverCompared
  const drawnHeight = size ? (fills ? size.height - 8 : figureHeight(size, zoom, presenting, asTabs)) : 0
  // If the run has a violation, reserve the space for its explanation from the first step.
  const strip = isEverWrong && size && !isLow && !projection ? stripHeight(size) : 0
  const comparison = useMemo(
    () => frame && comparisonAt(frame, selected as QuorumNodeName | undefined, storedByBoth(config)),
    [frame, config, selected],
  )
  const trees = useMemo(
    () =>
      comparison && size && !projection
        ? treesPlace(comparison, size, size.height - figureHeight(size, zoom, presenting, asTabs), {
            zoom,
            presenting,
            asTabs,
          })
        : undefined,
    [comparison, size, zoom, presenting, asTabs, projection],
  )
  const hasTrees = trees !== undefined || (projection?.trees === true && comparison !== undefined)
  const marks = useMemo(() => {
    if (!frame || !focus || !shown || !cast || !size) return undefined
    const { width, height } = projection?.figure ?? {
      width: size.width,
      height: drawnHeight - (trees ? trees.over : strip),
    }
    const layout = layOut(cast, width, height, zoom, presenting)
    const { read, scheme } = config
    const scene = { frame, focus, shown, cast, layout, selected: chosen, read, scheme, labelled: isEverCut }
    return quorumMarks(scene, hasTrees ? { ...layers, sets: false, ways: false } : layers)
  }, [
    frame,
    focus,
    shown,
    cast,
    size,
    zoom,
    presenting,
    drawnHeight,
    chosen,
    layers,
    trees,
    hasTrees,
    projection,
    strip,
    config,
    isEverCut,
  ])
  if (opened === undefined || frame === undefined || shown === undefined || scenario === undefined) return null

  const ids = frame.addresses
  const hasCorner =
    cast !== undefined && !cast.isPartitioned && marks !== undefined && size !== undefined
      ? isCornerFree(marks.layout, size, shown.key)
      : false
  const hasFreeCorners = cast !== undefined && cast.top.length <= 1 && cast.sides.length === 0 && trees === undefined
  const hasStrip = strip > 0 && trees === undefined
  const hasReason = projection ? !hasTrees : (hasFreeCorners && !isLow && size && size.width >= ROOMY) || hasStrip
  const trouble = hasReason ? troubleAt(opened, shown) : undefined
  const placed = shown.key === undefined ? undefined : cast?.replicas
  const subject = shown.key !== undefined && (hasCorner || projection) && !layers.table && (
    <p className={styles.subject}>
      Replicas of <b title={shown.key}>{cut(shown.key, LONGEST_KEY)}</b>
    </p>
  )
  const reason = trouble && !layers.table && (
    <p
      className={hasStrip ? styles.strip : styles.trouble}
      style={hasStrip && size ? { top: drawnHeight - strip } : undefined}
      data-trouble={trouble.kind}
    >
      <b>{trouble.label}:</b> {trouble.why}
    </p>
  )
  const hold =
    marks && placed && config.scheme !== 'leader' && !layers.table && !use(StackLayerContext)
      ? readSetHold(shown, placed, marks.layout)
      : undefined
  const answers = (
    <div className={styles.answers}>
      <Answers frame={frame} shown={shown} replicas={projection && cast?.replicas} />
    </div>
  )
  return (
    <StageFigure
      box={box}
      size={size}
      label={`Quorum system. Storage nodes: ${config.nodes.length}. Clients: ${ids.length - config.nodes.length}.`}
      ids={ids}
      selected={selected}
      menuTitle={(id) => String(id)}
      menuOf={(id) => [
        ...nodeActions(id as QuorumNodeName, frame, config),
        ...(hold && id === shown.get?.client ? [MOVE_READ_SET] : []),
      ]}
      getDragBehavior={(thing) => ('grip' in thing ? hold : undefined)}
      staticLayer={marks && <QuorumFigure marks={marks} zoom={zoom} hasGrips={hold !== undefined && !isEmbedded} />}
      messages={marks?.messages ?? []}
      zoom={zoom}
      tableView={
        layers.table && (
          <QuorumTable
            frame={frame}
            shown={shown}
            replicas={config.nodes}
            placed={placed}
            scheme={config.scheme}
            comparison={comparison}
          />
        )
      }
      layers={LAYERS}
      actions={<ActionBar />}
    >
      {projection && size ? (
        <div
          className={styles.notes}
          data-notes={projection.notes}
          style={projection.notes === 'beside' ? { left: projection.figure.width } : { top: projection.figure.height }}
        >
          {subject}
          {hasTrees && comparison ? (
            <Trees shown={comparison} zoom={zoom} {...treesBeside(projection, size, zoom)} />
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
          <QuorumCode />
        </div>
      )}
      {!projection && !fills && trees === undefined && answers}
      {trees !== undefined && !layers.table && (
        <div className={styles.comparison} style={{ left: trees.left, bottom: trees.bottom }}>
          <Trees shown={trees.shown} zoom={zoom} width={trees.width} height={trees.height} />
        </div>
      )}
      {marks && !layers.table && <CutGesture layout={marks.layout} />}
    </StageFigure>
  )
}

/** The maximum number of characters of the key in the stage's caption. */
const LONGEST_KEY = 10
/** Matches screens on which the sidebar becomes tabs below the stage. The code is then one of the tabs. */
const TABS = 'screen and (max-width: 899px) and (min-height: 600px)'
/** From this stage size, the code and the replies fit below the figure. */
const WIDE = 560
const LOW = 480

/** From this width, the explanation of a wrong result fits beside the writer's box. */
const ROOMY = 860

/** The caption in the corner: its margin, the width of one character, and its length without the key. */
const CORNER = { margin: 36, letter: 7.4, letters: 14 } as const

/** Whether the upper right corner, which shows the key, is free of client boxes. */
function isCornerFree({ boxes, height }: StageLayout, { width }: ElementSize, key = ''): boolean {
  const words = (CORNER.letters + cut(key, LONGEST_KEY).length) * CORNER.letter
  return [...boxes.values()].every(
    ({ at, width: wide }) => at.y > height / 2 || at.x + wide / 2 < width - CORNER.margin - words,
  )
}

/** Returns the height reserved below the figure for the explanation of a wrong result. */
function stripHeight({ width }: ElementSize): number {
  if (width >= ROOMY) return 0
  return width < WIDE ? 70 : 44
}

/** Returns the height of the figure: the space above the code, or above the replies in presenter mode. */
function figureHeight({ width, height }: ElementSize, zoom: number, presenting: boolean, asTabs: boolean): number {
  if (width < WIDE) return height
  if (presenting) return height - 110 * zoom
  if (asTabs) return height - 70
  if (height >= LOW) return height - 178
  // The footer is shorter without the replies table.
  return height - (width < ROOMY ? 98 : 120)
}
