import { commonGlossaryTerms } from '../../scene/glossary/common.ts'
import { quorumGlossaryTerms } from '../../scene/glossary/quorums.ts'
import type { Glossary } from '../../scene/glossary/terms.ts'

export const quorumGlossary: Glossary = { ...commonGlossaryTerms, ...quorumGlossaryTerms }
