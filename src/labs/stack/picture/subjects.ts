import { findOperationById } from '../../../engine/kernel/world.ts'
import type { Frame } from '../../../engine/record/frame.ts'
import type { WorkerState } from '../../../protocols/mapreduce/state.ts'
import { type Asked, type GetResult, type PutResult, valueText } from '../../../protocols/quorum/messages.ts'
import type { StackConfig } from '../../../protocols/stack/config.ts'
import { homesOf, jobIn, liveRing, storeIn } from '../../../protocols/stack/layers.ts'
import { HADOOP, STORE } from '../../../protocols/stack/names.ts'
import { taskName } from './holdings.ts'
import { machineOf } from './places.ts'

/** The task that a step concerns, with the machine and the block that it uses in the lower layers. */
export interface Chain {
  readonly task: string
  readonly machine: string
  /** The input block of a map task. */
  readonly block: string | undefined
}

export function chainOf(frame: Frame<unknown>, config: StackConfig): Chain | undefined {
  const { last } = frame
  const {
    slot,
    machine = machineOf(last?.node, config),
    launch,
  }: { slot?: string; machine?: string; launch?: { framework: string; task: string } } = Object(
    Object(last?.input).body,
  )
  const attemptsIn = (state: unknown) => {
    const { maps, reduces }: Partial<WorkerState> = Object(state)
    return { ...maps, ...reduces }
  }
  const [old, now] = [attemptsIn(last?.before), attemptsIn(last?.after)]
  const id =
    launch?.framework === HADOOP ? launch.task : (slot ?? Object.keys(now).find((one) => now[one] !== old[one]))
  if (id === undefined || machine === undefined || Object(last?.input).kind === 'lost' || last?.kind === 'lost')
    return undefined
  const { master, namenode } = jobIn(frame)
  const task = taskName(id)
  const split = master.job?.maps.find((one) => one.id === task)?.split
  return {
    task,
    machine,
    block: split && namenode.files[split.file]?.[Math.floor(split.offset / config.parts.mapreduce.block_bytes)]?.id,
  }
}

/** The put or get that a step concerns. If there is none, the request in progress or the latest request. */
export interface Request {
  readonly verb: 'put' | 'get'
  readonly word: string
  /** The machines that should currently store the word, starting with its owner. */
  readonly replicas: readonly string[]
  /** The replicas that acknowledged or responded in time. `need` is the quorum size. */
  readonly responders: readonly string[]
  readonly need: number
  readonly answer: string | undefined
}

export function requestOf(frame: Frame<unknown>, { parts: { quorum } }: StackConfig): Request | undefined {
  const {
    errands: [errand],
    lookupTimer,
    operations,
  } = storeIn(frame)
  const about = (verb: Request['verb'], word: string) => ({
    verb,
    word,
    replicas: homesOf(liveRing(frame), word, quorum.n),
    need: verb === 'put' ? quorum.w : quorum.r,
  })
  const { part, body } = Object(frame.last?.input)
  const touched = part === 'quorum' ? findOperationById(frame.operations, body.operation ?? 0) : undefined
  if (touched === undefined && errand !== undefined && lookupTimer !== null)
    return { ...about(errand.value === null ? 'get' : 'put', errand.word), responders: [], answer: undefined }
  const operation = touched ?? frame.operations.findLast(({ node }) => node === STORE)
  if (operation === undefined) return undefined
  const asked = operation.description as Asked
  const result = operation.result as PutResult | GetResult | undefined
  const soFar = result ?? operations.find(({ id }) => id === operation.id) ?? { acks: [] }
  return {
    ...about(asked.do, asked.key),
    responders: 'acks' in soFar ? soFar.acks : soFar.answers.map(({ from }) => from),
    answer: result?.status === 'ok' && 'copy' in result ? valueText(result.copy) : result?.status,
  }
}
