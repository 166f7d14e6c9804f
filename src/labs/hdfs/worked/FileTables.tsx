import type { ReactElement } from 'react'
import { formatExactBinarySize } from '../../../engine/text/binarySize.ts'
import { findByName } from '../../../engine/text/collections.ts'
import { formatCount, formatCountWithSeparators, formatWithSeparators } from '../../../engine/text/plural.ts'
import { listShownBlockIndexes } from '../../../problems/hdfs/placementFigure.ts'
import { listHdfsPlacementRules } from '../../../problems/hdfs/placementTask.ts'
import type { HdfsFileTables } from '../../../problems/hdfs/workedFiles.ts'
import { MAX_SIMULATED_HDFS_BLOCKS } from '../../../problems/hdfs/writeScenario.ts'
import { ExerciseSection } from '../../../ui/exercise/ExerciseSection.tsx'
import { Table } from '../../../ui/table/Table.tsx'
import type { WorkedTablesProps } from '../../lab.ts'

const MAX_BLOCK_ROWS = 10

export function WorkedFileTables({ tables }: WorkedTablesProps<HdfsFileTables>): ReactElement {
  return (
    <>
      {tables.totals.fileCount > 1 && <FilesSection {...tables} />}
      <BlocksSection {...tables} />
      <StorageSection {...tables} />
    </>
  )
}

/** Writes "30 × 2 = 60" for a group of files, and only the value for one file. */
const formatProduct = (count: number, value: string, total?: string): string =>
  count === 1 ? value : `${formatWithSeparators(count)} × ${value}${total ? ` = ${total}` : ''}`

function FilesSection({ totals: { files } }: HdfsFileTables): ReactElement {
  return (
    <ExerciseSection
      title="Files"
      subtitle="files never share a block"
      explanation="The figure, the run and the tables below show only the first file."
    >
      <Table
        titles={['File size', 'Blocks', 'Last block', 'Storage']}
        rows={files.map(({ count, fileBytes, blockCount, lastBlockBytes, storedBytes }) => [
          formatProduct(count, formatExactBinarySize(fileBytes)),
          formatProduct(count, formatWithSeparators(blockCount), formatWithSeparators(count * blockCount)),
          formatExactBinarySize(lastBlockBytes),
          formatExactBinarySize(count * storedBytes),
        ])}
      />
    </ExerciseSection>
  )
}

function BlocksSection(props: HdfsFileTables): ReactElement {
  const { blockCount, blockAt, datanodes } = props.placement
  const rackNumberOf = (datanode: string) => findByName(datanodes, datanode)?.rack.replace(/\D/g, '')
  return (
    <ExerciseSection
      title="Blocks and placement"
      subtitle="1 MB is 2²⁰ bytes here, and 1 GB is 1,024 MB"
      explanation={
        <>
          {listHdfsPlacementRules(props.write).join(' ')} <b>Other placements can also be right:</b> Hadoop chooses
          randomly among suitable datanodes, and this page chooses them in turn.
          {blockCount > MAX_SIMULATED_HDFS_BLOCKS &&
            ` “Step through it” writes only the first ${MAX_SIMULATED_HDFS_BLOCKS} blocks.`}
        </>
      }
    >
      <Table titles={['Block', 'Size', 'Datanodes', 'Their racks']}>
        {listShownBlockIndexes(blockCount, MAX_BLOCK_ROWS).map((index) =>
          index === undefined ? (
            <tr key="omitted">
              <td colSpan={4}>
                … {formatCountWithSeparators(blockCount - MAX_BLOCK_ROWS + 1, 'more block')} of{' '}
                {formatExactBinarySize(props.write.blockBytes)}
              </td>
            </tr>
          ) : (
            <tr key={index}>
              <th scope="row">{formatWithSeparators(index + 1)}</th>
              <td>{formatExactBinarySize(blockAt(index).bytes)}</td>
              <td>{blockAt(index).replicas.join(', ')}</td>
              <td>{blockAt(index).replicas.map(rackNumberOf).join(', ')}</td>
            </tr>
          ),
        )}
      </Table>
    </ExerciseSection>
  )
}

function StorageSection({ write, placement }: HdfsFileTables): ReactElement {
  const { blockCount, replicasPerBlock, storedBytes, datanodes } = placement
  const total = { name: 'Total', replicaCount: blockCount * replicasPerBlock, bytes: storedBytes }
  return (
    <ExerciseSection
      title="Storage"
      subtitle={`${replicasPerBlock} × ${formatExactBinarySize(write.fileBytes)} = ${formatExactBinarySize(storedBytes)}`}
      explanation={
        <>
          A block takes only as much disk space as its data, even if it is smaller than the block size.
          {replicasPerBlock < write.replication && (
            <b>{` A datanode stores at most one replica of a block, so each block gets only ${formatCount(replicasPerBlock, 'replica')}. Add datanodes to get ${write.replication} replicas.`}</b>
          )}
        </>
      }
    >
      <Table
        titles={['Datanode', 'Replicas', 'Storage']}
        rows={[...datanodes, total].map(({ name, replicaCount, bytes }) => [
          name,
          formatWithSeparators(replicaCount),
          formatExactBinarySize(bytes),
        ])}
      />
    </ExerciseSection>
  )
}
