import { useMemo } from 'react'
import { formatCountWithSeparators } from '../../../engine/text/plural.ts'
import type { DhtId } from '../../../protocols/dht/identifiers.ts'
import { OVERLAYS_BY_NAME } from '../../../protocols/overlays/overlaysByName.ts'
import type { OverlayNodeState } from '../../../protocols/overlays/peer.ts'
import { useDisplayedKeyStep } from '../../../store/player/useDisplayedKeyStep.ts'
import type { LoadedRun } from '../../../store/session/openRun.ts'
import { useChosenNode } from '../../../store/view.ts'
import {
  type FigureSizingRule,
  STAGE_WIDE_BREAKPOINT_px,
  useSpaceAvailableToFigure,
} from '../../../ui/stage/fitFigureIntoStage.ts'
import { PartitionOutlines } from '../../../ui/stage/overlays/PartitionOutlines.tsx'
import { StageFigure } from '../../../ui/stage/StageFigure.tsx'
import { useOutcomeMoment } from '../../../ui/stage/useOutcomeMoment.ts'
import { useStage } from '../../../ui/stage/useStage.ts'
import { getBoxesCoveredByMessages, layOutOverlayHops, layOutOverlayMessages } from '../layout/messageLayout.ts'
import { findOverlayNodeAt } from '../layout/overlayLayout.ts'
import { buildOverlayViewModel } from '../model/overlayViewModel.ts'
import { FIGURE_TOGGLES_BY_DHT } from '../model/toggles.ts'
import { useOverlayRun } from '../typedRun.ts'
import { FIGURE_BUILDERS_BY_DHT } from './composeFigure.tsx'
import { getOverlayNodeMenuItems } from './nodeMenuItems.ts'
import { OverlayActionBar } from './OverlayActionBar.tsx'
import { OverlayHopArrows } from './OverlayHopArrows.tsx'
import { OverlayNodes } from './OverlayNodes.tsx'
import { OverlayTableView } from './OverlayTableView.tsx'

/** The figure of the current overlay, with its action bar and View options. */
export function OverlayStage() {
  const opened = useOverlayRun()
  return opened && <Stage opened={opened} />
}

/** The rules for scaling the figure to the stage. The figure is enlarged only if all of it still fits. */
const SIZING: FigureSizingRule = ({ width, presenting, pageZoom, isPhone, margin }) => ({
  normal: { maxZoom: 1.3, width: 930, height: 520 },
  presenter: { maxZoom: pageZoom, width: 600, height: 340 },
  left: presenting && !isPhone ? 32 : margin,
  right: presenting && width >= STAGE_WIDE_BREAKPOINT_px ? 64 : undefined,
  minHeight: 88,
})

/** The space above the figure, before zoom. */
const TOP = 8

function Stage({ opened }: { opened: LoadedRun<OverlayNodeState> }) {
  const [frame, moment] = useOutcomeMoment(opened)
  const chosen = useChosenNode()
  const picture = useMemo(() => buildOverlayViewModel(frame, chosen), [frame, chosen])
  const { ids, focusedNode } = picture
  const { overlay } = picture.rules
  const stage = useStage(FIGURE_TOGGLES_BY_DHT[overlay])
  const { size, toggles } = stage
  const { zoom, origin, width, height } = useSpaceAvailableToFigure(stage, SIZING)
  const isKeyStep = useDisplayedKeyStep()?.step === opened.cursor || frame.featuredMessages !== undefined
  const drawn = useMemo(() => {
    if (size === undefined || toggles.table) return undefined
    const bounds = { x: origin.x / zoom, y: TOP, width, height: height - TOP }
    const figure = FIGURE_BUILDERS_BY_DHT[picture.rules.overlay](picture, bounds, toggles)
    const hops = toggles.route ? layOutOverlayHops(picture, figure.plan) : []
    return {
      ...figure,
      hops,
      messages: toggles.messages ? layOutOverlayMessages(picture, figure.plan, hops, zoom, isKeyStep) : [],
    }
  }, [picture, size, zoom, origin, width, height, toggles, isKeyStep])
  return (
    <StageFigure
      stage={{ ...stage, selected: focusedNode }}
      label={`${OVERLAYS_BY_NAME[overlay].title} network with ${formatCountWithSeparators(ids.length, 'node')}`}
      ids={ids}
      overlay={<PartitionOutlines stage={stage} frame={frame} />}
      menuOf={(id) => getOverlayNodeMenuItems(id as DhtId, opened.frame)}
      moment={moment}
      nodeUnder={
        drawn &&
        (({ x, y }) => {
          const id = findOverlayNodeAt(drawn.plan, { x: x / zoom, y: y / zoom })
          return ids.find((item) => item === id)
        })
      }
      staticShapes={
        drawn && (
          <g transform={`scale(${zoom})`} data-key-object>
            {drawn.background}
            <OverlayHopArrows hops={drawn.hops} />
            <OverlayNodes picture={picture} plan={drawn.plan} badges={toggles.keys && overlay !== 'can'} />
            {drawn.foreground?.(getBoxesCoveredByMessages(drawn.hops, drawn.messages, zoom))}
          </g>
        )
      }
      messages={drawn?.messages}
      zoom={zoom}
      tableView={<OverlayTableView model={picture} />}
      actions={<OverlayActionBar model={picture} />}
    />
  )
}
