import { chordTerms } from '../../scene/glossary/chord.ts'
import { commonTerms } from '../../scene/glossary/common.ts'
import { dhtTerms } from '../../scene/glossary/dht.ts'
import type { Glossary } from '../../scene/glossary/terms.ts'

export const chordGlossary: Glossary = { ...commonTerms, ...dhtTerms, ...chordTerms }
