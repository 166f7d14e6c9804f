import { commonTerms } from '../../scene/glossary/common.ts'
import { raftTerms } from '../../scene/glossary/raft.ts'
import type { Glossary } from '../../scene/glossary/terms.ts'

export const raftGlossary: Glossary = { ...commonTerms, ...raftTerms }
