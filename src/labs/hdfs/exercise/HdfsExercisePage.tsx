import { formatExactBinarySize } from '../../../engine/text/binarySize.ts'
import { formatCount } from '../../../engine/text/plural.ts'
import { solveHdfsExercise } from '../../../page-models/hdfs/write-exercise/pageResults.ts'
import {
  createFileWriteScenario,
  MAX_SIMULATED_HDFS_BLOCKS,
} from '../../../page-models/hdfs/write-exercise/scenario.ts'
import {
  formatByteSizeForInput,
  HDFS_EXERCISE_LIMITS,
  hdfsExerciseUrlCodec,
  parseByteSizeInput,
} from '../../../page-models/hdfs/write-exercise/settings.ts'
import { ExerciseChoiceField, ExerciseNumberField, ExerciseTextField } from '../../../ui/exercise/ExerciseFields.tsx'
import { ExercisePage } from '../../../ui/exercise/ExercisePage.tsx'
import { usePageState } from '../../../ui/page/usePageState.ts'
import type { LabPageProps } from '../../lab.ts'
import { HdfsExerciseFigure } from './HdfsExerciseFigure.tsx'
import { HdfsExerciseBlocksSection, HdfsExerciseStorageSection } from './HdfsExerciseTables.tsx'
import { formatHdfsExerciseHeadline } from './headline.ts'

/** The exercise page that computes a file's blocks, the placement of their replicas, and the disk space used. */
export function HdfsExercisePage(props: LabPageProps) {
  const [settings, update] = usePageState(props, hdfsExerciseUrlCodec)
  const { write, placement } = solveHdfsExercise(settings)
  const notes = [
    placement.replicasPerBlock < settings.replication &&
      `A datanode stores at most one replica of a block, so each block gets only ${formatCount(placement.replicasPerBlock, 'replica')}. Add datanodes to get ${settings.replication} replicas.`,
    placement.blockCount > MAX_SIMULATED_HDFS_BLOCKS &&
      `“Step through it” writes only the first ${MAX_SIMULATED_HDFS_BLOCKS} blocks.`,
  ]
  const sizeField = (label: string, name: 'fileBytes' | 'blockBytes') => (
    <ExerciseTextField
      label={`${label} (up to ${formatExactBinarySize(HDFS_EXERCISE_LIMITS[name])})`}
      width={170}
      value={settings[name]}
      format={formatByteSizeForInput}
      parse={(text) => parseByteSizeInput(text, HDFS_EXERCISE_LIMITS[name])}
      onChange={(bytes) => update({ [name]: bytes })}
    />
  )
  const countField = (label: string, name: 'replication' | 'racks' | 'datanodesPerRack') => (
    <ExerciseNumberField
      label={label}
      min={1}
      max={HDFS_EXERCISE_LIMITS[name]}
      value={settings[name]}
      onChange={(count) => update({ [name]: count })}
    />
  )
  return (
    <ExercisePage
      fields={
        <>
          {sizeField('File size', 'fileBytes')}
          {sizeField('Block size', 'blockBytes')}
          {countField('Replication factor', 'replication')}
          {countField('Racks', 'racks')}
          {countField('Datanodes per rack', 'datanodesPerRack')}
          <ExerciseChoiceField
            label="The writer runs"
            options={{ client: 'outside the cluster', w1: 'on datanode w1' }}
            value={settings.writer}
            onChange={(writer) => update({ writer })}
          />
        </>
      }
      headline={formatHdfsExerciseHeadline(write, placement)}
      note={notes.filter(Boolean).join(' ')}
      scenario={() => createFileWriteScenario(write)}
      figure={<HdfsExerciseFigure write={write} placement={placement} />}
    >
      <HdfsExerciseBlocksSection write={write} placement={placement} />
      <HdfsExerciseStorageSection write={write} placement={placement} />
    </ExercisePage>
  )
}
