import type { ListingLine, ListingProcedure } from '../../../engine/run/protocol.ts'
import { ALLOCATION_MODULES } from '../allocator/modules.ts'
import type { MesosConfig } from '../scenario/config.ts'

/** Returns the procedures of the listing that differ between the scheduler architectures. */
export function schedulingListing(config: MesosConfig): readonly ListingProcedure[] {
  const think = hasDecisionTime(config) ? [line('offer.think', 'plan the jobs (takes time)')] : []
  switch (config.scheduler) {
    case 'mesos':
      return [
        procedure('allocate', 'master.allocate()', [
          // The text of this line depends on the allocation module.
          line('allocate.pick', ALLOCATION_MODULES[config.allocator].line),
          line('allocate.offer', 'offer = all free resources'),
          line('allocate.send', 'send offer to f'),
        ]),
        procedure('offer', 'f.resourceOffer(offer)', [
          ...think,
          line('offer.pick', 'tasks = queued tasks that fit'),
          line('offer.reply', 'launch tasks, decline the rest'),
          line('offer.suppress', 'if queue is empty: suppress offers'),
        ]),
        accept,
      ]
    case 'static':
      return [
        procedure('allocate', 'master.allocate()', [
          line('allocate.pick', 'for each framework f:'),
          line('allocate.offer', 'part = f’s free resources', 2),
          line('allocate.send', 'send part to f', 2),
        ]),
        procedure('offer', 'f.schedule(part)', [
          ...think,
          line('offer.pick', 'tasks = queued tasks that fit'),
          line('offer.reply', 'launch tasks'),
          line('offer.suppress', 'if queue is empty: stay idle'),
        ]),
        accept,
      ]
    case 'sharedState':
      return [
        procedure('allocate', 'master.showState()', [
          line('allocate.offer', 'copy = free resources (no lock)'),
          line('allocate.send', 'send copy to each f with tasks'),
        ]),
        procedure('offer', 'f.schedule(copy)', [
          ...think,
          line('offer.pick', 'tasks = queued tasks that fit'),
          line('offer.reply', 'commit tasks'),
          line('offer.suppress', 'if queue is empty: stop updates'),
        ]),
        procedure('accept', 'master.commit(f, tasks)', [
          line('accept.book', 'allocate the tasks that still fit'),
          line('accept.run', 'send these tasks to their agents'),
          line('accept.conflict', 'report the rest to f as conflicts'),
        ]),
      ]
    case 'global':
      return [
        procedure('handOver', 'master.submit(f, tasks)', [
          line('handOver.queue', 'add tasks to the global queue'),
          ...(hasDecisionTime(config) ? [line('handOver.decide', 'plan one job at a time')] : []),
        ]),
        procedure('allocate', 'master.schedule()', [
          line('allocate.pick', 'tasks = next planned tasks that fit'),
          line('allocate.send', 'tell frameworks to launch tasks'),
        ]),
        procedure('offer', 'f.launch(tasks)', [
          line('offer.pick', 'tasks = the master’s assignment'),
          line('offer.reply', 'launch tasks'),
          line('offer.suppress', 'if queue is empty: tell master'),
        ]),
        accept,
      ]
  }
}

const procedure = (name: string, signature: string, lines: readonly ListingLine[]): ListingProcedure => ({
  name,
  signature,
  lines,
})

const line = (id: string, text: string, indent = 1): ListingLine => ({ id, indent, text })

const accept = procedure('accept', 'master.accept(f, tasks)', [
  line('accept.book', 'allocate the tasks’ resources to f'),
  line('accept.run', 'send each task to its agent'),
  line('accept.rest', 'decline(f, unused resources)'),
])

/** Returns whether any scheduler takes time to decide. */
function hasDecisionTime(config: MesosConfig): boolean {
  return [config, ...config.frameworks].some(({ decision_s = 0, per_task_s = 0 }) => decision_s + per_task_s > 0)
}
