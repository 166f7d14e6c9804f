import { commonGlossaryTerms } from '../../../scene/glossary/common.ts'
import { hdfsGlossaryTerms } from '../../../scene/glossary/hdfs.ts'
import { mapReduceGlossaryTerms } from '../../../scene/glossary/mapReduce.ts'
import type { Glossary } from '../../../scene/glossary/terms.ts'

export const mapReduceGlossary: Glossary = { ...commonGlossaryTerms, ...mapReduceGlossaryTerms, ...hdfsGlossaryTerms }
