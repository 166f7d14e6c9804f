import { commonTerms } from '../../scene/glossary/common.ts'
import { concurrencyTerms } from '../../scene/glossary/concurrency.ts'
import type { Glossary } from '../../scene/glossary/terms.ts'

export const threadsGlossary: Glossary = { ...commonTerms, ...concurrencyTerms }
