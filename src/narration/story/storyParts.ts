import type { Sentence } from '../../engine/record/stepNote.ts'
import type { FinishedRun, StoryStep } from './labStory.ts'

/** Returns the step of the user's first change, or 0 if there is no change. */
export const stepOfFirstChange = ({ changes }: Pick<FinishedRun, 'changes'>): number => changes[0]?.step.index ?? 0

/** Returns the key step that introduces a run. */
export const createStartStep = (headline: Sentence): StoryStep => ({ step: 0, label: 'Start', headline })
