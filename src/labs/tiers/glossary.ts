import { cloudGlossaryTerms } from '../../scene/glossary/cloud.ts'
import { commonGlossaryTerms } from '../../scene/glossary/common.ts'
import type { Glossary } from '../../scene/glossary/terms.ts'

export const tiersGlossary: Glossary = { ...commonGlossaryTerms, ...cloudGlossaryTerms }
