import type { ListingProcedure } from '../../engine/run/protocol.ts'
import { procedure } from '../listing.ts'
import type { TiersConfig } from './config.ts'

export const listing = ({ hedge_ms, replicas, updates }: TiersConfig): ListingProcedure[] => [
  procedure('answer', 'web.request(key)', {
    ask: 'send get(key) to each of k shards',
    wait: 'wait for all k parts',
    ...(hedge_ms > 0 && replicas > 1 && { hedge: `  after ${hedge_ms} ms: send hedged request` }),
    retry: '  on timeout: try the next replica',
    index: '  no replica left: index.find(key)',
    reply: 'assemble the page and reply',
  }),
  procedure('update', 'web.update(key)', {
    write: 'v = db.write(key)',
    put: 'send put(key, v) to every replica',
    ...(updates === 'wait' && { wait: 'wait for all acknowledgments' }),
    reply: 'reply ok',
  }),
  procedure('ask', 'replica.get(key)', {
    if: 'if key is not in the cache',
    find: '  v = index.find(key)',
    keep: '  store(key, v)',
    return: 'return this shard’s part of the page',
  }),
  procedure('put', 'replica.put(key, v)', { keep: 'store(key, v)', return: 'return ack' }),
  procedure('keep', 'replica.store(key, v)', {
    if: 'if cache[key] is newer: return',
    store: 'cache[key] = v',
    evict: 'when full: evict least recently used',
  }),
  procedure('find', 'index.find(key)', {
    line: 'wait in the queue (drop when full)',
    place: 'row = db.read(location of key)',
    return: 'return row',
  }),
  procedure('db', 'database', {
    read: 'read: fetch the row from disk',
    write: 'write: append a new version',
    scan: 'scan: return all rows',
  }),
  procedure('rebuild', 'jobs.rebuild()', {
    scan: 'rows = db.scan()',
    work: 'record the location of each row',
    publish: 'replace the index',
  }),
  procedure('user', 'user', { send: 'send a request to the load balancer', wait: 'wait for the reply' }),
  procedure('balance', 'load balancer', {
    pass: 'forward to the next web server',
    back: 'forward the reply to the user',
  }),
]
