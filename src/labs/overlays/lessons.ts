import texts from 'virtual:lessons/overlays'
import { attachButtonHandlersToLessons } from '../builtInLessons.ts'
import type { LabLessons } from '../lesson.ts'

export const overlayLessons: LabLessons = {
  byScenario: attachButtonHandlersToLessons(texts),
  fallback: {
    suggestion: {
      question: 'Which DHT needs the fewest hops in a large network?',
      answer:
        'With 1,000 nodes, Kademlia needs the fewest hops, about 2.3, because it keeps the largest routing table. CAN keeps the smallest table and needs about 13 hops.',
      label: 'Compare with 1,000 nodes',
      path: '/overlays/compare/nodes=1000&key=rose',
    },
    next: { title: 'Raft', path: '/raft' },
  },
}
