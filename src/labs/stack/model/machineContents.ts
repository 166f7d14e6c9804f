import type { World } from '../../../engine/kernel/world.ts'
import type { ChordState } from '../../../protocols/chord/messages.ts'
import type { NamenodeState } from '../../../protocols/hdfs/state.ts'
import { MAPREDUCE_MASTER, type MapReduceWorkerState, NAMENODE } from '../../../protocols/mapreduce/state.ts'
import type { Resources } from '../../../protocols/mesos/resources.ts'
import type { AgentState, MesosMasterState, TaskRunningOnAgent } from '../../../protocols/mesos/state.ts'
import { MAPREDUCE_SUBPROTOCOL, MESOS_SUBPROTOCOL } from '../../../protocols/stack/addresses.ts'
import { getStoreReplicaOnMachine, isMachineUp } from '../../../protocols/stack/layers.ts'
import { ringIdOfMachineOrWord } from '../../../protocols/stack/parts.ts'

interface StackTaskAttempt {
  /** The attempt's id. For example, `m0.1` is an attempt at the task `m0`. */
  readonly id: string
  readonly task: string
  readonly is: 'running' | 'again' | 'done' | 'lost'
}

/**
 * Everything that the five layers keep on one machine. For a crashed machine, it is the data that the machine had when
 * it crashed.
 */
export interface LayerDataOnMachine {
  readonly name: string
  readonly isUp: boolean
  readonly tasks: readonly StackTaskAttempt[]
  readonly mesosTasks: readonly TaskRunningOnAgent[]
  readonly offered: Resources
  readonly blocks: readonly string[]
  /** The blocks that the namenode has scheduled to be copied to this machine. */
  readonly incomingBlocks: readonly string[]
  readonly ring: ChordState
  readonly words: ReadonlyMap<string, string>
}

/** Returns the task that an attempt or a Mesos task belongs to. */
export const attemptIdToTaskId = (id: string): string => id.replace(/\.\d+$/, '')

export function collectLayerDataOnMachine(world: World, name: string): LayerDataOnMachine {
  const { maps, reduces, blocks } = world.state(MAPREDUCE_SUBPROTOCOL.toGlobal(name)) as MapReduceWorkerState
  const { lacking = [] } = world.state(NAMENODE) as NamenodeState
  const { agents } = world.state(MESOS_SUBPROTOCOL.toGlobal(MAPREDUCE_MASTER)) as MesosMasterState
  const isUp = isMachineUp(world, name)
  return {
    name,
    isUp,
    tasks: Object.values({ ...maps, ...reduces }).map(({ id, attempt, phase }) => {
      // A finished map task is lost when its machine crashes, because its output is on the local disk. A finished
      // reduce task stays done, because its output is in HDFS.
      const isDone = phase === 'done' && (isUp || id in reduces)
      const isLost = !isUp || phase === 'failed' || phase === 'killed'
      return {
        id,
        task: attemptIdToTaskId(id),
        is: isDone ? 'done' : isLost ? 'lost' : attempt > 0 ? 'again' : 'running',
      }
    }),
    mesosTasks: (world.state(MESOS_SUBPROTOCOL.toGlobal(name)) as AgentState).tasks,
    offered: agents[name]?.offered ?? { cpus: 0, mem_gb: 0 },
    blocks: Object.keys(blocks),
    incomingBlocks: lacking
      .filter(({ block, copy }) => copy?.to === name && !(block in blocks))
      .map(({ block }) => block),
    ring: world.state(ringIdOfMachineOrWord(name)) as ChordState,
    words: new Map(
      Object.entries(getStoreReplicaOnMachine(world, name).copies).map(([word, { value }]) => [word, value]),
    ),
  }
}
