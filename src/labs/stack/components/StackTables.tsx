import { STACK_LAYERS } from '../../../protocols/stack/layers.ts'
import { PlainDataTable, TableView } from '../../../ui/stage/TableView.tsx'
import { layerCrashEffects } from '../model/crashEffects.ts'
import { STACK_LAYER_TITLES } from '../model/layerNodes.ts'
import type { StackViewModel } from '../model/stackViewModel.ts'
import { describeLayerStatuses, describeStackCell } from '../model/statusText.ts'

/** The table view of the stack figure. */
export function StackTables({ picture }: { picture: StackViewModel }) {
  const lines = describeLayerStatuses(picture)
  return (
    <TableView>
      <PlainDataTable
        caption="Machines"
        titles={['Machine', ...STACK_LAYERS.map((layer) => STACK_LAYER_TITLES[layer])]}
        rows={picture.machines.map((machine) => [
          machine.isUp ? machine.name : `${machine.name} (crashed)`,
          ...STACK_LAYERS.map((layer) => describeStackCell(layer, machine)),
        ])}
      />
      {picture.failure && (
        <PlainDataTable
          caption={`Effects of the crash of ${picture.failure.machine}`}
          titles={['Layer', 'Detected after', 'Failure detection', 'Lost', 'Repair', 'Recovered after']}
          rows={layerCrashEffects(picture).map(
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
      <PlainDataTable
        caption="Layers"
        titles={['Layer', 'Status']}
        rows={STACK_LAYERS.map((layer) => [STACK_LAYER_TITLES[layer], lines[layer].join(', ')])}
      />
    </TableView>
  )
}
