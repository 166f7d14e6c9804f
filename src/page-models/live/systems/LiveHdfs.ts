import type { Address } from '../../../engine/kernel/role.ts'
import type { Microseconds } from '../../../engine/kernel/time.ts'
import { isNodeUp } from '../../../engine/kernel/world.ts'
import { createArray, findByName, namesOfItems, withoutItems } from '../../../engine/text/collections.ts'
import { isAwaitingBlockReports } from '../../../protocols/hdfs/namenode/blockReports.ts'
import { mapReduceClusterOf } from '../../../protocols/mapreduce/cluster.ts'
import type { MapReduceActionInput } from '../../../protocols/mapreduce/config.ts'
import type { MapReduceCommand, MapReduceMessage, MapReduceTimer } from '../../../protocols/mapreduce/messages.ts'
import { mapReduceProtocol } from '../../../protocols/mapreduce/protocol.ts'
import { type MapReduceState, type MapReduceWorkerState, NAMENODE } from '../../../protocols/mapreduce/state.ts'
import {
  LIVE_DATANODES,
  LIVE_DOWNTIME_s,
  LIVE_HDFS_CONFIG,
  type LiveHdfsCopy,
  type LiveHdfsDatanode,
  type LiveHdfsDesign,
  type LiveHdfsFigureState,
  rackOfLiveDatanode,
} from '../../hdfs/live/liveCluster.ts'
import { buildLostBlockIncident, type LiveDiskFailure } from '../../hdfs/live/lostBlockIncident.ts'
import { LiveKernel } from '../LiveKernel.ts'
import { LiveSystem } from '../LiveSystem.ts'
import type { LiveScenarioDraft } from '../liveScenario.ts'
import type { LiveNodeCondition, LiveSettings } from '../liveTopic.ts'
import { type LiveHdfsSetting, liveHdfsTopic } from '../topics/hdfs.ts'

const BLOCK_COUNT = 6
/** The times within one round of failures. A round lasts one window, so that the gauges always cover every kind. */
const ROUND = { restart_s: 20, firstDisk_s: 42, minGap_s: 41, maxGap_s: 47 }
/** The figure keeps a finished copy or a new disk for this long. */
const AFTERGLOW_s = 9

/** A file of one block. */
interface StoredFile {
  readonly name: string
  holders: readonly string[]
  /** The holders that have lost their disks since the block last gained a replica. */
  failures: LiveDiskFailure[]
  copies: (LiveHdfsCopy & { readonly until_s: number })[]
  isLost: boolean
  isRewritten?: boolean
}

/** An HDFS cluster with rounds of failures: a datanode restarts, then one disk fails, and then two disks at once. */
export class LiveHdfs extends LiveSystem<LiveHdfsSetting, LiveHdfsFigureState> {
  readonly #kernel: LiveKernel<MapReduceState, MapReduceMessage, MapReduceTimer, MapReduceCommand, MapReduceActionInput>
  readonly #design: LiveHdfsDesign | undefined
  readonly #files: StoredFile[]
  #keepsIncidentUntil_s = 0
  readonly #restarting = new Set<string>()
  /** The latest outage of each datanode, with the files whose replicas it destroyed. */
  readonly #outages = new Map<string, { from_s: number; until_s: number; destroyed: readonly StoredFile[] }>()
  #wastedCount = 0
  #namenodeCrash_s = 0
  #fileCount = 0
  /** Counts the moves of the switch for automatic failures. Each move cancels the failures that were planned. */
  #switchCount = 0

  constructor(settings: LiveSettings<LiveHdfsSetting>, seed: number, design?: LiveHdfsDesign) {
    super(settings, seed)
    this.#design = design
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
    const datanodes = LIVE_DATANODES.map((name): LiveHdfsDatanode => {
      const { from_s = 0, until_s = 0, destroyed = [] } = this.#outages.get(name) ?? {}
      const isDown = this.conditionOf(name) === 'down'
      const isNew = destroyed.length > 0 && this.now_s < until_s + AFTERGLOW_s
      return {
        name,
        rack: this.#rackOf(name),
        status: this.#restarting.has(name) ? 'restarting' : isDown ? 'failed' : isNew ? 'new' : 'up',
        silent_s: isDown ? this.now_s - from_s : 0,
        returnsIn_s: isDown ? Math.max(0, until_s - this.now_s) : 0,
        isMarkedDead: isDown && !namenode.datanodes[name]?.alive,
        isBackEarly: !isDown && isNew && until_s - from_s < this.settings.timeout,
      }
    })
    const failed = namesOfItems(datanodes.filter(({ status }) => status === 'failed'))
    return {
      namenode: this.conditionOf(NAMENODE) === 'down' ? 'down' : isAwaitingBlockReports(namenode) ? 'safeMode' : 'up',
      wastedCount: this.#wastedCount,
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
    const intact = LIVE_DATANODES.filter(
      (node) => this.#rackOf(node) === rack && (this.conditionOf(node) !== 'down' || this.#restarting.has(node)),
    )
    for (const node of intact) {
      // A restarting datanode is already down, but still has its disk.
      if (this.#restarting.delete(node)) this.#startOutage(node, this.#outages.get(node)?.from_s)
      else this.setCondition(node, 'down')
    }
    return intact.length > 0
  }

  /** Stops a datanode for a short time, without harm to its disk. */
  restart(node: string): void {
    this.#restarting.add(node)
    this.setCondition(node, 'down')
  }

  protected nodeIds(): readonly string[] {
    return LIVE_DATANODES
  }

  protected runProtocolUntil(time_s: number): void {
    this.#kernel.runUntil(time_s)
  }

  protected onSettingsChanged(before: LiveSettings<LiveHdfsSetting>): void {
    this.#keepsIncidentUntil_s = 0
    this.#kernel.reconfigure(this.#scenario())
    // Like `hdfs dfs -setrep`. The namenode then adds or removes replicas on its own.
    Object.assign(mapReduceClusterOf(this.#kernel).namenode, { replication: this.settings.replicas })
    if (before.failures === this.settings.failures) return
    this.#switchCount++
    this.#startRound()
  }

  protected onConditionChanged(node: string, before: LiveNodeCondition): void {
    const action = this.crashOrRecovery(node, before)
    if (action === undefined) return
    const outage = this.#outages.get(node)
    if (node === NAMENODE) this.#pauseTimeouts(action === 'crash')
    else if (action === 'recover') {
      this.#restarting.delete(node)
      if (outage) outage.until_s = this.now_s
    } else this.#startOutage(node)
    this.#kernel.perform({ do: action, node })
  }

  /** The namenode counts missed heartbeats only while it runs. */
  #pauseTimeouts(isPaused: boolean): void {
    if (isPaused) this.#namenodeCrash_s = this.now_s
    for (const outage of this.#outages.values())
      outage.from_s += Math.max(
        0,
        Math.min(this.now_s, outage.until_s) - Math.max(outage.from_s, this.#namenodeCrash_s),
      )
  }

  #startOutage(node: string, from_s = this.now_s): void {
    const isRestart = this.#restarting.has(node)
    const until_s = this.now_s + LIVE_DOWNTIME_s[isRestart ? 'restart' : 'diskFailure']
    this.#outages.set(node, { from_s, until_s, destroyed: isRestart ? [] : this.#loseDisk(node) })
  }

  #plan(delay_s: number, run: () => void): void {
    const switchCount = this.#switchCount
    this.after(delay_s, () => {
      if (switchCount === this.#switchCount) run()
    })
  }

  #rackOf(node: string): string {
    return this.#design?.racks === 1 ? 'r1' : rackOfLiveDatanode(node)
  }

  #scenario(): LiveScenarioDraft {
    const { replicas, timeout } = this.settings
    const config = {
      ...LIVE_HDFS_CONFIG,
      workers: LIVE_HDFS_CONFIG.workers.map(({ name }) => ({ name, rack: this.#rackOf(name) })),
      // A standby has received all block reports, so it takes over with a complete table.
      forgets_locations: this.#design?.standby !== 'on',
      replication: replicas,
      timeout_s: timeout,
    }
    return { title: 'Live HDFS', seed: this.seed, config }
  }

  #delayOf(message: MapReduceMessage, from: Address, to: Address, delay_us: Microseconds): Microseconds {
    if (message.kind !== 'replica') return delay_us
    const slowed_us = delay_us * Math.max(this.slowdownOf(from), this.slowdownOf(to))
    const { datanodes } = mapReduceClusterOf(this.#kernel).namenode
    const file = findByName(this.#files, message.file)
    const isWasted = file?.holders.some((node) => this.#restarting.has(node) && !datanodes[node]?.alive) ?? false
    this.measure('wasted', isWasted)
    if (isWasted) this.#wastedCount++
    const until_s = this.now_s + slowed_us / 1e6 + AFTERGLOW_s
    file?.copies.push({ from: String(from), to: String(to), isWasted, until_s })
    return slowed_us
  }

  #writeFile(): StoredFile {
    const name = `file${++this.#fileCount}`
    this.#kernel.perform({ do: 'write', file: name, bytes: LIVE_HDFS_CONFIG.block_bytes })
    return { name, holders: [], failures: [], copies: [], isLost: false }
  }

  #startRound(): void {
    for (const file of this.#files) file.isRewritten = false
    if (!this.settings.failures) return
    for (const [i, file] of this.#files.entries()) {
      if (file.isLost) this.#files[i] = { ...this.#writeFile(), isRewritten: true }
    }
    this.#plan(liveHdfsTopic.window_s, () => this.#startRound())
    const { restart_s, firstDisk_s, minGap_s, maxGap_s } = ROUND
    // The failures hit one block's datanodes first. With so few blocks, random failures would let poor settings pass
    // by luck.
    const target = this.pick(this.#files)
    const twoDisks_s = firstDisk_s + this.randomBetween(minGap_s, maxGap_s)
    const crash = (isRestart: boolean) => {
      const running = LIVE_DATANODES.filter((node) => this.conditionOf(node) !== 'down')
      const node = this.pick(running.filter((name) => target?.holders.includes(name))) ?? this.pick(running)
      if (node === undefined) return
      if (isRestart) this.restart(node)
      else this.setCondition(node, 'down')
    }
    this.#plan(restart_s, () => crash(true))
    for (const at_s of [firstDisk_s, twoDisks_s, twoDisks_s]) this.#plan(at_s, () => crash(false))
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
      if (file.name in namenode.files) this.#reportLostBlock(file, index)
      // Without any datanode, the client cannot even replace the block.
      else if (LIVE_DATANODES.every((node) => this.conditionOf(node) === 'down')) this.measure('lost', 1)
      this.#kernel.perform({ do: 'delete', file: file.name })
    }
  }

  /** Counts a loss, and offers it as an incident if a small scenario can reproduce it. */
  #reportLostBlock({ failures }: StoredFile, index: number): void {
    this.measure('lost', 1)
    const first_s = failures[0]?.at_s ?? Number.NEGATIVE_INFINITY
    // If the namenode had time to notice the first failure, a small and idle cluster would have repaired the block.
    if (this.now_s - first_s > this.settings.timeout) return
    // In the replay, the namenode is running.
    if (this.conditionOf(NAMENODE) === 'down') return
    // The replay starts with all replicas, so it cannot show a block that already lacked some.
    if (failures.length !== this.settings.replicas) return
    // Losses come in bursts. The card keeps one of them, so that the user can read it.
    if (this.now_s < this.#keepsIncidentUntil_s) return
    // No timeout saves a block whose disks fail together. A long timeout causes its own losses, so show those.
    const isSimultaneous =
      failures.length > 1 && failures.every(({ at_s }) => at_s - first_s < LIVE_HDFS_CONFIG.heartbeat_s)
    if (isSimultaneous && this.settings.timeout > ROUND.maxGap_s) return
    this.#keepsIncidentUntil_s = this.now_s + liveHdfsTopic.window_s
    this.incident = { at_s: this.now_s, ...buildLostBlockIncident(`blk_${index + 1}`, failures, this.settings.timeout) }
  }
}
