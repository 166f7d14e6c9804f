import { chordTerms } from './chord.ts'
import { cloudTerms } from './cloud.ts'
import { clusterscopeTerms } from './clusterscope.ts'
import { commonTerms } from './common.ts'
import { concurrencyTerms } from './concurrency.ts'
import { dhtTerms } from './dht.ts'
import { hdfsTerms } from './hdfs.ts'
import { mapReduceTerms } from './mapReduce.ts'
import { mesosTerms } from './mesos.ts'
import { otherDhtTerms } from './otherDhts.ts'
import { quorumTerms } from './quorums.ts'
import { raftTerms } from './raft.ts'
import type { Glossary } from './terms.ts'

/** The whole glossary. Each term is defined in exactly one topic; docs/glossary.md is generated from this list. */
export const GLOSSARY_TOPICS: readonly { readonly title: string; readonly terms: Glossary }[] = [
  { title: 'Clusterscope', terms: clusterscopeTerms },
  { title: 'Distributed systems', terms: commonTerms },
  { title: 'Distributed hash tables', terms: dhtTerms },
  { title: 'Chord', terms: chordTerms },
  { title: 'Other DHTs', terms: otherDhtTerms },
  { title: 'Quorums', terms: quorumTerms },
  { title: 'Raft', terms: raftTerms },
  { title: 'Mesos', terms: mesosTerms },
  { title: 'MapReduce', terms: mapReduceTerms },
  { title: 'HDFS', terms: hdfsTerms },
  { title: 'Concurrency', terms: concurrencyTerms },
  { title: 'Cloud tiers', terms: cloudTerms },
]
