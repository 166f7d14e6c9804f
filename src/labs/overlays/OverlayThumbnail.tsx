import type { OverlayNodeState } from '../../protocols/overlays/peer.ts'
import { type PixelRect, rectCenter, rectCenteredAt } from '../../scene/graphics/geometry.ts'
import { SvgGroupWithHiddenText, ThumbnailMessages } from '../../ui/stage/ThumbnailParts.tsx'
import type { LabThumbnail, LabThumbnailProps } from '../lab.ts'
import { CanKeyMarkers } from './components/can/CanKeyMarkers.tsx'
import { CanZones } from './components/can/CanZones.tsx'
import type { OverlayFigureParts } from './components/composeFigure.tsx'
import { KademliaBucketAreas, KademliaTree } from './components/KademliaTree.tsx'
import { OverlayHopArrows } from './components/OverlayHopArrows.tsx'
import { OverlayNodes } from './components/OverlayNodes.tsx'
import { PrefixRoutingRing } from './components/prefix/PrefixRoutingRing.tsx'
import { layOutCanFigure } from './layout/canLayout.ts'
import { layOutKademlia } from './layout/kademliaLayout.ts'
import { layOutOverlayHops, layOutOverlayMessages } from './layout/messageLayout.ts'
import { layOutPrefixRoutingRing } from './layout/prefixLayout.ts'
import type { OverlayViewModel } from './model/overlayViewModel.ts'
import { buildOverlayViewModel } from './model/overlayViewModel.ts'

const ZOOM = 0.55

/** Returns the figure without its explanatory panels. */
function composeBareFigure(picture: OverlayViewModel, bounds: PixelRect): OverlayFigureParts {
  const { rules, request } = picture
  if (rules.overlay === 'can') {
    const side = Math.min(bounds.width, bounds.height)
    const plan = layOutCanFigure(picture, rectCenteredAt(rectCenter(bounds), side), { ...bounds, width: 0 })
    return {
      plan,
      background: (
        <>
          <CanZones picture={picture} plan={plan} neighbours />
          <CanKeyMarkers picture={picture} plan={plan} stored covered={[]} />
        </>
      ),
    }
  }
  if (rules.overlay === 'kademlia') {
    const plan = layOutKademlia(
      picture,
      bounds,
      [bounds.x + 16, bounds.x + bounds.width * 0.55, bounds.x + bounds.width],
      8,
    )
    return {
      plan,
      background: (
        <>
          <KademliaBucketAreas bands={plan.bands} bits={rules.bits} labelWidth={0} />
          <KademliaTree tree={{ ...plan.tree, level: 0 }} request={request} />
        </>
      ),
    }
  }
  const plan = layOutPrefixRoutingRing(picture, bounds, 12)
  return { plan, background: <PrefixRoutingRing picture={picture} plan={plan} leaves /> }
}

/** Draws a frame at a small size and without text. */
function OverlayThumbnail({ frame, width, height }: LabThumbnailProps<OverlayNodeState>) {
  const picture = buildOverlayViewModel(frame)
  const { plan, background } = composeBareFigure(picture, {
    x: 16,
    y: 16,
    width: width / ZOOM - 32,
    height: height / ZOOM - 32,
  })
  return (
    <>
      <SvgGroupWithHiddenText>
        <g transform={`scale(${ZOOM})`}>
          {background}
          <OverlayHopArrows hops={layOutOverlayHops(picture, plan).map((hop) => ({ ...hop, at: undefined }))} />
          <OverlayNodes picture={picture} plan={plan} badges={picture.rules.overlay !== 'can'} />
        </g>
      </SvgGroupWithHiddenText>
      <ThumbnailMessages
        messages={layOutOverlayMessages(picture, plan, [], ZOOM).filter(({ tone }) => tone === 'told')}
      />
    </>
  )
}

export default { lab: 'overlays', Drawing: OverlayThumbnail } satisfies LabThumbnail<OverlayNodeState>
