import texts from 'virtual:lessons/mesos'
import type { MesosConfig } from '../../protocols/mesos/scenario/config.ts'
import { editScenarioConfig } from '../../store/session/editConfig.ts'
import { attachButtonHandlersToLessons, goToKeyStepAndPerformAction } from '../builtInLessons.ts'
import type { LabLessons } from '../lesson.ts'
import { LAST_STEP_CURSOR } from '../showOutcome.ts'
import { withAgentCount } from './parameters/resizeCluster.ts'
import { listTasksOfFirstOffer, rerunWithMesosConfig } from './suggestions.ts'
import type { MesosRun } from './typedRun.ts'

export const mesosLessons: LabLessons<MesosRun> = {
  byScenario: attachButtonHandlersToLessons(texts, {
    'mesos-blue-file': () =>
      editScenarioConfig<MesosConfig>(
        'the scheduling policy',
        (config) => ({
          frameworks: config.frameworks.map((framework) => ({ ...framework, policy: 'greedy' })),
        }),
        LAST_STEP_CURSOR,
      ),
    'mesos-jobs-and-tasks': () => goToKeyStepAndPerformAction('runTask master>S3 #3', { do: 'crash', node: 'S3' }),
    'mesos-200-agents': () => rerunWithMesosConfig('agents', (config) => withAgentCount(config, 100)),
    'mesos-three-masters': () => goToKeyStepAndPerformAction('becomeLeader(master 2)', { do: 'failMaster' }),
    'mesos-gpus': () =>
      goToKeyStepAndPerformAction('runTask master>S1 #6', {
        do: 'submit',
        framework: 'Torch',
        task: { cpus: 4, mem_gb: 12, gpus: 1, duration_s: 12, count: 2 },
      }),
    'mesos-place-tasks': listTasksOfFirstOffer,
    'mesos-answer-yourself': listTasksOfFirstOffer,
  }),
  fallback: {
    suggestion: {
      question: 'In another cluster, you are Hadoop’s scheduler. Can you place its tasks and leave enough for MPI?',
      answer: 'Yes. Only S3 is large enough for MPI’s task, so Hadoop’s three tasks must share S1 and S2.',
      label: 'Answer an offer yourself',
      path: '/mesos/mesos-place-tasks',
    },
    next: { title: 'MapReduce', path: '/mapreduce' },
  },
}
