import type { Address, OperationId } from '../../../engine/kernel/role.ts'
import type { Microseconds } from '../../../engine/kernel/time.ts'
import { createArray, createRecord, withoutItems } from '../../../engine/text/collections.ts'
import type { QuorumActionInput } from '../../../protocols/quorum/config.ts'
import {
  type QuorumCommand,
  type QuorumGetResult,
  type QuorumMessage,
  type QuorumNodeState,
  type QuorumPutResult,
  type QuorumRequest,
  type QuorumTimer,
  valueStoredOnReplica,
} from '../../../protocols/quorum/messages.ts'
import { quorumProtocol } from '../../../protocols/quorum/protocol.ts'
import { sendersOfReplies } from '../../../protocols/quorum/votes.ts'
import { LiveKernel } from '../LiveKernel.ts'
import { LiveSystem } from '../LiveSystem.ts'
import { type LiveScenarioDraft, toLiveScenarioFile } from '../liveScenario.ts'
import type { LiveNodeCondition, LiveSettings } from '../liveTopic.ts'
import {
  LIVE_QUORUM_TIMEOUT_ms,
  LIVE_QUORUM_WORKLOAD,
  type LiveQuorumSetting,
  MAX_LIVE_REPLICAS,
} from '../topics/quorum.ts'

export interface LiveQuorumFigureState {
  /** The number of the write that each replica stores, or 0 if it stores none. */
  readonly versions: Readonly<Record<string, number>>
}

const KEY = 'x'
const REPLICAS = createArray(MAX_LIVE_REPLICAS, (i) => `N${i + 1}`)
const FAST = { kind: 'exponential', mean: 5 } as const
/** The delays of a write, its acknowledgment, a read and its response, in milliseconds. */
export const LIVE_QUORUM_DELAYS = { W: { kind: 'exponential', mean: 30 }, A: FAST, R: FAST, S: FAST } as const
/** The figure shows the messages of one write and one read in each such period. */
const TRACE_INTERVAL_us = 1_000_000

interface CompletedWrite {
  readonly version: number
  readonly replicas: readonly string[]
  readonly acks: readonly string[]
}

interface PendingRequest {
  readonly request: QuorumRequest
  readonly started_us: Microseconds
  /** The newest write that had succeeded when the request started. A read is stale if it returns an older value. */
  readonly newest: CompletedWrite | undefined
}

const versionOf = (value: string | undefined) => Number(value?.slice(1) ?? 0)

/** One key on N replicas. At the start, replica N2 is down and replica N4 is slow. */
export class LiveQuorum extends LiveSystem<LiveQuorumSetting, LiveQuorumFigureState> {
  readonly #kernel: LiveKernel<QuorumNodeState, QuorumMessage, QuorumTimer, QuorumCommand, QuorumActionInput>
  readonly #pending = new Map<OperationId, PendingRequest>()
  readonly #traced = { put: { id: 0, until_us: 0 }, get: { id: 0, until_us: TRACE_INTERVAL_us / 2 } }
  #writeCount = 0
  #newest: CompletedWrite | undefined

  constructor(settings: LiveSettings<LiveQuorumSetting>, seed: number, workload = LIVE_QUORUM_WORKLOAD) {
    super(settings, seed)
    this.#kernel = new LiveKernel(quorumProtocol, this.#scenario(), {
      delayOfMessage: (...message) => this.#delayOf(...message),
      onOperationStarted: (id, request) => this.#onStarted(id, request as QuorumRequest),
      onOperationReturned: (id, result) => this.#onReturned(id, result),
    })
    this.setCondition('N2', 'down')
    this.setCondition('N4', 'slow')
    this.repeat(
      () => this.randomGap(workload.writes),
      () => this.#kernel.perform({ do: 'put', client: 'writer', key: KEY, value: `v${++this.#writeCount}` }),
    )
    this.repeat(
      () => this.randomGap(workload.reads),
      () => this.#kernel.perform({ do: 'get', client: 'reader', key: KEY }),
    )
  }

  figure(): LiveQuorumFigureState {
    const stored = (name: string) => versionOf(valueStoredOnReplica(this.#kernel, name, KEY)?.value)
    return { versions: createRecord(this.nodeIds(), (name) => stored(name)) }
  }

  protected nodeIds(): readonly string[] {
    return REPLICAS.slice(0, this.settings.n)
  }

  protected runProtocolUntil(time_s: number): void {
    this.#kernel.runUntil(time_s)
  }

  protected onSettingsChanged(): void {
    this.#kernel.reconfigure(this.#scenario())
  }

  protected onConditionChanged(node: string, before: LiveNodeCondition): void {
    const action = this.crashOrRecovery(node, before)
    if (action !== undefined) this.#kernel.perform({ do: action, node })
  }

  #scenario(): LiveScenarioDraft {
    const { n, w, r } = this.settings
    const placement = { [KEY]: this.nodeIds() }
    const config = { nodes: REPLICAS, n, w, r, placement, legs: LIVE_QUORUM_DELAYS, timeout_ms: LIVE_QUORUM_TIMEOUT_ms }
    return { title: 'Live quorums', seed: this.seed, config }
  }

  #delayOf({ kind, operation }: QuorumMessage, from: Address, to: Address, normal_us: Microseconds): Microseconds {
    const delay_us = normal_us * this.slowdownOf(from) * this.slowdownOf(to)
    const trip = { from: String(from), to: String(to), duration_ms: Math.min(4000, 900 + delay_us / 100) }
    if (kind === 'write' && operation === this.#traced.put.id)
      this.showTrip({ ...trip, kind: this.conditionOf(trip.to) === 'down' ? 'lost' : 'request' })
    if (kind === 'answer' && operation === this.#traced.get.id) this.showTrip({ ...trip, kind: 'reply' })
    return delay_us
  }

  #onStarted(id: OperationId, request: QuorumRequest): void {
    const { now_us } = this.#kernel
    this.#pending.set(id, { request, started_us: now_us, newest: this.#newest })
    if (now_us >= this.#traced[request.do].until_us)
      this.#traced[request.do] = { id, until_us: now_us + TRACE_INTERVAL_us }
  }

  #onReturned(id: OperationId, result: unknown): void {
    const { request, started_us, newest } = this.#pending.get(id) as PendingRequest
    this.#pending.delete(id)
    const { status, acks, answers, copy } = result as QuorumPutResult & QuorumGetResult
    this.measure(request.do === 'put' ? 'write_ms' : 'read_ms', (this.#kernel.now_us - started_us) / 1000)
    this.measure('failed', status !== 'ok')
    if (status !== 'ok') return
    if (request.do === 'put') {
      const version = versionOf(request.value)
      if (version > (this.#newest?.version ?? 0)) this.#newest = { version, acks, replicas: request.replicas }
      return
    }
    const returned = versionOf(copy?.value)
    const isStale = newest !== undefined && returned < newest.version
    this.measure('stale', isStale)
    // A scenario has a single N, so it cannot show a read and a write on different sets of replicas.
    if (isStale && returned > 0 && newest.replicas.length === request.replicas.length)
      this.#reportStaleRead(returned, newest, sendersOfReplies(answers))
  }

  /** Rebuilds the read with the same write quorum and read quorum. The write is still in flight to the other replicas. */
  #reportStaleRead(returned: number, { version, replicas, acks }: CompletedWrite, readQuorum: readonly string[]): void {
    const n = replicas.length
    const bystanders = withoutItems(replicas, [...acks, ...readQuorum])
    const down = bystanders.filter((node) => this.conditionOf(node) === 'down')
    const put = (number: number) => ({ do: 'put', client: 'writer', key: KEY, value: `v${number}` })
    // The first put takes 1 + 2N steps, and its messages and its timer take as many ids.
    const delayWrite = (node: string) => ({
      do: 'delay',
      at_step: 2 * n + 2 + down.length,
      message: 2 * n + 2 + replicas.indexOf(node),
      ms: 100,
    })
    this.incident = {
      at_s: this.now_s,
      label: `stale: v${returned}`,
      text: `A read returned v${returned} after the write of v${version} had succeeded.`,
      scenario: toLiveScenarioFile('quorum', {
        title: 'A stale read from the live system',
        config: { nodes: replicas, n, w: acks.length, r: readQuorum.length, placement: { [KEY]: replicas } },
        actions: [
          put(returned),
          ...down.map((node) => ({ do: 'crash', node })),
          put(version),
          ...withoutItems(replicas, [...acks, ...down]).map(delayWrite),
          { do: 'get', client: 'reader', key: KEY, from: readQuorum, at_ms: 50 },
        ],
        beats: [
          {
            at: `putSent(v${version})`,
            label: 'Write begins',
            claim: `The replicas store v${returned}. The writer *sends v${version}* to all of them, but some messages are slow.`,
            check: [{ path: 'event.node', equals: 'writer' }],
          },
          {
            at: 'get @reader',
            label: 'Read begins',
            claim: `The write has succeeded with W = ${acks.length}. The reader uses a quorum of R = ${readQuorum.length}, and *no replica that it asks has v${version} yet*.`,
            check: [{ path: 'event.node', equals: 'reader' }],
          },
          {
            at: 'end',
            label: 'Stale read',
            claim: `The read *returns the old value v${returned}*, because the read quorum and the write quorum do not overlap.`,
            check: [{ path: 'operations.last.outcome', equals: 'stale' }],
          },
        ],
      }),
    }
  }
}
