import { STACK_LAYERS } from '../../../protocols/stack/layers.ts'
import { DataTable, TableView } from '../../../ui/stage/TableView.tsx'
import { getCrashEffectsOnLayers } from '../model/crashEffects.ts'
import { STACK_LAYER_TITLES } from '../model/layerNodes.ts'
import type { StackViewModel } from '../model/stackViewModel.ts'
import { describeLayerStatuses, describeStackCell } from '../model/statusText.ts'

/** The table view of the stack figure. */
export function StackTables({ model }: { model: StackViewModel }) {
  const lines = describeLayerStatuses(model)
  return (
    <TableView>
      <DataTable
        caption="Machines"
        titles={['Machine', ...STACK_LAYERS.map((layer) => STACK_LAYER_TITLES[layer])]}
        rows={model.machines.map((machine) => [
          machine.isUp ? machine.name : `${machine.name} (crashed)`,
          ...STACK_LAYERS.map((layer) => describeStackCell(layer, machine)),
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
        rows={STACK_LAYERS.map((layer) => [STACK_LAYER_TITLES[layer], lines[layer].join(', ')])}
      />
    </TableView>
  )
}
