import { SLOW_REPLY_THRESHOLD_ms } from '../../../protocols/tiers/latencies.ts'
import type { WebTiersNodeState } from '../../../protocols/tiers/messages.ts'
import { getWebTiersRequest } from '../../../protocols/tiers/properties.ts'
import { DataTable, TableView } from '../../../ui/stage/TableView.tsx'
import { useLoadTestProgressStore } from '../load-test/loadTestStore.ts'
import {
  CACHE_RESULT_LABELS,
  formatPercentOneDecimal,
  getWebTiersInspectorFields,
  WEB_TIERS_ROLE_TITLES,
} from '../model/text.ts'
import type { WebTiersViewModel } from '../model/tiersViewModel.ts'

/** The table view of the tiers figure. */
export function WebTiersTableView({ model: { frame, config, waits, operation } }: { model: WebTiersViewModel }) {
  const tallies = useLoadTestProgressStore(({ own }) => own.tallies)
  return (
    <TableView>
      {operation && waits.length > 0 && (
        <DataTable
          caption={`Replies needed for ${getWebTiersRequest(operation).do}(${getWebTiersRequest(operation).key}) from user ${operation.node}`}
          titles={['Sent to', 'Result', 'Start (ms)', 'End (ms)', 'Status']}
          rows={waits.map(({ target, found, from_ms, to_ms, outcome }) => [
            target,
            found ? CACHE_RESULT_LABELS[found] : '–',
            Math.round(from_ms),
            Math.round(to_ms),
            outcome,
          ])}
        />
      )}
      <DataTable
        caption="Nodes"
        titles={['Node', 'Role', 'Status', 'State']}
        rows={frame.addresses.map((name) => {
          const state = frame.state(name) as WebTiersNodeState
          const fields = getWebTiersInspectorFields(state, config).map(({ label, value }) => `${label}: ${value}`)
          return [name, WEB_TIERS_ROLE_TITLES[state.role], frame.status(name), fields.join('; ') || '–']
        })}
      />
      {tallies.length > 0 && (
        <DataTable
          caption="Load test"
          titles={[
            'Requests',
            'Completed',
            `Took ≥ ${SLOW_REPLY_THRESHOLD_ms} ms`,
            'Median (ms)',
            '90th percentile (ms)',
            '99th percentile (ms)',
          ]}
          rows={tallies.map(({ answered, slow, percentiles_ms }, i) => [
            i > 0 ? 'Hedged' : 'Not hedged',
            answered,
            formatPercentOneDecimal(slow / answered),
            ...[49, 89, 98].map((rank) => percentiles_ms[rank]?.toFixed(0) ?? '–'),
          ])}
        />
      )}
    </TableView>
  )
}
