import { commonGlossaryTerms } from '../../scene/glossary/common.ts'
import { raftGlossaryTerms } from '../../scene/glossary/raft.ts'
import type { Glossary } from '../../scene/glossary/terms.ts'

export const raftGlossary: Glossary = { ...commonGlossaryTerms, ...raftGlossaryTerms }
