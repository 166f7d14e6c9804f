import { useView } from '../../../store/view.ts'
import { Checks } from '../../../ui/Checks.tsx'

/** What is about HDFS alone. */
const OF_HDFS = ['BlocksReplicated', 'NoDataThroughNamenode', 'ReadsReturnWhatWasWritten', 'AppendedAtLeastOnce']

/** What a job does not do. */
const OF_HDFS_ALONE = ['AppendedAtLeastOnce']

/** While one follows a word, those about counts are left. */
export function JobChecks() {
  const following = useView((view) => view.followed !== undefined)
  return <Checks hidden={following ? OF_HDFS : OF_HDFS_ALONE} />
}
