import type { RandomStream } from '../../engine/kernel/random.ts'
import { fromMilliseconds, type Microseconds } from '../../engine/kernel/time.ts'
import type { MessageDelaySource } from '../../engine/network/transit.ts'
import type { TiersConfig } from './config.ts'
import type { TiersMessage } from './messages.ts'

/** The minimum duration of a slow reply. A request that takes at least this long counts as slow. */
export const SLOW_REPLY_THRESHOLD_ms = 80
export const WEB_SERVER_TIMEOUT_ms = 200
export const INDEX_LOOKUP_ms = 2
export const INDEX_REBUILD_ms = 2000
const SEEK_ms = 65

const fast = (random: RandomStream) => fromMilliseconds(8 + 25 * random.float() * random.float())
const stalled = (random: RandomStream) => fromMilliseconds(SLOW_REPLY_THRESHOLD_ms + 30 * random.float())

/**
 * Returns the function that draws a message's delay. A server's processing time is added to the delay of its reply. So
 * the nodes make no random choices, and the model checker covers all timings by trying every delivery order.
 */
export function createTiersMessageDelaySampler({
  slow,
}: TiersConfig): (message: TiersMessage, network: MessageDelaySource) => Microseconds {
  const replyTime = (random: RandomStream) => (random.float() < slow ? stalled(random) : fast(random))
  return (message, network) => {
    if (message.kind === 'part' || message.kind === 'ack')
      return network.delay() + network.draw(message.isStalled ? stalled : replyTime)
    return network.delay() + (message.kind === 'row' ? fromMilliseconds(message.seeks * SEEK_ms) : 0)
  }
}
