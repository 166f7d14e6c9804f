import { useMemo } from 'react'
import { formatCount } from '../../../../engine/text/plural.ts'
import {
  APPENDED_RECORD_COUNT_CHOICES,
  APPENDED_RECORD_MB,
  HDFS_BLOCK_MB,
  HDFS_FILE_SIZE_CHOICES_MB,
  hdfsFilePageUrlCodec,
  simulateHdfsFileWrite,
} from '../../../../page-models/mapreduce/blocks/storedFile.ts'
import { DiscreteValueSlider } from '../../../../ui/controls/DiscreteValueSlider.tsx'
import { CalculatorPage, CalculatorSection } from '../../../../ui/page/CalculatorPage.tsx'
import { usePageState } from '../../../../ui/page/usePageState.ts'
import { DataTable } from '../../../../ui/stage/TableView.tsx'
import type { LabPageProps } from '../../../lab.ts'
import { PageFillingDiagram } from '../../diagrams/PageDiagram.tsx'
import { StoredFileFigure } from './StoredFileFigure.tsx'

/** Shows how HDFS divides a file into blocks of their real size, and where appended records go. */
export function StoredFilePage(props: LabPageProps) {
  const [{ size_mb, records }, update] = usePageState(props, hdfsFilePageUrlCodec)
  const file = useMemo(() => simulateHdfsFileWrite({ size_mb, records }), [size_mb, records])
  const appended = records === 0 ? '' : ` with ${formatCount(records, 'appended record')}`
  return (
    <CalculatorPage
      title="HDFS: a file in 64 MB blocks"
      sentence={`A file of ${size_mb} MB${appended} needs *${formatCount(file.blocks.length, 'block')}* of at most ${HDFS_BLOCK_MB} MB. Each block is stored on three datanodes.`}
      tools={null}
      figure={(size) => (
        <PageFillingDiagram size={size} name="blocks" label="The blocks of the file and their replicas">
          {(diagramSize) => <StoredFileFigure file={file} written_mb={size_mb} size={diagramSize} />}
        </PageFillingDiagram>
      )}
      table={
        <DataTable
          caption="Blocks"
          titles={['Block', 'Size (MB)', 'Datanodes']}
          rows={file.blocks.map((block, i) => [i + 1, block.size_mb, block.replicas.join(', ')])}
        />
      }
      footer={
        <>
          <CalculatorSection title="File" hasMainSettings>
            <DiscreteValueSlider
              letter="S"
              description="size of the file"
              stops={HDFS_FILE_SIZE_CHOICES_MB}
              value={size_mb}
              text={`${size_mb} MB`}
              onChange={(to) => update({ size_mb: to })}
            />
          </CalculatorSection>
          <CalculatorSection title="Record append">
            <DiscreteValueSlider
              letter="N"
              description={`records of ${APPENDED_RECORD_MB} MB`}
              stops={APPENDED_RECORD_COUNT_CHOICES}
              value={records}
              onChange={(to) => update({ records: to })}
            />
          </CalculatorSection>
        </>
      }
    />
  )
}
