import { formatExactBinarySize } from '../../../engine/text/binarySize.ts'
import { createArray } from '../../../engine/text/collections.ts'
import { formatCount, formatCountWithSeparators } from '../../../engine/text/plural.ts'
import type { HdfsFilePlacement, HdfsFileWriteParameters } from '../../../page-models/hdfs/write-exercise/fileWrite.ts'
import { placeHdfsFiles } from '../../../page-models/hdfs/write-exercise/fileWrite.ts'
import { solveHdfsExercise } from '../../../page-models/hdfs/write-exercise/pageResults.ts'
import {
  createFileWriteScenario,
  MAX_SIMULATED_HDFS_BLOCKS,
} from '../../../page-models/hdfs/write-exercise/scenario.ts'
import {
  formatByteSizeForInput,
  formatFileSizeList,
  HDFS_EXERCISE_LIMITS,
  hdfsExerciseUrlCodec,
  parseByteSizeInput,
  parseFileSizeList,
} from '../../../page-models/hdfs/write-exercise/settings.ts'
import { formatProblemExercisePath } from '../../../problems/exercisePath.ts'
import { drawHdfsPlacementFigure } from '../../../problems/hdfs/placementFigure.ts'
import { ExerciseChoiceField, ExerciseNumberField, ExerciseTextField } from '../../../ui/exercise/ExerciseFields.tsx'
import { ExercisePage } from '../../../ui/exercise/ExercisePage.tsx'
import { usePageState } from '../../../ui/page/usePageState.ts'
import type { LabPageProps } from '../../lab.ts'
import { ProblemFigureView } from '../../ProblemFigureView.tsx'
import { HdfsExerciseFigure } from './HdfsExerciseFigure.tsx'
import {
  HdfsExerciseBlocksSection,
  HdfsExerciseFilesSection,
  HdfsExerciseStorageSection,
} from './HdfsExerciseTables.tsx'

const MAX_LISTED_SIZES = 4

function formatBlockSizes(blockBytes: number, { blockCount, lastBlockBytes }: HdfsFilePlacement): string {
  const [full, last] = [blockBytes, lastBlockBytes].map(formatExactBinarySize)
  if (blockCount === 1 || lastBlockBytes === blockBytes) return ` of ${last}`
  if (blockCount <= MAX_LISTED_SIZES) return `: ${createArray(blockCount - 1, () => full).join(', ')} and ${last}`
  return `: ${formatCountWithSeparators(blockCount - 1, 'block')} of ${full} and a last block of ${last}`
}

/** Returns the answer to the exercise as a headline. Text between asterisks is highlighted. */
function formatHdfsExerciseHeadline(
  { fileBytes, blockBytes }: HdfsFileWriteParameters,
  placement: HdfsFilePlacement,
): string {
  const blocks = formatCountWithSeparators(placement.blockCount, 'block')
  const replicas = formatCountWithSeparators(placement.replicasPerBlock, 'replica')
  return `A file of ${formatExactBinarySize(fileBytes)} has *${blocks}*${formatBlockSizes(blockBytes, placement)}. With ${replicas} of each block, the datanodes store *${formatExactBinarySize(placement.storedBytes)}*.`
}

/** The exercise page that computes a file's blocks, the placement of their replicas, and the disk space used. */
export function HdfsExercisePage(props: LabPageProps) {
  const [settings, update] = usePageState(props, hdfsExerciseUrlCodec)
  const { write, placement } = solveHdfsExercise(settings)
  const sizes = [{ count: settings.fileCount, fileBytes: settings.fileBytes }, ...settings.otherFiles]
  const totals = (sizes.length > 1 || settings.fileCount > 1) && placeHdfsFiles(write, sizes)
  const notes = [
    totals && 'The figure, the run and the tables after the first one show only the first file.',
    placement.replicasPerBlock < settings.replication &&
      `A datanode stores at most one replica of a block, so each block gets only ${formatCount(placement.replicasPerBlock, 'replica')}. Add datanodes to get ${settings.replication} replicas.`,
    placement.blockCount > MAX_SIMULATED_HDFS_BLOCKS &&
      `“Step through it” writes only the first ${MAX_SIMULATED_HDFS_BLOCKS} blocks.`,
  ]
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
          <ExerciseTextField
            label="File size (or several sizes)"
            width={190}
            value={sizes}
            format={formatFileSizeList}
            parse={parseFileSizeList}
            onChange={([first, ...otherFiles]) =>
              first && update({ fileBytes: first.fileBytes, fileCount: first.count, otherFiles })
            }
          />
          <ExerciseTextField
            label={`Block size (up to ${formatExactBinarySize(HDFS_EXERCISE_LIMITS.blockBytes)})`}
            width={170}
            value={settings.blockBytes}
            format={formatByteSizeForInput}
            parse={(text) => parseByteSizeInput(text, HDFS_EXERCISE_LIMITS.blockBytes)}
            onChange={(blockBytes) => update({ blockBytes })}
          />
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
      headline={
        totals
          ? `The ${formatCountWithSeparators(totals.fileCount, 'file')} have *${formatCountWithSeparators(totals.blockCount, 'block')}*, and the datanodes store *${formatExactBinarySize(totals.storedBytes)}*.`
          : formatHdfsExerciseHeadline(write, placement)
      }
      tryFirstPath={formatProblemExercisePath('hdfs-placement', {
        file: formatFileSizeList(sizes),
        block: formatByteSizeForInput(settings.blockBytes),
        replication: placement.replicasPerBlock,
        racks: `${settings.racks} × ${settings.datanodesPerRack}`,
        writer: settings.writer,
        try: 1,
      })}
      note={notes.filter(Boolean).join(' ')}
      scenario={() => createFileWriteScenario(write)}
      givenFigure={
        <ProblemFigureView
          figure={drawHdfsPlacementFigure({
            write,
            description: 'The file and the racks',
            formatSize: formatExactBinarySize,
          })}
        />
      }
      figure={<HdfsExerciseFigure write={write} placement={placement} />}
    >
      {totals && <HdfsExerciseFilesSection files={totals.files} />}
      <HdfsExerciseBlocksSection write={write} placement={placement} />
      <HdfsExerciseStorageSection write={write} placement={placement} />
    </ExercisePage>
  )
}
