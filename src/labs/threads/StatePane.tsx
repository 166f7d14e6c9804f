import type { Scenario } from '../../engine/scenario/scenario.ts'
import { programSetupOf } from '../../protocols/threads/code.ts'
import type { ThreadProgramSetup } from '../../protocols/threads/state.ts'
import { NodeChip } from '../../ui/NodeId.tsx'
import { PathGrid } from './PathGrid.tsx'
import { standingWords } from './picture.ts'
import styles from './StatePane.module.css'
import { usePicture } from './usePicture.ts'

const fitsGrid = ({ program, threads, rounds }: ThreadProgramSetup) =>
  program === 'counter' && threads === 2 && rounds === 1

export const hasPathGrid = (scenario: Scenario): boolean => fitsGrid(programSetupOf(scenario))

/**
 * Lists the locks and the next line of each thread. For two threads that each add once, shows the interleaving grid
 * instead.
 */
export function StatePane() {
  const picture = usePicture()
  if (picture === undefined) return null
  const { survey } = picture
  return (
    <section className={styles.pane} aria-label="Threads">
      {fitsGrid(survey.memory.setup) ? (
        <PathGrid picture={picture} />
      ) : (
        <table>
          <thead>
            <tr>
              {['Thread', 'Holds', 'Next line'].map((title) => (
                <th key={title} scope="col">
                  {title}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {survey.threads.map((seen) => (
              <tr key={seen.name}>
                <th scope="row">
                  <NodeChip address={seen.name} tone={seen.phase === 'killed' ? 'down' : 'plain'} />
                </th>
                <td>{seen.holds.join(', ')}</td>
                <td className={survey.deadlocked.includes(seen.name) ? styles.dead : ''}>
                  {standingWords(survey, seen)}
                </td>
              </tr>
            ))}
          </tbody>
        </table>
      )}
    </section>
  )
}
