import type { SubprotocolEnvelope } from '../../../engine/compose/protocolPart.ts'
import { findOperationById } from '../../../engine/kernel/world.ts'
import type { Frame } from '../../../engine/record/frame.ts'
import { findById } from '../../../engine/text/collections.ts'
import type { MapReduceWorkerState } from '../../../protocols/mapreduce/state.ts'
import {
  formatReplicaValue,
  type QuorumGetResult,
  type QuorumPutResult,
  type QuorumRequest,
} from '../../../protocols/quorum/messages.ts'
import { HADOOP_FRAMEWORK_NAME, STORE_CLIENT_ADDRESS } from '../../../protocols/stack/addresses.ts'
import type { CombinedSystemsConfig } from '../../../protocols/stack/config.ts'
import {
  getMapReduceClusterInStack,
  getStoreClientState,
  liveMachinesInRingOrder,
  replicaMachinesForWord,
} from '../../../protocols/stack/layers.ts'
import { findMachineOfNode, kindOfStackInput } from './layerNodes.ts'
import { attemptIdToTaskId } from './machineContents.ts'

/**
 * The MapReduce task that the current step is about, with the machine that runs it and the HDFS block that it reads.
 */
export interface TaskWithMachineAndBlock {
  readonly task: string
  readonly machine: string
  /** The input block of a map task. */
  readonly block: string | undefined
}

/** The fields of the layers' messages that name a task or an operation. */
interface WorkReference {
  readonly slot?: string
  readonly machine?: string
  readonly launch?: { readonly framework: string; readonly task: string }
  readonly operation?: number
}

const envelopeOf = ({ last }: Frame) =>
  (last?.input ?? {}) as Partial<SubprotocolEnvelope & { body: WorkReference | null }>

export function findTaskOfCurrentStep(
  frame: Frame,
  config: CombinedSystemsConfig,
): TaskWithMachineAndBlock | undefined {
  const { last } = frame
  const { slot, machine = findMachineOfNode(last?.node, config), launch } = envelopeOf(frame).body ?? {}
  const attemptsIn = (state: unknown) => {
    const { maps, reduces } = (state ?? {}) as Partial<MapReduceWorkerState>
    return { ...maps, ...reduces }
  }
  const [old, now] = [attemptsIn(last?.before), attemptsIn(last?.after)]
  const id =
    launch?.framework === HADOOP_FRAMEWORK_NAME
      ? launch.task
      : (slot ?? Object.keys(now).find((item) => now[item] !== old[item]))
  if (id === undefined || machine === undefined || kindOfStackInput(last?.input) === 'lost' || last?.kind === 'lost')
    return undefined
  const { master, namenode } = getMapReduceClusterInStack(frame)
  const task = attemptIdToTaskId(id)
  const split = findById(master.job?.maps, task)?.split
  return {
    task,
    machine,
    block: split && namenode.files[split.file]?.[Math.floor(split.offset / config.parts.mapreduce.block_bytes)]?.id,
  }
}

/**
 * The put or get that the figure shows for the key-value store. It is the request that the current step belongs to. For
 * other steps, it is the request in progress, or else the latest request, preferably for a key of the key step.
 */
export interface KeyValueStoreRequest {
  readonly verb: 'put' | 'get'
  readonly word: string
  /** The machines that should currently store the word, starting with its owner. */
  readonly replicas: readonly string[]
  /** The replicas that acknowledged or responded in time. `need` is the quorum size. */
  readonly responders: readonly string[]
  readonly need: number
  readonly answer: string | undefined
  /** Whether a machine has crashed since the answer, so that the same request may now end differently. */
  readonly isOutdated?: boolean
}

export function currentKeyValueStoreRequest(
  frame: Frame,
  { parts: { quorum } }: CombinedSystemsConfig,
  lastCrashStep: number,
  keys: readonly string[] = [],
): KeyValueStoreRequest | undefined {
  const { errands, lookupTimer, operations } = getStoreClientState(frame)
  const [errand] = errands
  const describeRequest = (verb: KeyValueStoreRequest['verb'], word: string) => ({
    verb,
    word,
    replicas: replicaMachinesForWord(liveMachinesInRingOrder(frame), word, quorum.n),
    need: verb === 'put' ? quorum.w : quorum.r,
  })
  const { part, body } = envelopeOf(frame)
  const named = frame.operations.findLast(
    ({ node, description }) => node === STORE_CLIENT_ADDRESS && keys.includes((description as QuorumRequest).key),
  )
  const touched = part === 'quorum' ? findOperationById(frame.operations, body?.operation ?? 0) : undefined
  if (touched === undefined && errand !== undefined && lookupTimer !== null)
    return { ...describeRequest(errand.value === null ? 'get' : 'put', errand.word), responders: [], answer: undefined }
  const operation = touched ?? named ?? frame.operations.findLast(({ node }) => node === STORE_CLIENT_ADDRESS)
  if (operation === undefined) return undefined
  const description = operation.description as QuorumRequest
  const result = operation.result as QuorumPutResult | QuorumGetResult | undefined
  const soFar = result ?? findById(operations, operation.id) ?? { acks: [] }
  return {
    ...describeRequest(description.do, description.key),
    responders: 'acks' in soFar ? soFar.acks : soFar.answers.map(({ from }) => from),
    answer: result?.status === 'ok' && 'copy' in result ? formatReplicaValue(result.copy) : result?.status,
    isOutdated: lastCrashStep > frame.recording.returnedStep(operation.id),
  }
}
