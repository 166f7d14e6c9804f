import { createContext } from 'react'
import type { Sentence } from '../../engine/kernel/role.ts'

// This is not in Narration.tsx, because the first load needs the context but not the component.

/** The lecture's headline for the current page, if a lecture is running. */
export const LectureHeadlineContext = createContext<Sentence | undefined>(undefined)
