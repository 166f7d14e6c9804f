import { range, sum } from 'd3-array'
import type { OperationId } from '../../../engine/kernel/role.ts'
import { ScenarioRun } from '../../../engine/run/run.ts'
import { createArray, filterRecord } from '../../../engine/text/collections.ts'
import { fieldsOf } from '../../../engine/text/fields.ts'
import { leadingMasterState } from '../../../protocols/mesos/leader.ts'
import type { MesosCommand, MesosMessage, MesosTimer } from '../../../protocols/mesos/messages.ts'
import { mesosProtocol } from '../../../protocols/mesos/protocol.ts'
import type { AgentState, FrameworkState, MesosNodeState, MesosTaskAttempt } from '../../../protocols/mesos/state.ts'
import { LiveKernel } from '../LiveKernel.ts'
import { LiveSystem } from '../LiveSystem.ts'
import { type LiveScenarioDraft, parseLiveScenario, toLiveScenarioFile } from '../liveScenario.ts'
import type { LiveNodeCondition, LiveSettings } from '../liveTopic.ts'
import { LIVE_MESOS_INCIDENT_WAIT_s, type LiveMesosSetting } from '../topics/mesos.ts'

export type LiveFrameworkName = 'Hadoop' | 'Pregel'

/** A task on one CPU. A task with several CPUs has one entry for each. */
export interface LiveMesosTask {
  readonly framework: LiveFrameworkName
  readonly agent: string
  /** The index of the task's CPU. The protocol only counts CPUs; this keeps a task in its place in the figure. */
  readonly cpu: number
  readonly started_s: number
  readonly ends_s: number
}

interface AnsweredOffer {
  readonly framework: LiveFrameworkName
  readonly isAccepted: boolean
}

export interface LiveMesosFigureState {
  /** The latest offers that a framework has answered, oldest first. */
  readonly offers: readonly AnsweredOffer[]
  readonly now_s: number
  readonly cpusPerAgent: number
  readonly taskSizes: typeof TASK_SIZES
  readonly tasks: readonly LiveMesosTask[]
  /** The agents with too little free memory for a task of Pregel. */
  readonly shortOfMemory: readonly string[]
  readonly dominantShares: Readonly<Record<LiveFrameworkName, number>>
  readonly waitingTasks: Readonly<Record<LiveFrameworkName, number>>
}

const AGENTS = createArray(6, (i) => `S${i + 1}`)
const AGENT_SIZE = { cpus: 4, mem_gb: 8 }
const CPU_COUNT = AGENTS.length * AGENT_SIZE.cpus
/** Hadoop's dominant resource is CPU, and Pregel's is memory. */
const TASK_SIZES = { Hadoop: { cpus: 1, mem_gb: 1 }, Pregel: { cpus: 1, mem_gb: 3 } }
const LARGE_TASK_SIZES = { ...TASK_SIZES, Pregel: { cpus: 3, mem_gb: 4 } }
/** With large tasks, a job of Pregel could take an offer of every agent. */
const LARGE_TASK_JOB = { tasks: AGENTS.length, task_s: 30, every_s: 120 }
const FRAMEWORKS = ['Hadoop', 'Pregel'] as const
/** A large job is this many CPU seconds of work, whatever the length of its tasks. */
const LARGE_JOB_s = 480
const ALLOCATION_INTERVAL_s = 0.25
const MAX_RECENT_OFFERS = 10
const MAX_REBUILT_WAIT_ERROR_s = 1.5
const SMALL_JOB = { tasks: 8, task_s: 20 }
const SMALL_JOBS_PER_MINUTE = { normal: 1, burst: 8 }
/** A framework turns new jobs away while this many CPU seconds of work are waiting, which bounds the memory. */
const MAX_BACKLOG_s = { Hadoop: 2 * LARGE_JOB_s, Pregel: 3 * SMALL_JOB.tasks * SMALL_JOB.task_s }

interface WaitingJob {
  readonly submitted_s: number
  /** The agents that were up when the job arrived. */
  readonly agents: readonly string[]
  startedCount: number
  /** The tasks that ran when the job arrived, if they were all Hadoop's and no other small job was waiting. */
  readonly obstacles: readonly LiveMesosTask[] | undefined
}

/** Two frameworks that share a cluster through DRF. A small job's wait is the mean wait of its tasks. */
export class LiveMesos extends LiveSystem<LiveMesosSetting, LiveMesosFigureState> {
  readonly #kernel: LiveKernel<MesosNodeState, MesosMessage, MesosTimer, MesosCommand>
  readonly #running = new Map<OperationId, readonly LiveMesosTask[]>()
  readonly #sizes: typeof TASK_SIZES
  readonly #waitingJobs = new Map<string, WaitingJob>()
  readonly #openOffers = new Map<OperationId, LiveFrameworkName>()
  #offers: readonly AnsweredOffer[] = []
  #jobCount = 0
  #lastJob_s = 0
  /** The time at which each waiting task of Pregel entered its queue. A task that a crash returns waits anew. */
  #queuedAt_s = new Map<string, number>()

  constructor(settings: LiveSettings<LiveMesosSetting>, seed: number) {
    super(settings, seed)
    this.#sizes = settings.large ? LARGE_TASK_SIZES : TASK_SIZES
    // With one task per offer, a minimum offer size would leave the rest of each offer idle.
    const frameworks = FRAMEWORKS.map((name) => ({ name, refuse_s: 1, ...(!settings.large && { tasksPerOffer: 1 }) }))
    const config = { agents: { count: AGENTS.length, ...AGENT_SIZE }, frameworks, report_interval_s: 3 }
    // Rarer offers give very short tasks their cost, also if a framework launches several tasks per offer.
    const allocation_interval_s = ALLOCATION_INTERVAL_s * (settings.large ? 2 : 1)
    this.#kernel = new LiveKernel(
      mesosProtocol,
      { title: 'Live Mesos', seed, config: { ...config, allocation_interval_s } },
      {
        delayOfTimer: (timer, node, delay_us) => delay_us * (timer.kind === 'taskEnds' ? this.slowdownOf(node) : 1),
        onOperationStarted: (id, description) => this.#onStarted(id, description as TaskDescription),
        onOperationReturned: (id, result) => this.#onReturned(id, result),
      },
    )
    this.#kernel.start()
    this.onSettingsChanged()
    if (settings.large)
      this.repeat(
        () => 1,
        () => this.#supplyLargeTaskWorkload(),
      )
    else {
      this.atRate(
        () => (CPU_COUNT * this.settings.load) / 100 / LARGE_JOB_s,
        () => this.#submitLargeJob(),
      )
      this.atRate(
        () => SMALL_JOBS_PER_MINUTE[this.settings.burst ? 'burst' : 'normal'] / 60,
        () => this.#submitSmallJob(),
      )
    }
    this.repeat(
      () => 1,
      () => this.#measureShares(),
    )
    this.repeat(
      () => 60,
      () => this.#forgetEndedTasks(),
    )
  }

  figure(): LiveMesosFigureState {
    const tasks = this.#busyCpus()
    const usedMemory = (name: string) =>
      sum(tasks, ({ agent, framework }) =>
        agent === name ? this.#sizes[framework].mem_gb / this.#sizes[framework].cpus : 0,
      )
    return {
      now_s: this.now_s,
      offers: this.#offers,
      cpusPerAgent: AGENT_SIZE.cpus,
      taskSizes: this.#sizes,
      tasks,
      shortOfMemory: AGENTS.filter((name) => usedMemory(name) + this.#sizes.Pregel.mem_gb > AGENT_SIZE.mem_gb),
      dominantShares: { Hadoop: this.#dominantShareOf('Hadoop'), Pregel: this.#dominantShareOf('Pregel') },
      waitingTasks: { Hadoop: this.#framework('Hadoop').queue.length, Pregel: this.#framework('Pregel').queue.length },
    }
  }

  protected nodeIds(): readonly string[] {
    return AGENTS
  }

  protected runProtocolUntil(time_s: number): void {
    this.#kernel.runUntil(time_s)
  }

  /** The next job reads the settings when it arrives. An earlier incident says nothing about the new settings. */
  protected onSettingsChanged(): void {
    this.incident = undefined
    if (!this.settings.large) return
    // The protocol has no command for these settings, because a real master must restart to change them.
    const master = leadingMasterState(this.#kernel)
    const { rule, minimum } = this.settings
    master.allocator = rule === 1 ? 'drf' : 'priority'
    master.order = rule === 2 ? FRAMEWORKS.toReversed() : [...FRAMEWORKS]
    master.minOfferCpus = minimum
  }

  protected onConditionChanged(node: string, before: LiveNodeCondition): void {
    const action = this.crashOrRecovery(node, before)
    if (action !== undefined) this.#kernel.perform({ do: action, node })
    for (const [id, [task]] of this.#running) if (action === 'crash' && task?.agent === node) this.#running.delete(id)
  }

  #busyCpus(): LiveMesosTask[] {
    // `concat` is many times faster than `flat`, and this runs whenever a task starts.
    return ([] as LiveMesosTask[]).concat(...this.#running.values())
  }

  #framework(name: LiveFrameworkName): FrameworkState {
    return this.#kernel.state(name) as FrameworkState
  }

  /** Returns false if the framework turns the job away. Each task's length varies by up to the fraction `spread`. */
  #submit(framework: LiveFrameworkName, job: string, taskCount: number, task_s: number, spread = 0.05): boolean {
    const { queue, tasks } = this.#framework(framework)
    if (sum(queue, (name) => tasks[name]?.duration_us) / 1e6 >= MAX_BACKLOG_s[framework]) return false
    const specs = createArray(taskCount, (i) => ({
      name: `${job}.${i + 1}`,
      job,
      ...this.#sizes[framework],
      duration_us: Math.round(task_s * this.randomBetween(1e6 - spread * 1e6, 1e6 + spread * 1e6)),
      prefers: [],
    }))
    return this.#kernel.execute({ do: 'command', node: framework, command: { do: 'submit', tasks: specs } })
  }

  /** Hadoop always has waiting tasks. They differ in length, so an agent's CPUs rarely become free together. */
  #supplyLargeTaskWorkload(): void {
    // Short tasks need a larger supply, or an empty queue would leave CPUs idle.
    const count = Math.max(AGENT_SIZE.cpus, Math.ceil((2 * CPU_COUNT) / this.settings.task))
    if (this.#framework('Hadoop').queue.length < 3 * count)
      this.#submit('Hadoop', `large ${++this.#jobCount}`, count, this.settings.task, 0.6)
    const { tasks, task_s, every_s } = LARGE_TASK_JOB
    if (this.#framework('Pregel').queue.length === 0 && this.now_s >= this.#lastJob_s + every_s) {
      this.#lastJob_s = this.now_s
      this.#submit('Pregel', `small ${++this.#jobCount}`, tasks, task_s)
    }
    const { queue } = this.#framework('Pregel')
    this.#queuedAt_s = new Map(queue.map((task) => [task, this.#queuedAt_s.get(task) ?? this.now_s]))
    this.measure('oldestWait_s', this.now_s - Math.min(this.now_s, ...this.#queuedAt_s.values()))
    this.measure('hadoopCpus', this.#busyCpus().filter(({ framework }) => framework === 'Hadoop').length)
  }

  #submitLargeJob(): void {
    this.#submit('Hadoop', `large ${++this.#jobCount}`, LARGE_JOB_s / this.settings.task, this.settings.task)
  }

  #submitSmallJob(): void {
    const job = `small ${++this.#jobCount}`
    const running = this.#busyCpus()
    const isFirstInLine =
      this.#framework('Pregel').queue.length === 0 && running.every(({ framework }) => framework === 'Hadoop')
    if (this.#submit('Pregel', job, SMALL_JOB.tasks, SMALL_JOB.task_s))
      this.#waitingJobs.set(job, {
        submitted_s: this.now_s,
        agents: this.#liveAgents(),
        startedCount: 0,
        obstacles: isFirstInLine ? running : undefined,
      })
  }

  #liveAgents(): string[] {
    return AGENTS.filter((agent) => this.conditionOf(agent) !== 'down')
  }

  #onReturned(id: OperationId, result: unknown): void {
    this.#running.delete(id)
    const framework = this.#openOffers.get(id)
    this.#openOffers.delete(id)
    const { outcome } = fieldsOf<{ outcome?: string }>(result)
    if (framework !== undefined && outcome !== 'rescinded')
      this.#offers = [...this.#offers, { framework, isAccepted: outcome === 'accepted' }].slice(-MAX_RECENT_OFFERS)
  }

  #onStarted(id: OperationId, { of, agent, framework, task }: TaskDescription): void {
    if (of === 'offer') this.#openOffers.set(id, framework)
    if (of !== 'task') return
    const { job, duration_us } = this.#framework(framework).tasks[task] ?? {}
    const started_s = this.#kernel.now_us / 1e6
    const used = this.#busyCpus()
      .filter((other) => other.agent === agent)
      .map(({ cpu }) => cpu)
    const { cpus } = this.#sizes[framework]
    const free = range(used.length + cpus).filter((i) => !used.includes(i))
    const ends_s = started_s + ((duration_us ?? 0) / 1e6) * this.slowdownOf(agent)
    this.#running.set(
      id,
      free.slice(0, cpus).map((cpu) => ({ framework, agent, cpu, started_s, ends_s })),
    )
    const waiting = this.#waitingJobs.get(job ?? '')
    if (waiting === undefined) return
    if (++waiting.startedCount === SMALL_JOB.tasks) this.#waitingJobs.delete(job ?? '')
    const wait_s = started_s - waiting.submitted_s
    this.measure('wait_s', wait_s)
    if (waiting.startedCount === SMALL_JOB.tasks && wait_s > LIVE_MESOS_INCIDENT_WAIT_s)
      this.#reportLongWait(waiting, wait_s)
  }

  #measureShares(): void {
    const agentCount = Math.max(1, this.#liveAgents().length)
    this.measure('utilization', this.#busyCpus().length / (agentCount * AGENT_SIZE.cpus))
    for (const name of FRAMEWORKS) this.measure(name, this.#dominantShareOf(name))
  }

  #dominantShareOf(name: LiveFrameworkName): number {
    const { cpus, mem_gb } = this.#sizes[name]
    const shareOfAgent = Math.max(cpus / AGENT_SIZE.cpus, mem_gb / AGENT_SIZE.mem_gb)
    const agents = sum(this.#busyCpus(), ({ framework }) => (framework === name ? shareOfAgent / cpus : 0))
    return agents / Math.max(1, this.#liveAgents().length)
  }

  /** The protocol remembers every task for the result of a run. A live system must forget the tasks that have ended. */
  #forgetEndedTasks(): void {
    for (const name of FRAMEWORKS) {
      const framework = this.#framework(name)
      const isOpen = ([, { state }]: [string, { state: string }]) => state !== 'finished' && state !== 'failed'
      framework.tasks = Object.fromEntries(Object.entries(framework.tasks).filter(isOpen))
      for (const agent of AGENTS) {
        const { started } = this.#kernel.state(agent) as AgentState
        started[name] = filterRecord(started[name] ?? {}, (task) => task in framework.tasks)
      }
    }
  }

  /** Rebuilds the cluster as the job found it, with the remaining time of each of Hadoop's tasks. */
  #reportLongWait({ submitted_s, agents, obstacles }: WaitingJob, wait_s: number): void {
    // The rebuilt run has no crash or recovery during the wait.
    if (!obstacles?.length || agents.join() !== this.#liveAgents().join()) return
    const crashed = AGENTS.filter((name) => !agents.includes(name))
    const omitted =
      crashed.length > 0 ? ` and the crashed ${crashed.length > 1 ? 'agents' : 'agent'} ${crashed.join(', ')}` : ''
    const show = { executors: false, messages: false, shares: false }
    // Hadoop places its tasks round robin. The job arrives after 1 s.
    // A task that ends before then leaves a free CPU in the right place.
    const remaining = range(AGENT_SIZE.cpus).flatMap((i) =>
      agents.map((name) => {
        const task = obstacles.find(({ agent, cpu }) => agent === name && cpu === i)
        return task === undefined ? 0.5 : 1 + Math.round(10 * (task.ends_s - submitted_s)) / 10
      }),
    )
    const job = { name: 'task', job: 'small job', count: SMALL_JOB.tasks, duration_s: SMALL_JOB.task_s }
    const draft = {
      title: 'A long wait from the live system',
      config: {
        registration: 'together',
        allocation_interval_s: ALLOCATION_INTERVAL_s,
        agents: agents.map((name) => ({ name, ...AGENT_SIZE })),
        frameworks: [
          { name: 'Hadoop', tasks: remaining.map((duration_s) => ({ ...TASK_SIZES.Hadoop, duration_s })) },
          { name: 'Pregel' },
        ],
      },
      actions: [{ do: 'submit', at_ms: 1000, framework: 'Pregel', task: { ...job, ...TASK_SIZES.Pregel } }],
    }
    // The rebuilt cluster lacks Hadoop's waiting tasks, so its wait can be shorter.
    if (Math.abs(measureWaitOfSmallJob(draft) - wait_s) > MAX_REBUILT_WAIT_ERROR_s) return
    this.incident = {
      at_s: this.now_s,
      label: `waited ${Math.round(wait_s)} s`,
      text: `The last task of a small job waited ${Math.round(wait_s)} s for free resources.`,
      scenario: toLiveScenarioFile('mesos', {
        ...draft,
        // The replay ends while the last task runs, because an empty cluster would not explain its wait.
        until_ms: 1000 * Math.ceil(wait_s + 4),
        beats: [
          {
            at: 'submit @Pregel',
            label: 'Job arrives',
            claim: `Pregel submits *${job.count} tasks of ${TASK_SIZES.Pregel.cpus} CPU and ${TASK_SIZES.Pregel.mem_gb} GB each*. Hadoop already uses ${remaining.filter((duration_s) => duration_s >= 1).length} of the ${remaining.length} CPUs. This replay leaves out Hadoop’s waiting tasks${omitted}.`,
            show,
            check: [{ path: 'event.node', equals: 'Pregel' }],
          },
          {
            at: 'accept Pregel>master',
            label: 'First launch',
            claim: `Mesos does not stop running tasks. Pregel can *launch a task* only on an agent that has a CPU and ${TASK_SIZES.Pregel.mem_gb} GB free.`,
            show,
            check: [{ path: 'event.node', equals: 'master' }],
          },
          {
            at: 'end',
            label: 'Outcome',
            claim: `The last task of the small job *waited about ${Math.round(wait_s)} s*, although it runs for only ${job.duration_s} s.`,
            notes:
              'Pregel had to wait for running tasks to end. If Hadoop’s tasks are shorter, they free their resources sooner.',
            show,
            check: [{ path: 'tasks.length', equals: remaining.length + job.count }],
          },
        ],
      }),
    }
  }
}

function measureWaitOfSmallJob(draft: LiveScenarioDraft): number {
  const run = new ScenarioRun(mesosProtocol, parseLiveScenario(mesosProtocol, draft))
  const hasStartedAll = () => {
    const { queue, tasks } = run.kernel.state('Pregel') as FrameworkState
    return queue.length === 0 && Object.keys(tasks).length > 0
  }
  while (!hasStartedAll() && run.step());
  return run.kernel.now_us / 1e6 - 1
}

/** The description of an operation. An offer has only a framework, and a task has all fields. */
interface TaskDescription extends MesosTaskAttempt {
  readonly of: string
  readonly agent: string
  readonly framework: LiveFrameworkName
}
