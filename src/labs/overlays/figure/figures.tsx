import type { ReactNode } from 'react'
import type { OverlayName } from '../../../protocols/overlays/config.ts'
import { textWidth } from '../../../scene/fitText.ts'
import type { Box } from '../../../scene/geometry.ts'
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
  readonly ground: ReactNode
  /** Draws the content that nodes must not hide. Its labels avoid the `covered` boxes. */
  above?(covered: readonly Patch[]): ReactNode
}

type Composer = (picture: Picture, room: Box, layers: Layers) => Composition

const square: Composer = (picture, room, layers) => {
  const { rules, quest } = picture
  const rooms = canRooms(room, rules.dimensions)
  const plan = canPlan(picture, rooms.square, rooms.margin)
  return {
    plan,
    ground: (
      <>
        <CanRim plan={plan} dimensions={rules.dimensions} />
        <CanZones picture={picture} plan={plan} neighbours={layers.contacts} />
        <FurtherZones plan={plan} />
        <CanMargin plan={plan} box={rooms.margin} />
        {quest && rooms.panel && layers.route && <CanDistances quest={quest} rules={rules} box={rooms.panel} />}
      </>
    ),
    above: (covered) => <CanKeys covered={covered} picture={picture} plan={plan} stored={layers.keys} />,
  }
}

/** The height of the heading above the tree. */
const HEAD = 28

const tree: Composer = (picture, room, layers) => {
  const { rules, quest, subject, cast } = picture
  const columns = kademliaColumns(room)
  const [root, , end] = columns
  const plan = kademliaPlan(picture, { ...room, y: room.y + HEAD, height: room.height - HEAD }, columns)
  const y = room.y + HEAD / 2 - 2
  const name = `k-buckets of node ${subject}`
  const part = `${plan.marks.size} of ${cast.length.toLocaleString('en')} nodes shown`
  const wordings =
    plan.marks.size < cast.length ? [`${name}; ${part}`, part] : [`${name} (dotted: not a contact)`, name]
  return {
    plan,
    ground: (
      <>
        <Words x={room.x} y={y}>
          {firstFitting(end - room.x - textWidth(`key ${2 ** rules.bits}`, SMALL) - 16, ...wordings)}
        </Words>
        {layers.contacts && <KademliaBands bands={plan.bands} bits={rules.bits} room={root - room.x - 10} />}
        <KademliaTree tree={plan.tree} quest={quest} />
        {quest && layers.route && (
          <KademliaDistances
            quest={quest}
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
  const { rules, quest, chosen, focus } = picture
  const rooms = prefixRooms(room)
  const plan = prefixPlan(picture, rooms.ring)
  const hasBoth = rooms.table !== rooms.way
  const isAboutTable =
    chosen !== undefined || focus.changes.some(({ field }) => field === 'table' || field === 'leaves')
  const hasWay = quest !== undefined && layers.route && (hasBoth || !isAboutTable)
  return {
    plan,
    ground: (
      <>
        <PrefixRing picture={picture} plan={plan} leaves={layers.contacts} />
        {(hasBoth || !hasWay) && <PrefixGrid picture={picture} box={rooms.table} />}
        {hasWay && <PrefixWay quest={quest} rules={rules} box={rooms.way} />}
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
