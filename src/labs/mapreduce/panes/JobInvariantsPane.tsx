import { inapplicableOutputInvariantNames } from '../../../protocols/mapreduce/recorded/recordedOutput.ts'
import { useView } from '../../../store/view.ts'
import { InvariantsPane } from '../../../ui/invariants/InvariantsPane.tsx'
import { useMapReduceScenario } from '../typedRun.ts'

/** The invariants that concern only HDFS. */
const HDFS_INVARIANTS = [
  'BlocksReplicated',
  'NoDataThroughNamenode',
  'ReadsReturnWhatWasWritten',
  'AppendedAtLeastOnce',
]

/** These invariants never apply to a job, because a job does not append records. */
const APPEND_INVARIANTS = ['AppendedAtLeastOnce']

/** Lists the invariants of a job. While a word is followed, only the invariants about counts are shown. */
export function JobInvariantsPane() {
  const following = useView((view) => view.followedWord !== undefined)
  const config = useMapReduceScenario()?.config
  const hidden = [
    ...(following ? HDFS_INVARIANTS : APPEND_INVARIANTS),
    ...inapplicableOutputInvariantNames(config ?? {}),
  ]
  return <InvariantsPane hidden={hidden} />
}
