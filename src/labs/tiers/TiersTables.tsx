import type { TiersState } from '../../protocols/tiers/messages.ts'
import { getTiersRequest } from '../../protocols/tiers/properties.ts'
import { SLOW_REPLY_ms } from '../../protocols/tiers/times.ts'
import { DataTable, TableView } from '../../ui/TwinTable.tsx'
import { useCrowds } from './crowd/crowds.ts'
import type { Picture } from './picture/picture.ts'
import { FOUND_LABELS, fieldsOf, percentText, TITLES } from './picture/words.ts'
import { Row } from './Row.tsx'

/** The table view of the tiers figure. */
export function TiersTables({ picture: { frame, config, waits, operation } }: { picture: Picture }) {
  const tallies = useCrowds(({ own }) => own.tallies)
  return (
    <TableView>
      {operation && waits.length > 0 && (
        <DataTable
          caption={`Replies needed for ${getTiersRequest(operation).do}(${getTiersRequest(operation).key}) from user ${operation.node}`}
          titles={['Sent to', 'Result', 'Start (ms)', 'End (ms)', 'Status']}
        >
          {waits.map((one, i) => (
            <Row
              key={i}
              cells={[
                one.target,
                one.found ? FOUND_LABELS[one.found] : '–',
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
          const fields = fieldsOf(state, config).map(({ label, value }) => `${label}: ${value}`)
          return (
            <Row key={name} cells={[name, TITLES[state.role], frame.status(name) ?? '', fields.join('; ') || '–']} />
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
            <Row
              key={i}
              cells={[
                i > 0 ? 'Hedged' : 'Not hedged',
                answered,
                percentText(slow / answered),
                ...[49, 89, 98].map((rank) => percentiles_ms[rank]?.toFixed(0) ?? '–'),
              ]}
            />
          ))}
        </DataTable>
      )}
    </TableView>
  )
}
