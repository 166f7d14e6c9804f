import type { ThreadsSnapshot } from '../../../protocols/threads/snapshot.ts'
import { PlainDataTable, TableView } from '../../../ui/stage/TableView.tsx'
import { describeThreadStatus, formatSharedValue, formatThreadLocals } from '../model/threadsViewModel.ts'

/** The table view of the figure, for screen readers and for reading exact values. */
export function ThreadsTables({ survey }: { survey: ThreadsSnapshot }) {
  return (
    <TableView>
      <PlainDataTable
        caption="Threads"
        titles={['Thread', 'Next line', 'Local variables', 'Holds', 'Waits for']}
        rows={survey.threads.map((thread) => [
          thread.name,
          describeThreadStatus(survey, thread),
          formatThreadLocals(thread).join(', '),
          thread.holds.join(', '),
          survey.waitsFor(thread).join(' or '),
        ])}
      />
      <PlainDataTable
        caption="Shared memory"
        titles={['Name', 'Type', 'Value', 'Waiting threads']}
        rows={Object.entries(survey.code.shared).map(([name, { kind }]) => [
          name,
          kind === 'tally' ? 'count' : kind,
          formatSharedValue(survey, name),
          survey.memory.cells[name]?.queue.join(', ') ?? '',
        ])}
      />
    </TableView>
  )
}
