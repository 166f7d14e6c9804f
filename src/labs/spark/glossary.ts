import { commonGlossaryTerms } from '../../scene/glossary/common.ts'
import { sparkGlossaryTerms } from '../../scene/glossary/spark.ts'
import type { Glossary } from '../../scene/glossary/terms.ts'

export const sparkGlossary: Glossary = {
  ...commonGlossaryTerms,
  ...sparkGlossaryTerms,
  // In the manual's glossary, "executor" is the Mesos term.
  executor: sparkGlossaryTerms['Spark executor'],
}
