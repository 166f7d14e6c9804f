import { use } from 'react'
import { type ComparedRunLetter, ComparedRunLetterContext } from '../../store/compareSide.ts'

export type DisplayedRunId = 'own' | ComparedRunLetter

/** Identifies the calling component's run among the runs on the page, so that each can have state of its own. */
export const useDisplayedRunId = (): DisplayedRunId => use(ComparedRunLetterContext) ?? 'own'
