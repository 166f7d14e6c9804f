import { formatBlockOrdinal } from '../../../protocols/hdfs/text/blockOrdinal.ts'
import { DataTable, TableView } from '../../../ui/stage/TableView.tsx'
import type { HdfsBlockViewModel, HdfsViewModel } from '../model/hdfsViewModel.ts'

/** Nobody reads a longer table. The figure still counts the remaining blocks. */
const MAX_ROWS = 200

/** The table view of HDFS. It lists the block locations, the re-replication queue and the blocks on each datanode. */
export function HdfsTable({ picture }: { picture: HdfsViewModel }) {
  const { files, lacking, racks } = picture
  const blocks = files.flatMap((file) => file.blocks.map((block) => ({ block, file })))
  return (
    <TableView>
      <DataTable
        caption={<>Namenode metadata</>}
        titles={['Block', 'File', 'Live replicas', 'On dead datanodes', 'In transfer to', 'Re-replication queue']}
      >
        {blocks.slice(0, MAX_ROWS).map(({ block, file: { isOpen, leaseHolder } }) => {
          const queueIndex = lacking.findIndex((lack) => lack.block === block.id)
          return (
            <tr key={block.id} data-row={block.id}>
              <th scope="row">{block.id}</th>
              <td>
                {block.file}, {formatBlockOrdinal(block.index)}
                {isOpen && ', being written'}
                {leaseHolder !== undefined && `, leased to ${leaseHolder}`}
              </td>
              <td>{formatDatanodesWith(block, 'live')}</td>
              <td>{formatDatanodesWith(block, 'dead')}</td>
              <td>{formatDatanodesWith(block, 'coming')}</td>
              <td>{queueIndex < 0 ? '' : `position ${queueIndex + 1}`}</td>
            </tr>
          )
        })}
      </DataTable>
      <DataTable caption={<>Datanodes</>} titles={['Datanode', 'Rack', 'Status', 'Blocks', 'Blocks to delete']}>
        {racks.flatMap(({ name: rack, datanodes }) =>
          datanodes.map(({ name, isUp, missed, silent_s, blocks: onDisk }) => {
            const some = (garbage: boolean) =>
              onDisk.filter(({ status }) => status !== 'coming' && (status === 'garbage') === garbage)
            return (
              <tr key={name} data-row={name}>
                <th scope="row">{name}</th>
                <td>{rack}</td>
                <td>{missed > 0 ? `no heartbeat for ${silent_s} s` : isUp ? 'up' : 'down'}</td>
                <td>{listed(some(false).map(({ id }) => id))}</td>
                <td>{listed(some(true).map(({ id }) => id))}</td>
              </tr>
            )
          }),
        )}
      </DataTable>
    </TableView>
  )
}

const listed = (names: readonly string[]) => names.join(', ')

function formatDatanodesWith({ locations }: HdfsBlockViewModel, wanted: string): string {
  return listed(locations.flatMap(({ datanode, status }) => (status === wanted ? [datanode] : [])))
}
