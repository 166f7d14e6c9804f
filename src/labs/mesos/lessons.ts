import type { LabLessons, Lesson, LessonLink, LessonSuggestion } from '../lesson.ts'
import { findFrameworkFavoredByRegistration } from './model/registrationOrder.ts'
import { withAgentCount } from './parameters/resizeCluster.ts'
import { performActionAtKeyStep, rerunWithMesosConfig, startAnsweringFirstOffer } from './suggestions.ts'
import type { MesosRun, MesosScenario } from './typedRun.ts'

const scenario = (title: string, name: string): LessonLink => ({ title, path: `/mesos/${name}` })

const DRF = scenario('Dominant resource fairness', 'mesos-drf-contended')
const LOCALITY = scenario('Data locality', 'mesos-blue-file')
const MAPREDUCE: LessonLink = { title: 'MapReduce', path: '/mapreduce' }
const DRF_PAPER = 'Ghodsi et al., NSDI 2011'

const ANSWER_YOURSELF: LessonSuggestion = {
  question: 'Can you place Hadoop’s tasks near their input and still leave enough resources for MPI?',
  label: 'Answer an offer yourself',
  path: '/mesos/mesos-place-tasks',
}

/** The summary card asks for the lesson on every render, and finding it takes two simulations. */
const favoredFrameworks = new WeakMap<MesosScenario, string | undefined>()

/** Returns the lesson for a run in which one framework gets the whole cluster because it registered first. */
function findRegistrationLesson(edited: MesosScenario): Lesson | undefined {
  if (!favoredFrameworks.has(edited)) favoredFrameworks.set(edited, findFrameworkFavoredByRegistration(edited))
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
    next: DRF,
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
    next: LOCALITY,
  }
}

export const mesosLessons: LabLessons<MesosRun> = {
  byScenario: {
    'mesos-two-frameworks': {
      subject: 'Resource offers',
      source: 'slides 58 to 60',
      summary:
        'Mesos schedules on two levels. The master decides which framework is offered the free resources. That framework decides which tasks to run on them.',
      suggestion: ANSWER_YOURSELF,
      next: DRF,
    },
    'mesos-drf-contended': {
      subject: 'Dominant resource fairness',
      source: DRF_PAPER,
      summary:
        'A framework’s dominant share is its largest share of any resource. DRF always serves the lowest dominant share first, so A and B both end at 67%.',
      suggestion: {
        question: 'How many tasks does B get if the master always serves A first?',
        label: 'Use strict priority',
        path: '/mesos/mesos-drf-priority',
      },
      next: LOCALITY,
    },
    'mesos-drf-priority': {
      subject: 'Strict priority',
      source: 'Mesos paper, NSDI 2011',
      summary:
        'The allocation module decides how the cluster is shared. With strict priority, B gets only what A cannot use: one task, where DRF gives it two.',
      suggestion: {
        question: 'How does DRF share the same agent between the same frameworks?',
        label: 'Run with DRF',
        path: DRF.path,
      },
      next: LOCALITY,
    },
    'mesos-blue-file': {
      subject: 'Data locality',
      source: 'slide 61',
      summary:
        'The master does not know where files are stored. A framework still gets data locality, by rejecting offers until it is offered an agent that stores its input.',
      suggestion: {
        question: 'Where does Hadoop’s first task run if Hadoop does not wait?',
        label: 'Accept any offer',
        run: () =>
          rerunWithMesosConfig('the scheduling policy', (config) => ({
            ...config,
            frameworks: config.frameworks.map((framework) => ({ ...framework, policy: 'greedy' })),
          })),
      },
      next: scenario('Jobs, tasks and executors', 'mesos-jobs-and-tasks'),
    },
    'mesos-jobs-and-tasks': {
      subject: 'Jobs, tasks and executors',
      source: 'slide 49',
      summary:
        'A framework splits its jobs into tasks and chooses an agent for each task. On that agent, the framework’s own executor runs the task.',
      suggestion: {
        question: 'Agent S3 runs tasks of both frameworks. What happens to these tasks if S3 crashes?',
        label: 'Crash agent S3',
        run: () => performActionAtKeyStep('runTask master>S3 #3', { do: 'crash', node: 'S3' }),
      },
      next: scenario('Sharing one agent', 'mesos-remainder'),
    },
    'mesos-remainder': {
      subject: 'Sharing one agent',
      source: 'slide 51',
      summary:
        'A framework takes only the resources that its tasks need. The master offers the rest to other frameworks, so they can share one machine.',
      suggestion: {
        question: 'How much longer do jobs take if each framework has its own fixed machines?',
        label: 'Compare four schedulers',
        path: '/mesos/four',
      },
      next: scenario('Scaling to 200 agents', 'mesos-200-agents'),
    },
    'mesos-200-agents': {
      subject: 'Scalability',
      source: 'slide 53',
      summary:
        'Three offers placed 600 tasks on 200 agents. The master has little work, because each framework chooses the agents for its own tasks.',
      suggestion: {
        question: 'Can all 600 tasks still run at the same time on half as many agents?',
        label: 'Use 100 agents',
        run: () => rerunWithMesosConfig('agents', (config) => withAgentCount(config, 100)),
      },
      next: scenario('Master failover', 'mesos-three-masters'),
    },
    'mesos-three-masters': {
      subject: 'Master failover',
      source: 'Mesos paper, NSDI 2011',
      summary:
        'Tasks keep running when the master crashes. A standby master takes over and rebuilds its state from what the agents and frameworks report.',
      suggestion: {
        question: 'Do the tasks still finish if the new leader crashes too?',
        label: 'Crash master 2',
        run: () => performActionAtKeyStep('becomeLeader(master 2)', { do: 'failMaster' }),
      },
      next: scenario('DRF with GPUs', 'mesos-gpus'),
    },
    'mesos-gpus': {
      subject: 'DRF with four resources',
      source: DRF_PAPER,
      summary:
        'DRF compares frameworks by their dominant shares, whatever the resource. Here each framework held 50% of a different resource.',
      suggestion: {
        question: 'Two GPUs stayed free. Does DRF let Torch go above 50% if no other framework wants them?',
        label: 'Submit two GPU tasks',
        run: () =>
          performActionAtKeyStep('runTask master>S1 #6', {
            do: 'submit',
            framework: 'Torch',
            task: { cpus: 4, mem_gb: 12, gpus: 1, duration_s: 12, count: 2 },
          }),
      },
      next: scenario('Answer the offers yourself', 'mesos-place-tasks'),
    },
    'mesos-place-tasks': {
      subject: 'You are the scheduler',
      source: 'slides 60 and 61',
      summary:
        'The master leaves the placement of tasks to the framework. Until you answer, no other framework can use the offered resources.',
      suggestion: { question: ANSWER_YOURSELF.question, label: 'Place the tasks', run: startAnsweringFirstOffer },
      next: MAPREDUCE,
    },
    'mesos-drf': {
      subject: 'Dominant resource fairness',
      source: DRF_PAPER,
      summary:
        'DRF offers resources to the framework with the lowest dominant share. Here all five tasks fit, so DRF decides only the order in which they start.',
      suggestion: {
        question: 'Which framework gets the resources when both frameworks have more tasks than fit?',
        label: 'Run with more tasks',
        path: DRF.path,
      },
      next: LOCALITY,
    },
    'mesos-answer-yourself': {
      subject: 'You are the scheduler',
      source: 'slide 60',
      summary: 'An offer locks its resources. MPI must wait until you accept or decline the offer to Hadoop.',
      suggestion: {
        question: 'Which agents will you choose for Hadoop’s two tasks?',
        label: 'Place the tasks',
        run: startAnsweringFirstOffer,
      },
      next: MAPREDUCE,
    },
  },
  // The settings of a challenge cannot be changed.
  forEdited: (opened) =>
    opened.branch === 0 && opened.scenario.goal === undefined
      ? (findRegistrationLesson(opened.scenario) ?? findDrfExerciseLesson(opened.scenario))
      : undefined,
  fallback: { suggestion: ANSWER_YOURSELF, next: MAPREDUCE },
}
