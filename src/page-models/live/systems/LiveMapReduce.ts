import { sum } from 'd3-array'
import { secondsToMicroseconds } from '../../../engine/kernel/time.ts'
import { findOperationById } from '../../../engine/kernel/world.ts'
import { ScenarioRun } from '../../../engine/run/run.ts'
import { createArray } from '../../../engine/text/collections.ts'
import { mapReduceClusterOf } from '../../../protocols/mapreduce/cluster.ts'
import type { MapReduceAction } from '../../../protocols/mapreduce/config.ts'
import type { MapReduceCommand, MapReduceMessage, MapReduceTimer } from '../../../protocols/mapreduce/messages.ts'
import { mapReduceProtocol } from '../../../protocols/mapreduce/protocol.ts'
import type { MapReduceState } from '../../../protocols/mapreduce/state.ts'
import { LIVE_SLOWDOWN_FACTOR, LiveSystem } from '../LiveSystem.ts'
import { type LiveScenarioDraft, parseLiveScenario, toLiveScenarioFile } from '../liveScenario.ts'
import type { LiveNodeCondition, LiveSettings } from '../liveTopic.ts'
import { LIVE_JOB_TIME_GOAL_s, type LiveMapReduceSetting } from '../topics/mapReduce.ts'

/** One attempt of a task. Times are relative to the start of the job. */
export interface LiveTaskAttempt {
  readonly task: string
  readonly worker: string
  readonly from_s: number
  readonly to_s: number
  /** `wasted`: the attempt was killed, or its output was lost. */
  readonly state: 'running' | 'done' | 'wasted'
  /** Whether the task had an earlier attempt. */
  readonly isRepeat: boolean
}

export interface LiveMapReduceFigureState {
  readonly jobNumber: number
  readonly elapsed_s: number
  readonly attempts: readonly LiveTaskAttempt[]
  /** The attempts of the job before this one. */
  readonly previous: readonly LiveTaskAttempt[]
}

/** Each of the 24 lines is one split. A task also reads the following line, and takes about 10 s. */
const LINES = ['to be or not to be\n', 'what is not is not\n', 'let it be as it is\n']
const LINE_BYTES = 19
const JOB = {
  input: { text: createArray(24, (i) => LINES[i % LINES.length]).join('') },
  block_bytes: LINE_BYTES,
  combiner: true,
  reducers: 2,
  heartbeat_s: 1,
  timeout_s: 3,
  costs: { map_mb_s: (2 * LINE_BYTES) / 9e6, reduce_mb_s: 0.01, task_start_s: 0.8 },
}
/** A worker that crashes at random returns after this time. */
const DOWNTIME_s = 20
/** The finished job stays in the figure for this time. */
const PAUSE_s = 8
/** With many crashes a job may never end. It then starts again after this time, which bounds the memory. */
const MAX_JOB_s = 300

interface RunningJob {
  readonly run: ScenarioRun<MapReduceState, MapReduceMessage, MapReduceTimer, MapReduceCommand>
  /** The job's scenario. The actions grow with each crash, so replaying it gives the same run. */
  readonly draft: LiveScenarioDraft & { readonly actions: object[] }
  readonly workers: readonly string[]
  readonly started_s: number
  ended_s?: number
}

/** A series of jobs. Each job is a short run of its own, on the workers that are up when it starts. */
export class LiveMapReduce extends LiveSystem<LiveMapReduceSetting, LiveMapReduceFigureState> {
  #job: RunningJob | undefined
  #jobNumber = 0
  #previous: readonly LiveTaskAttempt[] = []
  /** The time since which the user has been waiting for a result. A failed job runs again and keeps this time. */
  #submitted_s = 0
  #lastJob_s = 0
  #lastShares: Readonly<Record<'repeated' | 'idle', number>> | undefined
  /** The workers that have crashed at random, and will recover without the user. */
  readonly #restarting = new Set<string>()

  constructor(settings: LiveSettings<LiveMapReduceSetting>, seed: number) {
    super(settings, seed)
    this.setCondition('w3', 'slow')
    this.atRate(
      () => this.settings.crashes / 60,
      () => this.#crashAtRandom(),
    )
    this.repeat(
      () => 1,
      () => this.#tick(),
    )
  }

  figure(): LiveMapReduceFigureState {
    return {
      jobNumber: this.#jobNumber,
      elapsed_s: this.#elapsed_s(),
      attempts: this.#attempts(),
      previous: this.#previous,
    }
  }

  protected nodeIds(): readonly string[] {
    return createArray(this.settings.workers, (i) => `w${i + 1}`)
  }

  protected runProtocolUntil(time_s: number): void {
    const job = this.#job
    if (job === undefined) return
    const { kernel } = job.run
    const until_us = secondsToMicroseconds(time_s - job.started_s)
    while (job.ended_s === undefined && (kernel.nextDue_us <= until_us || job.run.planned.length > 0)) {
      const hasStepped = job.run.step()
      const { phase } = mapReduceClusterOf(kernel).client
      if (!hasStepped || phase === 'done' || phase === 'failed') this.#endJob(job, phase === 'done')
    }
  }

  protected onSettingsChanged(): void {
    this.#submitted_s = this.now_s
    this.#startJob()
  }

  protected onConditionChanged(node: string, before: LiveNodeCondition): void {
    this.#restarting.delete(node)
    const action = this.crashOrRecovery(node, before)
    if (action !== undefined) this.#act({ do: action, node })
    if (action !== 'crash' && mapReduceSlowdownOf(this.#job, node) !== this.slowdownOf(node))
      this.#act({ do: 'slow', node, factor: this.slowdownOf(node) })
  }

  #act(action: Extract<MapReduceAction, { node: string }>): void {
    const job = this.#job
    if (job === undefined || job.ended_s !== undefined || !job.workers.includes(action.node)) return
    const timed = { ...action, at_step: job.run.kernel.steps, at_ms: Math.floor(this.#elapsed_s() * 1000) }
    job.run.add(timed, job.draft.actions.push(timed) - 1)
    while (job.run.stepUserAction());
  }

  #crashAtRandom(): void {
    const node = this.pickNode('up')
    if (node === undefined) return
    this.setCondition(node, 'down')
    this.#restarting.add(node)
    this.after(DOWNTIME_s, () => this.#restarting.has(node) && this.setCondition(node, 'up'))
  }

  #tick(): void {
    const ended_s = this.#job === undefined ? Number.NEGATIVE_INFINITY : this.#job.ended_s
    if (this.#job && ended_s === undefined && this.#elapsed_s() >= MAX_JOB_s) this.#endJob(this.#job, false)
    if (ended_s !== undefined && this.now_s >= ended_s + PAUSE_s) this.#startJob()
    // A job that has already run for longer than the previous job counts before it ends.
    this.measure('job_s', Math.max(this.#lastJob_s, this.now_s - this.#submitted_s))
    for (const [name, share] of Object.entries(this.#lastShares ?? {})) this.measure(name, share)
  }

  #startJob(): void {
    const workers = this.nodeIds().filter((name) => this.conditionOf(name) !== 'down')
    this.#previous = this.#attempts()
    this.#job = undefined
    this.#submitted_s = Math.min(this.#submitted_s, this.now_s)
    if (workers.length === 0) return
    const slow = workers.filter((name) => this.conditionOf(name) === 'slow')
    const draft = {
      title: 'A slow job from the live system',
      seed: this.seed + ++this.#jobNumber,
      network: { latency_ms: 1 },
      config: {
        ...JOB,
        workers: workers.map((name) => ({ name, slots: 1 })),
        speculative: this.settings.backups === 1,
      },
      actions: [...slow.map((node) => ({ do: 'slow', node, factor: LIVE_SLOWDOWN_FACTOR })), { do: 'submit' }],
    }
    const run = new ScenarioRun(mapReduceProtocol, parseLiveScenario(mapReduceProtocol, draft))
    this.#job = { run, draft, workers, started_s: this.now_s }
    this.runProtocolUntil(this.now_s)
  }

  #endJob(job: RunningJob, hasSucceeded: boolean): void {
    const elapsed_s = job.run.kernel.now_us / 1e6
    job.ended_s = job.started_s + elapsed_s
    const attempts = this.#attempts()
    const timeOf = (some: readonly LiveTaskAttempt[]) => sum(some, ({ from_s, to_s }) => to_s - from_s)
    if (timeOf(attempts) > 0)
      this.#lastShares = {
        repeated: timeOf(attempts.filter(({ state }) => state === 'wasted')) / timeOf(attempts),
        idle: Math.max(0, 1 - timeOf(attempts) / (elapsed_s * job.workers.length)),
      }
    if (!hasSucceeded) return
    this.#lastJob_s = job.ended_s - this.#submitted_s
    this.#submitted_s = Number.POSITIVE_INFINITY
    if (elapsed_s <= LIVE_JOB_TIME_GOAL_s) return
    this.incident = {
      at_s: job.ended_s,
      label: `job ${this.#jobNumber} took ${Math.round(elapsed_s)} s`,
      text: `Job ${this.#jobNumber} took ${Math.round(elapsed_s)} s on ${job.workers.length} workers.`,
      scenario: toLiveScenarioFile('mapreduce', job.draft),
    }
  }

  #elapsed_s(): number {
    return this.#job === undefined ? 0 : (this.#job.ended_s ?? this.now_s) - this.#job.started_s
  }

  #attempts(): LiveTaskAttempt[] {
    const kernel = this.#job?.run.kernel
    const job = kernel && mapReduceClusterOf(kernel).master.job
    if (!job) return []
    return [...job.maps, ...job.reduces].flatMap(({ id, attempts, state: taskState }) => {
      const winner = taskState === 'done' ? attempts.findLast(({ state }) => state === 'done') : undefined
      return attempts.map((attempt): LiveTaskAttempt => {
        const { invoked_us = 0, returned_us } = findOperationById(kernel.operations, attempt.operation) ?? {}
        const ending = attempt === winner ? 'done' : 'wasted'
        return {
          task: id,
          worker: attempt.worker,
          from_s: invoked_us / 1e6,
          to_s: returned_us === undefined ? this.#elapsed_s() : returned_us / 1e6,
          state: attempt.state === 'running' ? 'running' : ending,
          isRepeat: attempt !== attempts[0],
        }
      })
    })
  }
}

function mapReduceSlowdownOf(job: RunningJob | undefined, node: string): number | undefined {
  const state = job?.run.kernel.state(node)
  return state?.role === 'worker' ? state.slow : undefined
}
