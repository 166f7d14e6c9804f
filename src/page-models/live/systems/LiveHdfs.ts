import type { Address } from '../../../engine/kernel/role.ts'
import type { Microseconds } from '../../../engine/kernel/time.ts'
import { isNodeUp } from '../../../engine/kernel/world.ts'
import { createArray, findByName, namesOfItems, withoutItems } from '../../../engine/text/collections.ts'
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

interface LiveHdfsBlock {
  readonly id: string
  /** The datanodes that have the block on disk. */
  readonly holders: readonly string[]
  /** The copies that are in flight, or that arrived too recently for the user to have seen them. */
  readonly copies: readonly LiveHdfsCopy[]
  readonly isLost: boolean
  /** Whether the client wrote the block anew at the start of this round, because it was lost. */
  readonly isRewritten: boolean
  /** The datanodes whose failures destroyed a replica, until they return with new disks. */
  readonly lostOn: readonly string[]
}

interface LiveHdfsCopy {
  readonly from: string
  readonly to: string
  /** Whether the copy replaces a replica on a datanode that is only restarting. */
  readonly isWasted: boolean
}

export interface LiveHdfsDatanode {
  readonly name: string
  readonly rack: string
  /** A restarting datanode keeps its disk. A failed datanode returns with a new, empty disk. */
  readonly status: 'up' | 'restarting' | 'failed' | 'new'
  /** The time since the datanode went down, or 0. */
  readonly silent_s: number
  readonly isMarkedDead: boolean
  /** Whether the new disk came before the timeout expired, so that only a block report reveals the loss. */
  readonly isBackEarly: boolean
}

/** The damage that one round of automatic failures has done. */
export interface LiveHdfsDamage {
  lost: number
  wasted: number
}

export interface LiveHdfsFigureState {
  /** How many of the current round's three events have occurred. */
  readonly eventCount: number
  /** The result of the latest round whose events all occurred with the current settings. */
  readonly verdict: Readonly<LiveHdfsDamage> | undefined
  readonly blocks: readonly LiveHdfsBlock[]
  readonly datanodes: readonly LiveHdfsDatanode[]
}

const DATANODES = createArray(6, (i) => `w${i + 1}`)
const rackOf = (name: string) => `r${Math.floor(DATANODES.indexOf(name) / 3) + 1}`
/** The namenode chooses datanodes in this order. It alternates between the racks, so that the disks fill evenly. */
const WORKERS = ['w1', 'w4', 'w2', 'w5', 'w3', 'w6'].map((name) => ({ name, rack: rackOf(name) }))
const BLOCK_COUNT = 6
const BLOCK_mb = 64
const HDFS_SETTINGS = { block_bytes: BLOCK_mb * 1e6, heartbeat_s: 3, costs: { net_mb_s: 25 } }
/** A failed datanode stays down for longer than the initial timeout, and returns before the next round. */
const DOWNTIME_s = { restart: 18, diskFailure: 60 }
/** The times within one round of failures. A round lasts one window, so that the gauges always cover every kind. */
const ROUND = { restart_s: 20, firstDisk_s: 42, minGap_s: 41, maxGap_s: 47, verdict_s: 95 }
/** The figure keeps a finished copy or a new disk for this long. */
const AFTERGLOW_s = 9

/** A file of one block. */
interface StoredFile {
  readonly name: string
  holders: readonly string[]
  /** The holders that have lost their disks since the block last gained a replica. */
  failures: { readonly node: string; readonly at_s: number }[]
  copies: (LiveHdfsCopy & { readonly until_s: number })[]
  isLost: boolean
  isRewritten?: boolean
}

/** An HDFS cluster with rounds of failures: a datanode restarts, then one disk fails, and then two disks at once. */
export class LiveHdfs extends LiveSystem<LiveHdfsSetting, LiveHdfsFigureState> {
  readonly #kernel: LiveKernel<MapReduceState, MapReduceMessage, MapReduceTimer, MapReduceCommand>
  readonly #files: StoredFile[]
  #keepsIncidentUntil_s = 0
  readonly #restarting = new Set<string>()
  /** The latest outage of each datanode, with the files whose replicas it destroyed. */
  readonly #outages = new Map<string, { from_s: number; until_s: number; destroyed: readonly StoredFile[] }>()
  #eventCount = 0
  /** Undefined if a setting has changed since the round's first event. */
  #damage: LiveHdfsDamage | undefined
  #verdict: LiveHdfsDamage | undefined
  #fileCount = 0
  /** Counts the moves of the switch for automatic failures. Each move cancels the failures that were planned. */
  #switchCount = 0

  constructor(settings: LiveSettings<LiveHdfsSetting>, seed: number) {
    super(settings, seed)
    this.#kernel = new LiveKernel(mapReduceProtocol, this.#scenario(), {
      delayOfMessage: (...message) => this.#delayOf(...message),
    })
    this.#kernel.start()
    this.#files = createArray(BLOCK_COUNT, () => this.#writeFile())
    // A round starts early, so that the page opens after the client has replaced the lost blocks.
    this.#plan(liveHdfsTopic.window_s - AFTERGLOW_s, () => this.#startRound())
    this.repeat(
      () => 1,
      () => this.#tick(),
    )
  }

  figure(): LiveHdfsFigureState {
    const holdersByFile = this.#holdersByFile()
    const { namenode } = mapReduceClusterOf(this.#kernel)
    const datanodes = DATANODES.map((name): LiveHdfsDatanode => {
      const { from_s = 0, until_s = 0, destroyed = [] } = this.#outages.get(name) ?? {}
      const isDown = this.conditionOf(name) === 'down'
      const isNew = destroyed.length > 0 && this.now_s < until_s + AFTERGLOW_s
      return {
        name,
        rack: rackOf(name),
        status: this.#restarting.has(name) ? 'restarting' : isDown ? 'failed' : isNew ? 'new' : 'up',
        silent_s: isDown ? this.now_s - from_s : 0,
        isMarkedDead: isDown && !namenode.datanodes[name]?.alive,
        isBackEarly: !isDown && isNew && until_s - from_s < this.settings.timeout,
      }
    })
    const failed = namesOfItems(datanodes.filter(({ status }) => status === 'failed'))
    return {
      eventCount: this.#eventCount,
      verdict: this.#verdict,
      datanodes,
      blocks: this.#files.map((file, i) => ({
        id: `blk_${i + 1}`,
        holders: holdersByFile.get(file.name) ?? [],
        copies: file.copies.filter(({ from, to }) => !failed.includes(from) && !failed.includes(to)),
        isLost: file.isLost,
        isRewritten: !file.isLost && file.isRewritten === true,
        lostOn: failed.filter((node) => this.#outages.get(node)?.destroyed.includes(file)),
      })),
    }
  }

  override crashGroup(rack: string): boolean {
    const intact = DATANODES.filter(
      (node) => rackOf(node) === rack && (this.conditionOf(node) !== 'down' || this.#restarting.has(node)),
    )
    for (const node of intact) {
      // A restarting datanode is already down, but still has its disk.
      if (this.#restarting.delete(node)) this.#startOutage(node, this.#outages.get(node)?.from_s)
      else this.setCondition(node, 'down')
    }
    return intact.length > 0
  }

  protected nodeIds(): readonly string[] {
    return DATANODES
  }

  protected runProtocolUntil(time_s: number): void {
    this.#kernel.runUntil(time_s)
  }

  protected onSettingsChanged(before: LiveSettings<LiveHdfsSetting>): void {
    this.#keepsIncidentUntil_s = 0
    this.#kernel.reconfigure(this.#scenario())
    // Like `hdfs dfs -setrep`. The namenode then adds or removes replicas on its own.
    Object.assign(mapReduceClusterOf(this.#kernel).namenode, { replication: this.settings.replicas })
    this.#damage = undefined
    this.#verdict = undefined
    if (before.failures === this.settings.failures) return
    this.#switchCount++
    this.#startRound()
  }

  protected onConditionChanged(node: string, before: LiveNodeCondition): void {
    const action = this.crashOrRecovery(node, before)
    if (action === undefined) return
    const outage = this.#outages.get(node)
    if (action === 'recover') {
      this.#restarting.delete(node)
      if (outage) outage.until_s = this.now_s
    } else this.#startOutage(node)
    this.#kernel.perform({ do: action, node })
  }

  #startOutage(node: string, from_s = this.now_s): void {
    const isRestart = this.#restarting.has(node)
    const until_s = this.now_s + DOWNTIME_s[isRestart ? 'restart' : 'diskFailure']
    this.#outages.set(node, { from_s, until_s, destroyed: isRestart ? [] : this.#loseDisk(node) })
  }

  #plan(delay_s: number, run: () => void): void {
    const switchCount = this.#switchCount
    this.after(delay_s, () => {
      if (switchCount === this.#switchCount) run()
    })
  }

  #scenario(): LiveScenarioDraft {
    const { replicas, timeout } = this.settings
    const config = { ...HDFS_SETTINGS, workers: WORKERS, replication: replicas, timeout_s: timeout }
    return { title: 'Live HDFS', seed: this.seed, config }
  }

  #delayOf(message: MapReduceMessage, from: Address, to: Address, delay_us: Microseconds): Microseconds {
    if (message.kind !== 'replica') return delay_us
    const slowed_us = delay_us * Math.max(this.slowdownOf(from), this.slowdownOf(to))
    const { datanodes } = mapReduceClusterOf(this.#kernel).namenode
    const file = findByName(this.#files, message.file)
    const isWasted = file?.holders.some((node) => this.#restarting.has(node) && !datanodes[node]?.alive) ?? false
    this.measure('wasted', isWasted)
    if (this.#damage && isWasted) this.#damage.wasted++
    const until_s = this.now_s + slowed_us / 1e6 + AFTERGLOW_s
    file?.copies.push({ from: String(from), to: String(to), isWasted, until_s })
    return slowed_us
  }

  #writeFile(): StoredFile {
    const name = `file${++this.#fileCount}`
    this.#kernel.perform({ do: 'write', file: name, bytes: HDFS_SETTINGS.block_bytes })
    return { name, holders: [], failures: [], copies: [], isLost: false }
  }

  /**
   * The failures of a round hit one block's datanodes first. With so few blocks, random failures would let poor settings
   * pass by luck.
   */
  #startRound(): void {
    for (const file of this.#files) file.isRewritten = false
    if (!this.settings.failures) return
    for (const [i, file] of this.#files.entries()) {
      if (file.isLost) this.#files[i] = { ...this.#writeFile(), isRewritten: true }
    }
    this.#eventCount = 0
    const target = this.pick(this.#files)
    const crash = (isRestart: boolean) => {
      const running = DATANODES.filter((node) => this.conditionOf(node) !== 'down')
      const node = this.pick(running.filter((name) => target?.holders.includes(name))) ?? this.pick(running)
      if (node === undefined) return
      if (isRestart) this.#restarting.add(node)
      this.setCondition(node, 'down')
    }
    this.#plan(liveHdfsTopic.window_s, () => this.#startRound())
    this.#plan(ROUND.restart_s, () => {
      this.#eventCount = 1
      this.#damage = { lost: 0, wasted: 0 }
      crash(true)
    })
    this.#plan(ROUND.firstDisk_s, () => {
      this.#eventCount++
      crash(false)
    })
    this.#plan(ROUND.verdict_s, () => {
      this.#verdict = this.#damage && { ...this.#damage }
    })
    this.#plan(ROUND.firstDisk_s + this.randomBetween(ROUND.minGap_s, ROUND.maxGap_s), () => {
      this.#eventCount++
      crash(false)
      crash(false)
    })
  }

  /** Returns the files that had a replica on the disk. */
  #loseDisk(node: string): StoredFile[] {
    this.#updateHolders()
    const destroyed = this.#files.filter(({ holders }) => holders.includes(node))
    for (const { failures } of destroyed) failures.push({ node, at_s: this.now_s })
    Object.assign(this.#kernel.state(node) as MapReduceWorkerState, { blocks: {} })
    return destroyed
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

  #filesInTransfer(): string[] {
    const files: string[] = []
    this.#kernel.eachPending((event) => {
      const message = event.kind === 'message' ? (event.message as MapReduceMessage) : undefined
      if ((message?.kind === 'replica' || message?.kind === 'write') && isNodeUp(this.#kernel, event.to))
        files.push(message.file)
    })
    return files
  }

  #tick(): void {
    for (const [node, { until_s }] of this.#outages)
      if (until_s <= this.now_s && this.conditionOf(node) === 'down') this.setCondition(node, 'up')
    this.#updateHolders()
    const { client, namenode } = mapReduceClusterOf(this.#kernel)
    // The protocol remembers every write for the result of a run. A live system must forget those that have ended.
    const writes = Object.entries(client.writes ?? {}).filter(([, { phase }]) => phase !== 'done' && phase !== 'failed')
    client.writes = Object.fromEntries(writes)
    Object.assign(namenode, { closedWrites: {} })
    const busy = new Set([...this.#filesInTransfer(), ...writes.map(([, { file }]) => file)])
    for (const [index, file] of this.#files.entries()) {
      file.copies = file.copies.filter(({ until_s }) => until_s > this.now_s)
      if (file.isLost || file.holders.length > 0 || busy.has(file.name)) continue
      file.isLost = true
      if (this.#damage) this.#damage.lost++
      if (file.name in namenode.files) this.#reportLostBlock(file, index)
      // Without any datanode, the client cannot even replace the block.
      else if (DATANODES.every((node) => this.conditionOf(node) === 'down')) this.measure('lost', 1)
      this.#kernel.perform({ do: 'delete', file: file.name })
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
    if (isSimultaneous && this.settings.timeout > ROUND.maxGap_s) return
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
      text: `Block blk_${index + 1} was only on ${LIST_WITHOUT_SERIAL_COMMA.format(nodes)}, which failed before a repair.`,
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
            claim: `This replay calls the lost block blk_1. With a replication factor of ${nodes.length}, it is *stored on ${LIST_WITHOUT_SERIAL_COMMA.format(nodes)}*.`,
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
