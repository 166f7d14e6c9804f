import { createContext, type ReactNode } from 'react'
import type { ExerciseDefinition, ExerciseType, ProblemFieldTexts } from '../../../problems/definition.ts'

export interface TeacherActionsProps {
  readonly type: ExerciseType
  readonly definition: ExerciseDefinition
  readonly texts: ProblemFieldTexts
  readonly isInvalid: boolean
}

/** Draws the buttons that take a problem into the editor. The editor shows this page, so the page cannot import them. */
export const TeacherActionsContext = createContext<(props: TeacherActionsProps) => ReactNode>(() => null)
