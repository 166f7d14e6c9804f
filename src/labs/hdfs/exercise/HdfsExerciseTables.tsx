import { formatExactBinarySize } from '../../../engine/text/binarySize.ts'
import { findByName } from '../../../engine/text/collections.ts'
import { formatCountWithSeparators, formatWithSeparators } from '../../../engine/text/plural.ts'
import type { HdfsFilePlacement, HdfsFileWriteParameters } from '../../../page-models/hdfs/write-exercise/fileWrite.ts'
import type { HdfsExerciseSettings } from '../../../page-models/hdfs/write-exercise/settings.ts'
import { ExerciseSection } from '../../../ui/exercise/ExercisePage.tsx'
import { TableWithColumnTitles } from '../../../ui/page/tableRows.tsx'
import { listShownBlockIndexes } from './shownBlocks.ts'

const MAX_BLOCK_ROWS = 10

export interface HdfsExerciseAnswerProps {
  readonly write: HdfsFileWriteParameters & HdfsExerciseSettings
  readonly placement: HdfsFilePlacement
}

/** Describes the placement rules that apply to this cluster. */
function describePlacementPolicy({
  write: { writer, datanodes },
  placement: { replicasPerBlock },
}: HdfsExerciseAnswerProps): string {
  const racks = new Set(datanodes.map(({ rack }) => rack)).size
  const third =
    datanodes.length > racks
      ? 'The third stays in the second replica’s rack.'
      : 'The third needs a third rack, because each rack has only one datanode.'
  const rules = [
    writer === 'client'
      ? 'The first replica goes to any datanode.'
      : 'The first replica stays on the writer’s datanode.',
    ...(racks === 1
      ? ['The cluster has only one rack, so the other replicas go to other datanodes in that rack.']
      : ['The second goes to another rack.', third, 'Further replicas go to the racks that have the fewest.']),
  ]
  return rules.slice(0, replicasPerBlock).join(' ')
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
          {describePlacementPolicy(props)} <b>Other placements can also be right:</b> Hadoop chooses randomly among
          suitable datanodes, and this page chooses them in turn.
        </>
      }
    >
      <TableWithColumnTitles titles={['Block', 'Size', 'Datanodes', 'Their racks']}>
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
      </TableWithColumnTitles>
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
      <TableWithColumnTitles titles={['Datanode', 'Replicas', 'Storage']}>
        {[...datanodes, total].map(({ name, replicaCount, bytes }) => (
          <tr key={name}>
            <th scope="row">{name}</th>
            <td>{formatWithSeparators(replicaCount)}</td>
            <td>{formatExactBinarySize(bytes)}</td>
          </tr>
        ))}
      </TableWithColumnTitles>
    </ExerciseSection>
  )
}
