import type { ListingLine, ListingProcedure } from '../../../engine/run/protocol.ts'
import { formatCount } from '../../../engine/text/plural.ts'

const line = (id: string, text: string, indent = 1): ListingLine => ({ id, indent, text })

/**
 * Returns the pseudocode of the leader scheme, in which `ackAfter` followers store a put before the leader acknowledges
 * it.
 */
export function createLeaderSchemeListing(ackAfter: number): readonly ListingProcedure[] {
  const followers = formatCount(ackAfter, 'follower')
  return [
    {
      name: 'ask',
      signature: 'client.put(k, v), get(k)',
      lines: [
        line('ask.send', 'send request(k, v, term) to leader'),
        line('ask.return', 'return the reply'),
        line('ask.deposed', 'if term is outdated: retry'),
        line('ask.timeout', 'on timeout: term += 1 (next leader)'),
      ],
    },
    {
      name: 'lead',
      signature: 'leader.request(k, v, t)',
      lines: [
        line('lead.if', 'if sender’s term < term: reject'),
        line('write.refuse', 'if write fails: return refused'),
        ...(ackAfter === 0
          ? [
              line('lead.apply', 'store[k] = (v, term, ++index)'),
              line('lead.reply', 'return ok (put) or store[k] (get)'),
              line('lead.forward', 'later: forward(k, v) to followers'),
            ]
          : [
              line('lead.forward', 'forward(k, v, ++index) to followers'),
              line('lead.wait', `wait for acks from ${followers}`),
              line('lead.apply', 'store[k] = (v, term, index)'),
              line('lead.reply', 'return ok (put) or store[k] (get)'),
            ]),
      ],
    },
    {
      name: 'follow',
      signature: 'follower.forward(k, v, t, i)',
      lines: [
        line('follow.if', 'if sender’s term < term: reject'),
        line('follow.store', 'if newer: store[k] = (v, t, i)'),
        line('follow.ack', 'return “stored”'),
      ],
    },
    {
      name: 'takeOver',
      signature: 'replica.takeOver(t)',
      lines: [
        line('take.collect', 'term = t; collect the others’ values'),
        line('take.adopt', `wait for N − ${Math.max(1, ackAfter)} values; keep the newest`),
        line('take.lead', 'become leader'),
      ],
    },
  ]
}
