import { range } from 'd3-array'
import { namesOfItems } from '../../../engine/text/collections.ts'
import { formatRaftCommand } from '../../../protocols/raft/labels.ts'
import { DataTable, TableView } from '../../../ui/stage/TableView.tsx'
import type { RaftServerViewModel, RaftViewModel } from '../model/raftViewModel.ts'
import { formatRaftMembers, formatRaftRole, formatRaftStateMachine, listRaftClientRequests } from '../model/text.ts'

/** The table view of the figure. */
export function RaftTableView({ model: { servers, frame, longestLogLength } }: { model: RaftViewModel }) {
  return (
    <TableView>
      <DataTable
        caption="Servers"
        titles={['Server', 'Role', 'Term', 'Voted for', 'Times out in', 'Members', 'State machine']}
        rows={servers.map((server) => [
          server.name,
          formatRaftRole(server),
          server.s.currentTerm,
          server.s.votedFor ?? '–',
          server.timeLeft ? `${server.timeLeft.ms} ms` : server.s.isHeld ? 'timer frozen' : '–',
          formatRaftMembers(server.configuration),
          formatRaftStateMachine(server.s),
        ])}
      />
      <DataTable
        caption="Logs"
        omitIfEmpty
        titles={['Index', ...namesOfItems(servers)]}
        rows={range(longestLogLength).map((i) => [i + 1, ...servers.map((server) => describeEntry(server, i))])}
      />
      <DataTable
        caption="Requests"
        omitIfEmpty
        titles={['Client', 'Request', 'Result', 'Time']}
        rows={listRaftClientRequests(frame).map(({ client, asked, answer, time }) => [client, asked, answer, time])}
      />
      <DataTable
        caption="Network partition"
        omitIfEmpty
        titles={['Group', 'Nodes']}
        rows={(frame.networkPartition ?? []).map((side, i) => [i + 1, side.join(', ')])}
      />
    </TableView>
  )
}

function describeEntry({ s, log }: RaftServerViewModel, i: number): string {
  const entry = log[i]
  if (i < s.snapshot.lastIncludedIndex) return 'in the snapshot'
  return entry
    ? `term ${entry.term}: ${formatRaftCommand(entry.command)}${i < s.commitIndex ? ', committed' : ''}`
    : '–'
}
