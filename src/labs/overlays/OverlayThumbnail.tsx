import type { Frame } from '../../engine/record/frame.ts'
import type { OverlayPeer } from '../../protocols/overlays/peer.ts'
import type { PixelRect } from '../../scene/geometry.ts'
import { ThumbnailMessages, WithoutLabels } from '../../ui/ThumbnailParts.tsx'
import type { ElementSize } from '../../ui/useSize.ts'
import type { Thumbnail } from '../lab.ts'
import { canPlan } from './drawing/canPlan.ts'
import { kademliaPlan } from './drawing/kademliaPlan.ts'
import { prefixPlan } from './drawing/prefixPlan.ts'
import { centreOf } from './drawing/torus.ts'
import { capsuleMarks, hopMarks } from './drawing/traffic.ts'
import { CanKeys } from './figure/CanKeys.tsx'
import { CanZones } from './figure/CanZones.tsx'
import type { Composition } from './figure/figures.tsx'
import { Hops } from './figure/Hops.tsx'
import { KademliaBands, KademliaTree } from './figure/KademliaTree.tsx'
import { Peers } from './figure/Peers.tsx'
import { PrefixRing } from './figure/PrefixRing.tsx'
import type { Picture } from './picture/picture.ts'
import { pictureOf } from './picture/picture.ts'

const ZOOM = 0.55

/** Returns the figure without its explanatory panels. */
function bare(picture: Picture, room: PixelRect): Composition {
  const { rules, request } = picture
  if (rules.overlay === 'can') {
    const side = Math.min(room.width, room.height)
    const { x, y } = centreOf(room)
    const plan = canPlan(
      picture,
      { x: x - side / 2, y: y - side / 2, width: side, height: side },
      { ...room, width: 0 },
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
    const plan = kademliaPlan(picture, room, [room.x + 16, room.x + room.width * 0.55, room.x + room.width], 8)
    return {
      plan,
      background: (
        <>
          <KademliaBands bands={plan.bands} bits={rules.bits} labelWidth={0} />
          <KademliaTree tree={{ ...plan.tree, level: 0 }} request={request} />
        </>
      ),
    }
  }
  const plan = prefixPlan(picture, room, 12)
  return { plan, background: <PrefixRing picture={picture} plan={plan} leaves /> }
}

/** Draws a frame at a small size and without text. */
function OverlayThumbnail({ frame, width, height }: ElementSize & { frame: Frame<unknown> }) {
  const picture = pictureOf(frame as Frame<OverlayPeer>)
  const { plan, background } = bare(picture, {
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
          <Hops hops={hopMarks(picture, plan).map((hop) => ({ ...hop, at: undefined }))} />
          <Peers picture={picture} plan={plan} badges={picture.rules.overlay !== 'can'} />
        </g>
      </WithoutLabels>
      <ThumbnailMessages messages={capsuleMarks(picture, plan, [], ZOOM).filter(({ tone }) => tone === 'told')} />
    </>
  )
}

export const thumbnail: Thumbnail = {
  lab: 'overlays',
  Drawing: OverlayThumbnail,
}
