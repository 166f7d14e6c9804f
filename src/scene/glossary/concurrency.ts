import type { Glossary } from './terms.ts'

export const concurrencyGlossaryTerms: Glossary = {
  thread:
    'A sequence of instructions that shares memory with other threads and can be interrupted between any two steps.',
  interleaving: 'One possible order of the steps of several threads. A correct program works for every interleaving.',
  'race condition|race': 'A bug in which the result depends on the interleaving of the threads.',
  'critical section': 'Code that only one thread may execute at a time.',
  'lock|mutex': 'An object that only one thread can hold at a time. Other threads wait until it is released.',
  semaphore: 'A counter of permits. A thread that needs a permit waits while the counter is zero.',
  'condition variable':
    'An object that lets a thread release its lock and sleep until another thread signals it. After waking up, the thread must check its condition again.',
  deadlock: 'A state in which threads wait for each other in a cycle, so that none can continue.',
  livelock: 'A state in which threads keep reacting to each other, but none makes progress.',
  'lost update': 'Two clients or threads read the same value and both write, so the second write overwrites the first.',
}
