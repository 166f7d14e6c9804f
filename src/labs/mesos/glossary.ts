import { commonGlossaryTerms } from '../../scene/glossary/common.ts'
import { mesosGlossaryTerms } from '../../scene/glossary/mesos.ts'
import type { Glossary } from '../../scene/glossary/terms.ts'

export const mesosGlossary: Glossary = { ...commonGlossaryTerms, ...mesosGlossaryTerms }
