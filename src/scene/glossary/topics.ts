import { chordGlossaryTerms } from './chord.ts'
import { cloudGlossaryTerms } from './cloud.ts'
import { clusterscopeGlossaryTerms } from './clusterscope.ts'
import { commonGlossaryTerms } from './common.ts'
import { concurrencyGlossaryTerms } from './concurrency.ts'
import { dhtGlossaryTerms } from './dht.ts'
import { exampleProtocolGlossaryTerms } from './exampleProtocols.ts'
import { hdfsGlossaryTerms } from './hdfs.ts'
import { logicalClockGlossaryTerms } from './logicalClocks.ts'
import { mapReduceGlossaryTerms } from './mapReduce.ts'
import { mesosGlossaryTerms } from './mesos.ts'
import { otherDhtGlossaryTerms } from './otherDhts.ts'
import { quorumGlossaryTerms } from './quorums.ts'
import { raftGlossaryTerms } from './raft.ts'
import { sparkGlossaryTerms } from './spark.ts'
import type { Glossary } from './terms.ts'

/** The whole glossary. Each term is defined in exactly one topic; docs/glossary.md is generated from this list. */
export const GLOSSARY_TOPICS: readonly { readonly title: string; readonly terms: Glossary }[] = [
  { title: 'Clusterscope', terms: clusterscopeGlossaryTerms },
  { title: 'Distributed systems', terms: commonGlossaryTerms },
  { title: 'Distributed hash tables', terms: dhtGlossaryTerms },
  { title: 'Chord', terms: chordGlossaryTerms },
  { title: 'Other DHTs', terms: otherDhtGlossaryTerms },
  { title: 'Quorums', terms: quorumGlossaryTerms },
  { title: 'Logical clocks', terms: logicalClockGlossaryTerms },
  { title: 'Raft', terms: raftGlossaryTerms },
  { title: 'Mesos', terms: mesosGlossaryTerms },
  { title: 'MapReduce', terms: mapReduceGlossaryTerms },
  { title: 'HDFS', terms: hdfsGlossaryTerms },
  { title: 'Spark', terms: sparkGlossaryTerms },
  { title: 'Concurrency', terms: concurrencyGlossaryTerms },
  { title: 'Cloud tiers', terms: cloudGlossaryTerms },
  { title: 'Example protocols', terms: exampleProtocolGlossaryTerms },
]
