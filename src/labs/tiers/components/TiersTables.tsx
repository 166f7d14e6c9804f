import { SLOW_REPLY_ms } from '../../../protocols/tiers/latencies.ts'
import type { TiersState } from '../../../protocols/tiers/messages.ts'
import { getTiersRequest } from '../../../protocols/tiers/properties.ts'
import { DataTable, TableView } from '../../../ui/stage/TableView.tsx'
import { useLoadTests } from '../load-test/loadTestStore.ts'
import { CACHE_RESULT_LABELS, formatPercentOneDecimal, TIERS_ROLE_TITLES, tiersStateFields } from '../model/text.ts'
import type { TiersViewModel } from '../model/tiersViewModel.ts'
import { TiersTableRow } from './TiersTableRow.tsx'

/** The table view of the tiers figure. */
export function TiersTables({ picture: { frame, config, waits, operation } }: { picture: TiersViewModel }) {
  const tallies = useLoadTests(({ own }) => own.tallies)
  return (
    <TableView>
      {operation && waits.length > 0 && (
        <DataTable
          caption={`Replies needed for ${getTiersRequest(operation).do}(${getTiersRequest(operation).key}) from user ${operation.node}`}
          titles={['Sent to', 'Result', 'Start (ms)', 'End (ms)', 'Status']}
        >
          {waits.map((one, i) => (
            <TiersTableRow
              key={i}
              cells={[
                one.target,
                one.found ? CACHE_RESULT_LABELS[one.found] : '–',
                Math.round(one.from_ms),
                Math.round(one.to_ms),
                one.outcome,
              ]}
            />
          ))}
        </DataTable>
      )}
      <DataTable caption="Nodes" titles={['Node', 'Role', 'Status', 'State']}>
        {frame.addresses.map((name) => {
          const state = frame.state(name) as TiersState
          const fields = tiersStateFields(state, config).map(({ label, value }) => `${label}: ${value}`)
          return (
            <TiersTableRow
              key={name}
              cells={[name, TIERS_ROLE_TITLES[state.role], frame.status(name) ?? '', fields.join('; ') || '–']}
            />
          )
        })}
      </DataTable>
      {tallies.length > 0 && (
        <DataTable
          caption="Load test"
          titles={[
            'Requests',
            'Completed',
            `Took ≥ ${SLOW_REPLY_ms} ms`,
            'Median (ms)',
            '90th percentile (ms)',
            '99th percentile (ms)',
          ]}
        >
          {tallies.map(({ answered, slow, percentiles_ms }, i) => (
            <TiersTableRow
              key={i}
              cells={[
                i > 0 ? 'Hedged' : 'Not hedged',
                answered,
                formatPercentOneDecimal(slow / answered),
                ...[49, 89, 98].map((rank) => percentiles_ms[rank]?.toFixed(0) ?? '–'),
              ]}
            />
          ))}
        </DataTable>
      )}
    </TableView>
  )
}
