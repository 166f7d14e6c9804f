import type { ComponentProps } from 'react'
import type { ExercisePage } from '../../../../ui/exercise/ExercisePage.tsx'

/** The parts of the exercise page that depend on the chosen question. */
export type QuorumExerciseAnswerProps = Omit<ComponentProps<typeof ExercisePage>, 'topic' | 'fields'>
