import { commonTerms } from '../../scene/glossary/common.ts'
import { mesosTerms } from '../../scene/glossary/mesos.ts'
import type { Glossary } from '../../scene/glossary/terms.ts'

export const mesosGlossary: Glossary = { ...commonTerms, ...mesosTerms }
