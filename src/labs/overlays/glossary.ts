import { commonGlossaryTerms } from '../../scene/glossary/common.ts'
import { dhtGlossaryTerms } from '../../scene/glossary/dht.ts'
import { otherDhtGlossaryTerms } from '../../scene/glossary/otherDhts.ts'
import type { Glossary } from '../../scene/glossary/terms.ts'

export const overlayGlossary: Glossary = { ...commonGlossaryTerms, ...dhtGlossaryTerms, ...otherDhtGlossaryTerms }
