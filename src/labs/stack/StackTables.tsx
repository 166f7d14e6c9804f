import { STACK_LAYERS } from '../../protocols/stack/layers.ts'
import { PlainDataTable, TableView } from '../../ui/TwinTable.tsx'
import { costsOf } from './picture/costs.ts'
import type { Picture } from './picture/picture.ts'
import { TITLES } from './picture/places.ts'
import { cellWords, standings } from './picture/words.ts'

/** The table view of the stack figure. */
export function StackTables({ picture }: { picture: Picture }) {
  const lines = standings(picture)
  return (
    <TableView>
      <PlainDataTable
        caption="Machines"
        titles={['Machine', ...STACK_LAYERS.map((layer) => TITLES[layer])]}
        rows={picture.machines.map((one) => [
          one.isUp ? one.name : `${one.name} (crashed)`,
          ...STACK_LAYERS.map((layer) => cellWords(layer, one)),
        ])}
      />
      {picture.failure && (
        <PlainDataTable
          caption={`Effects of the crash of ${picture.failure.machine}`}
          titles={['Layer', 'Detected after', 'Failure detection', 'Lost', 'Repair', 'Recovered after']}
          rows={costsOf(picture).map(({ layer, when, why, lost = 'nothing', repair = '–', recoveryTime = '–' }) => [
            TITLES[layer],
            when,
            why,
            lost,
            repair,
            recoveryTime,
          ])}
        />
      )}
      <PlainDataTable
        caption="Layers"
        titles={['Layer', 'Status']}
        rows={STACK_LAYERS.map((layer) => [TITLES[layer], lines[layer].join(', ')])}
      />
    </TableView>
  )
}
