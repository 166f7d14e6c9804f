import { formatRaftCommand } from '../../protocols/raft/words.ts'
import { PlainDataTable, TableView } from '../../ui/TwinTable.tsx'
import type { Picture, Seen } from './picture/picture.ts'
import { machineWords, membersWords, requestsOf, roleWords } from './picture/words.ts'

/** The table view of the figure. */
export function RaftTables({ picture: { servers, frame } }: { picture: Picture }) {
  const length = Math.max(...servers.map(({ log }) => log.length))
  return (
    <TableView>
      <PlainDataTable
        caption="Servers"
        titles={['Server', 'Role', 'Term', 'Voted for', 'Times out in', 'Members', 'State machine']}
        rows={servers.map((seen) => [
          seen.name,
          roleWords(seen),
          seen.s.currentTerm,
          seen.s.votedFor ?? '–',
          seen.timeLeft ? `${seen.timeLeft.ms} ms` : seen.s.isHeld ? 'timer frozen' : '–',
          membersWords(seen.configuration),
          machineWords(seen.s),
        ])}
      />
      <PlainDataTable
        caption="Logs"
        titles={['Index', ...servers.map(({ name }) => name)]}
        rows={Array.from({ length }, (_, i) => [i + 1, ...servers.map((seen) => entryWords(seen, i))])}
      />
      <PlainDataTable
        caption="Requests"
        titles={['Client', 'Request', 'Result', 'Time']}
        rows={requestsOf(frame).map(({ client, asked, answer, time }) => [client, asked, answer, time])}
      />
      <PlainDataTable
        caption="Network partition"
        titles={['Group', 'Nodes']}
        rows={(frame.networkPartition ?? []).map((side, i) => [i + 1, side.join(', ')])}
      />
    </TableView>
  )
}

function entryWords({ s, log }: Seen, i: number): string {
  const entry = log[i]
  if (i < s.snapshot.lastIncludedIndex) return 'in the snapshot'
  return entry
    ? `term ${entry.term}: ${formatRaftCommand(entry.command)}${i < s.commitIndex ? ', committed' : ''}`
    : '–'
}
