import texts from 'virtual:lessons/threads'
import type { ThreadsConfig } from '../../protocols/threads/config.ts'
import { attachButtonHandlersToLessons } from '../builtInLessons.ts'
import type { LabLessons } from '../lesson.ts'
import { editScenarioAndShowLastStep } from '../showOutcome.ts'

/**
 * Returns the actions that schedule threads in the given order. For example, `AAB` runs two lines of thread A and then
 * one line of thread B.
 */
const runInOrder = (order: string) => order.split('').map((node) => ({ do: 'run', node }))

export const threadsLessons: LabLessons = {
  byScenario: attachButtonHandlersToLessons(texts, {
    'threads-counter': () =>
      editScenarioAndShowLastStep('the interleaving', (old) => ({ ...old, actions: runInOrder('AAABBB') })),
    'threads-semaphore': () =>
      editScenarioAndShowLastStep<ThreadsConfig>('the variant', (old) => ({
        ...old,
        config: { ...old.config, variant: 'variable' },
        actions: runInOrder('ABCABCABC'),
      })),
  }),
  fallback: {
    suggestion: {
      question: 'Can you schedule two philosophers so that they deadlock?',
      label: 'Start the challenge',
      answer: 'A deadlock needs a cycle: let each philosopher take one fork before either takes a second fork.',
      path: '/threads/threads-challenge-deadlock',
    },
    next: { title: 'Cloud tiers', path: '/tiers/slowest' },
  },
}
