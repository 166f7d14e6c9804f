import texts from 'virtual:lessons/custom'
import { attachButtonHandlersToLessons } from '../builtInLessons.ts'
import type { LabLessons } from '../lesson.ts'

export const customProtocolLessons: LabLessons = {
  byScenario: attachButtonHandlersToLessons(texts),
  fallback: {
    suggestion: {
      question: 'Does your protocol survive a crash? See how a forgotten vote breaks two-phase commit.',
      label: 'Open the example',
      answer:
        'P1 forgets its yes vote in the crash and aborts, while the others commit. A node must store every promise in a durable field before it sends the promise.',
      path: '/custom/custom-two-phase-commit-broken',
    },
    next: { title: 'Two-phase commit', path: '/custom/custom-two-phase-commit' },
  },
}
