import { cloudTerms } from '../../scene/glossary/cloud.ts'
import { commonTerms } from '../../scene/glossary/common.ts'
import type { Glossary } from '../../scene/glossary/terms.ts'

export const tiersGlossary: Glossary = { ...commonTerms, ...cloudTerms }
