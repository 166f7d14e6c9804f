import { Fragment, type ReactNode } from 'react'
import type { KeyValuePair } from '../../protocols/mapreduce/state.ts'
import { formatKeyValuePair } from '../../protocols/mapreduce/words.ts'
import { DataTable, TableView } from '../../ui/TwinTable.tsx'
import type { MapPicture } from './picture/maps.ts'
import type { JobPicture } from './picture/picture.ts'
import { type ReducePicture, valuesOfRow } from './picture/reduces.ts'
import { formatHosts, type SplitPicture } from './picture/splits.ts'
import { WordButton } from './WordButton.tsx'

/** Nobody reads a longer table. The caption gives the total number of rows. */
const MOST_ROWS = 200

/** The table view of a job. It has the same content as the figure, for screen readers and for reading exact values. */
export function JobTable({ picture }: { picture: JobPicture }) {
  const { splits, maps, reduces, outputs } = picture
  return (
    <TableView>
      <DataTable
        caption={<>Map tasks{rest(maps.length)}</>}
        titles={['Map task', 'Split stored on', 'Status', 'Worker', 'Pairs emitted', 'Partitions']}
      >
        {maps.slice(0, MOST_ROWS).map((map) => (
          <tr key={map.index} data-row={`m${map.index}`}>
            <th scope="row">{map.index}</th>
            <td>{splits[map.index] && formatHosts(splits[map.index] as SplitPicture)}</td>
            <td>{map.activity ?? map.status}</td>
            <td>{workerOf(map)}</td>
            <td>{map.lineOf === undefined ? map.pairs : `0 (map task ${map.lineOf} reads this split’s text)`}</td>
            <td>{partitionsOf(map)}</td>
          </tr>
        ))}
      </DataTable>
      <DataTable
        caption={<>Reducers{rest(reduces.length)}</>}
        titles={['Reducer', 'Keys', 'Status', 'Worker', 'Values received', 'Output']}
      >
        {reduces.slice(0, MOST_ROWS).map((reduce) => (
          <tr key={reduce.index} data-row={`r${reduce.index}`}>
            <th scope="row">{reduce.index}</th>
            <td>{reduce.keys}</td>
            <td>{reduce.status}</td>
            <td>{workerOf({ ...reduce, backup: reduce.backup?.worker })}</td>
            <td>{valuesOf(reduce)}</td>
            <td>
              <Pairs pairs={outputs[reduce.index]?.pairs ?? []} />
            </td>
          </tr>
        ))}
      </DataTable>
    </TableView>
  )
}

function rest(count: number): string {
  return count > MOST_ROWS ? ` (first ${MOST_ROWS} of ${count.toLocaleString('en')})` : ''
}

/** Formats a task's workers, such as "w5, after a failed attempt on w3, backup on w6". */
function workerOf({ worker, lost, backup }: Pick<MapPicture, 'worker' | 'lost' | 'backup'>): string {
  const parts = [
    worker,
    lost.length > 0 && `after a failed attempt on ${lost.join(', ')}`,
    backup && `backup on ${backup}`,
  ]
  return parts.filter(Boolean).join(', ')
}

function partitionsOf({ partitions = [] }: MapPicture): ReactNode {
  return partitions.map(({ pairs, records }, reducer) => (
    <Fragment key={reducer}>
      {reducer > 0 && '; '}reducer {reducer}: {records === 0 ? 'empty' : <Pairs pairs={pairs} />}
      {records > pairs.length && ' …'}
    </Fragment>
  ))
}

/** A list such as `("be", 2), ("it", 2)`. Clicking a pair follows its word. */
function Pairs({ pairs }: { pairs: readonly KeyValuePair[] }) {
  return pairs.map(([word, value], i) => (
    <Fragment key={i}>
      {i > 0 && ', '}
      <WordButton word={word}>{formatKeyValuePair(word, value)}</WordButton>
    </Fragment>
  ))
}

function valuesOf({ rows }: ReducePicture): ReactNode {
  return rows
    .filter(({ values, fresh }) => values.length + fresh.length > 0)
    .map((row, i) => (
      <Fragment key={i}>
        {i > 0 && '; '}
        <WordButton word={row.word}>{`"${row.word}" → [${valuesOfRow(row).join(', ')}]`}</WordButton>
      </Fragment>
    ))
}
