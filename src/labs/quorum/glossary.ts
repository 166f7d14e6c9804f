import { commonTerms } from '../../scene/glossary/common.ts'
import { quorumTerms } from '../../scene/glossary/quorums.ts'
import type { Glossary } from '../../scene/glossary/terms.ts'

export const quorumGlossary: Glossary = { ...commonTerms, ...quorumTerms }
