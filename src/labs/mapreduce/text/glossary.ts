import { commonTerms } from '../../../scene/glossary/common.ts'
import { hdfsTerms } from '../../../scene/glossary/hdfs.ts'
import { mapReduceTerms } from '../../../scene/glossary/mapReduce.ts'
import type { Glossary } from '../../../scene/glossary/terms.ts'

export const mapReduceGlossary: Glossary = { ...commonTerms, ...mapReduceTerms, ...hdfsTerms }
