import type { Frame } from '../../engine/record/frame.ts'
import type { OverlayPeer } from '../../protocols/overlays/peer.ts'
import type { PixelRect } from '../../scene/geometry.ts'
import { ThumbnailMessages, WithoutLabels } from '../../ui/ThumbnailParts.tsx'
import type { ElementSize } from '../../ui/useSize.ts'
import type { LabThumbnail } from '../lab.ts'
import { layOutCan } from './drawing/canPlan.ts'
import { layOutKademlia } from './drawing/kademliaPlan.ts'
import { layOutPrefixRing } from './drawing/prefixPlan.ts'
import { centerOfBox } from './drawing/torus.ts'
import { layOutOverlayHops, layOutOverlayMessages } from './drawing/traffic.ts'
import { CanKeys } from './figure/CanKeys.tsx'
import { CanZones } from './figure/CanZones.tsx'
import type { OverlayFigureParts } from './figure/figures.tsx'
import { OverlayHopArrows } from './figure/Hops.tsx'
import { KademliaBucketBands, KademliaTree } from './figure/KademliaTree.tsx'
import { OverlayNodes } from './figure/Peers.tsx'
import { PrefixRing } from './figure/PrefixRing.tsx'
import type { OverlayViewModel } from './picture/picture.ts'
import { buildOverlayViewModel } from './picture/picture.ts'

const ZOOM = 0.55

/** Returns the figure without its explanatory panels. */
function composeBareFigure(picture: OverlayViewModel, bounds: PixelRect): OverlayFigureParts {
  const { rules, request } = picture
  if (rules.overlay === 'can') {
    const side = Math.min(bounds.width, bounds.height)
    const { x, y } = centerOfBox(bounds)
    const plan = layOutCan(
      picture,
      { x: x - side / 2, y: y - side / 2, width: side, height: side },
      { ...bounds, width: 0 },
    )
    return {
      plan,
      background: (
        <>
          <CanZones picture={picture} plan={plan} neighbours />
          <CanKeys picture={picture} plan={plan} stored covered={[]} />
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
          <KademliaBucketBands bands={plan.bands} bits={rules.bits} labelWidth={0} />
          <KademliaTree tree={{ ...plan.tree, level: 0 }} request={request} />
        </>
      ),
    }
  }
  const plan = layOutPrefixRing(picture, bounds, 12)
  return { plan, background: <PrefixRing picture={picture} plan={plan} leaves /> }
}

/** Draws a frame at a small size and without text. */
function OverlayThumbnail({ frame, width, height }: ElementSize & { frame: Frame<unknown> }) {
  const picture = buildOverlayViewModel(frame as Frame<OverlayPeer>)
  const { plan, background } = composeBareFigure(picture, {
    x: 16,
    y: 16,
    width: width / ZOOM - 32,
    height: height / ZOOM - 32,
  })
  return (
    <>
      <WithoutLabels>
        <g transform={`scale(${ZOOM})`}>
          {background}
          <OverlayHopArrows hops={layOutOverlayHops(picture, plan).map((hop) => ({ ...hop, at: undefined }))} />
          <OverlayNodes picture={picture} plan={plan} badges={picture.rules.overlay !== 'can'} />
        </g>
      </WithoutLabels>
      <ThumbnailMessages
        messages={layOutOverlayMessages(picture, plan, [], ZOOM).filter(({ tone }) => tone === 'told')}
      />
    </>
  )
}

export const thumbnail: LabThumbnail = {
  lab: 'overlays',
  Drawing: OverlayThumbnail,
}
