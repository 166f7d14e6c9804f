import { createContext } from 'react'
import type { Sentence } from '../../engine/record/stepNote.ts'

// This context has its own file, so that the initial bundle can import it without loading Narration.tsx.

/** The lecture's headline for the current page, if a lecture is running. */
export const LectureHeadlineContext = createContext<Sentence | undefined>(undefined)
