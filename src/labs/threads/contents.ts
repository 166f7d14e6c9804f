import type { LabContents, LabPageEntry } from '../lab.ts'

export const threadsContents = (experiments: (hint: string) => LabPageEntry): LabContents => ({
  scenarios: [
    {
      name: 'threads-counter',
      title: 'A race condition loses an update',
      group: 'Shared data',
      keywords: 'two threads add 1 counter lost update interleaving',
      opensInKeySteps: true,
    },
    { name: 'threads-counter-lock', title: 'A lock prevents the lost update', group: 'Shared data', keywords: 'mutex' },
    { name: 'threads-semaphore', title: 'A semaphore admits two threads', group: 'Shared data' },
    {
      name: 'threads-condition',
      title: 'A condition variable: if or while?',
      group: 'Shared data',
      keywords: 'wait notify monitor',
    },
    { name: 'threads-barrier', title: 'A barrier between two phases', group: 'Shared data' },
    {
      name: 'threads-philosophers',
      title: 'Dining philosophers: deadlock',
      group: 'Classic problems',
      keywords: 'deadlock forks',
    },
    {
      name: 'threads-philosophers-right',
      title: 'Dining philosophers: lock ordering',
      group: 'Classic problems',
      keywords: 'right fork first',
    },
    {
      name: 'threads-livelock',
      title: 'Dining philosophers: livelock',
      group: 'Classic problems',
      keywords: 'livelock',
    },
    {
      name: 'threads-barber',
      title: 'Sleeping barber',
      group: 'Classic problems',
      keywords: 'lost wake-up deadlock',
      opensInKeySteps: true,
    },
    { name: 'threads-smokers', title: 'Cigarette smokers', group: 'Classic problems', keywords: 'broadcast deadlock' },
    { name: 'threads-buffer', title: 'Producer-consumer', group: 'Design patterns', keywords: 'bounded buffer' },
    {
      name: 'threads-master',
      title: 'Master-worker with message passing',
      group: 'Design patterns',
      keywords: 'master slaves MPI',
      opensInKeySteps: true,
    },
    { name: 'threads-queue', title: 'A shared work queue', group: 'Design patterns' },
    { name: 'threads-challenge-deadlock', title: 'Make two philosophers deadlock', group: 'Challenges' },
  ],
  pages: [
    {
      id: 'divide',
      title: 'Divide and conquer',
      hint: 'Partition the work, compute the parts in parallel, and combine the results',
      load: async () => (await import('./pages/divide-and-conquer/DivideAndConquerPage.tsx')).DivideAndConquerPage,
      drawThumbnail: async (...args) =>
        (await import('./pages/divide-and-conquer/drawThumbnail.tsx')).drawDivideAndConquerThumbnail(...args),
    },
    experiments('Count all interleavings of a program'),
  ],
  blankScenario: 'threads-new',
})
