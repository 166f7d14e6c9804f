import type { ReactNode } from 'react'
import type { OverlayName } from '../../../protocols/overlays/config.ts'
import { estimateTextWidth } from '../../../scene/fitText.ts'
import type { PixelRect } from '../../../scene/geometry.ts'
import { canPlan, canRooms } from '../drawing/canPlan.ts'
import { kademliaColumns, kademliaPlan } from '../drawing/kademliaPlan.ts'
import type { Patch, Plan } from '../drawing/plan.ts'
import { SMALL } from '../drawing/plan.ts'
import { prefixPlan, prefixRooms } from '../drawing/prefixPlan.ts'
import type { Layers } from '../layers.ts'
import type { Picture } from '../picture/picture.ts'
import { CanDistances } from './CanDistances.tsx'
import { CanKeys } from './CanKeys.tsx'
import { CanMargin, CanRim } from './CanRim.tsx'
import { CanZones, FurtherZones } from './CanZones.tsx'
import { KademliaDistances } from './KademliaDistances.tsx'
import { KademliaBands, KademliaTree } from './KademliaTree.tsx'
import { PrefixGrid } from './PrefixGrid.tsx'
import { PrefixRing } from './PrefixRing.tsx'
import { PrefixWay } from './PrefixWay.tsx'
import { firstFitting, Words } from './Words.tsx'

/** The parts of an overlay's figure: the node layout, and the layers below and above the nodes. */
export interface Composition {
  readonly plan: Plan
  readonly background: ReactNode
  /** Draws the content that nodes must not hide. Its labels avoid the `covered` boxes. */
  foreground?(covered: readonly Patch[]): ReactNode
}

type Composer = (picture: Picture, room: PixelRect, layers: Layers) => Composition

const square: Composer = (picture, room, layers) => {
  const { rules, request } = picture
  const rooms = canRooms(room, rules.dimensions)
  const plan = canPlan(picture, rooms.square, rooms.margin)
  return {
    plan,
    background: (
      <>
        <CanRim plan={plan} dimensions={rules.dimensions} />
        <CanZones picture={picture} plan={plan} neighbours={layers.contacts} />
        <FurtherZones plan={plan} />
        <CanMargin plan={plan} box={rooms.margin} />
        {request && rooms.panel && layers.route && <CanDistances request={request} rules={rules} box={rooms.panel} />}
      </>
    ),
    foreground: (covered) => <CanKeys covered={covered} picture={picture} plan={plan} stored={layers.keys} />,
  }
}

/** The height of the heading above the tree. */
const HEAD = 28

const tree: Composer = (picture, room, layers) => {
  const { rules, request, focusedNode, allIds } = picture
  const columns = kademliaColumns(room)
  const [root, , end] = columns
  const plan = kademliaPlan(picture, { ...room, y: room.y + HEAD, height: room.height - HEAD }, columns)
  const y = room.y + HEAD / 2 - 2
  const name = `k-buckets of node ${focusedNode}`
  const part = `${plan.marks.size} of ${allIds.length.toLocaleString('en')} nodes shown`
  const wordings =
    plan.marks.size < allIds.length ? [`${name}; ${part}`, part] : [`${name} (dotted: not a contact)`, name]
  return {
    plan,
    background: (
      <>
        <Words x={room.x} y={y}>
          {firstFitting(end - room.x - estimateTextWidth(`key ${2 ** rules.bits}`, SMALL) - 16, ...wordings)}
        </Words>
        {layers.contacts && <KademliaBands bands={plan.bands} bits={rules.bits} labelWidth={root - room.x - 10} />}
        <KademliaTree tree={plan.tree} request={request} />
        {request && layers.route && (
          <KademliaDistances
            request={request}
            rules={rules}
            tree={plan.tree}
            box={{ ...room, x: end, y, width: room.x + room.width - end }}
          />
        )}
      </>
    ),
  }
}

const ring: Composer = (picture, room, layers) => {
  const { rules, request, chosen, focus } = picture
  const rooms = prefixRooms(room)
  const plan = prefixPlan(picture, rooms.ring)
  const hasBoth = rooms.table !== rooms.way
  const isAboutTable =
    chosen !== undefined || focus.changes.some(({ field }) => field === 'table' || field === 'leaves')
  const hasWay = request !== undefined && layers.route && (hasBoth || !isAboutTable)
  return {
    plan,
    background: (
      <>
        <PrefixRing picture={picture} plan={plan} leaves={layers.contacts} />
        {(hasBoth || !hasWay) && <PrefixGrid picture={picture} box={rooms.table} />}
        {hasWay && <PrefixWay request={request} rules={rules} box={rooms.way} />}
      </>
    ),
  }
}

export const FIGURES: Readonly<Record<OverlayName, Composer>> = {
  can: square,
  pastry: ring,
  tapestry: ring,
  kademlia: tree,
}
