import type { ReactNode } from 'react'
import type { OverlayName } from '../../../protocols/overlays/config.ts'
import { estimateTextWidth } from '../../../scene/graphics/fitText.ts'
import type { PixelRect } from '../../../scene/graphics/geometry.ts'
import { getCanRegions, layOutCan } from '../layout/canLayout.ts'
import { getKademliaColumns, layOutKademlia } from '../layout/kademliaLayout.ts'
import type { OverlayCenteredBox, OverlayLayout } from '../layout/overlayLayout.ts'
import { OVERLAY_FONT_SIZE } from '../layout/overlayLayout.ts'
import { getPrefixFigureRegions, layOutPrefixRing } from '../layout/prefixLayout.ts'
import type { OverlayLayers } from '../model/layers.ts'
import type { OverlayViewModel } from '../model/overlayViewModel.ts'
import { CanBorder, CanMarginNote } from './can/CanBorder.tsx'
import { CanDistances } from './can/CanDistances.tsx'
import { CanKeys } from './can/CanKeys.tsx'
import { CanExtraZoneLabels, CanZones } from './can/CanZones.tsx'
import { KademliaDistances } from './KademliaDistances.tsx'
import { KademliaBucketBands, KademliaTree } from './KademliaTree.tsx'
import { OverlayLabel, pickFittingOverlayLabel } from './OverlayLabel.tsx'
import { PrefixLookupPath } from './prefix/PrefixLookupPath.tsx'
import { PrefixRing } from './prefix/PrefixRing.tsx'
import { PrefixTableGrid } from './prefix/PrefixTableGrid.tsx'

/** The parts of an overlay's figure: the node layout, and the layers below and above the nodes. */
export interface OverlayFigureParts {
  readonly plan: OverlayLayout
  readonly background: ReactNode
  /** Draws the content that nodes must not hide. Its labels avoid the `covered` boxes. */
  foreground?(covered: readonly OverlayCenteredBox[]): ReactNode
}

type FigureComposer = (picture: OverlayViewModel, bounds: PixelRect, layers: OverlayLayers) => OverlayFigureParts

const composeCanFigure: FigureComposer = (picture, bounds, layers) => {
  const { rules, request } = picture
  const regions = getCanRegions(bounds, rules.dimensions)
  const plan = layOutCan(picture, regions.square, regions.margin)
  return {
    plan,
    background: (
      <>
        <CanBorder plan={plan} dimensions={rules.dimensions} />
        <CanZones picture={picture} plan={plan} neighbours={layers.contacts} />
        <CanExtraZoneLabels plan={plan} />
        <CanMarginNote plan={plan} box={regions.margin} />
        {request && regions.panel && layers.route && (
          <CanDistances request={request} rules={rules} box={regions.panel} />
        )}
      </>
    ),
    foreground: (covered) => <CanKeys covered={covered} picture={picture} plan={plan} stored={layers.keys} />,
  }
}

/** The height of the heading above the tree. */
const HEADER_HEIGHT = 28

const composeKademliaFigure: FigureComposer = (picture, bounds, layers) => {
  const { rules, request, focusedNode, allIds } = picture
  const columns = getKademliaColumns(bounds)
  const [root, , end] = columns
  const plan = layOutKademlia(
    picture,
    { ...bounds, y: bounds.y + HEADER_HEIGHT, height: bounds.height - HEADER_HEIGHT },
    columns,
  )
  const y = bounds.y + HEADER_HEIGHT / 2 - 2
  const name = `k-buckets of node ${focusedNode}`
  const part = `${plan.marks.size} of ${allIds.length.toLocaleString('en')} nodes shown`
  const alternatives =
    plan.marks.size < allIds.length ? [`${name}; ${part}`, part] : [`${name} (dotted: not a contact)`, name]
  return {
    plan,
    background: (
      <>
        <OverlayLabel x={bounds.x} y={y}>
          {pickFittingOverlayLabel(
            end - bounds.x - estimateTextWidth(`key ${2 ** rules.bits}`, OVERLAY_FONT_SIZE) - 16,
            ...alternatives,
          )}
        </OverlayLabel>
        {layers.contacts && (
          <KademliaBucketBands bands={plan.bands} bits={rules.bits} labelWidth={root - bounds.x - 10} />
        )}
        <KademliaTree tree={plan.tree} request={request} />
        {request && layers.route && (
          <KademliaDistances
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

const composePrefixFigure: FigureComposer = (picture, bounds, layers) => {
  const { rules, request, chosen, focus } = picture
  const regions = getPrefixFigureRegions(bounds)
  const plan = layOutPrefixRing(picture, regions.ring)
  const hasBoth = regions.table !== regions.way
  const isAboutTable =
    chosen !== undefined || focus.changes.some(({ field }) => field === 'table' || field === 'leaves')
  const showsPath = request !== undefined && layers.route && (hasBoth || !isAboutTable)
  return {
    plan,
    background: (
      <>
        <PrefixRing picture={picture} plan={plan} leaves={layers.contacts} />
        {(hasBoth || !showsPath) && <PrefixTableGrid picture={picture} box={regions.table} />}
        {showsPath && <PrefixLookupPath request={request} rules={rules} box={regions.way} />}
      </>
    ),
  }
}

export const OVERLAY_FIGURE_COMPOSERS: Readonly<Record<OverlayName, FigureComposer>> = {
  can: composeCanFigure,
  pastry: composePrefixFigure,
  tapestry: composePrefixFigure,
  kademlia: composeKademliaFigure,
}
