import {
  getGranularityPageFacts,
  getSchedulersPageFacts,
} from '../../../../experiments/mesos/pages/schedulers/facts.ts'
import { checksFromExpectedValues } from '../../../expectFacts.ts'
import type { LabPageKeySteps } from '../../../lab.ts'

/**
 * The steps of the guided tour through the schedulers page: first the cost of static partitioning, then the
 * alternatives.
 */
export const schedulersKeySteps: LabPageKeySteps = {
  beats: [
    {
      rest: 'bursts/2',
      claim:
        'With *static partitioning*, Hadoop and MPI each own 4 machines. A Hadoop task waits although an MPI machine is idle.',
      check: checksFromExpectedValues({ 'static.waiting.Hadoop': 1, 'static.waiting.MPI': 0, 'static.idle': 1 }),
    },
    {
      rest: 'bursts/12',
      claim:
        'Each partition runs only one framework (*uniprogramming*), so 5 Hadoop tasks wait while 2 of MPI’s machines are idle.',
      check: checksFromExpectedValues({ 'static.waiting.Hadoop': 5, 'static.waiting.MPI': 0, 'static.idle': 2 }),
      question: 'Would it help to give Hadoop a larger partition?',
    },
    {
      rest: 'bursts/20',
      claim:
        'Later the demand is reversed: *2 MPI tasks wait* while one of Hadoop’s machines is idle. No fixed partition fits a changing load.',
      check: checksFromExpectedValues({ 'static.waiting.Hadoop': 0, 'static.waiting.MPI': 2, 'static.idle': 1 }),
    },
    {
      rest: 'bursts/24',
      claim:
        'Two MPI tasks wait while Hadoop’s 4 machines are idle. Sharing the machines (*statistical multiplexing*) would avoid this waste.',
      check: checksFromExpectedValues({ 'static.idle': 4, 'static.waiting.MPI': 2 }),
    },
    {
      rest: 'bursts/33',
      claim:
        '*Utilization* is the fraction of time that machines are busy. It is 56% with static partitioning and 61% with Mesos.',
      check: checksFromExpectedValues({ 'static.utilization': 0.56, 'global.utilization': 0.735 }),
      notes:
        'Mesos does better because the frameworks share the machines (multiprogramming). A global scheduler reaches 74%. The mean wait falls from 3.7 s with static partitioning to 0.6 s with a global scheduler.',
    },
    {
      rest: 'slow/0',
      claim:
        'A *global scheduler* knows every task in advance, so it can plan an optimal schedule. Here it fills all 8 machines at once.',
      check: checksFromExpectedValues({
        'global.running': 8,
        'static.running': 0,
        'mesos.running': 0,
        'sharedState.running': 0,
      }),
      notes:
        'The other three architectures are still deciding. A global scheduler must know the organization’s policies. It must also know what each job needs, how it will run and how long it will take. This makes it complex and hard to scale.',
    },
    {
      rest: 'slow/5',
      claim:
        'Mesos is a distributed, *two-level scheduler*: the master offers machines, and each framework chooses where its tasks run.',
      check: checksFromExpectedValues({ 'mesos.locked': 3, 'mesos.waiting.MPI': 3 }),
    },
    {
      rest: 'slow/9',
      claim:
        'Mesos *locks 4 machines* while MPI considers an offer. A different design, the shared-state scheduler, locks no machines.',
      check: checksFromExpectedValues({ 'sharedState.running': 8, 'mesos.running': 4, 'mesos.locked': 4 }),
      question: 'With shared state, what happens if Hadoop and MPI choose the same machine?',
    },
    {
      rest: 'slow/16',
      claim:
        'With shared state, two frameworks can choose the same machine. This is a *conflict* (red ×), and the slower framework must retry.',
      check: checksFromExpectedValues({ 'sharedState.conflicts': 6 }),
    },
    {
      rest: 'slow/49',
      claim:
        'MPI decides slowly, and offered machines stay locked meanwhile. The run takes *49 s* with Mesos but 25 s with a global scheduler.',
      check: checksFromExpectedValues({ 'mesos.makespan_s': 49, 'global.makespan_s': 25 }),
      notes:
        'This workload is a bad case for Mesos, because MPI needs 8 s for each decision. Choose the “Bursty” workload to see Mesos beat static partitioning. Mesos accepts schedules that are not optimal in order to keep the master simple and scalable.',
    },
  ],
  draw: async (...of) => (await import('./thumbnails.tsx')).drawSchedulersThumbnail(...of),
  facts: getSchedulersPageFacts,
}

/**
 * The steps of the guided tour through the granularity page. That page runs the same work as a few long tasks and as
 * many short tasks.
 */
export const granularityKeySteps: LabPageKeySteps = {
  beats: [
    {
      rest: '20',
      claim:
        'Task granularity is the size of tasks. Hadoop’s job is split into *10 long tasks* in one run and *100 short tasks* in the other.',
      check: checksFromExpectedValues({ 'coarse.tasks.Hadoop': 10, 'fine.tasks.Hadoop': 100 }),
      question: 'MPI will submit two small tasks. When can they start in each run?',
    },
    {
      rest: '60',
      claim:
        'MPI has submitted 2 tasks. With coarse-grained sharing they are *still waiting*; with fine-grained sharing they have started.',
      check: checksFromExpectedValues({ 'coarse.waiting.MPI': 2, 'fine.waiting.MPI': 0 }),
    },
    {
      rest: '95',
      claim:
        'MPI has submitted a second job. In the coarse-grained run, *4 MPI tasks* now wait, because no long task has ended yet.',
      check: checksFromExpectedValues({ 'coarse.waiting.MPI': 4, 'fine.waiting.MPI': 0 }),
    },
    {
      rest: '153',
      claim:
        'Short tasks spread evenly over the machines, so the fine-grained run finishes in *153 s* instead of 201 s.',
      check: checksFromExpectedValues({ 'fine.makespan_s': 153, 'coarse.makespan_s': 201 }),
    },
    {
      rest: '201',
      claim:
        'On average, MPI waits *27.3 s* if Hadoop’s tasks are long, but only *5.7 s* if they are short, because short tasks end more often.',
      check: checksFromExpectedValues({ 'coarse.meanWait_s': 27, 'fine.meanWait_s': 6 }),
    },
  ],
  draw: async (...of) => (await import('./thumbnails.tsx')).drawGranularityThumbnail(...of),
  facts: getGranularityPageFacts,
}
