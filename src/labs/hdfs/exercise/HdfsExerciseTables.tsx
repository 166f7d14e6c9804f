import { formatExactBinarySize } from '../../../engine/text/binarySize.ts'
import { findByName } from '../../../engine/text/collections.ts'
import { formatCountWithSeparators, formatWithSeparators } from '../../../engine/text/plural.ts'
import type {
  HdfsFileGroup,
  HdfsFilePlacement,
  HdfsFileWriteParameters,
} from '../../../page-models/hdfs/write-exercise/fileWrite.ts'
import type { HdfsExerciseSettings } from '../../../page-models/hdfs/write-exercise/settings.ts'
import { listShownBlockIndexes } from '../../../problems/hdfs/placementFigure.ts'
import { listHdfsPlacementRules } from '../../../problems/hdfs/placementTask.ts'
import { ExerciseSection } from '../../../ui/exercise/ExercisePage.tsx'
import { Table } from '../../../ui/table/Table.tsx'

const MAX_BLOCK_ROWS = 10

export interface HdfsExerciseAnswerProps {
  readonly write: HdfsFileWriteParameters & HdfsExerciseSettings
  readonly placement: HdfsFilePlacement
}

/** Writes "30 × 2 = 60" for a group of files, and only the value for one file. */
const formatProduct = (count: number, value: string, total?: string): string =>
  count === 1 ? value : `${formatWithSeparators(count)} × ${value}${total ? ` = ${total}` : ''}`

export function HdfsExerciseFilesSection({ files }: { files: readonly (HdfsFilePlacement & HdfsFileGroup)[] }) {
  return (
    <ExerciseSection title="Files" subtitle="files never share a block">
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

export function HdfsExerciseBlocksSection(props: HdfsExerciseAnswerProps) {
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

export function HdfsExerciseStorageSection({ write, placement }: HdfsExerciseAnswerProps) {
  const { blockCount, replicasPerBlock, storedBytes, datanodes } = placement
  const total = { name: 'Total', replicaCount: blockCount * replicasPerBlock, bytes: storedBytes }
  return (
    <ExerciseSection
      title="Storage"
      subtitle={`${replicasPerBlock} × ${formatExactBinarySize(write.fileBytes)} = ${formatExactBinarySize(storedBytes)}`}
      explanation="A block takes only as much disk space as its data, even if it is smaller than the block size."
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
