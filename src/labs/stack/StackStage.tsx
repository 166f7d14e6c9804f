import { useMemo, useRef } from 'react'
import { nodesOnMachine } from '../../protocols/stack/parts.ts'
import { formatSvgPoint } from '../../scene/geometry.ts'
import { useSession } from '../../store/session.ts'
import { useView } from '../../store/view.ts'
import { StageFigure } from '../../ui/Figure.tsx'
import { useLayerVisibility } from '../../ui/useLayers.ts'
import { useSelectedNode } from '../../ui/useSelectedNode.ts'
import { type ElementSize, useElementSize } from '../../ui/useSize.ts'
import { planOf } from './drawing/plan.ts'
import { extentOf } from './drawing/tiles.ts'
import { CAPSULE_ZOOM, trafficOf } from './drawing/traffic.ts'
import { Columns } from './figure/Columns.tsx'
import styles from './figure/figure.module.css'
import { Heads } from './figure/Heads.tsx'
import { Margins } from './figure/Margins.tsx'
import { nodeActions } from './menus.ts'
import { machineOf } from './picture/places.ts'
import { StackActions } from './StackActions.tsx'
import { StackTables } from './StackTables.tsx'
import { SWITCHES } from './switches.ts'
import { usePicture } from './usePicture.ts'

/** Returns the figure's zoom, origin and size. At a zoom of 2.08, the smallest text in presenter mode is 27 px. */
function roomOf({ width, height }: ElementSize, presenting: boolean) {
  const isPhone = width < 560
  const zoom = Math.max(
    1,
    presenting ? Math.min(2.08, width / 570, height / 345) : Math.min(1.4, width / 1010, height / 570),
  )
  const corner = { x: isPhone ? 10 : width < 860 ? 20 : 32, y: 2 }
  const margins = corner.x * (presenting && !isPhone ? 3 : 2)
  return {
    zoom,
    corner,
    width: Math.max(280, (width - margins) / zoom),
    height: Math.max(132, (height - (presenting || isPhone ? 6 : 68)) / zoom),
  }
}

/** Draws the machines as columns and the layers as rows. */
export function StackStage() {
  const picture = usePicture()
  const { recording, length } = useSession(({ opened }) => opened) ?? {}
  const extent = useMemo(() => extentOf(recording?.steps.slice(0, length) ?? []), [recording, length])
  const { upkeep, table } = useLayerVisibility(SWITCHES)
  const chosen = useView((view) => view.selected)
  const selected = useSelectedNode()
  const box = useRef<HTMLDivElement>(null)
  const size = useElementSize(box)
  const presenting = useView((view) => view.presenting)
  if (picture === undefined) return null
  const { config, frame, machines } = picture
  const { zoom, corner, width, height } = roomOf(size ?? { width: 1000, height: 560 }, presenting)
  const plan = planOf(config, width, height)
  return (
    <StageFigure
      label={`${machines.length} machines as columns, five layers as rows`}
      box={box}
      size={size}
      ids={[...new Set([...machines.flatMap(({ name }) => nodesOnMachine(name).reverse()), ...frame.addresses])]}
      selected={selected}
      menuTitle={(node) => machineOf(node, config) ?? String(node)}
      menuOf={(node) => nodeActions(node, picture)}
      staticLayer={
        <g className={styles.figure} transform={`translate(${formatSvgPoint(corner)}) scale(${zoom})`} data-key-object>
          <Columns picture={picture} plan={plan} extent={extent} chosen={chosen} />
          <Margins picture={picture} plan={plan} chosen={chosen} />
        </g>
      }
      messages={trafficOf(picture, plan, upkeep).map((one) => ({
        ...one,
        width: one.width * zoom,
        curve: {
          corners: one.curve.corners.map(({ x, y }) => ({ x: corner.x + x * zoom, y: corner.y + y * zoom })),
        },
      }))}
      zoom={zoom * CAPSULE_ZOOM}
      tableView={table && <StackTables picture={picture} />}
      layers={SWITCHES}
      actions={<StackActions picture={picture} />}
    >
      {!table && <Heads plan={plan} corner={corner} zoom={zoom} />}
    </StageFigure>
  )
}
