import { chordTerms } from '../../scene/glossary/chord.ts'
import { commonTerms } from '../../scene/glossary/common.ts'
import { hdfsTerms } from '../../scene/glossary/hdfs.ts'
import { mapReduceTerms } from '../../scene/glossary/mapReduce.ts'
import { mesosTerms } from '../../scene/glossary/mesos.ts'
import { quorumTerms } from '../../scene/glossary/quorums.ts'
import type { Glossary } from '../../scene/glossary/terms.ts'

export const stackGlossary: Glossary = {
  ...commonTerms,
  ...mesosTerms,
  ...mapReduceTerms,
  ...hdfsTerms,
  ...chordTerms,
  ...quorumTerms,
}
