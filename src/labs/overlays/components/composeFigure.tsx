import type { ReactNode } from 'react'
import { formatWithSeparators } from '../../../engine/text/plural.ts'
import type { OverlayName } from '../../../protocols/overlays/config.ts'
import type { PixelRect } from '../../../scene/graphics/geometry.ts'
import { getCanFigureAreas, layOutCanFigure } from '../layout/canLayout.ts'
import { getKademliaColumnBoundaries, layOutKademlia } from '../layout/kademliaLayout.ts'
import type { CenteredRect, DhtFigureLayout } from '../layout/overlayLayout.ts'
import { estimateDhtTextWidth } from '../layout/overlayLayout.ts'
import { getPrefixRoutingFigureAreas, layOutPrefixRoutingRing } from '../layout/prefixLayout.ts'
import type { OverlayViewModel } from '../model/overlayViewModel.ts'
import type { DhtToggleValues } from '../model/toggles.ts'
import { CanDistanceChart } from './can/CanDistanceChart.tsx'
import { CanKeyMarkers } from './can/CanKeyMarkers.tsx'
import { CanFigureSideNote, CanSpaceBorder } from './can/CanSpaceBorder.tsx'
import { CanOwnerLabelsOnExtraZones, CanZones } from './can/CanZones.tsx'
import { DhtFigureText, pickFirstLabelThatFits } from './DhtFigureText.tsx'
import { KademliaBucketAreas, KademliaTree } from './KademliaTree.tsx'
import { KademliaXorDistancePanel } from './KademliaXorDistancePanel.tsx'
import { PrefixRoutingHopList } from './prefix/PrefixRoutingHopList.tsx'
import { PrefixRoutingRing } from './prefix/PrefixRoutingRing.tsx'
import { PrefixRoutingTableGrid } from './prefix/PrefixRoutingTableGrid.tsx'

/** The parts of an overlay's figure: the node layout, and the shapes that are drawn below and above the nodes. */
export interface OverlayFigureParts {
  readonly plan: DhtFigureLayout
  readonly background: ReactNode
  /** Draws the content that nodes must not hide. Its labels avoid the `covered` boxes. */
  foreground?(covered: readonly CenteredRect[]): ReactNode
}

type FigureComposer = (picture: OverlayViewModel, bounds: PixelRect, toggles: DhtToggleValues) => OverlayFigureParts

const composeCanFigure: FigureComposer = (picture, bounds, toggles) => {
  const { rules, request } = picture
  const regions = getCanFigureAreas(bounds, rules.dimensions)
  const plan = layOutCanFigure(picture, regions.square, regions.margin)
  return {
    plan,
    background: (
      <>
        <CanSpaceBorder plan={plan} dimensions={rules.dimensions} />
        <CanZones picture={picture} plan={plan} neighbours={toggles.contacts} />
        <CanOwnerLabelsOnExtraZones plan={plan} />
        <CanFigureSideNote plan={plan} box={regions.margin} />
        {request && regions.panel && toggles.route && (
          <CanDistanceChart request={request} rules={rules} box={regions.panel} />
        )}
      </>
    ),
    foreground: (covered) => <CanKeyMarkers covered={covered} picture={picture} plan={plan} stored={toggles.keys} />,
  }
}

/** The height of the heading above the tree. */
const HEADER_HEIGHT = 28

const composeKademliaFigure: FigureComposer = (picture, bounds, toggles) => {
  const { rules, request, focusedNode, allIds } = picture
  const columns = getKademliaColumnBoundaries(bounds)
  const [root, , end] = columns
  const plan = layOutKademlia(
    picture,
    { ...bounds, y: bounds.y + HEADER_HEIGHT, height: bounds.height - HEADER_HEIGHT },
    columns,
  )
  const y = bounds.y + HEADER_HEIGHT / 2 - 2
  const name = `k-buckets of node ${focusedNode}`
  const part = `${plan.marks.size} of ${formatWithSeparators(allIds.length)} nodes shown`
  const alternatives =
    plan.marks.size < allIds.length ? [`${name}; ${part}`, part] : [`${name} (dotted: not a contact)`, name]
  return {
    plan,
    background: (
      <>
        <DhtFigureText x={bounds.x} y={y}>
          {pickFirstLabelThatFits(
            end - bounds.x - estimateDhtTextWidth(`key ${2 ** rules.bits}`) - 16,
            ...alternatives,
          )}
        </DhtFigureText>
        {toggles.contacts && (
          <KademliaBucketAreas bands={plan.bands} bits={rules.bits} labelWidth={root - bounds.x - 10} />
        )}
        <KademliaTree tree={plan.tree} request={request} />
        {request && toggles.route && (
          <KademliaXorDistancePanel
            request={request}
            rules={rules}
            tree={plan.tree}
            box={{ ...bounds, x: end, y, width: bounds.x + bounds.width - end }}
          />
        )}
      </>
    ),
  }
}

const composePrefixFigure: FigureComposer = (picture, bounds, toggles) => {
  const { rules, request, chosen, focus } = picture
  const regions = getPrefixRoutingFigureAreas(bounds)
  const plan = layOutPrefixRoutingRing(picture, regions.ring)
  const hasBoth = regions.table !== regions.way
  const isAboutTable =
    chosen !== undefined || focus.changes.some(({ field }) => field === 'table' || field === 'leaves')
  const showsPath = request !== undefined && toggles.route && (hasBoth || !isAboutTable)
  return {
    plan,
    background: (
      <>
        <PrefixRoutingRing picture={picture} plan={plan} leaves={toggles.contacts} />
        {(hasBoth || !showsPath) && <PrefixRoutingTableGrid picture={picture} box={regions.table} />}
        {showsPath && <PrefixRoutingHopList request={request} rules={rules} box={regions.way} />}
      </>
    ),
  }
}

export const FIGURE_BUILDERS_BY_DHT: Readonly<Record<OverlayName, FigureComposer>> = {
  can: composeCanFigure,
  pastry: composePrefixFigure,
  tapestry: composePrefixFigure,
  kademlia: composeKademliaFigure,
}
