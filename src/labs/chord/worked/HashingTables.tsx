import type { ReactElement } from 'react'
import { formatCount } from '../../../engine/text/plural.ts'
import type { HashingTables } from '../../../problems/hashing/hashingProblem.ts'
import type { RingOrModuloServerFieldName } from '../../../problems/hashing/solveHashing.ts'
import type { HashRingServer } from '../../../protocols/dht/hashRingInput.ts'
import { ExerciseSection } from '../../../ui/exercise/ExerciseSection.tsx'
import { renderValueOrDiff } from '../../../ui/panes/ValueDiff.tsx'
import { Table } from '../../../ui/table/Table.tsx'
import type { WorkedTablesProps } from '../../lab.ts'
import styles from './HashingTables.module.css'

const formatChange = (before: number, after: number) => (before === after ? `${after}` : `${before} → ${after}`)

const formatNumbering = (servers: readonly HashRingServer[]) =>
  servers.map(({ name }, i) => `${name}\u00a0=\u00a0${i}`).join(', ')

/** The server of each key under both schemes, and the number of keys on each server. */
export function WorkedHashingTables({ tables }: WorkedTablesProps<HashingTables>): ReactElement {
  const { change, rows, serversBefore, serversAfter, movedOnRing, movedByModulo, hasRun } = tables
  const movedSuffix = (moved: readonly number[]) => change && `: ${formatCount(moved.length, 'key moves', 'keys move')}`
  const load = (name: string, scheme: RingOrModuloServerFieldName) => {
    const count = (when: 'before' | 'after') => rows.filter((row) => row[when][scheme] === name).length
    return renderValueOrDiff(count('before'), count('after'))
  }
  return (
    <>
      <ExerciseSection
        title="The server of each key"
        explanation={
          <>
            <b>On the ring, a key belongs to the first position at or after it</b>, wrapping around to 0. For mod N, the
            servers are numbered in the order of your list: {formatNumbering(serversBefore)}.
            {change && ` After the change: ${formatNumbering(serversAfter)}.`}
          </>
        }
      >
        <Table
          className={styles.table}
          head={
            <>
              <tr>
                <th scope="col" rowSpan={2}>
                  Key
                </th>
                <th scope="colgroup" colSpan={2} className={styles.scheme}>
                  Consistent hashing{movedSuffix(movedOnRing)}
                </th>
                <th scope="colgroup" colSpan={2} className={styles.scheme}>
                  Mod N{movedSuffix(movedByModulo)}
                </th>
              </tr>
              <tr>
                <th scope="col" className={styles.scheme}>
                  next position
                </th>
                <th scope="col">server</th>
                <th scope="col" className={styles.scheme}>
                  key mod {serversBefore.length}
                  {change && ` → mod ${serversAfter.length}`}
                </th>
                <th scope="col">server</th>
              </tr>
            </>
          }
        >
          {rows.map(({ key, name, before, after }) => (
            <tr key={key} data-hashed-key={key}>
              <th scope="row">{name === undefined ? key : `${name} (${key})`}</th>
              <td className={styles.scheme}>{formatChange(before.position, after.position)}</td>
              <td data-field="ring">{renderValueOrDiff(before.ringServer, after.ringServer)}</td>
              <td className={styles.scheme}>{formatChange(before.remainder, after.remainder)}</td>
              <td data-field="modulo">{renderValueOrDiff(before.moduloServer, after.moduloServer)}</td>
            </tr>
          ))}
        </Table>
      </ExerciseSection>
      <ExerciseSection
        title="Keys per server"
        explanation={!hasRun && '“Step through it” needs whole numbers and a ring size of at most 2³².'}
      >
        <Table
          titles={['Server', 'Consistent hashing', 'Mod N']}
          rows={(change?.kind === 'add' ? serversAfter : serversBefore).map(({ name }) => [
            name,
            load(name, 'ringServer'),
            load(name, 'moduloServer'),
          ])}
        />
      </ExerciseSection>
    </>
  )
}
