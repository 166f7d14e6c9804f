import { showLoadErrorNotice } from '../../../store/notices.ts'
import type { StepsToAdd } from './addCurrentStepToLecture.ts'

// This file is part of the initial bundle, so it imports the editor's code on demand.

function addToLecture(steps: StepsToAdd): void {
  import('./addCurrentStepToLecture.ts')
    .then(({ addCurrentStepToLecture }) => addCurrentStepToLecture(steps))
    .catch(() => showLoadErrorNotice('the lecture editor'))
}

export const ADD_TO_LECTURE_COMMAND = { label: 'Add this step to my lecture', run: () => addToLecture('current') }

export const ADD_KEY_STEPS_TO_LECTURE_COMMAND = {
  label: 'Add all key steps to my lecture',
  run: () => addToLecture('keySteps'),
}
