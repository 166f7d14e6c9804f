import { group, least } from 'd3-array'
import type { Address } from '../../../engine/kernel/role.ts'
import type { UserOperation } from '../../../engine/kernel/world.ts'
import type { Frame } from '../../../engine/record/frame.ts'
import type { MessageRecord } from '../../../engine/record/step.ts'
import { findById } from '../../../engine/text/collections.ts'
import type { WebTiersConfig } from '../../../protocols/tiers/config.ts'
import type {
  WebTiersDatabaseState,
  WebTiersMessage,
  WebTiersNodeState,
  WebTiersRequestIdAndKey,
} from '../../../protocols/tiers/messages.ts'
import { getWebTiersCacheStats } from '../../../protocols/tiers/result.ts'
import { getDisplayedStepDetails } from '../../../scene/frameFocus.ts'

/** The period during which a web server waits for one reply. Times are measured from the user's request. */
interface ShardReplyWait {
  readonly shard: number
  readonly target: Address
  readonly from_ms: number
  /**
   * The time at which the wait ended. This is when the shard's first reply arrived, or when the web server answered the
   * user without it. If the server is still waiting, it is the current time.
   */
  readonly to_ms: number
  readonly outcome: 'answered' | 'waiting' | 'unused'
  /** Whether this is a hedged request or a retry after a timeout. */
  readonly isRetry: boolean
  /** The result at the replica. `old` is a cache hit on a version that the database had already replaced. */
  readonly found: 'hit' | 'old' | 'miss' | 'put' | 'lost' | undefined
}

/**
 * The data that the figure shows for a frame. It covers only the request or update that the current step belongs to.
 */
export interface WebTiersViewModel {
  readonly frame: Frame<WebTiersNodeState>
  readonly config: WebTiersConfig
  readonly active: readonly Address[]
  readonly operation: UserOperation | undefined
  readonly elapsed_ms: number
  readonly sent: readonly MessageRecord[]
  readonly waits: readonly ShardReplyWait[]
  readonly load: readonly number[]
}

/** The fields that only some messages, timers and commands have. */
type OptionalFields = Partial<WebTiersRequestIdAndKey & { shard: number; version: number | null }>

const fieldsOf = (input: unknown): OptionalFields => input ?? {}

export function buildWebTiersViewModel(frame: Frame<WebTiersNodeState>, config: WebTiersConfig): WebTiersViewModel {
  const { operations, recording, cursor, last } = frame
  const operation = findById(operations, fieldsOf(last?.input).op) ?? operations.at(-1)
  const sent = recording.messages.filter(
    ({ sentStep, message, copyOf }) =>
      operation && sentStep <= cursor && copyOf === undefined && fieldsOf(message).op === operation.id,
  )
  return {
    frame,
    config,
    operation,
    sent,
    active: getDisplayedStepDetails(frame).nodes.filter((name) => typeof name === 'string'),
    elapsed_ms: operation ? ((operation.returned_us ?? frame.now_us) - operation.invoked_us) / 1000 : 0,
    waits: waitsOf(frame, sent, operation?.invoked_us ?? 0),
    load: getWebTiersCacheStats(frame).load,
  }
}

function waitsOf(frame: Frame<WebTiersNodeState>, sent: readonly MessageRecord[], start_us: number): ShardReplyWait[] {
  const kindOf = ({ message }: MessageRecord) => (message as WebTiersMessage).kind
  const shardOf = ({ message }: MessageRecord, node: Address): number =>
    fieldsOf(message).shard ?? Number.parseInt(String(node), 10)
  const reply = sent.find((item) => kindOf(item) === 'page' || kindOf(item) === 'ok')
  const bySender = group(sent, ({ from }) => from)
  const requests = sent.filter(
    (item) => frame.state(item.from)?.role === 'web' && ['ask', 'put', 'find'].includes(kindOf(item)),
  )
  const arrivedByShard = group(
    sent.filter(
      ({ to, lost, endStep, message }) =>
        to === requests[0]?.from &&
        !lost &&
        endStep <= (reply?.sentStep ?? frame.cursor) &&
        fieldsOf(message).version !== null,
    ),
    (item) => shardOf(item, item.from),
  )
  return requests.map((request) => {
    const shard = shardOf(request, request.to)
    const [firstSent] = bySender.get(request.to) ?? []
    // An update needs a reply from every replica, but a read uses only the first reply of the shard.
    const answer = least(
      arrivedByShard.get(shard)?.filter(({ from }) => from === request.to || kindOf(request) !== 'put') ?? [],
      ({ endStep }) => endStep,
    )
    const end_us = (answer && frame.recording.step(answer.endStep)?.time_us) ?? reply?.sentAt_us ?? frame.now_us
    return {
      shard,
      target: request.to,
      from_ms: (request.sentAt_us - start_us) / 1000,
      to_ms: (end_us - start_us) / 1000,
      outcome: answer?.from === request.to ? 'answered' : answer || reply ? 'unused' : 'waiting',
      isRetry: request.sentStep !== requests[0]?.sentStep,
      found: request.lost && request.endStep <= frame.cursor ? 'lost' : firstSent && cacheResultOf(frame, firstSent),
    }
  })
}

function cacheResultOf({ recording }: Frame<WebTiersNodeState>, record: MessageRecord): ShardReplyWait['found'] {
  const message = record.message as WebTiersMessage
  const { versions } = recording.stateAt('db', record.sentStep) as WebTiersDatabaseState
  return message.kind === 'part' && message.version < (versions[message.key] ?? 0)
    ? 'old'
    : CACHE_RESULT_BY_KIND[message.kind]
}

/**
 * Maps the kind of a replica's first message to what happened in its cache. For example, `part` returns the data at
 * once, so it was a hit. `find` asks the index for the data, so it was a miss.
 */
const CACHE_RESULT_BY_KIND: Partial<Record<WebTiersMessage['kind'], ShardReplyWait['found']>> = {
  part: 'hit',
  find: 'miss',
  ack: 'put',
}

/** Returns the version of the requested page in a replica's cache, once that page has been updated. */
export function findCachedVersion({ frame, operation }: WebTiersViewModel, name: Address) {
  const state = frame.state(name)
  const { key } = fieldsOf(operation?.description)
  if (key === undefined) return undefined
  const latest = (frame.state('db') as WebTiersDatabaseState).versions[key]
  if (!latest || state?.role !== 'copy' || !state.cache.includes(key)) return undefined
  const version = state.versions[key] ?? 0
  return { version, isStale: version < latest }
}
