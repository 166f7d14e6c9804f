import { chordGlossaryTerms } from '../../scene/glossary/chord.ts'
import { commonGlossaryTerms } from '../../scene/glossary/common.ts'
import { hdfsGlossaryTerms } from '../../scene/glossary/hdfs.ts'
import { mapReduceGlossaryTerms } from '../../scene/glossary/mapReduce.ts'
import { mesosGlossaryTerms } from '../../scene/glossary/mesos.ts'
import { quorumGlossaryTerms } from '../../scene/glossary/quorums.ts'
import type { Glossary } from '../../scene/glossary/terms.ts'

export const stackGlossary: Glossary = {
  ...commonGlossaryTerms,
  ...mesosGlossaryTerms,
  ...mapReduceGlossaryTerms,
  ...hdfsGlossaryTerms,
  ...chordGlossaryTerms,
  ...quorumGlossaryTerms,
}
