import { chordGlossaryTerms } from '../../scene/glossary/chord.ts'
import { commonGlossaryTerms } from '../../scene/glossary/common.ts'
import { dhtGlossaryTerms } from '../../scene/glossary/dht.ts'
import type { Glossary } from '../../scene/glossary/terms.ts'

export const chordGlossary: Glossary = { ...commonGlossaryTerms, ...dhtGlossaryTerms, ...chordGlossaryTerms }
