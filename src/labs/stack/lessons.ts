import { performAction } from '../../store/session/performAction.ts'
import type { LabLessons, LessonLink } from '../lesson.ts'
import { addNextLessonLinks } from '../lessonSequence.ts'
import { crashOrRecoverMachine } from './nodeActions.ts'

const REVIEW: LessonLink = { title: 'Review quorums', path: '/quorum' }

export const stackLessons: LabLessons = {
  byScenario: addNextLessonLinks(
    'stack',
    {
      'stack-word-count': {
        subject: 'One job through five layers',
        summary:
          'Five layers share the same machines. HDFS stores the input, Mesos offers the CPUs and MapReduce counts. Chord locates the replicas, and quorums store the counts.',
        suggestion: {
          question: 'The job also counted the word “be”. Which machines answer a read of its count?',
          label: 'Read the count of “be”',
          run: () => performAction({ do: 'get', key: 'be' }),
        },
      },
      'stack-machine-dies': {
        subject: 'A crash during the job',
        summary:
          'Each layer detects a crash with its own timeout and repairs its own part. Chord is first and HDFS is last. The job still produces the correct counts.',
        suggestion: {
          question: 'What does each layer do when machine w3 comes back?',
          label: 'Recover w3',
          run: () => crashOrRecoverMachine('recover', 'w3'),
        },
      },
      'stack-replica-dies': {
        subject: 'A crash after the job',
        summary:
          'The read succeeds before any layer has detected the crash, because two of the three replicas are a read quorum. The layers then repair themselves one by one.',
        suggestion: {
          question: 'Machine w6 also stores “rose”. Can the layers repair a second crash?',
          label: 'Crash w6',
          run: () => crashOrRecoverMachine('crash', 'w6'),
        },
      },
    },
    REVIEW,
  ),
  fallback: {
    suggestion: {
      question: 'Which layer is the first to detect that a machine has crashed?',
      label: 'Crash a machine during the job',
      path: '/stack/stack-machine-dies',
    },
    next: REVIEW,
  },
}
