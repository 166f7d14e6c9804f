import texts from 'virtual:lessons/mesos'
import { attachButtonHandlersToLessons } from '../builtInLessons.ts'
import type { LabLessons, Lesson } from '../lesson.ts'
import { findFrameworkFavoredByJoinOrder } from './model/registrationOrder.ts'
import { withAgentCount } from './parameters/resizeCluster.ts'
import { goToKeyStepAndPerformAction, openEditorForFirstOffer, rerunWithMesosConfig } from './suggestions.ts'
import type { MesosRun, MesosScenario } from './typedRun.ts'

/** Caches `findFrameworkFavoredByJoinOrder`, which runs two simulations. The summary card needs it on every render. */
const favoredFrameworks = new WeakMap<MesosScenario, string | undefined>()

/** Returns the lesson for a run in which one framework gets the whole cluster because it registered first. */
function findRegistrationLesson(edited: MesosScenario): Lesson | undefined {
  if (!favoredFrameworks.has(edited)) favoredFrameworks.set(edited, findFrameworkFavoredByJoinOrder(edited))
  const framework = favoredFrameworks.get(edited)
  if (framework === undefined) return undefined
  return {
    subject: 'Order of registration',
    summary: `Framework ${framework} was offered the whole cluster, because it registered first. The master had no other framework to compare it with, and it does not take resources back from running tasks.`,
    suggestion: {
      question: 'How is the cluster shared if all frameworks register before the first offer?',
      label: 'Register together',
      run: () => rerunWithMesosConfig('the registration', (config) => ({ ...config, registration: 'together' })),
    },
    next: { title: 'Dominant resource fairness', path: '/mesos/mesos-drf-contended' },
  }
}

/** Returns the lesson for a run that allocates one task per round, like the run of a DRF exercise. */
function findDrfExerciseLesson({ config }: MesosScenario): Lesson | undefined {
  const { allocator, scheduler, registration, quota, frameworks } = config
  const isPlainDrf = allocator === 'drf' && scheduler === 'mesos' && registration === 'together' && quota === undefined
  if (!isPlainDrf || frameworks.length < 2 || frameworks.some(({ tasksPerOffer }) => tasksPerOffer !== 1))
    return undefined
  return {
    subject: 'Dominant resource fairness',
    summary:
      'DRF serves the framework with the lowest dominant share first, after dividing each share by its weight. Tasks that do not fit must wait.',
    suggestion: {
      question: 'Can you work out such an allocation yourself?',
      label: 'Practice DRF',
      path: '/practice/mesos-drf',
    },
    next: { title: 'Data locality', path: '/mesos/mesos-blue-file' },
  }
}

export const mesosLessons: LabLessons<MesosRun> = {
  byScenario: attachButtonHandlersToLessons(texts, {
    'mesos-blue-file': () =>
      rerunWithMesosConfig('the scheduling policy', (config) => ({
        ...config,
        frameworks: config.frameworks.map((framework) => ({ ...framework, policy: 'greedy' })),
      })),
    'mesos-jobs-and-tasks': () => goToKeyStepAndPerformAction('runTask master>S3 #3', { do: 'crash', node: 'S3' }),
    'mesos-200-agents': () => rerunWithMesosConfig('agents', (config) => withAgentCount(config, 100)),
    'mesos-three-masters': () => goToKeyStepAndPerformAction('becomeLeader(master 2)', { do: 'failMaster' }),
    'mesos-gpus': () =>
      goToKeyStepAndPerformAction('runTask master>S1 #6', {
        do: 'submit',
        framework: 'Torch',
        task: { cpus: 4, mem_gb: 12, gpus: 1, duration_s: 12, count: 2 },
      }),
    'mesos-place-tasks': openEditorForFirstOffer,
    'mesos-answer-yourself': openEditorForFirstOffer,
  }),
  // A scenario with a `goal` is a challenge. The user cannot edit its settings, so it needs no lesson about an edit.
  forEdited: (opened) =>
    opened.branch === 0 && opened.scenario.goal === undefined
      ? (findRegistrationLesson(opened.scenario) ?? findDrfExerciseLesson(opened.scenario))
      : undefined,
  fallback: {
    suggestion: {
      question: 'Can you place Hadoop’s tasks near their input and still leave enough resources for MPI?',
      label: 'Answer an offer yourself',
      path: '/mesos/mesos-place-tasks',
    },
    next: { title: 'MapReduce', path: '/mapreduce' },
  },
}
