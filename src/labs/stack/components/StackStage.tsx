import { useMemo } from 'react'
import { nodesOnMachine } from '../../../protocols/stack/parts.ts'
import { scaleMessages } from '../../../scene/graphics/messagePlacement.ts'
import { useSession } from '../../../store/session/session.ts'
import { type FigureSizingRule, useFigureSpace } from '../../../ui/stage/fitFigure.ts'
import { StageFigure } from '../../../ui/stage/StageFigure.tsx'
import { useStage } from '../../../ui/stage/useStage.ts'
import { layOutStackMessages, STACK_MESSAGE_LABEL_SCALE } from '../layout/messages.ts'
import { layOutStack } from '../layout/stackLayout.ts'
import { findMaxItemsPerMachine } from '../layout/tiles.ts'
import { machineHostingNode } from '../model/layerNodes.ts'
import { useStackViewModel } from '../model/useStackViewModel.ts'
import { stackNodeActions } from '../nodeActions.ts'
import { STACK_VIEW_OPTIONS } from '../viewOptions.ts'
import styles from './figure.module.css'
import { StackActions } from './StackActions.tsx'
import { StackLayerTitles } from './StackLayerTitles.tsx'
import { StackMachineColumns } from './StackMachineColumns.tsx'
import { StackSideItems } from './StackSideItems.tsx'
import { StackTables } from './StackTables.tsx'

/** At a zoom of 2.08, the smallest text in presenter mode is 27 px. */
const SIZING: FigureSizingRule = ({ presenting, isPhone, margin }) => ({
  normal: { maxZoom: 1.4, width: 1010, height: 570 },
  presenter: { maxZoom: 2.08, width: 570, height: 345 },
  left: isPhone ? 10 : margin,
  right: presenting && !isPhone ? 2 * margin : undefined,
  top: 2,
  bottom: presenting || isPhone ? 4 : 66,
  minWidth: 280,
  minHeight: 132,
})

/** Draws the machines as columns and the layers as rows. */
export function StackStage() {
  const model = useStackViewModel()
  const { recording, length } = useSession(({ opened }) => opened) ?? {}
  const capacity = useMemo(() => findMaxItemsPerMachine(recording?.steps.slice(0, length) ?? []), [recording, length])
  const stage = useStage(STACK_VIEW_OPTIONS)
  const { chosen, layers } = stage
  const { zoom, origin: corner, width, height, transform } = useFigureSpace(stage, SIZING)
  if (model === undefined) return null
  const { config, frame, machines } = model
  const layout = layOutStack(config, width, height)
  return (
    <StageFigure
      label={`${machines.length} machines as columns, five layers as rows`}
      stage={stage}
      ids={[...new Set([...machines.flatMap(({ name }) => nodesOnMachine(name).reverse()), ...frame.addresses])]}
      menuTitle={(node) => machineHostingNode(node, config) ?? String(node)}
      menuOf={(node) => stackNodeActions(node, model)}
      staticLayer={
        <g className={styles.figure} transform={transform} data-key-object>
          <StackMachineColumns picture={model} plan={layout} extent={capacity} chosen={chosen} />
          <StackSideItems picture={model} plan={layout} chosen={chosen} />
        </g>
      }
      messages={scaleMessages(layOutStackMessages(model, layout, layers.upkeep), zoom, corner)}
      zoom={zoom * STACK_MESSAGE_LABEL_SCALE}
      tableView={<StackTables model={model} />}
      actions={<StackActions model={model} />}
    >
      {!layers.table && <StackLayerTitles plan={layout} corner={corner} zoom={zoom} />}
    </StageFigure>
  )
}
