import { useFollowedWord } from '../../../store/view.ts'
import { InvariantsPane } from '../../../ui/invariants/InvariantsPane.tsx'

/** The invariants that concern only HDFS. */
const HDFS_INVARIANTS = ['BlocksReplicated', 'NoDataThroughNamenode', 'ReadsReturnWhatWasWritten']

/** While a word is followed, only the invariants about counts are shown. */
export function JobInvariantsPane() {
  return <InvariantsPane hidden={useFollowedWord() === undefined ? undefined : HDFS_INVARIANTS} />
}
