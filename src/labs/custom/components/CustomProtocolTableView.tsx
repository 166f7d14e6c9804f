import { distinctItems, findByName, namesOfItems } from '../../../engine/text/collections.ts'
import { formatProtocolValue } from '../../../protocols/custom/formatValue.ts'
import type { CustomMessage } from '../../../protocols/custom/state.ts'
import { DataTable, TableView } from '../../../ui/stage/TableView.tsx'
import { formatNodeCardTimers } from '../model/nodeCards.ts'
import type { CustomProtocolViewModel } from '../model/useCustomProtocolViewModel.ts'
import { UntruncatedFieldValue } from '../panes/UntruncatedFieldValue.tsx'

/** The table view of the figure. It shows every value in full. */
export function CustomProtocolTableView({
  model: { cards, frame, module, formatLabel },
}: {
  model: CustomProtocolViewModel
}) {
  const names = distinctItems(cards.flatMap(({ rawFields }) => namesOfItems(rawFields)))
  const columns = names.map((name) => ({
    field: name,
    title: module.durable.includes(name) ? `${name} (durable)` : name,
  }))
  return (
    <TableView>
      <DataTable
        caption="Nodes"
        titles={['Node', 'Status', ...columns, 'Timers']}
        rows={cards.map(({ node, downtime, status, rawFields, timers }) => [
          node,
          downtime || (status?.[0] ?? 'up'),
          ...names.map((name) => {
            const field = findByName(rawFields, name)
            return field ? <UntruncatedFieldValue key={name} field={field} /> : '–'
          }),
          formatNodeCardTimers(timers) || '–',
        ])}
      />
      <DataTable
        caption="Messages in flight"
        omitIfEmpty
        titles={['Message', 'From', 'To', 'Content']}
        rows={frame.inFlight.map(({ message, from, to }) => [
          formatLabel(message),
          from,
          to,
          formatProtocolValue((message as CustomMessage).body),
        ])}
      />
      <DataTable
        caption="Network partition"
        omitIfEmpty
        titles={['Group', 'Nodes']}
        rows={(frame.networkPartition ?? []).map((group, index) => [index + 1, group.join(', ')])}
      />
    </TableView>
  )
}
