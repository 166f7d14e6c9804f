import type { RandomStream } from '../../engine/kernel/random.ts'
import { type Microseconds, millisecondsToMicroseconds } from '../../engine/kernel/time.ts'
import type { MessageDelayGenerator } from '../../engine/network/transit.ts'
import type { WebTiersConfig } from './config.ts'
import type { WebTiersMessage } from './messages.ts'

/** The minimum duration of a slow reply. A request that takes at least this long counts as slow. */
export const SLOW_REPLY_THRESHOLD_ms = 80
export const WEB_SERVER_TIMEOUT_ms = 200
export const INDEX_LOOKUP_ms = 2
export const INDEX_REBUILD_ms = 2000
const SEEK_ms = 65

const fast = (random: RandomStream) => millisecondsToMicroseconds(8 + 25 * random.float() * random.float())
const stalled = (random: RandomStream) => millisecondsToMicroseconds(SLOW_REPLY_THRESHOLD_ms + 30 * random.float())

/**
 * Returns the function that picks a random delay for a message. The delay of a reply includes the server's random
 * processing time. The nodes themselves therefore make no random choices, and the model checker can cover all timings
 * by trying every delivery order.
 */
export function createWebTiersMessageDelaySampler({
  slow,
}: WebTiersConfig): (message: WebTiersMessage, network: MessageDelayGenerator) => Microseconds {
  const replyTime = (random: RandomStream) => (random.float() < slow ? stalled(random) : fast(random))
  return (message, network) => {
    if (message.kind === 'part' || message.kind === 'ack')
      return network.delay() + network.draw(message.isStalled ? stalled : replyTime)
    return network.delay() + (message.kind === 'row' ? millisecondsToMicroseconds(message.seeks * SEEK_ms) : 0)
  }
}
