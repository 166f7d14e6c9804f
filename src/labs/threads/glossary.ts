import { commonGlossaryTerms } from '../../scene/glossary/common.ts'
import { concurrencyGlossaryTerms } from '../../scene/glossary/concurrency.ts'
import type { Glossary } from '../../scene/glossary/terms.ts'

export const threadsGlossary: Glossary = { ...commonGlossaryTerms, ...concurrencyGlossaryTerms }
