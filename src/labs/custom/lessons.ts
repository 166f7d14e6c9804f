import texts from 'virtual:lessons/custom'
import { createBuiltInLessons } from '../builtInLessons.ts'
import type { LabLessons } from '../lesson.ts'

export const customLessons: LabLessons = {
  byScenario: createBuiltInLessons(texts),
  fallback: {
    suggestion: {
      question: 'Does your protocol survive a crash? See how a forgotten vote breaks two-phase commit.',
      label: 'Open the example',
      path: '/custom/custom-two-phase-commit-broken',
    },
    next: { title: 'Two-phase commit', path: '/custom/custom-two-phase-commit' },
  },
}
