import type { PropsWithChildren } from 'react'
import { idsOfItems } from '../../../engine/text/collections.ts'
import type { OverlayScene } from '../scene.ts'
import { CanDistanceChart } from './can/CanDistanceChart.tsx'
import { CanFigureSideNote, CanSpaceBorder } from './can/CanSpaceBorder.tsx'
import { CanOwnerLabelsOnExtraZones, CanZones } from './can/CanZones.tsx'
import { KademliaBucketAreas, KademliaTree } from './KademliaTree.tsx'
import { KademliaXorDistancePanel } from './KademliaXorDistancePanel.tsx'
import { OverlayNodes } from './OverlayNodes.tsx'
import { CanKeyMarkers, OverlayHopArrows } from './overlayMarks.tsx'
import { PrefixRoutingHopList } from './prefix/PrefixRoutingHopList.tsx'
import { PrefixRoutingRing } from './prefix/PrefixRoutingRing.tsx'
import { PrefixRoutingTableGrid } from './prefix/PrefixRoutingTableGrid.tsx'

/**
 * Draws the ID space with its nodes, its keys and the route of a request. The children lie above the shaded areas and
 * below the route.
 */
export function OverlayFigure({ picture, plan, toggles, hops, keys, children }: PropsWithChildren<OverlayScene>) {
  return (
    <>
      {plan.kind === 'can' && <CanZones picture={picture} plan={plan} neighbours={toggles.contacts} />}
      {plan.kind === 'can' && <CanOwnerLabelsOnExtraZones plan={plan} />}
      {plan.kind === 'prefix' && <PrefixRoutingRing picture={picture} plan={plan} leaves={toggles.contacts} />}
      {plan.kind === 'kademlia' && toggles.contacts && <KademliaBucketAreas picture={picture} plan={plan} />}
      {plan.kind === 'kademlia' && <KademliaTree picture={picture} plan={plan} />}
      {children}
      <OverlayHopArrows hops={hops} />
      <OverlayNodes picture={picture} plan={plan} badges={toggles.keys && plan.kind !== 'can'} />
      <CanKeyMarkers keys={keys} request={picture.request} />
    </>
  )
}

/** Draws the tables, charts and notes around the figure. */
export function OverlayPanels({ picture, plan, explained: request }: OverlayScene) {
  const { rules } = picture
  if (plan.kind === 'kademlia')
    return request && <KademliaXorDistancePanel request={request} rules={rules} tree={plan.tree} box={plan.panel} />
  if (plan.kind === 'can')
    return (
      <>
        <CanSpaceBorder plan={plan} dimensions={rules.dimensions} route={idsOfItems(picture.request?.hops ?? [])} />
        <CanFigureSideNote plan={plan} />
        {request && plan.panel && <CanDistanceChart request={request} rules={rules} box={plan.panel} />}
      </>
    )
  const hopList = request && plan.hopList && <PrefixRoutingHopList request={request} rules={rules} box={plan.hopList} />
  return (
    <>
      {(!hopList || plan.hopList !== plan.table) && <PrefixRoutingTableGrid picture={picture} box={plan.table} />}
      {hopList}
    </>
  )
}
