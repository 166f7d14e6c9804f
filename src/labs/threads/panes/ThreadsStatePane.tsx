import type { ThreadProgramSetup } from '../../../protocols/threads/state.ts'
import { NodeChip } from '../../../ui/narration/NodeChip.tsx'
import { Table } from '../../../ui/table/Table.tsx'
import { describeThreadStatus } from '../model/threadsViewModel.ts'
import { useThreadsViewModel } from '../model/useThreadsViewModel.ts'
import { InterleavingPathGrid } from './InterleavingPathGrid.tsx'
import styles from './ThreadsStatePane.module.css'

const fitsGrid = ({ program, threads, rounds }: ThreadProgramSetup) =>
  program === 'counter' && threads === 2 && rounds === 1

/**
 * Lists the locks and the next line of each thread. If two threads each increment a counter once, the pane shows their
 * interleaving as a path through a grid instead.
 */
export function ThreadsStatePane() {
  const model = useThreadsViewModel()
  if (model === undefined) return null
  const { survey } = model
  return (
    <section className={styles.pane} aria-label="Threads">
      {fitsGrid(survey.memory.setup) ? (
        <InterleavingPathGrid picture={model} />
      ) : (
        <Table isCompact titles={['Thread', 'Holds', 'Next line']}>
          {survey.threads.map((thread) => (
            <tr key={thread.name}>
              <th scope="row">
                <NodeChip address={thread.name} tone={thread.phase === 'killed' ? 'down' : 'plain'} />
              </th>
              <td>{thread.holds.join(', ')}</td>
              <td className={survey.blockedForever.includes(thread.name) ? styles.dead : ''}>
                {describeThreadStatus(survey, thread)}
              </td>
            </tr>
          ))}
        </Table>
      )}
    </section>
  )
}
