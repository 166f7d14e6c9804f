import { HdfsStage } from '../../hdfs/components/HdfsStage.tsx'
import { useMapReduceToggles } from '../controls/useMapReduceToggles.ts'
import { RequestedJobEditor } from '../functions/RequestedJobEditor.tsx'
import { useTextValueWarning } from '../functions/useTextValueWarning.ts'
import { useMapReduceRun } from '../typedRun.ts'
import { JobStage } from './JobStage.tsx'

/** Shows either the job's columns or the HDFS machines, depending on the scenario and the View menu. */
export function MapReduceStage() {
  const opened = useMapReduceRun()
  const { showsMachines } = useMapReduceToggles()
  useTextValueWarning()
  if (opened === undefined) return null
  return (
    <>
      {showsMachines ? <HdfsStage opened={opened} /> : <JobStage opened={opened} />}
      <RequestedJobEditor />
    </>
  )
}
