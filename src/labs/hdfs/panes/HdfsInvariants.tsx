import { InvariantsPane } from '../../../ui/invariants/InvariantsPane.tsx'

/** Lists the invariants of the file system. The job invariants are hidden because they do not apply. */
export function HdfsInvariants() {
  return <InvariantsPane hidden={['EachSplitCountedOnce', 'CountsAddUp', 'OutputIsDirectCount']} />
}
