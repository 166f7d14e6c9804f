import { sort } from 'd3-array'
import type { Address } from '../../../engine/kernel/role.ts'
import type { Microseconds } from '../../../engine/kernel/time.ts'
import { isNodeUp } from '../../../engine/kernel/world.ts'
import { createArray, withoutItems } from '../../../engine/text/collections.ts'
import { LIST_WITHOUT_SERIAL_COMMA } from '../../../engine/text/plural.ts'
import { mapReduceClusterOf } from '../../../protocols/mapreduce/cluster.ts'
import type { MapReduceCommand, MapReduceMessage, MapReduceTimer } from '../../../protocols/mapreduce/messages.ts'
import { mapReduceProtocol } from '../../../protocols/mapreduce/protocol.ts'
import type { MapReduceState, MapReduceWorkerState } from '../../../protocols/mapreduce/state.ts'
import { LiveKernel } from '../LiveKernel.ts'
import { LiveSystem } from '../LiveSystem.ts'
import { type LiveScenarioDraft, toLiveScenarioFile } from '../liveScenario.ts'
import type { LiveNodeCondition, LiveSettings } from '../liveTopic.ts'
import { type LiveHdfsSetting, liveHdfsTopic } from '../topics/hdfs.ts'

export interface LiveHdfsBlock {
  /** The datanodes that have the block on disk. */
  readonly holders: readonly string[]
  /** The datanodes to which a replica is in flight. */
  readonly receivers: readonly string[]
  /** Whether the block was lost recently. The client then writes a new block in its place. */
  readonly isLost: boolean
  /** The datanodes whose failures lost the block, until they return with new disks. */
  readonly lostOn: readonly string[]
}

export interface LiveHdfsFigureState {
  readonly blocks: readonly LiveHdfsBlock[]
  /** The datanodes that are down but keep their disks. */
  readonly restarting: readonly string[]
  readonly datanodes: typeof WORKERS
}

const DATANODES = createArray(12, (i) => `w${i + 1}`)
const RACK_SIZE = 4
const rackOf = (name: string) => `r${Math.floor(DATANODES.indexOf(name) / RACK_SIZE) + 1}`
/** The namenode chooses datanodes in this order. It alternates between the racks, so that the disks fill evenly. */
const WORKERS = sort(
  DATANODES.map((name) => ({ name, rack: rackOf(name) })),
  ({ name }) => DATANODES.indexOf(name) % RACK_SIZE,
)
const BLOCK_COUNT = 36
const BLOCK_mb = 64
const HDFS_SETTINGS = { block_bytes: BLOCK_mb * 1e6, heartbeat_s: 3, costs: { net_mb_s: 32 } }
const DISK_FAILURE = { minGap_s: 60, maxGap_s: 90, downtime_s: 150, pairProbability: 0.7 }
const RESTART = { minGap_s: 20, maxGap_s: 30, downtime_s: 18 }
/** The column of a lost block stays empty for as long as the gauge counts it. */
const REWRITE_DELAY_s = liveHdfsTopic.window_s

/** A file of one block. */
interface StoredFile {
  readonly name: string
  holders: readonly string[]
  /** The holders that have lost their disks since the block last gained a replica. */
  failures: { readonly node: string; readonly at_s: number }[]
  isLost: boolean
}

/** An HDFS cluster in which disks fail, sometimes two at once, and in which other datanodes only restart. */
export class LiveHdfs extends LiveSystem<LiveHdfsSetting, LiveHdfsFigureState> {
  readonly #kernel: LiveKernel<MapReduceState, MapReduceMessage, MapReduceTimer, MapReduceCommand>
  readonly #files: StoredFile[]
  #keepsIncidentUntil_s = 0
  readonly #restarting = new Set<string>()
  /** The time at which each datanode recovers without the user. */
  readonly #recoveryTimes = new Map<string, number>()
  #fileCount = 0

  constructor(settings: LiveSettings<LiveHdfsSetting>, seed: number) {
    super(settings, seed)
    this.#kernel = new LiveKernel(mapReduceProtocol, this.#scenario(), {
      delayOfMessage: (...message) => this.#delayOf(...message),
    })
    this.#kernel.start()
    this.#files = createArray(BLOCK_COUNT, () => this.#writeFile())
    this.repeat(
      () => this.randomBetween(DISK_FAILURE.minGap_s, DISK_FAILURE.maxGap_s),
      () => {
        this.#crashAtRandom('diskFailure')
        if (this.random.float() < DISK_FAILURE.pairProbability) this.#crashAtRandom('diskFailure')
      },
    )
    this.repeat(
      () => this.randomBetween(RESTART.minGap_s, RESTART.maxGap_s),
      () => this.#crashAtRandom('restart'),
    )
    this.repeat(
      () => 1,
      () => this.#tick(),
    )
  }

  figure(): LiveHdfsFigureState {
    const transfers = this.#transfers()
    const holdersByFile = this.#holdersByFile()
    const hasFailedDisk = (node: string) => this.conditionOf(node) === 'down' && !this.#restarting.has(node)
    return {
      datanodes: WORKERS,
      restarting: [...this.#restarting],
      blocks: this.#files.map(({ name, isLost, failures }) => ({
        holders: holdersByFile.get(name) ?? [],
        receivers: transfers.filter(({ file }) => file === name).map(({ to }) => to),
        isLost,
        lostOn: isLost ? failures.map(({ node }) => node).filter(hasFailedDisk) : [],
      })),
    }
  }

  protected nodeIds(): readonly string[] {
    return DATANODES
  }

  protected runProtocolUntil(time_s: number): void {
    this.#kernel.runUntil(time_s)
  }

  protected onSettingsChanged(): void {
    this.#keepsIncidentUntil_s = 0
    this.#kernel.reconfigure(this.#scenario())
    // Like `hdfs dfs -setrep`. The namenode then adds or removes replicas on its own.
    Object.assign(mapReduceClusterOf(this.#kernel).namenode, { replication: this.settings.replicas })
  }

  protected onConditionChanged(node: string, before: LiveNodeCondition): void {
    const action = this.crashOrRecovery(node, before)
    this.#recoveryTimes.delete(node)
    if (action === undefined) return
    if (action === 'recover') this.#restarting.delete(node)
    else if (!this.#restarting.has(node)) this.#loseDisk(node)
    this.#kernel.perform({ do: action, node })
  }

  #scenario(): LiveScenarioDraft {
    const { replicas, timeout } = this.settings
    const config = { ...HDFS_SETTINGS, workers: WORKERS, replication: replicas, timeout_s: timeout }
    return { title: 'Live HDFS', seed: this.seed, config }
  }

  #delayOf({ kind }: MapReduceMessage, from: Address, to: Address, delay_us: Microseconds): Microseconds {
    if (kind !== 'replica') return delay_us
    this.measure('repair_mb', BLOCK_mb)
    return delay_us * Math.max(this.slowdownOf(from), this.slowdownOf(to))
  }

  #writeFile(): StoredFile {
    const name = `file${++this.#fileCount}`
    this.#kernel.perform({ do: 'write', file: name, bytes: HDFS_SETTINGS.block_bytes })
    return { name, holders: [], failures: [], isLost: false }
  }

  #crashAtRandom(kind: 'diskFailure' | 'restart'): void {
    const node = this.pickNode('up')
    if (node === undefined) return
    if (kind === 'restart') this.#restarting.add(node)
    this.setCondition(node, 'down')
    this.#recoveryTimes.set(node, this.now_s + (kind === 'restart' ? RESTART : DISK_FAILURE).downtime_s)
  }

  #loseDisk(node: string): void {
    this.#updateHolders()
    for (const file of this.#files) if (file.holders.includes(node)) file.failures.push({ node, at_s: this.now_s })
    Object.assign(this.#kernel.state(node) as MapReduceWorkerState, { blocks: {} })
  }

  #holdersByFile(): Map<string, string[]> {
    const holders = new Map<string, string[]>()
    for (const { name, state } of mapReduceClusterOf(this.#kernel).workers)
      for (const { file } of Object.values(state.blocks)) holders.set(file, [...(holders.get(file) ?? []), name])
    return holders
  }

  #updateHolders(): void {
    const holdersByFile = this.#holdersByFile()
    for (const file of this.#files) {
      const holders = holdersByFile.get(file.name) ?? []
      if (withoutItems(holders, file.holders).length > 0) file.failures = []
      file.holders = holders
    }
  }

  #transfers(): { file: string; to: string }[] {
    const transfers: { file: string; to: string }[] = []
    this.#kernel.eachPending((event) => {
      const message = event.kind === 'message' ? (event.message as MapReduceMessage) : undefined
      if ((message?.kind === 'replica' || message?.kind === 'write') && isNodeUp(this.#kernel, event.to))
        transfers.push({ file: message.file, to: String(event.to) })
    })
    return transfers
  }

  #tick(): void {
    for (const [node, at_s] of this.#recoveryTimes) if (at_s <= this.now_s) this.setCondition(node, 'up')
    this.#updateHolders()
    const { client, namenode } = mapReduceClusterOf(this.#kernel)
    // The protocol remembers every write for the result of a run. A live system must forget those that have ended.
    const writes = Object.entries(client.writes ?? {}).filter(([, { phase }]) => phase !== 'done' && phase !== 'failed')
    client.writes = Object.fromEntries(writes)
    Object.assign(namenode, { closedWrites: {} })
    const busy = new Set([...this.#transfers().map(({ file }) => file), ...writes.map(([, { file }]) => file)])
    for (const [index, file] of this.#files.entries()) {
      if (file.isLost || file.holders.length > 0 || busy.has(file.name)) continue
      file.isLost = true
      if (file.name in namenode.files) this.#reportLostBlock(file, index)
      // Without any datanode, the client cannot even replace the block.
      else if (DATANODES.every((node) => this.conditionOf(node) === 'down')) this.measure('lost', 1)
      this.#kernel.perform({ do: 'delete', file: file.name })
      this.after(REWRITE_DELAY_s, () => this.#files.splice(index, 1, this.#writeFile()))
    }
  }

  /** Rebuilds the loss with one block on the same datanodes, which crash at nearly the same intervals. */
  #reportLostBlock({ failures }: StoredFile, index: number): void {
    this.measure('lost', 1)
    const first_s = failures[0]?.at_s ?? Number.NEGATIVE_INFINITY
    // If the namenode had time to notice the first failure, a small and idle cluster would have repaired the block.
    if (this.now_s - first_s > this.settings.timeout) return
    // The replay starts with all replicas, so it cannot show a block that already lacked some.
    if (failures.length !== this.settings.replicas) return
    // Losses come in bursts. The card keeps one of them, so that the user can read it.
    if (this.now_s < this.#keepsIncidentUntil_s) return
    // No timeout saves a block whose disks fail together. A long timeout causes its own losses, so show those.
    const isSimultaneous =
      failures.length > 1 && failures.every(({ at_s }) => at_s - first_s < HDFS_SETTINGS.heartbeat_s)
    if (isSimultaneous && this.settings.timeout > DISK_FAILURE.maxGap_s) return
    const nodes = failures.map(({ node }) => node)
    // A spare datanode in any other rack could take a replica from the datanodes of the incident.
    const spares = withoutItems(DATANODES, nodes).filter((node) => rackOf(node) === rackOf(nodes[0] ?? node))
    const workers = [...nodes, ...spares.slice(0, nodes.length < 5 ? 2 : 1)].map((name) => ({
      name,
      rack: rackOf(name),
    }))
    // The figure counts a datanode's silence from its last heartbeat. Each crash directly follows a heartbeat, so that
    // the labels agree with the sentences.
    const { heartbeat_s } = HDFS_SETTINGS
    const crashes = failures.map(({ node, at_s }) => ({
      node,
      after_s: heartbeat_s * Math.floor((at_s - first_s) / heartbeat_s),
    }))
    const show = { repair: true }
    const bytes = BLOCK_mb * 2 ** 20
    const file = 'log.txt'
    const check = [{ path: 'blocks.0.replicas.length', equals: nodes.length }]
    this.#keepsIncidentUntil_s = this.now_s + liveHdfsTopic.window_s
    this.incident = {
      at_s: this.now_s,
      text: `Block ${index + 1} was only on ${LIST_WITHOUT_SERIAL_COMMA.format(nodes)}, which failed before a repair.`,
      scenario: toLiveScenarioFile('mapreduce', {
        title: 'A lost block from the live system',
        config: { workers, replication: nodes.length, timeout_s: this.settings.timeout },
        actions: [
          { do: 'write', file, bytes },
          ...crashes.map(({ node, after_s }) => ({
            do: 'crash',
            node,
            at_ms: 100 + 1000 * (3 * heartbeat_s + after_s),
          })),
          { do: 'read', file, length: bytes },
        ],
        beats: [
          {
            at: `fileWritten(${file})`,
            label: 'Before the failure',
            claim: `This replay shows block ${index + 1} of the live system as blk_1. With a replication factor of ${nodes.length}, it is *stored on ${LIST_WITHOUT_SERIAL_COMMA.format(nodes)}*.`,
            check,
          },
          ...crashes.map(({ node, after_s }, i) => ({
            at: `crash @${node}`,
            label: `${node} fails`,
            claim:
              i === 0
                ? `The disk of [${node}] *fails*. The namenode waits for its timeout of ${this.settings.timeout} s before it orders a copy.`
                : `The disk of [${node}] *fails ${after_s > 0 ? `${after_s} s after the first disk` : 'at almost the same moment'}*, before the block has been copied.`,
            check,
            show,
          })),
          {
            at: 'end',
            label: 'Lost',
            claim: 'Every disk with a replica is destroyed, so there is nothing left to copy. *The block is lost*.',
            notes:
              'A new disk is empty, so it cannot bring the block back. More replicas give the namenode more time to repair a block.',
            check: [{ path: 'reads.0.bytes', equals: null }],
            show: { repair: false },
          },
        ],
      }),
    }
  }
}
