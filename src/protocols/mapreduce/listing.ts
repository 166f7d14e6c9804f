import type { ListingLine, Procedure } from '../../engine/run/protocol.ts'

/** A procedure from its lines: two spaces before a line indent it by one. */
function procedure(
  name: string,
  signature: string,
  lines: readonly (readonly [string, string])[],
): Procedure {
  return {
    name,
    signature,
    lines: lines.map(([id, text]): ListingLine => {
      const indented = text.trimStart()
      return { id: `${name}.${id}`, indent: 1 + (text.length - indented.length) / 2, text: indented }
    }),
  }
}

/** HDFS as the slides on reading and writing files have it, in Hadoop's names. */
const HDFS: readonly Procedure[] = [
  procedure('write', 'writer.write(f)', [
    ['allocate', 'b, ds = namenode.add(f, i, tried)'],
    ['send', 'ds[0].store(b, data, ds)'],
    ['retry', 'if ds[0] is silent: add to tried'],
    ['complete', 'namenode.complete(f)'],
  ]),
  procedure('allocate', 'namenode.add(f, i, tried)', [
    ['refuse', 'if f is not this writer’s: refuse'],
    ['lease', 'create f or renew its lease'],
    ['choose', 'ds = live datanodes but for tried'],
    ['return', 'return new block id, ds'],
  ]),
  procedure('complete', 'namenode.complete(f)', [
    ['refuse', 'if the lease has ended: refuse'],
    ['keep', 'if f is not closed yet: close it'],
  ]),
  procedure('store', 'd.store(b, data, ds)', [
    ['disk', 'disk[b] = data'],
    ['forward', 'next of ds: store(b, data, ds)'],
    ['ack', 'acknowledge to the one before'],
  ]),
  procedure('read', 'reader.read(f, range)', [
    ['locate', 'b, ds = namenode.locate(f, i)'],
    ['local', 'if b is on this disk: read it'],
    ['remote', 'else data = ds[0].read(b, range)'],
    ['next', 'if ds[0] is silent: next of ds'],
  ]),
  procedure('locate', 'namenode.locate(f, i)', [['return', 'return block id, live datanodes']]),
  procedure('serve', 'd.read(b, range)', [['return', 'return disk[b][range]']]),
  procedure('watch', 'namenode.watch()', [
    ['lost', 'if d is silent: give it up'],
    ['back', 'if it comes back: count on it'],
  ]),
]

/** Record append: GFS (SOSP 2003), sections 3.1 to 3.3. */
const APPEND: readonly Procedure[] = [
  procedure('append', 'client.append(f, record)', [
    ['locate', 'b, ds = namenode.last(f)'],
    ['push', 'ds[0].push(record, ds)'],
    ['order', 'all have it: ds[0].order(b)'],
    ['full', 'if b is full: again, next block'],
    ['retry', 'if it failed: again'],
    ['done', 'it is in f at least once'],
  ]),
  procedure('findPrimary', 'namenode.last(f)', [
    ['add', 'if the last block is full: add one'],
    ['leave', 'if d failed: go on without d'],
    ['wait', 'if the primary is silent:'],
    ['until', '  wait for the end of its lease'],
    ['return', 'return b, ds, the primary first'],
  ]),
  procedure('push', 'd.push(record, ds)', [
    ['forward', 'next of ds: push(record, ds)'],
    ['tell', 'tell the client'],
  ]),
  procedure('order', 'primary.order(b)', [
    ['lease', 'if it has none: namenode.lease(b)'],
    ['pad', 'if record does not fit: pad b'],
    ['offset', 'else at = end of b; write it there'],
    ['others', 'the others: apply(b, at)'],
    ['return', 'all did: return at'],
  ]),
  procedure('lease', 'namenode.lease(b)', [
    ['grant', 'for 60 s nobody else orders'],
    ['back', 'or until the lease is back'],
  ]),
  procedure('apply', 'd.apply(b, at)', [['put', 'disk[b][at] = record']]),
]

/** Hadoop's balancer. */
const BALANCE: readonly Procedure[] = [
  procedure('balance', 'namenode.balance()', [
    ['pair', 's is too full, t has room'],
    ['racks', 'b stays on as many racks'],
    ['copy', 's.copy(b, t)'],
    ['delete', 'when t has b: s.discard(b)'],
    ['end', 'until all are about as full'],
  ]),
]

/** How HDFS looks after its blocks: GFS (SOSP 2003), sections 4.3 and 4.4, in Hadoop's names. */
const UPKEEP: readonly Procedure[] = [
  procedure('repair', 'namenode.repair()', [
    ['block', 'b = block with fewest copies left'],
    ['lease', 'if b has a primary: lease back'],
    ['place', 't = place for one copy more'],
    ['copy', 'a datanode s with b: s.copy(b, t)'],
  ]),
  procedure('copy', 's.copy(b, t)', [['send', 't.keep(b, disk[b])']]),
  procedure('keep', 't.keep(b, data)', [
    ['disk', 'disk[b] = data'],
    ['tell', 'namenode.received(b)'],
  ]),
  procedure('received', 'namenode.received(b)', [['note', 'note that b is on t']]),
  procedure('report', 'namenode.report(d, blocks)', [
    ['garbage', 'if no file has b: d.discard(b)'],
    ['stale', 'if b went on without d: same'],
    ['surplus', 'if b has a copy too many: same'],
  ]),
  procedure('discard', 'd.discard(b)', [['disk', 'delete disk[b]']]),
  procedure('expire', 'namenode.expire()', [
    ['writer', 'if the lease on f has expired'],
    ['close', '  close f with its stored blocks'],
  ]),
  procedure('delete', 'namenode.delete(f)', [['name', 'forget f, not yet its blocks']]),
]

/**
 * The job as in "MapReduce: Simplified Data Processing on Large Clusters" (OSDI 2004), section 3; the numbers in
 * front of lines are those of its figure 1. HDFS is below it.
 */
export const LISTING: readonly Procedure[] = [
  procedure('submit', 'client.submit(job)', [
    ['write', 'for each input file f: write(f)'],
    ['job', '(1) master.run(job)'],
    ['wait', 'wait until the job ends'],
  ]),
  procedure('run', 'master.run(job)', [
    ['splits', 'splits = namenode.blocks(input)'],
    ['tasks', 'create M map and R reduce tasks'],
  ]),
  procedure('schedule', 'master.schedule()', [
    ['near', 'w = idle worker nearest the split'],
    ['map', '(2) w.map(m, split)'],
    ['barrier', 'if enough map tasks are done'],
    ['reduce', '  (2) w.reduce(r, outputs)'],
  ]),
  procedure('map', 'worker.map(m, split)', [
    ['read', '(3) lines = read(split)'],
    ['finish', 'if last line is split: read its rest'],
    ['map', 'for each word: emit(word, 1)'],
    ['combine', 'combine the values of each key'],
    ['write', '(4) write R partitions to local disk'],
    ['done', 'master.done(m)'],
  ]),
  procedure('reduce', 'worker.reduce(r, outputs)', [
    ['for', 'for each map task m'],
    ['fetch', '  (5) fetch(m, partition r)'],
    ['wait', '  if the fetch fails: retry later'],
    ['sort', 'sort and group the pairs by key'],
    ['emit', 'for each key: emit(key, sum(values))'],
    ['write', '(6) write the output to HDFS'],
    ['done', 'master.done(r)'],
  ]),
  procedure('fetch', 'worker.fetch(m, r)', [['return', 'return partition r of m’s output']]),
  procedure('done', 'master.done(task)', [
    ['first', 'if this attempt finished first'],
    ['keep', '  record the output’s location'],
    ['kill', '  kill the other attempts'],
    ['tell', '  notify the reducers'],
    ['end', 'if all tasks are done: notify client'],
  ]),
  procedure('tick', 'master.checkWorkers()', [
    ['lost', 'if worker w timed out: mark it dead'],
    ['rerun', '  re-execute the tasks of w'],
    ['backup', 'if a task is slow: start a backup'],
    ['ping', 'for each live worker w: w.ping()'],
  ]),
  procedure('ping', 'worker.ping()', [
    ['answer', 'send a heartbeat with task status'],
    ['register', 'if no ping arrives: register again'],
  ]),
  ...HDFS,
  ...UPKEEP,
]

/** Where HDFS runs alone. */
export const HDFS_LISTING: readonly Procedure[] = [...HDFS, ...APPEND, ...UPKEEP, ...BALANCE]
