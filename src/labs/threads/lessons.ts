import type { ThreadsConfig } from '../../protocols/threads/config.ts'
import type { LabLessons, LessonLink, LessonSuggestion } from '../lesson.ts'
import { addNextLessonLinks } from '../lessonSequence.ts'
import { editAndShowOutcome, editConfigAndShowOutcome } from '../showOutcome.ts'

const CLOUD: LessonLink = { title: 'Cloud tiers', path: '/tiers/slowest' }

/**
 * Returns the actions that schedule threads in the given order. For example, `AAB` runs two lines of thread A and then
 * one line of thread B.
 */
const runInOrder = (order: string) => order.split('').map((node) => ({ do: 'run', node }))

/** Runs another variant of the program, with the threads scheduled in the same order. */
const tryVariant = (question: string, label: string, variant: string): LessonSuggestion => ({
  question,
  label,
  run: () => editConfigAndShowOutcome<ThreadsConfig>('the variant', { variant }),
})

const DEADLOCK_CHALLENGE: LessonSuggestion = {
  question: 'Can you schedule two philosophers so that they deadlock?',
  label: 'Start the challenge',
  path: '/threads/threads-challenge-deadlock',
}

export const threadsLessons: LabLessons = {
  byScenario: addNextLessonLinks(
    'threads',
    {
      'threads-counter': {
        subject: 'Race conditions',
        source: 'Lecture 2',
        summary:
          'Adding 1 takes three steps: read, add and write. If both threads read before either one writes, an update is lost. The result depends on the order of the steps.',
        suggestion: {
          question: 'What is the result if thread A finishes before thread B starts?',
          label: 'Run A, then B',
          run: () => editAndShowOutcome('the interleaving', (old) => ({ ...old, actions: runInOrder('AAABBB') })),
        },
      },
      'threads-counter-lock': {
        subject: 'Locks',
        source: 'Lecture 2',
        summary:
          'A lock lets only one thread at a time read, add and write. The other thread waits and then reads the new value, so no update is lost.',
        suggestion: {
          question: 'Is the result still correct in every interleaving of three threads?',
          label: 'Add a third thread',
          run: () => editConfigAndShowOutcome<ThreadsConfig>('threads', { threads: 3 }),
        },
      },
      'threads-semaphore': {
        subject: 'Semaphores',
        source: 'Lecture 2',
        summary:
          'A semaphore counts free places. down() takes a place or blocks the thread, in one atomic step. up() returns the place and unblocks a waiting thread.',
        suggestion: {
          question: 'Can three threads get in at once if a plain variable counts the free places?',
          label: 'Use a plain variable',
          run: () =>
            editAndShowOutcome<ThreadsConfig>('the variant', (old) => ({
              ...old,
              config: { ...old.config, variant: 'variable' },
              actions: runInOrder('ABCABCABC'),
            })),
        },
      },
      'threads-condition': {
        subject: 'Condition variables',
        source: 'Lecture 2',
        summary:
          'Another thread can run between the notification and the moment when the woken thread gets the lock. So a woken thread must check its condition again.',
        suggestion: tryVariant(
          'Does T1 still take a missing item if it checks the condition in a loop?',
          'Check with while',
          'while',
        ),
      },
      'threads-barrier': {
        subject: 'Barriers',
        source: 'Lecture 2',
        summary:
          'A barrier blocks each thread until all threads have reached it. So every write of the first phase happens before any read of the second phase.',
        suggestion: tryVariant('What does thread T1 read without the barrier?', 'Remove the barrier', 'none'),
      },
      'threads-philosophers': {
        subject: 'Deadlock',
        source: 'Lecture 2',
        summary:
          'Each philosopher holds one fork and waits for a neighbor’s fork. The waiting threads form a cycle, so none of them can ever continue. This is a deadlock.',
        suggestion: DEADLOCK_CHALLENGE,
      },
      'threads-philosophers-right': {
        subject: 'Lock ordering',
        source: 'Lecture 2',
        summary:
          'If all threads acquire locks in the same order, they cannot wait for each other in a cycle. Some thread can always continue, so there is no deadlock.',
        suggestion: tryVariant(
          'Is a deadlock possible again if P5 takes the left fork first, like the others?',
          'Take the left fork first',
          'left',
        ),
      },
      'threads-livelock': {
        subject: 'Livelock',
        summary:
          'Releasing a fork and retrying avoids deadlock. But if all philosophers retry at the same pace, they keep running and none of them eats. This is a livelock.',
        suggestion: tryVariant(
          'What happens in the same interleaving if the philosophers wait instead of retrying?',
          'Wait for the second fork',
          'left',
        ),
      },
      'threads-barber': {
        subject: 'Sleeping barber',
        source: 'Lecture 2',
        summary:
          'A notification is lost if no thread is waiting for it. The customer rings just before the barber falls asleep, so both threads wait forever.',
        suggestion: tryVariant(
          'Does the barber wake up if a semaphore counts the waiting customers?',
          'Use semaphores',
          'semaphores',
        ),
      },
      'threads-smokers': {
        subject: 'Cigarette smokers',
        source: 'Lecture 2',
        summary:
          'Two smokers each take one of the two ingredients and wait for another one. Taking resources one at a time can cause a deadlock.',
        suggestion: tryVariant(
          'Is there still a deadlock if a smoker takes either both ingredients or none?',
          'Take both at once',
          'both',
        ),
      },
      'threads-buffer': {
        subject: 'Producer-consumer',
        source: 'Lecture 2',
        summary:
          'One semaphore makes the consumer wait while the buffer is empty, and another makes the producer wait while it is full. Neither thread holds the lock while it waits.',
        suggestion: tryVariant(
          'What happens if a thread acquires the lock before it calls down()?',
          'Swap the two lines',
          'lockFirst',
        ),
      },
      'threads-master': {
        subject: 'Message passing',
        source: 'Lecture 2',
        summary:
          'Threads that share no memory can still have a race condition, because messages can arrive in any order. The master must check which worker sent each reply.',
        suggestion: tryVariant(
          'Are the results correct if the master stores each reply in its sender’s slot?',
          'Store by worker',
          'sender',
        ),
      },
      'threads-queue': {
        subject: 'Work queues',
        source: 'Lecture 2',
        summary:
          'Taking a job needs two steps: reading the queue and updating it. Without a lock, two workers can read the same job, and both do it.',
        suggestion: tryVariant('Is each job done exactly once if a lock protects the queue?', 'Add a lock', 'lock'),
      },
    },
    CLOUD,
  ),
  fallback: { suggestion: DEADLOCK_CHALLENGE, next: CLOUD },
}
