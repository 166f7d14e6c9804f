import { useSession } from '../../store/session.ts'
import { HdfsStage } from './hdfs/HdfsStage.tsx'
import { JobStage } from './JobStage.tsx'
import { useMapReduceLayers } from './layers.ts'

/** Shows either the job's columns or the HDFS machines, depending on the scenario and the View menu. */
export function MapReduceStage() {
  const opened = useSession((session) => session.opened)
  const { showsMachines } = useMapReduceLayers()
  if (opened === undefined) return null
  return showsMachines ? <HdfsStage opened={opened} /> : <JobStage />
}
