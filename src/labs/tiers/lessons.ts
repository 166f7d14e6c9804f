import texts from 'virtual:lessons/tiers'
import { attachButtonHandlersToLessons } from '../builtInLessons.ts'
import type { LabLessons } from '../lesson.ts'

export const tiersLessons: LabLessons = {
  byScenario: attachButtonHandlersToLessons(texts),
  fallback: {
    suggestion: {
      question: 'How many servers can a request use before most requests are slow?',
      answer:
        'If 1 reply in 100 is slow, most requests are slow from 69 servers on, because one slow reply delays the whole request.',
      label: 'Change the number of servers',
      path: '/tiers/slowest',
    },
    next: { title: 'The whole stack', path: '/stack' },
  },
}
