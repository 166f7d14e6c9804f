import { ZoomIn } from 'lucide-react'
import { distinctItems } from '../../../engine/text/collections.ts'
import type { CombinedSystemsConfig } from '../../../protocols/stack/config.ts'
import { COMBINED_SYSTEMS_LAYERS } from '../../../protocols/stack/layers.ts'
import { nodeAddressesOnMachine } from '../../../protocols/stack/parts.ts'
import type { LoadedRun } from '../../../store/session/openRun.ts'
import { FigureHtmlBox } from '../../../ui/marks/FigureHtmlBox.tsx'
import { StageFigure } from '../../../ui/stage/StageFigure.tsx'
import { DataTable, TableView } from '../../../ui/stage/TableView.tsx'
import { useScene } from '../../../ui/stage/useScene.ts'
import { useSceneInput } from '../../../ui/stage/useSceneInput.ts'
import { useStage } from '../../../ui/stage/useStage.ts'
import type { CombinedSystemsLayout } from '../layout/stackLayout.ts'
import { getCrashEffectsOnLayers } from '../model/crashEffects.ts'
import { findMachineOfNode, STACK_LAYER_TITLES } from '../model/layerNodes.ts'
import type { CombinedSystemsViewModel } from '../model/stackViewModel.ts'
import { describeLayerOnMachine, describeStatusOfEachLayer } from '../model/statusText.ts'
import { buildStackNodeMenu } from '../nodeActions.ts'
import { buildStackScene, STACK_VIEW_TOGGLES } from '../scene.ts'
import { useCombinedSystemsRun } from '../typedRun.ts'
import { openLayerInLab } from '../zoom/openLayerInLab.ts'
import { StackActionBar } from './StackActionBar.tsx'
import { StackMachineColumns } from './StackMachineColumns.tsx'
import { StackMastersAndClients } from './StackMastersAndClients.tsx'
import styles from './StackStage.module.css'

/** Draws the machines as columns and the layers as rows. */
export function StackStage() {
  const opened = useCombinedSystemsRun()
  return opened && <Stage opened={opened} />
}

function Stage({ opened }: { opened: LoadedRun<unknown, CombinedSystemsConfig> }) {
  const stage = useStage(STACK_VIEW_TOGGLES)
  const input = useSceneInput(opened, stage)
  const scene = useScene(stage, buildStackScene, input)
  const model = scene.picture
  const { config, frame, machines } = model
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
        <g data-key-object>
          <StackMachineColumns {...scene} />
          <StackMastersAndClients {...scene} />
        </g>
      }
      space={scene.space}
      messages={scene.messages}
      tableView={<StackTables model={model} />}
      actions={<StackActionBar model={model} />}
    >
      {!stage.toggles.table && <StackLayerTitles plan={scene.plan} canOpenLayers={input.canEdit} />}
    </StageFigure>
  )
}

/** Shows the names of the layers. Clicking a name opens that layer in its own lab. */
function StackLayerTitles({ plan, canOpenLayers }: { plan: CombinedSystemsLayout; canOpenLayers: boolean }) {
  return COMBINED_SYSTEMS_LAYERS.map((layer) => {
    const { head, height } = plan.rows[layer]
    const y = head + { none: height / 2 - 12, above: -1, beside: height < 46 ? -1 : 2 }[plan.masterPlacement]
    const fontSize = { beside: 16, above: 14, none: 13 }[plan.masterPlacement]
    const title = STACK_LAYER_TITLES[layer]
    const description = `Open the ${title} layer on its own page`
    return (
      <FigureHtmlBox key={layer} rect={{ x: 0, y, height: 24 }} className={styles.head} style={{ fontSize }}>
        {canOpenLayers ? (
          <button
            type="button"
            title={description}
            aria-label={description}
            data-zoom={layer}
            onClick={() => openLayerInLab(layer)}
          >
            {title}
            <ZoomIn size="0.95em" data-control />
          </button>
        ) : (
          title
        )}
      </FigureHtmlBox>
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
