import { HdfsStage } from '../../hdfs/components/HdfsStage.tsx'
import { useMapReduceToggles } from '../controls/useMapReduceToggles.ts'
import { OnDemandJobEditor } from '../functions/OnDemandJobEditor.tsx'
import { useJobWarningNotice } from '../functions/useJobWarningNotice.ts'
import { useMapReduceRun } from '../typedRun.ts'
import { JobStage } from './JobStage.tsx'

/** Shows either the job or HDFS, depending on the scenario and the chosen view. */
export function MapReduceStage() {
  const opened = useMapReduceRun()
  const { showsHdfs } = useMapReduceToggles()
  useJobWarningNotice(opened)
  if (opened === undefined) return null
  return (
    <>
      {showsHdfs ? <HdfsStage opened={opened} /> : <JobStage opened={opened} />}
      <OnDemandJobEditor />
    </>
  )
}
