import { commonTerms } from '../../scene/glossary/common.ts'
import { dhtTerms } from '../../scene/glossary/dht.ts'
import { otherDhtTerms } from '../../scene/glossary/otherDhts.ts'
import type { Glossary } from '../../scene/glossary/terms.ts'

export const overlayGlossary: Glossary = { ...commonTerms, ...dhtTerms, ...otherDhtTerms }
