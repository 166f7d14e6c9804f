import { useMemo, useRef } from 'react'
import type { DhtId } from '../../../protocols/dht/identifiers.ts'
import { OVERLAYS_BY_NAME } from '../../../protocols/overlays/overlaysByName.ts'
import type { PixelRect } from '../../../scene/graphics/geometry.ts'
import { useView } from '../../../store/view.ts'
import type { ElementSize } from '../../../ui/hooks/useElementSize.ts'
import { useElementSize } from '../../../ui/hooks/useElementSize.ts'
import { StageFigure } from '../../../ui/stage/StageFigure.tsx'
import { useLayerVisibility } from '../../../ui/stage/useLayerVisibility.ts'
import { useFigureZoom } from '../../../ui/stage/zoom/figureZoom.ts'
import { getBoxesCoveredByMessages, layOutOverlayHops, layOutOverlayMessages } from '../layout/messageLayout.ts'
import { findOverlayNodeAt } from '../layout/overlayLayout.ts'
import { OVERLAY_LAYERS } from '../model/layers.ts'
import type { OverlayViewModel } from '../model/overlayViewModel.ts'
import { useOverlayViewModel } from '../model/useOverlayViewModel.ts'
import { OVERLAY_FIGURE_COMPOSERS } from './composeFigure.tsx'
import { getOverlayNodeActions } from './nodeMenuItems.ts'
import { OverlayActions } from './OverlayActions.tsx'
import { OverlayHopArrows } from './OverlayHopArrows.tsx'
import { OverlayNodes } from './OverlayNodes.tsx'
import { OverlayTables } from './OverlayTables.tsx'

/** The figure of the current overlay, with its action bar and layer switches. */
export function OverlayStage() {
  const picture = useOverlayViewModel()
  return picture && <Stage picture={picture} />
}

/** Returns the part of the stage that remains after the action bar and the page margins, in pixels before zoom. */
function getAvailableBox({ width, height }: ElementSize, zoom: number, presenting: boolean): PixelRect {
  const isPhone = width < 560
  const left = isPhone ? 12 : width < 860 && !presenting ? 20 : 32
  const right = presenting && width >= 860 ? 64 : left
  const below = presenting || isPhone ? 6 : 72
  return {
    x: left / zoom,
    y: 8,
    width: (width - left - right) / zoom,
    height: Math.max(80, (height - below) / zoom - 8),
  }
}

function Stage({ picture }: { picture: OverlayViewModel }) {
  const {
    frame,
    rules: { overlay },
    ids,
    focusedNode,
  } = picture
  const presenting = useView((view) => view.presenting)
  const box = useRef<HTMLDivElement>(null)
  const size = useElementSize(box)
  const pageZoom = useFigureZoom()
  // On a small stage, showing the whole figure matters more than large text. A large stage has space for both.
  const zoom = size
    ? Math.max(
        1,
        Math.min(
          presenting ? pageZoom : 1.3,
          size.height / (presenting ? 340 : 520),
          size.width / (presenting ? 600 : 930),
        ),
      )
    : 1
  const layers = useLayerVisibility(OVERLAY_LAYERS[overlay])
  const drawn = useMemo(() => {
    if (size === undefined || layers.table) return undefined
    const figure = OVERLAY_FIGURE_COMPOSERS[picture.rules.overlay](
      picture,
      getAvailableBox(size, zoom, presenting),
      layers,
    )
    const hops = layers.route ? layOutOverlayHops(picture, figure.plan) : []
    return { ...figure, hops, messages: layOutOverlayMessages(picture, figure.plan, hops, zoom) }
  }, [picture, size, zoom, presenting, layers])
  return (
    <StageFigure
      box={box}
      size={size}
      label={`${OVERLAYS_BY_NAME[overlay].title} network with ${ids.length.toLocaleString('en')} ${ids.length === 1 ? 'node' : 'nodes'}`}
      ids={ids}
      selected={focusedNode}
      menuOf={(id) => getOverlayNodeActions(id as DhtId, frame)}
      nodeUnder={
        drawn &&
        (({ x, y }) => {
          const id = findOverlayNodeAt(drawn.plan, { x: x / zoom, y: y / zoom })
          return ids.find((item) => item === id)
        })
      }
      staticLayer={
        drawn && (
          <g transform={`scale(${zoom})`} data-key-object>
            {drawn.background}
            <OverlayHopArrows hops={drawn.hops} />
            <OverlayNodes picture={picture} plan={drawn.plan} badges={layers.keys && overlay !== 'can'} />
            {drawn.foreground?.(getBoxesCoveredByMessages(drawn.hops, drawn.messages, zoom))}
          </g>
        )
      }
      messages={drawn?.messages ?? []}
      zoom={zoom}
      tableView={layers.table && <OverlayTables picture={picture} />}
      layers={OVERLAY_LAYERS[overlay]}
      actions={<OverlayActions picture={picture} />}
    />
  )
}
