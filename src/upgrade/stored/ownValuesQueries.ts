import { upgradeChordQuery } from './chordQuery.ts'
import { upgradeDrfQuery } from './drfQuery.ts'
import { upgradeHashingQuery } from './hashingQuery.ts'
import { upgradeHdfsQuery } from './hdfsQuery.ts'
import { upgradeQuorumQuery } from './quorumQuery.ts'
import { upgradeWordCountQuery } from './wordCountQuery.ts'

/** By page, rewrites a URL state of version 1.1 in place. It must leave a state of today as it is. */
export const OWN_VALUES_QUERY_UPGRADES: Readonly<Record<string, (query: URLSearchParams) => void>> = {
  'chord/exercise': upgradeChordQuery,
  'mesos/exercise': upgradeDrfQuery,
  'chord/hashing-exercise': upgradeHashingQuery,
  'mapreduce/hdfs-exercise': upgradeHdfsQuery,
  'quorum/exercise': upgradeQuorumQuery,
  'mapreduce/exercise': upgradeWordCountQuery,
}
