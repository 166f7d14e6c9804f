import { formatWithSeparators } from '../../../engine/text/plural.ts'
import { type DhtId, sortIdsAscending } from '../../../protocols/dht/identifiers.ts'
import { formatOverlayKeyOperation } from '../../../protocols/overlays/messages.ts'
import { OVERLAYS_BY_NAME } from '../../../protocols/overlays/overlaysByName.ts'
import { getKeysStoredOnOverlayNode, type OverlayNodeState } from '../../../protocols/overlays/peer.ts'
import { DataTable, TableView } from '../../../ui/stage/TableView.tsx'
import { selectNodesForRingTable } from '../../dht/selectNodesForRingTable.ts'
import { getOverlayNodeStatus } from '../model/nodeStatus.ts'
import type { OverlayViewModel } from '../model/overlayViewModel.ts'
import { buildOverlayProgressTable } from '../model/progressTable.ts'
import { describeNodeZoneOrIdDigits, listOverlayRoutingEntries } from '../model/routingEntries.ts'

/**
 * If a node knows more nodes than this, its row shows only their count. The selected node's contacts are always listed
 * in full.
 */
const MAX_LISTED_CONTACTS = 16

/** The table view of the figure, for screen readers and for reading exact values. */
export function OverlayTableView({ model }: { model: OverlayViewModel }) {
  const { frame, rules, ids, request, focusedNode, focus } = model
  const shown = selectNodesForRingTable(ids, focus.nodes as DhtId[], focusedNode)
  const own = frame.state(focusedNode) as OverlayNodeState
  const progress = request && buildOverlayProgressTable(request, rules)
  return (
    <TableView>
      {request && progress && (
        <DataTable
          caption={`Progress of ${formatOverlayKeyOperation(request.task)}, started by node ${request.origin}`}
          omitIfEmpty
          {...progress}
        />
      )}
      <DataTable
        caption={`Routing state of node ${focusedNode}`}
        omitIfEmpty
        titles={['Entry', 'Nodes']}
        rows={listOverlayRoutingEntries(own).map(({ label, nodes }) => [label, nodes.join(', ')])}
      />
      <DataTable
        caption={
          shown.length === ids.length
            ? 'All nodes'
            : `${shown.length} of the ${formatWithSeparators(ids.length)} nodes: the nodes involved in this step, and the nodes with the next higher IDs`
        }
        titles={['Node', 'Status', describeNodeZoneOrIdDigits(focusedNode, own).label, 'Known nodes', 'Stored keys']}
        rows={shown.map((id) => {
          const state = frame.state(id) as OverlayNodeState
          const known = sortIdsAscending(OVERLAYS_BY_NAME[rules.overlay].contacts(state))
          return [
            id,
            getOverlayNodeStatus(frame, id),
            describeNodeZoneOrIdDigits(id, state).text,
            known.length > MAX_LISTED_CONTACTS ? `${known.length} nodes` : known.join(', '),
            getKeysStoredOnOverlayNode(state).join(', '),
          ]
        })}
      />
    </TableView>
  )
}
