import { commonGlossaryTerms } from '../../scene/glossary/common.ts'
import { sparkGlossaryTerms } from '../../scene/glossary/spark.ts'
import type { Glossary } from '../../scene/glossary/terms.ts'

export const sparkGlossary: Glossary = {
  ...commonGlossaryTerms,
  ...sparkGlossaryTerms,
  // The shared glossary uses "executor" for the Mesos term. In this lab, the word must link to the Spark term.
  executor: sparkGlossaryTerms['Spark executor'],
}
