import texts from 'virtual:lessons/stack'
import { performAction } from '../../store/session/performAction.ts'
import { attachButtonHandlersToLessons } from '../builtInLessons.ts'
import type { LabLessons } from '../lesson.ts'
import { crashOrRecoverMachine } from './nodeActions.ts'

export const stackLessons: LabLessons = {
  byScenario: attachButtonHandlersToLessons(texts, {
    'stack-word-count': () => performAction({ do: 'get', key: 'be' }),
    'stack-machine-dies': () => crashOrRecoverMachine('recover', 'w3'),
    'stack-replica-dies': () => crashOrRecoverMachine('crash', 'w6'),
  }),
  fallback: {
    suggestion: {
      question: 'Which layer is the first to detect that a machine has crashed?',
      answer:
        'Chord is first, because it probes its neighbors every few seconds. HDFS is last, because copying blocks by mistake is costly.',
      label: 'Crash a machine during the job',
      path: '/stack/stack-machine-dies',
    },
    next: { title: 'Review quorums', path: '/quorum' },
  },
}
