import { formatBlockPositionInFile } from '../../../protocols/hdfs/text/blockOrdinal.ts'
import { DataTable, TableView } from '../../../ui/stage/TableView.tsx'
import type { HdfsBlockViewModel, HdfsViewModel } from '../model/hdfsViewModel.ts'

/** The maximum number of blocks in the table. A longer table would be too long to read. */
const MAX_ROWS = 200

/** The table view of HDFS. It lists the block locations, the re-replication queue and the blocks on each datanode. */
export function HdfsTable({ model }: { model: HdfsViewModel }) {
  const { files, lacking, racks } = model
  const blocks = files.flatMap((file) => file.blocks.map((block) => ({ block, file })))
  return (
    <TableView>
      <DataTable
        caption="Namenode metadata"
        titles={['Block', 'File', 'Live replicas', 'On dead datanodes', 'In transfer to', 'Re-replication queue']}
        rows={blocks.slice(0, MAX_ROWS).map(({ block, file: { isOpen, leaseHolder } }) => {
          const queueIndex = lacking.findIndex((lack) => lack.block === block.id)
          const file = [
            block.file,
            formatBlockPositionInFile(block.index),
            isOpen && 'being written',
            leaseHolder && `leased to ${leaseHolder}`,
          ]
          const replicas = ['live', 'dead', 'coming'].map((status) => formatDatanodesWith(block, status))
          return {
            'data-row': block.id,
            cells: [
              block.id,
              file.filter(Boolean).join(', '),
              ...replicas,
              queueIndex < 0 ? '' : `position ${queueIndex + 1}`,
            ],
          }
        })}
      />
      <DataTable
        caption="Datanodes"
        titles={['Datanode', 'Rack', 'Status', 'Blocks', 'Blocks to delete']}
        rows={racks.flatMap(({ name: rack, datanodes }) =>
          datanodes.map(({ name, isUp, missed, silent_s, blocks: onDisk }) => {
            const formatBlocks = (garbage: boolean) =>
              listed(
                onDisk
                  .filter(({ status }) => status !== 'coming' && (status === 'garbage') === garbage)
                  .map(({ id }) => id),
              )
            const status = missed > 0 ? `no heartbeat for ${silent_s} s` : isUp ? 'up' : 'down'
            return { 'data-row': name, cells: [name, rack, status, formatBlocks(false), formatBlocks(true)] }
          }),
        )}
      />
    </TableView>
  )
}

const listed = (names: readonly string[]) => names.join(', ')

function formatDatanodesWith({ locations }: HdfsBlockViewModel, wanted: string): string {
  return listed(locations.flatMap(({ datanode, status }) => (status === wanted ? [datanode] : [])))
}
