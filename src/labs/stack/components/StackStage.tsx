import { useMemo, useRef } from 'react'
import { nodesOnMachine } from '../../../protocols/stack/parts.ts'
import { formatSvgPoint } from '../../../scene/graphics/geometry.ts'
import { useSession } from '../../../store/session/session.ts'
import { useView } from '../../../store/view.ts'
import { type ElementSize, useElementSize } from '../../../ui/hooks/useElementSize.ts'
import { useSelectedNode } from '../../../ui/hooks/useSelectedNode.ts'
import { StageFigure } from '../../../ui/stage/StageFigure.tsx'
import { useLayerVisibility } from '../../../ui/stage/useLayerVisibility.ts'
import { layOutStackMessages, STACK_CAPSULE_ZOOM } from '../layout/messages.ts'
import { layOutStack } from '../layout/stackLayout.ts'
import { stackCellCapacityOf } from '../layout/tiles.ts'
import { stackMachineOfNode } from '../model/layerNodes.ts'
import { useStackViewModel } from '../model/useStackViewModel.ts'
import { stackNodeActions } from '../nodeActions.ts'
import { STACK_VIEW_OPTIONS } from '../viewOptions.ts'
import styles from './figure.module.css'
import { StackActions } from './StackActions.tsx'
import { StackLayerTitles } from './StackLayerTitles.tsx'
import { StackMachineColumns } from './StackMachineColumns.tsx'
import { StackMargins } from './StackMargins.tsx'
import { StackTables } from './StackTables.tsx'

/** Returns the figure's zoom, origin and size. At a zoom of 2.08, the smallest text in presenter mode is 27 px. */
function availableSpaceOf({ width, height }: ElementSize, presenting: boolean) {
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
  const model = useStackViewModel()
  const { recording, length } = useSession(({ opened }) => opened) ?? {}
  const capacity = useMemo(() => stackCellCapacityOf(recording?.steps.slice(0, length) ?? []), [recording, length])
  const { upkeep, table } = useLayerVisibility(STACK_VIEW_OPTIONS)
  const chosen = useView((view) => view.selected)
  const selected = useSelectedNode()
  const box = useRef<HTMLDivElement>(null)
  const size = useElementSize(box)
  const presenting = useView((view) => view.presenting)
  if (model === undefined) return null
  const { config, frame, machines } = model
  const { zoom, corner, width, height } = availableSpaceOf(size ?? { width: 1000, height: 560 }, presenting)
  const layout = layOutStack(config, width, height)
  return (
    <StageFigure
      label={`${machines.length} machines as columns, five layers as rows`}
      box={box}
      size={size}
      ids={[...new Set([...machines.flatMap(({ name }) => nodesOnMachine(name).reverse()), ...frame.addresses])]}
      selected={selected}
      menuTitle={(node) => stackMachineOfNode(node, config) ?? String(node)}
      menuOf={(node) => stackNodeActions(node, model)}
      staticLayer={
        <g className={styles.figure} transform={`translate(${formatSvgPoint(corner)}) scale(${zoom})`} data-key-object>
          <StackMachineColumns picture={model} plan={layout} extent={capacity} chosen={chosen} />
          <StackMargins picture={model} plan={layout} chosen={chosen} />
        </g>
      }
      messages={layOutStackMessages(model, layout, upkeep).map((item) => ({
        ...item,
        width: item.width * zoom,
        curve: {
          corners: item.curve.corners.map(({ x, y }) => ({ x: corner.x + x * zoom, y: corner.y + y * zoom })),
        },
      }))}
      zoom={zoom * STACK_CAPSULE_ZOOM}
      tableView={table && <StackTables picture={model} />}
      layers={STACK_VIEW_OPTIONS}
      actions={<StackActions picture={model} />}
    >
      {!table && <StackLayerTitles plan={layout} corner={corner} zoom={zoom} />}
    </StageFigure>
  )
}
