import { useSession } from '../../store/session.ts'
import { HdfsStage } from './hdfs/HdfsStage.tsx'
import { JobStage } from './JobStage.tsx'
import { useStageLayers } from './layers.ts'

/** A job in its columns, or the machines of HDFS. */
export function MapReduceStage() {
  const opened = useSession((session) => session.opened)
  const { showsMachines } = useStageLayers()
  if (opened === undefined) return null
  return showsMachines ? <HdfsStage opened={opened} /> : <JobStage />
}
