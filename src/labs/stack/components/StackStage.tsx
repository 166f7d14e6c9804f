import { ZoomIn } from 'lucide-react'
import { use, useMemo } from 'react'
import { distinctItems } from '../../../engine/text/collections.ts'
import { COMBINED_SYSTEMS_LAYERS } from '../../../protocols/stack/layers.ts'
import { nodeAddressesOnMachine } from '../../../protocols/stack/parts.ts'
import { convertMessagesToScreenPixels } from '../../../scene/graphics/messagePlacement.ts'
import { ComparedRunLetterContext } from '../../../store/compareSide.ts'
import { isEmbedded } from '../../../store/embedded.ts'
import type { SpaceAvailableToFigure } from '../../../ui/stage/fitFigureIntoStage.ts'
import { type FigureSizingRule, useSpaceAvailableToFigure } from '../../../ui/stage/fitFigureIntoStage.ts'
import { StageFigure } from '../../../ui/stage/StageFigure.tsx'
import { DataTable, TableView } from '../../../ui/stage/TableView.tsx'
import { useStage } from '../../../ui/stage/useStage.ts'
import { layOutCombinedSystemsMessages, STACK_MESSAGE_LABEL_SCALE } from '../layout/messages.ts'
import type { CombinedSystemsLayout } from '../layout/stackLayout.ts'
import { layOutCombinedSystems } from '../layout/stackLayout.ts'
import { findMaxTasksAndBlocksPerMachine } from '../layout/tiles.ts'
import { getCrashEffectsOnLayers } from '../model/crashEffects.ts'
import { findMachineOfNode, STACK_LAYER_TITLES } from '../model/layerNodes.ts'
import type { CombinedSystemsViewModel } from '../model/stackViewModel.ts'
import { describeLayerOnMachine, describeStatusOfEachLayer } from '../model/statusText.ts'
import { useStackViewModel } from '../model/useStackViewModel.ts'
import { buildStackNodeMenu } from '../nodeActions.ts'
import { useCombinedSystemsRun } from '../typedRun.ts'
import { STACK_VIEW_TOGGLES } from '../viewOptions.ts'
import { openLayerInLab } from '../zoom/openLayerInLab.ts'
import styles from './figure.module.css'
import { StackActionBar } from './StackActionBar.tsx'
import { StackMachineColumns } from './StackMachineColumns.tsx'
import { StackMastersAndClients } from './StackMastersAndClients.tsx'

/** The presenter mode's `maxZoom` of 2.08 enlarges the smallest text from 13 px to 27 px. */
const SIZING: FigureSizingRule = ({ presenting, isPhone, margin }) => ({
  normal: { maxZoom: 1.4, width: 1010, height: 570 },
  presenter: { maxZoom: 2.08, width: 570, height: 345 },
  left: isPhone ? 10 : margin,
  right: presenting && !isPhone ? 2 * margin : undefined,
  top: 2,
  minWidth: 280,
  minHeight: 132,
})

/** Draws the machines as columns and the layers as rows. */
export function StackStage() {
  const model = useStackViewModel()
  const { recording, length } = useCombinedSystemsRun() ?? {}
  const capacity = useMemo(
    () => findMaxTasksAndBlocksPerMachine(recording?.steps.slice(0, length) ?? []),
    [recording, length],
  )
  const stage = useStage(STACK_VIEW_TOGGLES)
  const { chosen, toggles } = stage
  const space = useSpaceAvailableToFigure(stage, SIZING)
  const { zoom, origin, width, height, transform } = space
  if (model === undefined) return null
  const { config, frame, machines } = model
  const layout = layOutCombinedSystems(config, width, height)
  const figure = { picture: model, plan: layout, extent: capacity, chosen }
  return (
    <StageFigure
      label={`${machines.length} machines as columns, five layers as rows`}
      stage={stage}
      ids={distinctItems([
        ...machines.flatMap(({ name }) => nodeAddressesOnMachine(name).reverse()),
        ...frame.addresses,
      ])}
      menuTitle={(node) => findMachineOfNode(node, config) ?? String(node)}
      menuOf={(node) => buildStackNodeMenu(node, model)}
      staticShapes={
        <g className={styles.figure} transform={transform} data-key-object>
          <StackMachineColumns {...figure} />
          <StackMastersAndClients {...figure} />
        </g>
      }
      messages={convertMessagesToScreenPixels(
        layOutCombinedSystemsMessages(model, layout, toggles.upkeep),
        zoom,
        origin,
      )}
      zoom={zoom * STACK_MESSAGE_LABEL_SCALE}
      tableView={<StackTables model={model} />}
      actions={<StackActionBar model={model} />}
    >
      {!toggles.table && <StackLayerTitles plan={layout} space={space} />}
    </StageFigure>
  )
}

/**
 * Shows the names of the layers. Clicking a name opens that layer in its own lab, except in embedded and side-by-side
 * runs.
 */
function StackLayerTitles({
  plan: { rows, masterPlacement },
  space: { origin: corner, zoom },
}: {
  plan: CombinedSystemsLayout
  space: SpaceAvailableToFigure
}) {
  const isClickable = use(ComparedRunLetterContext) === undefined && !isEmbedded
  return COMBINED_SYSTEMS_LAYERS.map((layer) => {
    const { head, height } = rows[layer]
    const top = head + { none: height / 2 - 12, above: -1, beside: height < 46 ? -1 : 2 }[masterPlacement]
    const style = {
      left: corner.x,
      top: corner.y + top * zoom,
      height: 24 * zoom,
      fontSize: { beside: 16, above: 14, none: 13 }[masterPlacement] * zoom,
    }
    const description = `Open the ${STACK_LAYER_TITLES[layer]} layer in its own lab`
    return isClickable ? (
      <button
        key={layer}
        type="button"
        className={styles.head}
        style={style}
        title={description}
        aria-label={description}
        data-zoom={layer}
        onClick={() => openLayerInLab(layer)}
      >
        {STACK_LAYER_TITLES[layer]}
        <ZoomIn size="0.95em" data-control />
      </button>
    ) : (
      <span key={layer} className={styles.head} style={style}>
        {STACK_LAYER_TITLES[layer]}
      </span>
    )
  })
}

/** The table view of the stack figure. */
function StackTables({ model }: { model: CombinedSystemsViewModel }) {
  const lines = describeStatusOfEachLayer(model)
  return (
    <TableView>
      <DataTable
        caption="Machines"
        titles={['Machine', ...COMBINED_SYSTEMS_LAYERS.map((layer) => STACK_LAYER_TITLES[layer])]}
        rows={model.machines.map((machine) => [
          machine.isUp ? machine.name : `${machine.name} (crashed)`,
          ...COMBINED_SYSTEMS_LAYERS.map((layer) => describeLayerOnMachine(layer, machine)),
        ])}
      />
      {model.failure && (
        <DataTable
          caption={`Effects of the crash of ${model.failure.machine}`}
          omitIfEmpty
          titles={['Layer', 'Detected after', 'Failure detection', 'Lost', 'Repair', 'Recovered after']}
          rows={getCrashEffectsOnLayers(model).map(
            ({ layer, when, why, lost = 'nothing', repair = '–', recoveryTime = '–' }) => [
              STACK_LAYER_TITLES[layer],
              when,
              why,
              lost,
              repair,
              recoveryTime,
            ],
          )}
        />
      )}
      <DataTable
        caption="Layers"
        titles={['Layer', 'Status']}
        rows={COMBINED_SYSTEMS_LAYERS.map((layer) => [STACK_LAYER_TITLES[layer], lines[layer].join(', ')])}
      />
    </TableView>
  )
}
