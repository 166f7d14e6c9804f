import texts from 'virtual:lessons/tiers'
import { attachButtonHandlersToLessons } from '../builtInLessons.ts'
import type { LabLessons } from '../lesson.ts'

export const tiersLessons: LabLessons = {
  byScenario: attachButtonHandlersToLessons(texts),
  fallback: {
    suggestion: {
      question: 'How many servers can a request use before most requests are slow?',
      label: 'Change the number of servers',
      path: '/tiers/slowest',
    },
    next: { title: 'The whole stack', path: '/stack' },
  },
}
