import { createContext } from 'react'
import type { Sentence } from '../../engine/record/stepNote.ts'

/** The lecture's headline for the current page, if a lecture is running. */
export const LectureHeadlineContext = createContext<Sentence | undefined>(undefined)
